package io.stowage.sim.tables;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Role;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** One process of the extent manager: the real keeper and protocol, with a session to the server. */
abstract class KeeperProcess implements FrameSink {
    final Keeper keeper;
    final ManagerProtocol protocol;
    final NanoClock clock;

    /** 0 while it is disconnected. */
    long session;

    boolean isFrozen;
    boolean isPartitioned;
    boolean watchesTotals;
    boolean hasChangedTotals;

    /** The server receives none of its frames before this time. */
    long delayedUntilMs;

    private final History history;
    private final Cluster cluster;
    private final Queue<UnsafeBuffer> toServer = new ArrayDeque<>();
    private final Queue<UnsafeBuffer> toClient = new ArrayDeque<>();

    KeeperProcess(final History history, final Cluster cluster, final Keeper keeper, final NanoClock clock) {
        this.history = history;
        this.cluster = cluster;
        this.keeper = keeper;
        this.clock = clock;
        protocol = ManagerProtocol.create(
                new ExtentSettings(),
                keeper.ledger(),
                new CommandIdentity(Role.EXTENT_MANAGER, Cluster.EM, cluster.nextSession()).cluster(1, 2),
                keeper.events());
        keeper.attach(protocol);
    }

    /** Returns settings with which all background work happens within a history. */
    static KeeperSettings settingsFor(final History history, final UnreliableTable table, final NanoClock clock) {
        final KeeperSettings settings = new KeeperSettings();
        settings.clock = clock;
        settings.appliesReplicaCounts = true;
        settings.random = history.random::nextLong;
        settings.compareIntervalNs = TimeUnit.SECONDS.toNanos(20);
        settings.policyScanIntervalNs = TimeUnit.SECONDS.toNanos(5);
        if (table.mode == UnreliableTable.Mode.ASYNCHRONOUS) {
            settings.hasAsyncTableChanges = true;
            settings.maxPendingTableChanges = history.tableRandom.nextInt(1, 8);
            settings.maxPrefetchedExtents = history.tableRandom.nextInt(2) * 4;
            settings.maxPrefetchedBytes = Long.MAX_VALUE;
        }
        return settings;
    }

    boolean isStopped() {
        return protocol.state() == ExtentState.STOPPED;
    }

    void poll() {
        while (history.nowMs >= delayedUntilMs && !toServer.isEmpty()) {
            final List<SpaceRow> totals = watchesTotals ? cluster.queries().space() : null;
            cluster.send(session, toServer.remove());
            hasChangedTotals |=
                    totals != null && !totals.equals(cluster.queries().space());
        }
        if (isFrozen) {
            return;
        }
        if (session == 0 && cluster.isUp() && !isPartitioned && !isStopped()) {
            session = cluster.nextSession();
            protocol.onConnected(this);
        }
        while (!toClient.isEmpty()) {
            final UnsafeBuffer frame = toClient.remove();
            protocol.onFrame(frame, 0, frame.capacity(), clock.nanoTime());
        }
        protocol.poll(clock.nanoTime());
        keeper.poll(protocol, clock.nanoTime());
    }

    void disconnect() {
        if (session != 0) {
            cluster.closeSession(session);
            session = 0;
            toServer.clear();
            toClient.clear();
            protocol.onDisconnected();
        }
    }

    void kill() {
        disconnect();
        cluster.managers.remove(this);
    }

    void receive(final DirectBuffer buffer, final int offset, final int length) {
        if (session != 0) {
            toClient.add(copyOf(buffer, offset, length));
        }
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        toServer.add(copyOf(buffer, offset, length));
        return 1;
    }

    @Override
    public int maxFrameLength() {
        return 8 << 10;
    }

    private static UnsafeBuffer copyOf(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }
}
