package io.stowage.engine.slots;

import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Reclaims the permits for concurrent copies and moves between tiers from an extent manager that has been unresponsive
 * for its session timeout plus the copy deadline. By then either its SDK has stopped the copies, or it is dead and the
 * chunks have abandoned them. Its reserved space remains until its next report, because a copy may have completed.
 */
public final class SlotExpiry {
    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final RepositionTable running;
    private final ExtentManagerLiveness liveness;
    private final Slots slots;
    private final Quotas quotas;

    public SlotExpiry(final Tables tables, final Slots slots, final Quotas quotas) {
        cluster = tables.cluster;
        ems = tables.ems;
        running = tables.repositions;
        liveness = new ExtentManagerLiveness(tables);
        this.slots = slots;
        this.quotas = quotas;
    }

    /**
     * Starts every extent manager's session timeout from now. Called when the feature level rises to 3, because there
     * was no such timeout before.
     */
    public void begin(final CommandContext command) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.aliveAtMs(em, command.timestampMs() - cluster.pausedMs());
            }
        }
    }

    /**
     * Reclaims the copy permits and quotas of extent managers that have been unresponsive for too long. Called on each
     * tick from feature level 3 on.
     */
    public void onTick(final CommandContext command) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && liveness.holdsSlots(em) && liveness.leftMs(em, command.timestampMs()) < 0) {
                expire(command, em);
            }
        }
    }

    private void expire(final CommandContext command, final int em) {
        final int newest = ems.firstReposition(em);
        if (newest != RowTable.NONE) {
            ems.expiredReposition(em, running.number(newest));
        }
        slots.releaseAll(command, em);
        quotas.expire(command, em);
    }
}
