package io.stowage.tools.released;

import io.stowage.codecs.MessageHeaderDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

/**
 * Checks the compatibility of the SBE schema, so that a released client and the current server can read each other's
 * messages, and the server can read old logs.
 */
final class SchemaCompatibilityCheck implements CompatibilityCheck {
    private static final String FILE = "stowage-schema.xml";

    @Override
    public void write(final Path directory) throws IOException {
        try (InputStream schema = currentSchema()) {
            Files.copy(schema, directory.resolve(FILE));
        }
    }

    @Override
    public List<BreakingChange> breakingChanges(final Path directory, final Corrections corrections)
            throws IOException {
        try (InputStream old = Files.newInputStream(directory.resolve(FILE));
                InputStream now = currentSchema()) {
            return breakingChanges(parse(old), parse(now));
        }
    }

    static List<BreakingChange> breakingChanges(final MessageSchema released, final MessageSchema current) {
        final List<BreakingChange> changes = new ArrayList<>(SchemaFacts.of(released)
                .facts()
                .missingIn(SchemaFacts.of(current).facts()));
        changes.addAll(SchemaFacts.of(current).unversionedAdditionsSince(released));
        return changes;
    }

    static MessageSchema parse(final InputStream schema) {
        try {
            return XmlSchemaParser.parse(
                    schema,
                    ParserOptions.builder()
                            .stopOnError(true)
                            .warningsFatal(true)
                            .suppressOutput(true)
                            .build());
        } catch (final Exception e) {
            throw new IllegalStateException("the schema cannot be read: " + e.getMessage(), e);
        }
    }

    private static InputStream currentSchema() {
        return Objects.requireNonNull(MessageHeaderDecoder.class.getResourceAsStream(FILE), FILE);
    }
}
