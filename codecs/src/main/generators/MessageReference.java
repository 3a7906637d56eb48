import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** A packaging step: writes the schema as tables in Markdown. The arguments are the schema and the page. */
final class MessageReference {
    private final Element schema;
    private final StringBuilder page = new StringBuilder();

    private MessageReference(final Element schema) {
        this.schema = schema;
    }

    public static void main(final String[] arguments) throws Exception {
        final MessageReference reference = new MessageReference(DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of(arguments[0]).toFile())
                .getDocumentElement());
        reference.write();
        final Path file = Path.of(arguments[1]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, reference.page);
    }

    private void write() {
        line("# Messages");
        line("");
        line("Generated from the schema, `stowage-schema.xml`.");
        line("");
        line("Schema id " + schema.getAttribute("id") + ", version " + schema.getAttribute("version")
                + ", little endian. Every frame is an SBE message header (8 bytes: block length, template id, schema id,"
                + " version) and one message. Sizes are bytes, times milliseconds of the log's clock unless a field says"
                + " otherwise.");
        line("");
        section("Sessions", 1, 19);
        section("Topology, pools and chunk life cycle", 20, 49);
        section("Extent managers and space", 50, 79);
        section("Control, licence, configuration", 80, 149);
        section("Queries", 150, 199);
        section("Replies to commands", 200, 249);
        section("Replies to queries", 250, 299);
        section("Events", 300, 399);
        section("Log entries written by the server", 400, 499);
        line("## Composites");
        line("");
        for (final Element composite : types("composite")) {
            heading(composite.getAttribute("name"), composite);
            line("| field | type | meaning |");
            line("| --- | --- | --- |");
            for (final Element field : children(composite)) {
                line("| " + field.getAttribute("name") + " | " + typeOf(field) + " | " + meaning(field) + " |");
            }
            line("");
        }
        line("## Enumerations");
        line("");
        for (final Element each : types("enum")) {
            heading(each.getAttribute("name"), each);
            line("| value | code | meaning |");
            line("| --- | --- | --- |");
            for (final Element value : children(each, "validValue")) {
                line("| " + value.getAttribute("name") + " | " + value.getTextContent() + " | " + meaning(value)
                        + " |");
            }
            line("");
        }
    }

    private void section(final String title, final int first, final int last) {
        line("## " + title);
        line("");
        for (final Element message : children(schema, "sbe:message")) {
            final int id = Integer.parseInt(message.getAttribute("id"));
            if (id >= first && id <= last) {
                heading(message.getAttribute("name") + " (" + id + ")", message);
                line("| field | type | meaning |");
                line("| --- | --- | --- |");
                fields(message, "");
                line("");
            }
        }
    }

    private void fields(final Element parent, final String prefix) {
        for (final Element field : children(parent, "field", "group", "data")) {
            final String name = prefix + field.getAttribute("name");
            line("| " + name + " | " + typeOf(field) + " | " + meaning(field) + " |");
            if ("group".equals(field.getTagName())) {
                fields(field, name + ".");
            }
        }
    }

    private List<Element> types(final String kind) {
        return children(children(schema, "types").getFirst(), kind);
    }

    /** Returns the child elements with the given tag names, or all of them if no name is given. */
    private static List<Element> children(final Element parent, final String... names) {
        final List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element
                    && (names.length == 0 || List.of(names).contains(element.getTagName()))) {
                found.add(element);
            }
        }
        return found;
    }

    private static String typeOf(final Element field) {
        return switch (field.getTagName()) {
            case "group" -> "group";
            case "data" -> "text";
            case "type" ->
                field.getAttribute("primitiveType")
                        + (field.hasAttribute("length") && !"0".equals(field.getAttribute("length"))
                                ? "[" + field.getAttribute("length") + "]"
                                : "");
            default -> field.getAttribute("type");
        };
    }

    private static String meaning(final Element element) {
        return element.getAttribute("description").replace("|", "\\|");
    }

    private void heading(final String title, final Element element) {
        line("### " + title);
        line("");
        line(element.getAttribute("description") + ".");
        line("");
    }

    private void line(final String text) {
        page.append(text).append('\n');
    }
}
