package io.stowage.tools.baseline;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

/**
 * Checks the compatibility of the SBE schema, so that a released client and the current server can read each other's
 * messages, and the server can read old logs.
 */
final class SchemaCompatibilityCheck {
    private SchemaCompatibilityCheck() {}

    static List<BreakingChange> breakingChanges(final String releasedXml, final String currentXml) {
        final MessageSchema released = parse(releasedXml);
        final MessageSchema current = parse(currentXml);
        final List<BreakingChange> changes = new ArrayList<>(SchemaFacts.of(released)
                .facts()
                .missingIn(SchemaFacts.of(current).facts()));
        changes.addAll(SchemaFacts.of(current).unversionedAdditionsSince(released));
        return changes;
    }

    private static MessageSchema parse(final String xml) {
        try {
            return XmlSchemaParser.parse(
                    new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)),
                    ParserOptions.builder()
                            .stopOnError(true)
                            .warningsFatal(true)
                            .suppressOutput(true)
                            .build());
        } catch (final Exception e) {
            throw new IllegalStateException("the schema cannot be read: " + e.getMessage(), e);
        }
    }
}
