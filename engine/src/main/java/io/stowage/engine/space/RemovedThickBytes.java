package io.stowage.engine.space;

import io.stowage.engine.state.SpaceClass;

/**
 * Tracks the THICK bytes, including incoming copies and reservations, that disappear from a chunk between two reports
 * of an extent manager. They may have become THIN without a delta: if other segments were deleted meanwhile, a report
 * cannot show whether its thin segments are old or converted.
 *
 * <p>Indexed by chunk, tier and priority. All zero between commands.
 */
final class RemovedThickBytes {
    private static final int GROUPS = SpaceClass.TIERS * SpaceClass.PRIORITIES;

    private final long[] bytes;

    RemovedThickBytes(final int chunks) {
        bytes = new long[chunks * GROUPS];
    }

    void add(final int chunk, final int spaceClass, final long change) {
        bytes[group(chunk, spaceClass)] += change;
    }

    /**
     * Returns how many bytes on the chunk may have changed from thick to thin since the last report: the thick bytes
     * that disappeared in this tier and priority, clamped between 0 and the newly reported {@code thinBytes}.
     */
    long madeThin(final int chunk, final int spaceClass, final long thinBytes) {
        return Math.min(thinBytes, Math.max(0, bytes[group(chunk, spaceClass)]));
    }

    void clear(final int chunk, final int spaceClass) {
        bytes[group(chunk, spaceClass)] = 0;
    }

    private static int group(final int chunk, final int spaceClass) {
        return chunk * GROUPS + SpaceClass.tier(spaceClass) * SpaceClass.PRIORITIES + SpaceClass.priority(spaceClass);
    }
}
