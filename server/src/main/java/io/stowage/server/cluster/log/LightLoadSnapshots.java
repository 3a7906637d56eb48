package io.stowage.server.cluster.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides when to take a cluster snapshot early because the load is light. The snapshot shortens the replay at a
 * restart, and its pause then delays few commands. Single-threaded.
 */
public final class LightLoadSnapshots {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_BYTES_PER_PERIOD = 5 * (256 << 10);

    private final long intervalBytes;
    private long periodStartNs;
    private long periodStartPosition;

    /**
     * Begins to watch the load.
     *
     * @param intervalBytes the log growth after which an early snapshot is due, or 0 for none.
     */
    public LightLoadSnapshots(final long intervalBytes, final long nowNs) {
        this.intervalBytes = intervalBytes;
        this.periodStartNs = nowNs;
    }

    /**
     * Returns whether a period of light load has just ended, and the log has grown by the interval. Call it several
     * times a second, because a period restarts only when a call sees heavy load.
     *
     * @param position the log position that this member has applied.
     * @param grownBytes the log growth since the last snapshot.
     */
    public boolean isDue(final long nowNs, final long position, final long grownBytes) {
        // The position falls when a member rejoins and replays its log.
        final boolean isLight =
                position >= periodStartPosition && position - periodStartPosition < MAX_BYTES_PER_PERIOD;
        if (isLight && nowNs - periodStartNs < PERIOD_NS) {
            return false;
        }
        periodStartNs = nowNs;
        periodStartPosition = position;
        return isLight && intervalBytes > 0 && grownBytes >= intervalBytes;
    }
}
