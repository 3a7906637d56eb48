package io.stowage.engine.slots;

import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Computes how long an extent manager has been unresponsive, and when its slots (permits to run copies) expire. From
 * feature level 3 on, time during which Stowage itself was paused does not count.
 */
public final class ExtentManagerLiveness {
    /** Means that an unresponsive extent manager's copy permits never expire, as below feature level 3. */
    private static final long NEVER = -1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ExtentManagerTable ems;

    public ExtentManagerLiveness(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        ems = tables.ems;
    }

    /** Returns the session timeout sent to extent managers, or 0 below feature level 3, which has none. */
    public long sessionTimeoutMs() {
        return expires() ? config.value(Setting.EM_SESSION_TIMEOUT_MS) : 0;
    }

    /**
     * Returns the time since the extent manager was last seen, or 0 if that is within the session timeout or it has
     * never connected.
     */
    public long unresponsiveMs(final int em, final long nowMs) {
        final long unresponsiveMs = expires() ? sinceAliveMs(em, nowMs) : nowMs - ems.lastSeenMs(em);
        final long timeoutMs = expires() ? sessionTimeoutMs() : Setting.EM_SESSION_TIMEOUT_MS.defaultValue();
        return ems.incarnation(em) != 0 && unresponsiveMs > timeoutMs ? unresponsiveMs : 0;
    }

    /**
     * Returns the time until the extent manager's slots (permits to run copies) expire, at least 1 ms. Returns 0 if it
     * is responsive or holds none; otherwise -1 below feature level 3, where slots never expire.
     */
    public long slotExpiryInMs(final int em, final long nowMs) {
        if (!holdsSlots(em) || unresponsiveMs(em, nowMs) == 0) {
            return 0;
        }
        return expires() ? Math.max(1, leftMs(em, nowMs)) : NEVER;
    }

    /** Returns whether the extent manager is responsive, and still listing the disks after its start. */
    public boolean isListingDisks(final int em, final long nowMs) {
        return ems.metadata(em, Metadata.IS_LISTING) != 0 && unresponsiveMs(em, nowMs) == 0;
    }

    boolean holdsSlots(final int em) {
        return ems.firstReposition(em) != RowTable.NONE || ems.firstQuota(em) != RowTable.NONE;
    }

    /**
     * Returns how much longer the extent manager can be unresponsive before its permits to run copies expire. Negative
     * if they are overdue.
     */
    long leftMs(final int em, final long nowMs) {
        return sessionTimeoutMs() + config.value(Setting.COPY_DEADLINE_MS) - sinceAliveMs(em, nowMs);
    }

    private long sinceAliveMs(final int em, final long nowMs) {
        return nowMs - cluster.pausedMs() - ems.aliveAtMs(em);
    }

    private boolean expires() {
        return cluster.level() >= FeatureLevel.V0_3;
    }
}
