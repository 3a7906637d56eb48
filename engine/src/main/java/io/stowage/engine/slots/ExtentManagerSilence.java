package io.stowage.engine.slots;

import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** How long an extent manager is silent, and how long it keeps its slots. As for chunks, Stowage's own pauses do not count. */
public final class ExtentManagerSilence {
    /** Below level 3 of the rules slots do not come back by themselves. */
    private static final long NEVER = -1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ExtentManagerTable ems;

    public ExtentManagerSilence(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        ems = tables.ems;
    }

    /** The session time that extent managers are told; 0: they have none. */
    public long sessionTimeoutMs() {
        return expires() ? config.value(Setting.EM_SESSION_TIMEOUT_MS) : 0;
    }

    /** For operators: how long it is silent; 0 within its session time, or where it was never heard. */
    public long silentMs(final int em, final long nowMs) {
        final long silentMs = expires() ? sinceAliveMs(em, nowMs) : nowMs - ems.lastSeenMs(em);
        final long timeoutMs = expires() ? sessionTimeoutMs() : Setting.EM_SESSION_TIMEOUT_MS.defaultValue();
        return ems.incarnation(em) != 0 && silentMs > timeoutMs ? silentMs : 0;
    }

    /** For operators: time until its slots come back; 0: it is not silent, or holds none; -1: never. */
    public long slotsBackInMs(final int em, final long nowMs) {
        if (!holdsSlots(em) || silentMs(em, nowMs) == 0) {
            return 0;
        }
        return expires() ? Math.max(1, leftMs(em, nowMs)) : NEVER;
    }

    boolean holdsSlots(final int em) {
        return ems.firstReposition(em) != RowTable.NONE || ems.firstQuota(em) != RowTable.NONE;
    }

    /** How much longer it may be silent and keep its slots. */
    long leftMs(final int em, final long nowMs) {
        return sessionTimeoutMs() + config.value(Setting.COPY_DEADLINE_MS) - sinceAliveMs(em, nowMs);
    }

    private long sinceAliveMs(final int em, final long nowMs) {
        return nowMs - cluster.pausedMs() - ems.aliveAtMs(em);
    }

    private boolean expires() {
        return cluster.level() >= RulesLevel.V0_3;
    }
}
