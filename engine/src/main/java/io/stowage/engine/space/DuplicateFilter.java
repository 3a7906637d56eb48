package io.stowage.engine.space;

import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.AppliedChangeTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;

/**
 * Detects a delta or release that is resent after a lost reply, restart or failover. Applying it twice would subtract
 * the space of other segments. Commands are compared by a hash of their bytes: correlation IDs make distinct commands
 * differ, while a retry is identical.
 *
 * <p>Commands that operators send on behalf of an extent manager are not checked, because their correlation IDs restart
 * with each session.
 */
public final class DuplicateFilter {
    private static final long NO_FINGERPRINT = 0;

    private final ClusterTable cluster;
    private final AppliedChangeTable applied;

    public DuplicateFilter(final Tables tables) {
        cluster = tables.cluster;
        applied = tables.appliedChanges;
    }

    /**
     * Returns a hash of the command's bytes, by which a retry is recognized. Returns 0, meaning no deduplication, if
     * the sender is not an extent manager, the correlation ID is 0, or the feature level is below 2.
     */
    long fingerprint(final CommandContext command) {
        if (cluster.level() < FeatureLevel.V0_2
                || command.header().role() != Role.EXTENT_MANAGER
                || command.correlationId() == 0) {
            return NO_FINGERPRINT;
        }
        return command.fingerprint();
    }

    /**
     * Returns whether this fingerprint is among those remembered for the extent manager's applied commands. Always
     * false for 0.
     */
    boolean isDuplicate(final int em, final long fingerprint) {
        return fingerprint != NO_FINGERPRINT && applied.has(em, fingerprint);
    }

    /** Remembers the fingerprint of an applied command, unless it is 0, so that a retry is not applied again. */
    void recordApplied(final int em, final long fingerprint) {
        if (fingerprint != NO_FINGERPRINT) {
            applied.add(em, fingerprint);
        }
    }
}
