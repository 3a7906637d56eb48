package io.stowage.codecs;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Gives DOM access to the SBE schema on the class path. */
final class Schema {
    private final Element root;

    Schema() {
        try (InputStream in = Schema.class.getResourceAsStream("/io/stowage/codecs/stowage-schema.xml")) {
            final Document document =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in);
            root = document.getDocumentElement();
        } catch (final IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    List<Element> messages() {
        return children(root, "sbe:message");
    }

    List<Element> types(final String kind) {
        return children(children(root, "types").getFirst(), kind);
    }

    /** Returns the child elements with the given tag names, or all of them if no name is given. */
    static List<Element> children(final Element parent, final String... names) {
        final List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element
                    && (names.length == 0 || List.of(names).contains(element.getTagName()))) {
                found.add(element);
            }
        }
        return found;
    }
}
