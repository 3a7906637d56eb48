package io.stowage.sim.tables;

import io.stowage.client.keeper.internal.Keeper;

/** A process of an extent manager that has its own data path. */
final class Manager extends KeeperProcess {
    final FaultyTable table;
    final DataPath dataPath;

    Manager(final History history, final Cluster cluster, final FaultyTable table, final DataPath dataPath) {
        table.onManagerStarted();
        super(
                history,
                cluster,
                new Keeper(table, dataPath, settingsFor(history, table, history::nowNs), _ -> {}),
                history::nowNs);
        this.table = table;
        this.dataPath = dataPath;
    }

    @Override
    void poll() {
        dataPath.poll();
        super.poll();
    }

    @Override
    void kill() {
        super.kill();
        table.onManagerKilled();
    }
}
