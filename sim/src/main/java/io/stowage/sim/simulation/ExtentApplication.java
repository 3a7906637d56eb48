package io.stowage.sim.simulation;

import static io.stowage.sim.simulation.ExtentRecord.SEGMENT_BYTES;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.client.space.DiskFinding;
import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.ExtentRecord.Kind;
import io.stowage.sim.simulation.ExtentRecord.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An extent manager that uses the real {@link ExtentProtocol} without a keeper. Its table survives restarts. Each process is of one {@link Version}, so a
 * restart may be an upgrade or a downgrade.
 */
final class ExtentApplication implements ExtentListener {
    private static final int EXTENTS = 16;

    /** Width and needed segments. The first one has no redundancy. */
    private static final int[][] CODES = {{1, 1}, {2, 1}, {2, 1}, {3, 1}, {3, 1}, {4, 1}, {3, 2}, {4, 2}, {6, 4}};

    /** What the server hears of its data. */
    enum Version {
        /** Spread reports. It repairs spread, takes part in balance, follows volumes and converts extents. */
        COUNTS,
        /** The number of stale segments in each heartbeat. It takes part in balance. */
        STALE_COUNTS,
        /** The same, but only whether there are any. */
        RECOVER_FLAG,
        /** Only the rebuilds that it has queued. It takes no moves. */
        OLDEST
    }

    final int id;
    final SentTables sent = new SentTables();

    private final World world;
    private final Network network;
    private final SafetyFleet fleet;
    private final boolean hasSingleReplicas;
    private final TreeMap<Long, ExtentRecord> table = new TreeMap<>();
    private final Map<Long, Kind> requested = new HashMap<>();

    /** By extent. */
    private final Map<Long, Integer> attachedNodes = new HashMap<>();

    private Version version;
    private ExtentIndex index;
    private ExtentProtocol protocol;
    private ApplicationRepairs repairs;
    private ApplicationConversions conversions;
    private @Nullable Connection connection;
    private long incarnation;
    private long lastExtent;
    private long connectAtNs;

    ExtentApplication(final World world, final Network network, final SafetyFleet fleet, final int id) {
        this.world = world;
        this.network = network;
        this.fleet = fleet;
        this.id = id;
        hasSingleReplicas = world.chance(150);
        version = anyVersion();
        startProcess();
    }

    Version version() {
        return version;
    }

    /** By id. */
    Map<Long, ExtentRecord> table() {
        return table;
    }

    long placed() {
        return lastExtent;
    }

    /** Whether it has had its present session since a time. */
    boolean isConnectedSince(final long timeNs) {
        return connection != null && !connection.isClosed() && connectAtNs <= timeNs;
    }

    boolean isCopying() {
        return repairs.isCopying() || !newLayouts().isEmpty();
    }

    /** Of the running conversions. */
    List<ExtentRecord> newLayouts() {
        return conversions.layouts();
    }

    /** The node that should have a replica; 0: none. */
    int attachedNode(final ExtentRecord extent) {
        return version == Version.COUNTS && extent.kind().needed() == 1
                ? attachedNodes.getOrDefault(extent.id(), 0)
                : 0;
    }

    void restart() {
        disconnect();
        if (world.strikes("extent manager of another version", 300)) {
            version = anyVersion();
        }
        startProcess();
    }

    void disconnect() {
        if (connection != null) {
            network.cut(connection);
            protocol.onDisconnected();
        }
        connection = null;
        connectAtNs = world.nowNs() + TimeUnit.MILLISECONDS.toNanos(world.below(world.chance(150) ? 9_000 : 400));
    }

    /** A chunk has restarted without some of its segments. Only a comparison with the table shows that. */
    void wipe(final int chunk, final long chunkIncarnation) {
        for (final ExtentRecord extent : table.values()) {
            for (final Part part : extent.parts()) {
                if (part.chunk == chunk && part.wipedIn == 0 && world.chance(600)) {
                    part.wipedIn = chunkIncarnation;
                }
            }
        }
    }

    void poll() {
        if (connection == null && world.nowNs() >= connectAtNs) {
            final Connection opened = network.open(Role.EXTENT_MANAGER, id);
            final FrameSink sink = sent.record(network.sink(opened), table);
            connection = opened;
            protocol.onConnected(sink);
        }
        final Connection session = connection;
        if (session != null && session.isClosed()) {
            disconnect();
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
        work();
        repairs.poll();
        conversions.poll();
        final long stale = table.values().stream()
                .mapToLong(each -> Long.bitCount(each.stale()))
                .sum();
        if (version == Version.RECOVER_FLAG) {
            protocol.needsRecover(stale > 0);
        } else if (version != Version.OLDEST) {
            protocol.diskFindings(new DiskFinding(stale, 0), DiskFinding.NONE, DiskFinding.NONE, DiskFinding.NONE);
        }
        protocol.poll(world.nowNs());
    }

    void save(final ExtentRecord extent) {
        table.put(extent.id(), extent);
        index.put(extent.id(), extent.kind().tier(), extent.kind().needed(), extent.chunks(), extent.stale());
        index.attach(extent.id(), attachedNode(extent), 0, true);
    }

    void delete(final ExtentRecord extent) {
        table.remove(extent.id());
        index.remove(extent.id());
        attachedNodes.remove(extent.id());
        extent.parts().forEach(part -> release(extent, part));
    }

    void release(final ExtentRecord extent, final Part part) {
        protocol.removeSegments(part.version, part.chunk, extent.kind().spaceClass(), 1, SEGMENT_BYTES);
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long spaceVersion, final ReserveForAllocationReplyDecoder reply) {
        final List<Part> parts = new ArrayList<>();
        reply.items().next().chunks().forEach(each -> parts.add(new Part((int) each.chunk(), spaceVersion)));
        if (!conversions.onReserved(correlationId, parts) && !parts.isEmpty()) {
            final Kind kind = Objects.requireNonNull(requested.remove(correlationId));
            save(new ExtentRecord(++lastExtent, kind, parts, 0, 0, world.nowNs()));
        }
        return ReserveAction.ACCEPT;
    }

    @Override
    public void onReposition(final Reposition reposition) {
        repairs.begin(reposition);
    }

    @Override
    public boolean wantsPoolModes() {
        return version == Version.COUNTS;
    }

    @Override
    public void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        conversions.onMode(pool, drain);
    }

    @Override
    public long localBytes(final int chunk, final int spaceClass) {
        return SEGMENT_BYTES
                * table.values().stream()
                        .filter(extent -> extent.kind().spaceClass() == spaceClass
                                && extent.indexOf(chunk) >= 0
                                && attachedNode(extent) == fleet.nodeOf(chunk))
                        .count();
    }

    @Override
    public long extentWidths() {
        return table.values().stream()
                .mapToLong(each -> 1L << each.kind().width())
                .reduce(0, (a, b) -> a | b);
    }

    private void work() {
        if (world.isCalm()) {
            return;
        }
        if (table.size() < EXTENTS && world.chance(150)) {
            allocate();
        }
        final Map.Entry<Long, ExtentRecord> any = table.ceilingEntry(world.between(0, lastExtent));
        if (any != null && world.chance(30)) {
            delete(any.getValue());
        } else if (any != null && world.chance(100)) {
            write(any.getValue());
        } else if (any != null && version == Version.COUNTS && world.chance(80)) {
            conversions.consider(any.getValue());
        } else if (any != null && world.chance(40)) {
            // Most volumes are on a few nodes, which locality fills beyond their share.
            attachedNodes.put(any.getKey(), world.chance(600) ? 1 + world.below(2) : fleet.anyNode());
            save(any.getValue());
        }
    }

    private void allocate() {
        final int[] code = CODES[(int) world.between(hasSingleReplicas ? 0 : 1, CODES.length - 1)];
        final Kind kind = new Kind(
                world.chance(250) ? 2 : 1,
                world.chance(200) ? Tier.PERFORMANCE : Tier.CAPACITY,
                code[0],
                code[1],
                false);
        requested.put(protocol.reserve(kind.request(Purpose.NEW), world.nowNs()), kind);
    }

    /** A segment that misses the write becomes stale, unless the write fails for lack of others. */
    private void write(final ExtentRecord extent) {
        final int hit = world.below(extent.kind().width());
        final int current = extent.kind().width() - Long.bitCount(extent.stale());
        if (current > extent.kind().needed()
                && !extent.isStale(hit)
                && world.strikes("missed write", fleet.isUp(extent.chunk(hit)) ? 40 : 1_000)) {
            save(extent.withStale(hit, world.nowNs()));
        }
    }

    private Version anyVersion() {
        return world.chance(780) ? Version.COUNTS : Version.values()[1 + world.below(3)];
    }

    private void startProcess() {
        final ExtentLedger ledger = new ExtentLedger(64);
        index = new ExtentIndex();
        for (final ExtentRecord extent : List.copyOf(table.values())) {
            save(extent);
            for (final Part part : extent.parts()) {
                part.version = 0;
                ledger.preload(part.chunk, extent.kind().spaceClass(), 1, SEGMENT_BYTES, 0, 0);
            }
        }
        protocol = new ExtentProtocol(
                new ExtentSettings()
                        .requestTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                        .reportIntervalNs(TimeUnit.SECONDS.toNanos(5))
                        .maxRequestsInFlight(16)
                        .maxItemsPerRequest(16)
                        .maxQueuedDeltas(64),
                ledger,
                new CommandIdentity(Role.EXTENT_MANAGER, id, ++incarnation)
                        .cluster(SimulatedServer.CLUSTER_HIGH, SimulatedServer.CLUSTER_LOW),
                this);
        repairs = new ApplicationRepairs(world, fleet, this, protocol);
        conversions = new ApplicationConversions(world, fleet, this, protocol);
        protocol.chunkListing().subscribe(repairs);
        if (version != Version.OLDEST) {
            protocol.balance(repairs);
        }
        if (version == Version.COUNTS) {
            protocol.reportSpread(index, repairs::isVerified);
        }
    }
}
