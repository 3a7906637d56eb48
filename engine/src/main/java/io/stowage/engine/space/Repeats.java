package io.stowage.engine.space;

import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.TakenChangeTable;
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
public final class Repeats {
    private static final long NO_MARK = 0;

    private final ClusterTable cluster;
    private final TakenChangeTable taken;

    public Repeats(final Tables tables) {
        cluster = tables.cluster;
        taken = tables.takenChanges;
    }

    /** Returns the command's fingerprint, or 0 if it is not subject to deduplication. */
    long mark(final CommandContext command) {
        if (cluster.level() < RulesLevel.V0_2
                || command.header().role() != Role.EXTENT_MANAGER
                || command.correlationId() == 0) {
            return NO_MARK;
        }
        final DirectBuffer frame = command.buffer();
        final byte[] array = frame.byteArray();
        return array == null
                ? LongHashFunction.xx3().hashMemory(frame.addressOffset(), command.length())
                : LongHashFunction.xx3().hashBytes(array, frame.wrapAdjustment(), command.length());
    }

    /** Returns whether a command with this fingerprint has already been applied. */
    boolean isRepeat(final int em, final long mark) {
        return mark != NO_MARK && taken.has(em, mark);
    }

    /** Records the fingerprint of an applied command. */
    void took(final int em, final long mark) {
        if (mark != NO_MARK) {
            taken.add(em, mark);
        }
    }
}
