package io.stowage.sim.tables;

import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.replicas.ReplicaLink;
import io.stowage.client.keeper.internal.replicas.ReplicaSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/** A process of an extent manager that reads and writes through the SDK. */
final class ReplicaManager extends KeeperProcess {
    /** How far the process has come. Only a running one may change the table. */
    enum Life {
        RUNNING,
        /** A successor has read the table, but this process goes on. */
        REPLACED,
        /** It may have died in the middle of a poll. Nothing that it does afterwards has an effect. */
        DEAD
    }

    /** Counts the processes from 1. */
    final int number;

    final ReplicaTable table;
    final ReplicaSettings settings;

    /** The time until which each chunk is unreachable from this process. */
    final Map<Integer, Long> cutOffUntilMs = new HashMap<>();

    /** The chunks that this process has seen out of service. */
    final Set<Integer> seenAbsent = new HashSet<>();

    Life life = Life.RUNNING;

    /** For how long the process has been polling. */
    long runningMs;

    @Nullable
    SegmentRequest lastWrite;

    ReplicaManager(
            final History history,
            final Cluster cluster,
            final int number,
            final ReplicaTable table,
            final ReplicaSettings settings,
            final NanoClock clock) {
        table.onManagerStarted();
        final ReplicaLink link = new ReplicaLink(settings, Cluster.EM);
        final KeeperSettings keeperSettings = settingsFor(history, table, clock);
        keeperSettings.startupWaitNs = TimeUnit.SECONDS.toNanos(history.random.nextInt(1, 4));
        super(history, cluster, new Keeper(table, link.newDisks(), link, keeperSettings, _ -> {}), clock);
        this.number = number;
        this.table = table;
        this.settings = settings;
    }

    @Override
    void poll() {
        if (life != Life.DEAD) {
            super.poll();
        }
    }

    /** A shared table fences its previous writer. */
    void replace() {
        life = Life.REPLACED;
        table.isFull = true;
    }

    /** Ends the process at once. It may be called from within a poll. */
    void crash() {
        life = Life.DEAD;
        table.isFull = true;
    }

    @Override
    void kill() {
        super.kill();
        table.onManagerKilled();
        crash();
    }
}
