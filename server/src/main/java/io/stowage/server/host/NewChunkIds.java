package io.stowage.server.host;

import io.stowage.engine.Engine;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Where the ids of new chunks begin in a state that does not know all that were given: one that is restored, or started afresh. */
public final class NewChunkIds {
    private static final long EPOCH_2020_MS = 1_577_836_800_000L;

    /** A jump takes at most one of so many parts of the ids that are left: about two million now, and thousands of jumps leave plenty. */
    private static final int PARTS = 1_024;

    private NewChunkIds() {}

    /**
     * Above the clock and above all that the state has given, by a random distance. The clock alone would repeat ids where one copy is restored twice within
     * minutes, or where it is set back.
     */
    public static long first(final Engine engine, final long timeMs, final RandomGenerator random) {
        final long least = Math.max(byClock(timeMs), Integer.toUnsignedLong(engine.nextChunkId()));
        return least + 1 + random.nextLong(Math.max(1, (Integer.MAX_VALUE - least) / PARTS));
    }

    /** Seconds since 2020, which no count of chunks reaches. */
    public static long byClock(final long timeMs) {
        return Math.clamp(TimeUnit.MILLISECONDS.toSeconds(timeMs - EPOCH_2020_MS), 1, Integer.MAX_VALUE);
    }
}
