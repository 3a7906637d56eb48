package io.stowage.engine.stop;

import static io.stowage.engine.state.StopCheckTable.LOCK;

import io.stowage.engine.chunk.IsolationCommands;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.StopCheckTable.Field;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;

/**
 * Keeps in maintenance the nodes that the holder of the stop lock is taking down, so that they get no new data.
 * Maintenance set independently of the lock is saved, and restored afterwards.
 */
final class HeldMaintenance {
    private final NodeTable nodes;
    private final StopNodeTable sets;
    private final StopCheckTable checks;
    private final IsolationCommands isolation;

    HeldMaintenance(final Tables tables, final IsolationCommands isolation) {
        nodes = tables.nodes;
        sets = tables.stopNodes;
        checks = tables.stopChecks;
        this.isolation = isolation;
    }

    boolean isOn() {
        return checks.is(LOCK, Field.IS_HOLDING);
    }

    /** Puts the stop lock's nodes into maintenance, or renews it, until at least the lock's deadline. */
    void hold(final CommandContext command) {
        for (int node = 0; node < sets.highWater(); node++) {
            if (sets.isIn(node, LOCK)) {
                if (!isOn()) {
                    rememberOwnMaintenance(node);
                }
                keep(command, node);
            }
        }
        checks.set(LOCK, Field.IS_HOLDING, 1);
    }

    void undo(final CommandContext command) {
        for (int node = 0; isOn() && node < sets.highWater(); node++) {
            if (sets.isIn(node, LOCK)) {
                final long untilMs = sets.ownMaintenanceUntilMs(node);
                final boolean stays = untilMs == 0 || untilMs > command.timestampMs();
                isolation.maintenance(command, node, stays, stays ? untilMs : 0);
            }
        }
        checks.set(LOCK, Field.IS_HOLDING, 0);
        checks.set(LOCK, Field.IS_CONFIRMED, 0);
    }

    /**
     * Handles maintenance that was set directly on a node covered by the stop lock. Saves that setting, to be restored
     * when the lock ends, and keeps the node in maintenance until at least the lock's deadline.
     */
    void onOwnMaintenance(final CommandContext command, final int node) {
        rememberOwnMaintenance(node);
        keep(command, node);
    }

    private void rememberOwnMaintenance(final int node) {
        sets.ownMaintenanceUntilMs(
                node, nodes.inMaintenance(node) ? nodes.maintenanceUntilMs(node) : StopNodeTable.NO_MAINTENANCE);
    }

    private void keep(final CommandContext command, final int node) {
        final long ownMs = sets.ownMaintenanceUntilMs(node);
        isolation.maintenance(command, node, true, ownMs == 0 ? 0 : Math.max(ownMs, checks.get(LOCK, Field.DEADLINE)));
    }
}
