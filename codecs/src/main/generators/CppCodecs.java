import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import uk.co.real_logic.sbe.generation.cpp.CppGenerator;
import uk.co.real_logic.sbe.generation.cpp.NamespaceOutputManager;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

/**
 * A build step: writes the C++ codecs of the listed messages. SBE's own command can only write those of all messages.
 * The arguments are the schema, the list, and the directory that gets {@code stowage_codecs}.
 */
final class CppCodecs {
    /** The client must not throw when a newer server sends an unknown enum value. */
    private static final boolean DECODES_UNKNOWN_ENUM_VALUES = true;

    public static void main(final String[] arguments) throws Exception {
        final Ir all;
        try (InputStream schema = Files.newInputStream(Path.of(arguments[0]))) {
            all = new IrGenerator().generate(XmlSchemaParser.parse(schema, ParserOptions.DEFAULT), "stowage.codecs");
        }
        final Set<String> wanted = new TreeSet<>(Files.readAllLines(Path.of(arguments[1])));
        wanted.removeIf(line -> line.isBlank() || line.startsWith("#"));
        final Ir subset = new Ir(
                all.packageName(),
                all.namespaceName(),
                all.id(),
                all.version(),
                all.description(),
                all.semanticVersion(),
                all.byteOrder(),
                all.headerStructure().tokens());
        for (final List<Token> message : all.messages()) {
            if (wanted.remove(message.getFirst().name())) {
                subset.addMessage(message.getFirst().id(), message);
            }
        }
        if (!wanted.isEmpty()) {
            throw new IllegalArgumentException(arguments[1] + " lists messages that the schema lacks: " + wanted);
        }
        final var output = new NamespaceOutputManager(arguments[2], subset.applicableNamespace());
        new CppGenerator(subset, DECODES_UNKNOWN_ENUM_VALUES, output).generate();
    }
}
