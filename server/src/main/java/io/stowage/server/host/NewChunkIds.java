package io.stowage.server.host;

import io.stowage.engine.Engine;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Chooses the first ID for new chunks when some assigned IDs may be unknown: after a restore, a start afresh, or any
 * start of a single server, whose machine may have been rolled back.
 */
public final class NewChunkIds {
    private static final long EPOCH_2020_MS = 1_577_836_800_000L;

    /**
     * Limits the random number of chunk IDs skipped to the remaining IDs divided by this. That is about two million,
     * and thousands of restores still leave plenty.
     */
    private static final int PARTS = 1_024;

    private NewChunkIds() {}

    /**
     * Returns the first ID for new chunks after a restore: a random distance above both the seconds since 2020 and all
     * IDs that the engine has assigned. The clock alone would repeat IDs if it is set back, or if one backup is
     * restored twice within minutes.
     */
    public static long first(final Engine engine, final long timeMs, final RandomGenerator random) {
        final long least = Math.max(byClock(timeMs), Integer.toUnsignedLong(engine.nextChunkId()));
        return least + 1 + random.nextLong(Math.max(1, (Integer.MAX_VALUE - least) / PARTS));
    }

    /** Returns the seconds since 2020, a number that sequentially assigned chunk IDs do not reach. */
    private static long byClock(final long timeMs) {
        return Math.clamp(TimeUnit.MILLISECONDS.toSeconds(timeMs - EPOCH_2020_MS), 1, Integer.MAX_VALUE);
    }
}
