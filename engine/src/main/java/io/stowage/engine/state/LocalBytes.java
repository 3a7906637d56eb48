package io.stowage.engine.state;

/**
 * Packs a space class (3 bits) and the bytes of local replicas (29 bits, in MiB rounded up) into one int. A replica is
 * local if it is on the node where its volume is attached. The bytes are zero below feature level 4.
 */
final class LocalBytes {
    private static final int CLASS_BITS = 3;
    private static final int MIB_SHIFT = 20;
    private static final long MAX_MIB = (1L << (Integer.SIZE - CLASS_BITS)) - 1;

    private LocalBytes() {}

    static int pack(final int spaceClass, final long localBytes) {
        return spaceClass | (int) Math.min(MAX_MIB, Math.ceilDiv(localBytes, 1L << MIB_SHIFT)) << CLASS_BITS;
    }

    static int spaceClass(final int packed) {
        return packed & (SpaceClass.COUNT - 1);
    }

    static long bytes(final int packed) {
        return (long) (packed >>> CLASS_BITS) << MIB_SHIFT;
    }
}
