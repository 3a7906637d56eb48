package io.stowage.engine.space;

import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.AppliedChangeTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;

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

    /** Returns the command's fingerprint, or 0 if it is not subject to deduplication. */
    long fingerprint(final CommandContext command) {
        if (cluster.level() < FeatureLevel.V0_2
                || command.header().role() != Role.EXTENT_MANAGER
                || command.correlationId() == 0) {
            return NO_FINGERPRINT;
        }
        final DirectBuffer frame = command.buffer();
        final byte[] array = frame.byteArray();
        return array == null
                ? LongHashFunction.xx3().hashMemory(frame.addressOffset(), command.length())
                : LongHashFunction.xx3().hashBytes(array, frame.wrapAdjustment(), command.length());
    }

    /** Returns whether a command with this fingerprint has already been applied. */
    boolean isDuplicate(final int em, final long fingerprint) {
        return fingerprint != NO_FINGERPRINT && applied.has(em, fingerprint);
    }

    /** Records the fingerprint of an applied command. */
    void recordApplied(final int em, final long fingerprint) {
        if (fingerprint != NO_FINGERPRINT) {
            applied.add(em, fingerprint);
        }
    }
}
