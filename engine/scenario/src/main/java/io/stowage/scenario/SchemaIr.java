package io.stowage.scenario;

import io.stowage.codecs.MessageHeaderDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.IrDecoder;

/** Loads the SBE schema's intermediate representation (IR), for code that reads or prints messages by field name. */
public final class SchemaIr {
    private static final String SCHEMA = "/io/stowage/codecs/stowage-schema.sbeir";

    private SchemaIr() {}

    /** Reads the schema from the class path. */
    public static Ir read() {
        try (InputStream in = Objects.requireNonNull(MessageHeaderDecoder.class.getResourceAsStream(SCHEMA));
                IrDecoder decoder = new IrDecoder(ByteBuffer.wrap(in.readAllBytes()))) {
            return decoder.decode();
        } catch (final IOException e) {
            throw new IllegalStateException("the schema in this program cannot be read", e);
        }
    }
}
