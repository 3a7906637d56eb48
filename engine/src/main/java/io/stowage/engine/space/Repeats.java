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
 * Knows a delta or give-back that comes again, after a lost reply, a restart or a change of the leader: it would take away what is there of
 * others. A sender numbers its commands, so that two that mean the same are not the same bytes, and one that is repeated is.
 *
 * <p>Operators who act for an extent manager begin to number anew with each session; theirs are not compared.
 */
public final class Repeats {
    private static final long NO_MARK = 0;

    private final ClusterTable cluster;
    private final TakenChangeTable taken;

    public Repeats(final Tables tables) {
        cluster = tables.cluster;
        taken = tables.takenChanges;
    }

    /** What the command is known by; 0: it cannot be told from the next one. */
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

    /** Whether the command has taken effect already. */
    boolean isRepeat(final int em, final long mark) {
        return mark != NO_MARK && taken.has(em, mark);
    }

    /** The command takes effect. */
    void took(final int em, final long mark) {
        if (mark != NO_MARK) {
            taken.add(em, mark);
        }
    }
}
