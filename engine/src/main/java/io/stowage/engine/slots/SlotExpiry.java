package io.stowage.engine.slots;

import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Takes back the slots of an extent manager that was silent for its session time and the deadline of a copy. By then its SDK has told it to stop, or it is dead and the
 * chunks have given up. What it reserved stays until its next report: a copy may have been written to its end.
 */
public final class SlotExpiry {
    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final RepositionTable running;
    private final ExtentManagerSilence silence;
    private final Slots slots;
    private final Quotas quotas;

    public SlotExpiry(final Tables tables, final Slots slots, final Quotas quotas) {
        cluster = tables.cluster;
        ems = tables.ems;
        running = tables.repositions;
        silence = new ExtentManagerSilence(tables);
        this.slots = slots;
        this.quotas = quotas;
    }

    /** The rules rose to level 3. Nobody was told of a session time before, so all silence counts from now. */
    public void begin(final CommandContext command) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.aliveAtMs(em, command.timestampMs() - cluster.pausedMs());
            }
        }
    }

    /** A tick, from level 3 of the rules on. */
    public void onTick(final CommandContext command) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && silence.holdsSlots(em) && silence.leftMs(em, command.timestampMs()) < 0) {
                expire(command, em);
            }
        }
    }

    private void expire(final CommandContext command, final int em) {
        final int newest = ems.firstReposition(em);
        if (newest != RowTable.NONE) {
            ems.expiredReposition(em, running.number(newest));
        }
        slots.forget(command, em);
        quotas.expire(command, em);
    }
}
