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
final class SchemaPromise implements Promise {
    private static final String FILE = "stowage-schema.xml";

    @Override
    public void write(final Path folder) throws IOException {
        try (InputStream schema = present()) {
            Files.copy(schema, folder.resolve(FILE));
        }
    }

    @Override
    public List<Breach> breaches(final Path folder, final Corrections corrections) throws IOException {
        try (InputStream old = Files.newInputStream(folder.resolve(FILE));
                InputStream now = present()) {
            return breaches(parse(old), parse(now));
        }
    }

    static List<Breach> breaches(final MessageSchema released, final MessageSchema present) {
        final List<Breach> breaches = new ArrayList<>(SchemaFacts.of(released)
                .facts()
                .missingIn(SchemaFacts.of(present).facts()));
        breaches.addAll(SchemaFacts.of(present).newIn(released));
        return breaches;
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

    private static InputStream present() {
        return Objects.requireNonNull(MessageHeaderDecoder.class.getResourceAsStream(FILE), FILE);
    }
}
