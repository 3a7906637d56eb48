package io.stowage.engine.state;

/**
 * Tracks the period after a restore in which reservations are refused until extent managers have sent new space
 * reports. It starts at the first contact of an extent manager, because clients may find a restored server long after
 * its start, and excludes Stowage's own downtime. There is no such period below feature level 5.
 */
public final class RestoreWait {
    // Any other stored value is the start time.
    private static final long NEVER_RESTORED = 0;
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
        }
    }

    /**
     * Returns whether a backup was restored and the wait for space reports has not timed out yet, even if its timer has
     * not started or all reports have arrived.
     */
    public boolean isOpen(final long nowMs) {
        final long start = cluster.restoreWait();
        return start != NEVER_RESTORED
                && (start == NOT_STARTED ? 0 : activeMs(nowMs) - start) < config.value(Setting.RESTORE_WAIT_MS);
    }

    /**
     * Returns the number of extent managers whose space reports are still awaited after a restore, which blocks
     * reservations. Returns 0 if there was no restore or the wait has timed out.
     */
    public int awaited(final long nowMs) {
        if (!isOpen(nowMs)) {
            return 0;
        }
        int count = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            count += ems.isUsed(em) && ems.isOutdated(em) ? 1 : 0;
        }
        return count;
    }

    private long activeMs(final long nowMs) {
        return Math.max(1, nowMs - cluster.pausedMs());
    }
}
