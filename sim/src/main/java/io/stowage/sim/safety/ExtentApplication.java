package io.stowage.sim.safety;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.sim.safety.ApplicationCalls.Call;
import io.stowage.sim.safety.ApplicationCalls.InjectedException;
import io.stowage.sim.safety.ExtentRecord.Part;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.World;
import io.stowage.sim.store.SimulatedKeeper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated block store that runs the real {@code ExtentKeeper}, with its workload, session and restarts. Each
 * process has one {@link ClientVersion}, so a restart may be an upgrade or a downgrade.
 */
final class ExtentApplication {
    private static final int PREFETCHED_EXTENTS = 24;

    /** A save that has changed the kind or the segments of an extent. */
    record Change(ExtentRecord before, ExtentRecord after) {}

    /** An allocation requested from the {@code ExtentKeeper}, with its pending result. */
    record Request(long extent, ExtentPolicy policy, CompletableFuture<Extent> result) {}

    final int id;
    final SentTables sent = new SentTables();
    final SimulatedKeeper keeper;
    final Volumes volumes;

    /** The changes saved during the last poll. */
    final List<Change> changes = new ArrayList<>();

    /** The extents that the last poll allocated from prefetched placements. */
    final List<ExtentRecord> fromStock = new ArrayList<>();

    /** The allocations that have not completed yet. */
    final List<Request> requests = new ArrayList<>();

    private final World world;
    private final Network network;
    private final SafetyFleet fleet;
    private final int maxExtents;
    private final boolean prefetches;
    private final TreeMap<Long, ExtentRecord> table = new TreeMap<>();

    private ClientVersion version;
    private ApplicationCalls calls;
    private @Nullable Connection connection;
    private long incarnation;
    private long lastExtent;
    private long placed;
    private int burst;
    private long connectAtNs;

    ExtentApplication(
            final World world,
            final Network network,
            final SafetyFleet fleet,
            final int id,
            final int chunks,
            final int maxExtents) {
        this.world = world;
        this.network = network;
        this.fleet = fleet;
        this.id = id;
        this.maxExtents = maxExtents;
        keeper = new SimulatedKeeper(world.below(Integer.MAX_VALUE), chunks, world::nowNs);
        if (fleet.rules.areUsed()) {
            keeper.applyReplicaCounts();
        }
        volumes = new Volumes(world, fleet);
        prefetches = world.chance(500);
        version = ClientVersion.any(world);
        startProcess();
    }

    boolean isCurrent() {
        return version == ClientVersion.CURRENT;
    }

    /** Returns the saved extents by ID. */
    Map<Long, ExtentRecord> table() {
        return table;
    }

    ApplicationCalls calls() {
        return calls;
    }

    long placed() {
        return placed;
    }

    /** Returns whether the current session has been open since {@code timeNs} or earlier. */
    boolean isConnectedSince(final long timeNs) {
        return connection != null && !connection.isClosed() && connectAtNs <= timeNs;
    }

    boolean isCopying() {
        return !calls.copies.isEmpty() || !calls.conversions.isEmpty();
    }

    ExtentPolicy policy(final long extent) {
        return isCurrent() ? volumes.policy(extent) : ExtentPolicy.NONE;
    }

    /**
     * Returns the node where the extent's volume is attached, which should hold a replica. Returns 0 if the volume is
     * not attached, the extent is erasure-coded, or this process simulates an older SDK without policies.
     */
    int attachedNode(final ExtentRecord extent) {
        return extent.kind().dataShards() == 0 ? policy(extent.id()).attachedNode() : 0;
    }

    /**
     * Makes the next poll allocate enough extents to use up the placements reserved in advance. Has no effect if this
     * application does not prefetch.
     */
    void allocateBurst() {
        burst = prefetches ? PREFETCHED_EXTENTS : 0;
    }

    void restart() {
        disconnect();
        if (world.drawAndCountFault("extent manager of another version", 300)) {
            version = ClientVersion.any(world);
        }
        startProcess();
    }

    void disconnect() {
        if (connection != null) {
            network.cut(connection);
            keeper.protocol().onDisconnected();
        }
        connection = null;
        connectAtNs = world.nowNs() + TimeUnit.MILLISECONDS.toNanos(world.below(world.chance(150) ? 9_000 : 400));
    }

    /**
     * Erases a random subset of this application's segments on a restarted chunk, but leaves every extent readable. The
     * {@code ExtentKeeper} can detect this only by comparing the disk with its table.
     *
     * @param chunkIncarnation the chunk's start count after the restart.
     */
    void wipe(final int chunk, final long chunkIncarnation) {
        for (final ExtentRecord extent : table.values()) {
            for (final Part part : extent.parts()) {
                if (part.chunk == chunk && world.chance(600) && keeper.wipe(extent.id(), chunk)) {
                    part.wipedIn = chunkIncarnation;
                }
            }
        }
    }

    void poll(final boolean hasWorkload) {
        changes.clear();
        fromStock.clear();
        keeper.runDisks(fleet::isUp);
        try {
            receive();
            keeper.poll();
        } catch (final InjectedException escaped) {
            throw new InvariantBroken(
                    "S19",
                    "the poll of extent manager " + id + " was aborted by the exception " + escaped.getMessage());
        }
        for (; burst > 0; burst--) {
            allocate();
        }
        if (hasWorkload) {
            work();
        }
        for (final Request request : List.copyOf(requests)) {
            if (request.result.isDone()) {
                requests.remove(request);
                write(request.extent, 0);
            }
        }
    }

    private void receive() {
        final ManagerProtocol protocol = keeper.protocol();
        if (connection == null && world.nowNs() >= connectAtNs) {
            final Connection opened = network.open(Role.EXTENT_MANAGER, id);
            connection = opened;
            protocol.onConnected(
                    version.filter(sent.record(network.sink(opened), table, calls::mayBeInDoubt), table.values()));
        }
        final Connection session = connection;
        if (session != null && session.isClosed()) {
            disconnect();
            return;
        }
        while (session != null
                && !session.toClient.isEmpty()
                && session.toClient.element().dueNs() <= world.nowNs()) {
            final byte[] frame = session.toClient.remove().frame();
            protocol.onFrame(new UnsafeBuffer(frame), 0, frame.length, world.nowNs());
        }
        if (protocol.state() == ExtentState.STOPPED) {
            throw new InvariantBroken("client", "extent manager " + id + " was stopped: " + protocol.refusal());
        }
    }

    void onSaved(final Extent extent) {
        final ExtentRecord before = table.get(extent.id());
        final ExtentRecord after = ExtentRecord.of(extent, before, fleet.oracle(), world.nowNs());
        if (before == null) {
            placed++;
        } else if (before.kind().equals(after.kind())
                && before.parts().equals(after.parts())
                && before.stale() == after.stale()) {
            return;
        } else {
            changes.add(new Change(before, after));
        }
        table.put(extent.id(), after);
    }

    void onRemoved(final long extent) {
        table.remove(extent);
    }

    private void work() {
        volumes.change();
        if (world.chance(250)) {
            table.keySet().stream().filter(volumes::isHot).forEach(keeper::touch);
        }
        final ExtentRecord any =
                table.isEmpty() ? null : List.copyOf(table.values()).get(world.below(table.size()));
        if (table.size() + requests.size() < maxExtents && world.chance(150)) {
            allocate();
        } else if (any != null && world.chance(2 * maxExtents)) {
            delete(any.id());
        } else if (any != null && world.chance(6 * maxExtents)) {
            write(
                    any.id(),
                    world.drawAndCountFault("missed write", 40)
                            ? any.chunk(world.below(any.kind().segments()))
                            : 0);
        } else if (!requests.isEmpty() && world.drawAndCountFault("allocation cancelled", 10)) {
            requests.getFirst().result.cancel(false);
        } else if (any != null && world.drawAndCountFault("conversion requested regardless of limits", 8)) {
            requestConversion(any);
        }
    }

    /**
     * Requests space to pin the extent if it is in the performance tier, and otherwise to move it to that tier. This
     * bypasses the {@code ExtentKeeper}'s own checks, so that the server's limits are tested. The keeper releases any
     * resulting grant, because it did not ask for it.
     */
    private void requestConversion(final ExtentRecord extent) {
        final boolean pins = extent.kind().tier() == Tier.PERFORMANCE;
        final ReserveRequest request = new ReserveRequest()
                .item(
                        SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, pins ? Priority.PRIORITIZED : Priority.NORMAL),
                        pins ? Purpose.RECLASSIFY : Purpose.ELEVATE,
                        1)
                .pool(extent.kind().pool())
                .segmentBytes(world.between(1, 6) * ExtentRecord.SEGMENT_BYTES)
                .replicas(extent.kind().segments());
        if (pins) {
            Arrays.stream(extent.chunks()).forEach(request::existing);
        }
        keeper.protocol().reserve(request, world.nowNs());
    }

    private void allocate() {
        final ExtentPolicy policy = volumes.policy(++lastExtent);
        requests.add(new Request(lastExtent, policy, keeper.allocate(lastExtent, policy)));
        final ExtentRecord prefetched = table.get(lastExtent);
        if (prefetched != null) {
            world.seen.add("allocated from stock");
            fromStock.add(prefetched);
        }
    }

    private void write(final long extent, final int missedChunk) {
        try {
            if (table.containsKey(extent)) {
                keeper.write(extent, missedChunk);
            }
        } catch (final IOException | InjectedException _) {
            world.seen.add("write failed");
        }
    }

    void delete(final long extent) {
        try {
            keeper.delete(extent);
        } catch (final IOException | InjectedException _) {
            world.seen.add("deletion failed");
        }
    }

    private void startProcess() {
        final ApplicationCalls started = new ApplicationCalls(world, this, keeper);
        calls = started;
        requests.clear();
        keeper.configure(
                version != ClientVersion.OLDEST,
                prefetches && isCurrent() ? PREFETCHED_EXTENTS : 0,
                _ -> started.mayThrow(Call.LISTENER));
        keeper.start(
                started,
                started,
                new ExtentSettings()
                        .requestTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                        .reportIntervalNs(TimeUnit.SECONDS.toNanos(5))
                        .maxRequestsInFlight(16)
                        .maxItemsPerRequest(16)
                        .maxQueuedDeltas(64),
                new CommandIdentity(Role.EXTENT_MANAGER, id, ++incarnation)
                        .cluster(World.CLUSTER_HIGH, World.CLUSTER_LOW),
                _ -> {});
        if (world.chance(500)) {
            started.enableFaults();
        }
    }
}
