package io.stowage.client.keeper.internal.replicas;

import io.stowage.codecs.wire.TableVersions;

/**
 * Gives each write a generation of its own, above those of all earlier keepers, without a clock.
 *
 * <p>Each version of the table stands for a range of 2^24 generations. A keeper begins in the range of its epoch, and has
 * a later version recorded before it leaves that range. Its successor's epoch is a still later version. While the server
 * is unreachable, no version is recorded and writes go on. A successor then relies on the listings, which also cover a
 * table that was restored together with the server.
 */
final class Generations {
    /** Above the clock in microseconds, from which stores of 0.7 took their generations, until the year 2112. */
    static final long FIRST = 1L << 52;

    /**
     * Higher generations come from a clock in nanoseconds or a damaged segment. They must neither spread to other extents
     * nor use up the table's versions. Such an extent keeps its high bits, and the bits below are an ordinary generation.
     */
    static final long OUTLIER = 1L << 55;

    private static final long HALF_A_RANGE = TableVersions.of(1, 0) / 2;

    /** Set by listings, on any thread. */
    private volatile long highestSeen;

    /** This keeper has issued every ordinary generation above this one, up to {@link #last}. */
    private long skipped;

    private long last;

    synchronized void onSeen(final long generation) {
        if (generation < OUTLIER) {
            highestSeen = Math.max(highestSeen, generation);
        }
    }

    /** Returns whether {@link #next} can exceed a generation. Only a damaged segment has one that is too high. */
    static boolean canExceed(final long generation) {
        return generation <= Long.MAX_VALUE - OUTLIER;
    }

    /** Returns a new generation for an extent that has {@code current}, which it {@link #canExceed can exceed}. */
    long next(final long epoch, final long current) {
        final long start = FIRST + TableVersions.of(TableVersions.changes(epoch), 0);
        final long known =
                Math.max(start < OUTLIER ? start : FIRST, Math.max(current < OUTLIER ? current : 0, highestSeen));
        if (known > last) {
            skipped = known;
            last = known;
        }
        last++;
        final long generation = (current & -OUTLIER) | (last & (OUTLIER - 1));
        return generation > current ? generation : generation + OUTLIER;
    }

    /** Returns true only for a generation of this keeper. */
    boolean hasIssued(final long generation) {
        final long ordinary = generation & (OUTLIER - 1);
        return ordinary > skipped && ordinary <= last;
    }

    /** Returns the change count that the table's version should reach, so that a successor begins above this keeper. */
    long neededChanges() {
        return last == 0 ? 0 : TableVersions.changes(last - FIRST + HALF_A_RANGE);
    }
}
