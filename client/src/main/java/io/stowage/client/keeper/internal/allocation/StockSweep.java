package io.stowage.client.keeper.internal.allocation;

import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Removes the placements of one stock that use a closed chunk, in slices. Until it has finished, each placement must be
 * tested before it is used.
 *
 * <p>It goes from the newest placement to the oldest. Any removal renumbers the later placements downwards, so none can
 * leave the part that is still to be swept.
 */
final class StockSweep {
    /** The number of placements that one allocation may discard in its search for a usable one. */
    private static final int SKIPS_PER_ALLOCATION = 64;

    private final Placements placements;
    private final IntPredicate isClosed;
    private final Consumer<int[]> removed;

    /** The placements below this sequence number are still to be swept. */
    private long end;

    StockSweep(final Placements placements, final IntPredicate isClosed, final Consumer<int[]> removed) {
        this.placements = placements;
        this.isClosed = isClosed;
        this.removed = removed;
    }

    /** Starts again with all placements, because a chunk has closed. */
    void restart() {
        end = placements.tail();
    }

    /** Sweeps up to {@code limit} placements, and returns their number. */
    int step(final int limit) {
        end = Math.min(end, placements.tail());
        final int count = Math.clamp(end - placements.head(), 0, limit);
        if (count > 0) {
            end -= count;
            final BitSet unusable = new BitSet();
            for (int i = 0; i < count; i++) {
                unusable.set(i, placements.uses(end + i, isClosed));
            }
            placements.remove(end, unusable, removed);
        }
        return count;
    }

    /** Discards a limited number of unusable placements at the front. Returns whether the oldest is then usable. */
    boolean skipUnusable() {
        for (int skips = 0; skips < SKIPS_PER_ALLOCATION && !placements.isEmpty(); skips++) {
            if (placements.head() >= end || !placements.uses(placements.head(), isClosed)) {
                return true;
            }
            placements.removeFirst(1, removed);
        }
        return false;
    }
}
