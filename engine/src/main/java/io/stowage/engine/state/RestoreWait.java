package io.stowage.engine.state;

/**
 * Tracks the period after a restore in which reservations are refused until extent managers have sent new space
 * reports. There is no such period below feature level 5.
 *
 * <p>{@code RESTORE_WAIT_MS} ends it below level 9, and from then on only if an operator has set it. Its default remains
 * the least time in which an extent manager that the backup lacks can join the wait. The timer starts at the first
 * contact of an extent manager, because clients may find a restored server long after its start, and excludes Stowage's
 * own downtime.
 */
public final class RestoreWait {
    // Any other stored value is the start time.
    private static final long NOT_WAITING = 0;
    private static final long NOT_STARTED = -1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ExtentManagerTable ems;

    public RestoreWait(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        ems = tables.ems;
    }

    public void onRestore() {
        if (cluster.level() >= FeatureLevel.V0_5) {
            cluster.restoreWait(NOT_STARTED);
        }
    }

    /**
     * Starts the timeout of the wait for space reports, if this is the first call since a restore. Called when an
     * extent manager connects or requests space.
     */
    public void onContact(final long nowMs) {
        if (cluster.restoreWait() == NOT_STARTED) {
            cluster.restoreWait(activeMs(nowMs));
        } else if (cluster.restoreWait() != NOT_WAITING && !hasLimit() && !isOpen(nowMs)) {
            // Spares every later request the search for outdated reports.
            cluster.restoreWait(NOT_WAITING);
        }
    }

    /** Keeps a wait that timed out below feature level 9 from beginning again without a limit. */
    public void onLevel9(final long nowMs) {
        if (!hasLimit() && !isTimerRunning(nowMs)) {
            cluster.restoreWait(NOT_WAITING);
        }
    }

    /** Returns whether the wait after a restore still lasts, although all known extent managers may have reported. */
    public boolean isOpen(final long nowMs) {
        return isTimerRunning(nowMs) || awaited(nowMs) > 0;
    }

    /**
     * Returns the number of extent managers whose space reports are still awaited after a restore, which blocks
     * reservations. Returns 0 if there was no restore or the wait has timed out.
     */
    public int awaited(final long nowMs) {
        if (cluster.restoreWait() == NOT_WAITING || (hasLimit() && !isTimerRunning(nowMs))) {
            return 0;
        }
        int count = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            count += ems.isUsed(em) && ems.isOutdated(em) ? 1 : 0;
        }
        return count;
    }

    private boolean hasLimit() {
        return cluster.level() < FeatureLevel.V0_9 || config.isSet(Setting.RESTORE_WAIT_MS);
    }

    private boolean isTimerRunning(final long nowMs) {
        final long start = cluster.restoreWait();
        return start != NOT_WAITING
                && (start == NOT_STARTED ? 0 : activeMs(nowMs) - start) < config.value(Setting.RESTORE_WAIT_MS);
    }

    private long activeMs(final long nowMs) {
        return Math.max(1, nowMs - cluster.pausedMs());
    }
}
