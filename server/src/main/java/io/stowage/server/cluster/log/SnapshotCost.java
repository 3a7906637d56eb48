package io.stowage.server.cluster.log;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Weighs the replay that a snapshot would save against what it would cost. The service thread reports
 * entries and snapshots, and any thread may ask whether one is due.
 */
public final class SnapshotCost {
    /** What a cold JVM replays in about two seconds: this much log, or what took the running engine this long. */
    private static final long REPLAY_BYTES = 16 << 20;

    private static final long REPLAY_WARM_NS = 500_000_000;

    /** An entry that comes this long after the last has woken the thread. */
    private static final long IDLE_NS = 100_000;

    /** Such an entry finds the processor's caches cold. That costs it about this much, which a replay does not pay. */
    private static final long COLD_CACHES_NS = 15_000;

    /** Less log than this is slow to apply only because of class loading or a stall. */
    private static final long MIN_BYTES = 1 << 20;

    /** Keeps pauses below 2 % of the time, with a margin for the journal's snapshots. */
    private static final int SPACING_IN_PAUSES = 60;

    /** Writing a snapshot takes a core, and shares the disk with the log. */
    private static final int SPACING_IN_WRITES = 20;

    /** A snapshot takes about ten flushes, which may occupy the slowest disk for a tenth of the time. */
    private static final int SPACING_IN_FLUSHES = 100;

    /** 2 ms for each snapshot in {@code recording.log}. Aeron's indexes can be compacted only at startup. */
    private static final long SPACING_NS_PER_INDEX_BYTE = 2_000_000 / 128;

    /** Limits the effect of a stall. */
    private static final long MAX_SPACING_NS = 300_000_000_000L;

    /** The log that a small request takes in an entry of its own. */
    private static final long REQUEST_BYTES = 192;

    private final AtomicLong savedBytes = new AtomicLong();
    private long lastEntryNs = System.nanoTime();
    private boolean isPaused;
    private volatile long resumedNs = lastEntryNs;
    private volatile long gapNs;
    private volatile long writeNs;
    private final AtomicLong appliedNs = new AtomicLong();

    /** Reports an entry. The gap around a snapshot is the pause that clients see, with any wait for followers. */
    public void onEntry(final long beganNs, final long durationNs) {
        if (isPaused) {
            gapNs = beganNs - lastEntryNs;
            resumedNs = beganNs;
            appliedNs.setRelease(0);
            isPaused = false;
        }
        final long replayNs = beganNs - lastEntryNs < IDLE_NS ? durationNs : Math.max(0, durationNs - COLD_CACHES_NS);
        lastEntryNs = beganNs + durationNs;
        appliedNs.setRelease(appliedNs.getPlain() + replayNs);
    }

    /** Reports a batch. Its requests take as long to replay as if each had an entry of its own. */
    public void onBatch(final int requests, final int bytes) {
        savedBytes.setRelease(savedBytes.getPlain() + Math.max(0, requests * REQUEST_BYTES - bytes));
    }

    /** Returns about how long the log since the last snapshot would be without batches. */
    long unbatchedBytes(final long grownBytes) {
        return grownBytes + savedBytes.get();
    }

    public void onSnapshot(final long durationNs) {
        savedBytes.setRelease(0);
        writeNs = durationNs;
        isPaused = true;
    }

    /** Reports the end of a snapshot that paused nobody. */
    public void onBackgroundSnapshot(final long nowNs, final long durationNs) {
        savedBytes.setRelease(0);
        appliedNs.setRelease(0);
        gapNs = 0;
        writeNs = durationNs;
        resumedNs = nowNs;
    }

    /** Returns whether the log since the last snapshot is long enough for a new one to shorten a restart. */
    boolean isWorthwhile(final long grownBytes) {
        return unbatchedBytes(grownBytes) >= (appliedNs.get() >= REPLAY_WARM_NS ? MIN_BYTES : REPLAY_BYTES);
    }

    /** Decides by the log since the last snapshot, the slowest member's flush, and the size of the recording log. */
    boolean isDue(final long nowNs, final long grownBytes, final long flushNs, final long indexBytes) {
        // Under light load, most of the gap is idle time: count at most what a snapshot can plausibly take.
        final long pauseNs = Math.min(gapNs, 100_000_000 + 4 * writeNs + 20 * flushNs);
        final long spacingNs = Math.max(
                Math.max(SPACING_IN_PAUSES * pauseNs, SPACING_IN_WRITES * writeNs),
                Math.max(SPACING_IN_FLUSHES * flushNs, SPACING_NS_PER_INDEX_BYTE * indexBytes));
        return isWorthwhile(grownBytes) && nowNs - resumedNs >= Math.min(spacingNs, MAX_SPACING_NS);
    }
}
