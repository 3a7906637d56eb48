package io.stowage.codecs.wire;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Computes the block length that an SBE message or group entry had when it was introduced. Fields are only ever
 * appended, and clients, journals and other members may be older than the reader, so a reader must not require more
 * than this length.
 *
 * <p>Uses reflection; call it once, not for each frame. Thread-safe.
 */
public final class FirstBlock {
    private static final String SINCE = "SinceVersion";

    private FirstBlock() {}

    /**
     * Returns the original block length, without the fields that were appended later.
     *
     * @param decoder the generated decoder class of the message or group.
     * @return the length in bytes.
     */
    public static int length(final Class<?> decoder) {
        return length(decoder, 0);
    }

    /**
     * Returns the block length in a given schema version.
     *
     * @param decoder the generated decoder class of the message or group.
     * @param version the schema version; one that predates the message yields its original length.
     * @return the length in bytes.
     */
    public static int length(final Class<?> decoder, final int version) {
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
}
