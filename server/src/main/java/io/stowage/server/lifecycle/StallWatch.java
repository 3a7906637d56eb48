package io.stowage.server.lifecycle;

import java.util.function.LongSupplier;

/**
 * Detects an engine thread that is alive but blocked. After one timeout without progress the host is not ready, and after six it stops. Time is
 * counted in checks, so a pause of the whole process does not count.
 */
public final class StallWatch {
    public static final int CHECKS_PER_TIMEOUT = 10;
    public static final int TIMEOUTS_UNTIL_STOP = 6;

    private final LongSupplier progress;
    private final Runnable stop;

    private long seen;
    private int idleChecks;
    private volatile boolean isStalled;

    /**
     * Creates the watch.
     *
     * @param progress supplies any number that keeps changing while the engine thread is healthy.
     * @param stop runs once that number has not changed for six timeouts.
     */
    public StallWatch(final LongSupplier progress, final Runnable stop) {
        this.progress = progress;
        this.stop = stop;
        this.seen = progress.getAsLong();
    }

    public void check() {
        final long now = progress.getAsLong();
        idleChecks = now == seen ? idleChecks + 1 : 0;
        seen = now;
        isStalled = idleChecks >= CHECKS_PER_TIMEOUT;
        if (idleChecks == CHECKS_PER_TIMEOUT * TIMEOUTS_UNTIL_STOP) {
            stop.run();
        }
    }

    /**
     * Returns whether the engine thread has made no progress for at least one timeout, which is ten checks.
     * Thread-safe.
     */
    public boolean isStalled() {
        return isStalled;
    }
}
