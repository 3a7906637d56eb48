package io.stowage.codecs.wire;

/**
 * Returns the block length that an SBE message or group entry had when it was introduced. Fields are only ever
 * appended, and clients, journals and other members may be older than the reader, so a reader must not require more
 * than this length.
 *
 * <p>Call it once, not for each frame. Thread-safe.
 */
public final class FirstBlock {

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
        return Messages.blockLength(decoder, version);
    }
}
