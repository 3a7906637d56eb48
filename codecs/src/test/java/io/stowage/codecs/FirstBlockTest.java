package io.stowage.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.FirstBlock;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** Tests that a message's minimum block length is that of its first schema version, excluding fields appended later. */
class FirstBlockTest {
    private static final String SINCE = "SinceVersion";

    @Test
    void shouldListTheLayoutsOfTheGeneratedCodecs() throws Exception {
        final StringBuilder table = new StringBuilder();
        for (final Element message : new Schema().messages()) {
            appendLayouts(table, message, message.getAttribute("name") + "Decoder", message.getAttribute("id"));
        }
        final Path file = Path.of("src/main/resources/io/stowage/codecs/wire/layouts.txt");
        if (Boolean.getBoolean("stowage.docs.update")) {
            Files.writeString(file, table);
        }

        assertThat(file).as("update it with -Dstowage.docs.update=true").hasContent(table.toString());
    }

    @Test
    void shouldEqualTheBlockLengthUnlessFieldsWereAppended() throws Exception {
        for (final Element message : new Schema().messages()) {
            final Class<?> decoder = decoder(message);
            final boolean isExtended = Schema.children(message, "field").stream()
                    .anyMatch(field -> !field.getAttribute("sinceVersion").isEmpty());
            final int whole = decoder.getField("BLOCK_LENGTH").getInt(null);

            if (isExtended) {
                assertThat(FirstBlock.length(decoder)).as(decoder.getName()).isLessThan(whole);
            } else {
                assertThat(FirstBlock.length(decoder)).as(decoder.getName()).isEqualTo(whole);
            }
        }
    }

    @Test
    void shouldSupportGroupEntries() {
        assertThat(FirstBlock.length(KeepAliveDecoder.TiersDecoder.class))
                .isEqualTo(KeepAliveDecoder.TiersDecoder.sbeBlockLength());
        assertThat(FirstBlock.length(ReserveForAllocationDecoder.ItemsDecoder.ExcludeDecoder.class))
                .isEqualTo(ReserveForAllocationDecoder.ItemsDecoder.ExcludeDecoder.sbeBlockLength());
    }

    @Test
    void shouldExcludeAppendedFields() {
        assertThat(length(Extended.class, 0)).isEqualTo(12);
    }

    private static Class<?> decoder(final Element message) throws ClassNotFoundException {
        return Class.forName("io.stowage.codecs." + message.getAttribute("name") + "Decoder");
    }

    private static void appendLayouts(
            final StringBuilder table, final Element element, final String type, final String id)
            throws ClassNotFoundException {
        table.append(type).append(' ').append(id);
        for (int version = 0; version <= MessageHeaderDecoder.SCHEMA_VERSION; version++) {
            table.append(' ').append(length(Class.forName("io.stowage.codecs." + type), version));
        }
        table.append('\n');
        for (final Element group : Schema.children(element, "group")) {
            final String name = group.getAttribute("name");
            appendLayouts(
                    table,
                    group,
                    type + '$' + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "Decoder",
                    "0");
        }
    }

    private static int length(final Class<?> decoder, final int version) {
        int first = Integer.MAX_VALUE;
        int end = 0;
        for (final Method method : decoder.getMethods()) {
            final String name = method.getName();
            if (!name.endsWith(SINCE) || method.getParameterCount() != 0 || method.getDeclaringClass() != decoder) {
                continue;
            }
            final String field = name.substring(0, name.length() - SINCE.length());
            final int since = invokeInt(decoder, name);
            if (since < first) {
                end = first <= version ? end : 0;
                first = since;
            }
            if (since <= Math.max(first, version) && isInBlock(decoder, field)) {
                end = Math.max(
                        end,
                        invokeInt(decoder, field + "EncodingOffset") + invokeInt(decoder, field + "EncodingLength"));
            }
        }
        return end;
    }

    /** Returns whether a field is part of the fixed-length block. Groups and variable-length data are not. */
    private static boolean isInBlock(final Class<?> decoder, final String field) {
        for (final Method method : decoder.getMethods()) {
            if (method.getName().equals(field + "EncodingOffset")) {
                return true;
            }
        }
        return false;
    }

    private static int invokeInt(final Class<?> decoder, final String method) {
        try {
            return (int) decoder.getMethod(method).invoke(null);
        } catch (final NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(decoder + " was not generated from the schema", e);
        }
    }

    /** Imitates a generated codec with two original fields, one appended field and a group. */
    public static final class Extended {
        private Extended() {}

        public static int sequenceSinceVersion() {
            return 0;
        }

        public static int sequenceEncodingOffset() {
            return 0;
        }

        public static int sequenceEncodingLength() {
            return Long.BYTES;
        }

        public static int memberSinceVersion() {
            return 0;
        }

        public static int memberEncodingOffset() {
            return Long.BYTES;
        }

        public static int memberEncodingLength() {
            return Integer.BYTES;
        }

        public static int appendedSinceVersion() {
            return 3;
        }

        public static int appendedEncodingOffset() {
            return Long.BYTES + Integer.BYTES;
        }

        public static int appendedEncodingLength() {
            return Long.BYTES;
        }

        public static int rowsDecoderSinceVersion() {
            return 0;
        }
    }
}
