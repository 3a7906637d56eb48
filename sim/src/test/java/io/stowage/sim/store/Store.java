package io.stowage.sim.store;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.RebuildPlan;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MoveNodeEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A single-threaded block store in virtual time, for scripted tests: the real engine, protocol and keeper, with the
 * table and disks in memory. Each disk is on its own node unless a node is given.
 */
public final class Store extends MemoryApplication implements AutoCloseable, FrameSink, LocalEngine.Observer {
    public static final long MIB = 1 << 20;
    public static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    public static final int THIN = SpaceClass.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL);
    public static final ExtentKind REPLICAS = ExtentKind.replicas(THICK, MIB, 3);
    public static final long LOST_AFTER_MS = 60_000;
    public static final long COMPARE_MS = 120_000;
    public static final int EM = 7;

    private static final long STEP_MS = 100;
    private static final long KEEP_ALIVE_MS = 2_000;
    private static final short SPARE_LOW = 1;

    public final List<String> errors = new ArrayList<>();
    public final List<Chunk> chunkEvents = new ArrayList<>();
    public final Sender operator = new Sender(Role.OPERATOR, 0, 1, 1);

    /** The thin bytes that every disk reports as used, regardless of its segments. */
    public long thinUsedBytes;

    /** The thin bytes that a disk additionally reports for each segment in its CAPACITY tier. */
    public long thinBytesPerSegment;

    /** The rack of the disks that register from now on; likewise {@code zone} and {@code pool}. */
    public String rack = "r";

    public String zone = "z";

    public String pool = "";

    /** The size of the PERFORMANCE tier of the disks that register from now on. */
    public long fastBytes;

    /** The keeper's frames are held back from the server until this time. */
    public long delayedUntilNs;

    /** Whether the extent manager is suspended, while the server and the disks run. */
    public boolean isFrozen;

    /** Intercepts the frames of the keeper's session, and may change them. */
    public Tap tap = new Tap() {};

    /** The number of segment moves and rebuilds that the keeper has requested, including retries. */
    public long requestedRepositions;

    /** The number of segment moves that the keeper has requested for rebalancing. */
    public long requestedForBalance;

    public LocalEngine server;
    public Keeper keeper;
    public ManagerProtocol protocol;

    private final Map<Integer, Long> fences = new HashMap<>();
    private final Queue<UnsafeBuffer> toServer = new ArrayDeque<>();
    private final Queue<UnsafeBuffer> toClient = new ArrayDeque<>();
    private long nowMs;
    private long session = 100;
    private long lastExtent;

    private boolean isConnected;

    public interface Tap {
        default void onOffered(final UnsafeBuffer frame) {}

        default void beforeClient(final UnsafeBuffer frame) {}
    }

    public Store(final int diskCount, final Random random) {
        this(diskCount, new MemoryDisks(random), new MemoryTable(), _ -> {});
    }

    public Store(
            final int diskCount,
            final MemoryDisks disks,
            final MemoryTable table,
            final Consumer<KeeperSettings> options) {
        super(disks, table);
        settings.compareIntervalNs = TimeUnit.MILLISECONDS.toNanos(COMPARE_MS);
        settings.chunkListener = chunkEvents::add;
        settings.maxCopies = Integer.MAX_VALUE;
        options.accept(settings);
        server = newServer();
        for (int i = 0; i < diskCount; i++) {
            addDisk();
        }
        keeper = newKeeper();
        protocol = newProtocol();
        connect();
        await("the keeper is ready", keeper::isReady);
    }

    // The server and the disks

    private LocalEngine newServer() {
        final LocalEngine started = new LocalEngine(new Engine(Limits.small(), FeatureLevel.NEWEST), 1_000_000 + nowMs)
                .observe(this)
                .start(1, 2, 3);
        started.require(started.configure(operator, ConfigKey.EXTENT_BYTES, MIB));
        started.require(started.configure(operator, ConfigKey.RECOVER_DELAY_MS, LOST_AFTER_MS));
        return started;
    }

    /** Replaces the server with an empty one, which knows no disk until {@link #register} is called for it. */
    public void loseState() {
        disconnect();
        server.close();
        server = newServer();
        fences.clear();
        connect();
    }

    /**
     * Kills the server, and restarts it with the same state after {@code downtimeMs}. The extent manager keeps running
     * meanwhile, and then reconnects.
     */
    public void restartServer(final long downtimeMs) {
        disconnect();
        server = server.restart(Limits.small());
        server.pass(downtimeMs);
        for (final long endMs = nowMs + downtimeMs; nowMs < endMs; ) {
            nowMs += STEP_MS;
            disks.run(nowMs);
            protocol.poll(nowNs());
            keeper.poll(protocol, nowNs());
        }
        connect();
    }

    public void configure(final ConfigKey key, final long value) {
        server.require(server.configure(operator, key, value));
    }

    public Disk addDisk() {
        final int port = disks.all.size() + 1;
        disks.all.put(port, new Disk());
        return register(port);
    }

    public Disk addDisk(final int node, final long bytes) {
        final int port = disks.all.size() + 1;
        final Disk disk = new Disk();
        disk.bytes = bytes;
        disks.all.put(port, disk);
        return register(port, node);
    }

    /** Registers the disk at a port, on its own node, and stores the chunk ID that the server assigns. */
    public Disk register(final int port) {
        return register(port, port);
    }

    private Disk register(final int port, final int node) {
        final IpAddresses.Words ip = IpAddresses.parse("10.0.0." + node);
        final Disk disk = Objects.requireNonNull(disks.all.get(port));
        server.require(server.registerNode(operator, ip, "n" + node, zone, rack, ""));
        disk.fastBytes = fastBytes;
        server.require(server.registerChunk(operator, ip, port, pool, disk.bytes + fastBytes, 0));
        disk.chunk = server.registeredChunk();
        fences.put(port, -1L);
        keepAlive(port, disk);
        return disk;
    }

    private void keepAlive(final int port, final Disk disk) {
        if (disk.isUp && fences.containsKey(port)) {
            final KeepAliveWriter keepAlive = server.keepAlive(
                    new Sender(Role.CHUNK, disk.chunk, disk.incarnation, 10L + port), fences.get(port));
            if (disk.reportsFailure) {
                keepAlive.fields().diskWarnings(SPARE_LOW);
            }
            keepAlive
                    .tier(Tier.CAPACITY, disk.bytes)
                    .thinUsedNormal(Math.clamp(
                            thinUsedBytes + thinBytesPerSegment * disk.files.size() + disk.thinDriftBytes,
                            0,
                            disk.bytes));
            if (disk.fastBytes > 0) {
                keepAlive.tier(Tier.PERFORMANCE, disk.fastBytes);
            }
            if (server.submit(keepAlive.encodedLength()) == ResultCode.OK) {
                fences.put(port, server.fence());
            }
        }
    }

    /** Moves a chunk's node to another zone and rack. Assumes that the node has the same ID as the chunk. */
    public void moveNode(final int chunk, final String toZone, final String toRack) {
        server.require(server.submit(server.begin(new MoveNodeEncoder(), operator)
                .node(chunk)
                .zone(toZone)
                .rack(toRack)
                .encodedLength()));
    }

    public SpreadRow spread() {
        return new SpreadQueries(queries()).spread().getFirst();
    }

    /**
     * Asks the server once, as an operator, whether the nodes can be stopped safely. With one disk per node, node IDs
     * equal chunk IDs.
     *
     * @param owner identifies the requester, who owns any lock that {@code mode} takes.
     */
    public StopResult checkStop(final long owner, final StopMode mode, final List<Integer> nodes) {
        return queries()
                .safety()
                .checkStop(new StopRequest(owner, mode, mode == StopMode.CHECK ? 60_000 : 600_000, "test", 0, nodes));
    }

    public BlockingQueries queries() {
        return BlockingQueries.over((frame, length) -> {
            server.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), operator);
            server.send(operator.sessionId(), frame, length);
            return server.reply();
        });
    }

    // The session

    private Keeper newKeeper() {
        return new Keeper(table, disks, settings, error -> errors.add(error.getMessage()));
    }

    private ManagerProtocol newProtocol() {
        final CommandIdentity identity = new CommandIdentity(Role.EXTENT_MANAGER, EM, session).cluster(1, 2);
        final ManagerProtocol started =
                ManagerProtocol.create(new ExtentSettings(), keeper.ledger(), identity, keeper.events());
        keeper.attach(started);
        return started;
    }

    /** Kills the extent manager, and restarts it with the given table. */
    public void restart(final MemoryTable found) {
        disconnect();
        disks.forgetCalls();
        chunkEvents.clear();
        table = found;
        keeper = newKeeper();
        protocol = newProtocol();
        connect();
    }

    public void disconnect() {
        if (isConnected) {
            isConnected = false;
            toServer.clear();
            toClient.clear();
            server.closeSession(session++);
            protocol.onDisconnected();
        }
    }

    /** Simulates a leader failover: the session continues, but the frames in flight are lost. */
    public void failOver() {
        if (isConnected) {
            toServer.clear();
            toClient.clear();
            protocol.onLeaderChange(this, nowNs());
        }
    }

    public void loseReplies() {
        Require.that(!toClient.isEmpty(), () -> "no reply is in flight");
        toClient.clear();
    }

    public void connect() {
        if (!isConnected) {
            isConnected = true;
            protocol.onConnected(this);
        }
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == ReserveForRepositionDecoder.TEMPLATE_ID) {
            for (final var item : new ReserveForRepositionDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .items()) {
                requestedRepositions++;
                requestedForBalance += item.forBalance() == BooleanType.TRUE ? 1 : 0;
                item.sbeSkip();
            }
        }
        final UnsafeBuffer frame = copyOf(buffer, offset, length);
        tap.onOffered(frame);
        toServer.add(frame);
        return 1;
    }

    @Override
    public int maxFrameLength() {
        return 8 << 10;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (sessionId == session) {
            toClient.add(copyOf(buffer, offset, length));
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (isConnected && role == Role.EXTENT_MANAGER) {
            toClient.add(copyOf(buffer, offset, length));
        }
    }

    private static UnsafeBuffer copyOf(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    // Time

    public long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    public void runFor(final long ms) {
        for (final long endMs = nowMs + ms; nowMs < endMs; ) {
            nowMs += STEP_MS;
            server.tick(STEP_MS);
            if (nowMs % KEEP_ALIVE_MS == 0) {
                disks.all.forEach(this::keepAlive);
            }
            disks.run(nowMs);
            if (isFrozen) {
                continue;
            }
            for (UnsafeBuffer frame; (frame = toClient.poll()) != null; ) {
                tap.beforeClient(frame);
                protocol.onFrame(frame, 0, frame.capacity(), nowNs());
            }
            for (UnsafeBuffer frame; nowNs() >= delayedUntilNs && (frame = toServer.poll()) != null; ) {
                server.send(session, frame, frame.capacity());
            }
            protocol.poll(nowNs());
            keeper.poll(protocol, nowNs());
        }
    }

    /** Returns whether the session is connected and no frame is in flight. */
    public boolean isQuiet() {
        return isConnected && toServer.isEmpty() && toClient.isEmpty();
    }

    public void await(final String what, final BooleanSupplier condition) {
        for (final long endMs = nowMs + 10 * COMPARE_MS; !condition.getAsBoolean(); runFor(STEP_MS)) {
            Require.that(
                    nowMs < endMs,
                    () -> "timed out waiting until " + what + "; " + keeper.status() + ", " + table.extents());
        }
    }

    // The application

    public CompletableFuture<Extent> allocate(final ExtentKind kind) {
        return keeper.allocate(nextId(), ExtentPolicy.of(kind), nowNs());
    }

    public RebuildPlan plan(final TableRebuild rebuild) {
        return rebuild.plan(VirtualSession.of(EM, this::nowNs, () -> runFor(STEP_MS)), queries());
    }

    public long nextId() {
        return ++lastExtent;
    }

    /** Allocates {@code count} extents, writes each once, and returns them. */
    public List<Extent> fill(final int count, final ExtentKind kind) {
        final List<CompletableFuture<Extent>> allocations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            allocations.add(allocate(kind));
        }
        await("all are allocated", () -> allocations.stream().allMatch(CompletableFuture::isDone));
        allocations.forEach(each -> Require.that(write(each.join().id()), () -> "cannot write " + each.join()));
        return allocations.stream().map(each -> extent(each.join().id())).toList();
    }

    /**
     * Writes to an extent without waiting for running copies, and marks unreachable segments as stale. Returns false,
     * and writes nothing, unless at least one more segment is writable than a read needs.
     */
    public boolean write(final long id) {
        final Extent extent = extent(id);
        final List<Integer> reached = writableChunks(extent);
        if (reached.size() <= extent.kind().needed()) {
            return false;
        }
        try {
            writeTo(id, reached);
            for (final int chunk : extent.currentChunks()) {
                if (!reached.contains(chunk)) {
                    Require.that(keeper.markStale(id, chunk, nowNs()), () -> "cannot spare a segment of " + extent);
                }
            }
        } catch (final IOException notSaved) {
            throw new UncheckedIOException(notSaved);
        }

        return true;
    }

    public void delete(final long id) throws IOException {
        table.deleted.add(id);

        keeper.delete(protocol, id, nowNs());
    }

    // Assertions

    /**
     * Runs until all extents have all their segments on running disks, no orphaned segment remains, and the server's
     * accounting matches exactly.
     */
    public void awaitConsistent() {
        await(
                "tables and disks agree",
                () -> keeper.status().equals(KeeperStatus.SETTLED)
                        && isFullyRedundant()
                        && orphans().isEmpty());
        awaitCounted();
    }

    public void awaitCounted() {
        await("the server counts what the table has", this::isCounted);
    }

    public boolean isFullyRedundant() {
        return table.extents().stream()
                .allMatch(extent -> goodSegments(extent) == extent.kind().segments()
                        && extent.currentChunks().stream().allMatch(chunk -> disks.of(chunk).isUp));
    }

    private boolean isCounted() {
        for (final SpaceRow row : queries().space()) {
            final long thin = bytes(row, spaceClass -> SpaceClass.provision(spaceClass) == Provision.THIN);
            final long thick = bytes(row, _ -> true) - thin;
            if (row.thick() != thick
                    || row.thinNominal() != thin
                    || row.prefetched() != stockBytes(row)
                    || row.allocated() != thick + row.thinUsed() + row.prefetched()
                    || row.thickPrioritized() + row.thinNominalPrioritized()
                            != bytes(row, spaceClass -> SpaceClass.priority(spaceClass) == Priority.PRIORITIZED)) {
                return false;
            }
        }
        return new FleetQueries(queries()).slots().values().stream().allMatch(slots -> slots == 0);
    }

    /** Returns the bytes that the extent manager has reserved in advance in the chunk and tier of {@code row}. */
    private long stockBytes(final SpaceRow row) {
        return IntStream.range(0, SpaceClass.COUNT)
                .filter(spaceClass -> SpaceClass.tier(spaceClass) == row.tier())
                .mapToLong(spaceClass -> SpaceAccess.INSTANCE.prefetchedBytes(keeper.ledger(), row.chunk(), spaceClass))
                .sum();
    }

    public void enablePrefetching() {
        settings.maxPrefetchedExtents = 1_000;
        settings.maxPrefetchedBytes = Long.MAX_VALUE;
    }

    /**
     * Asserts that the server counts all space that is in the table or prefetched, so that none can be granted twice.
     */
    public void assertNothingIsUnderCounted() {
        for (final SpaceRow row : queries().space()) {
            final long reserved = row.thickPending() + row.thickRx() + row.thinPending() + row.thinRx();
            final long held = bytes(row, _ -> true) + stockBytes(row);
            Require.that(
                    row.thick() + row.thinNominal() + reserved + row.prefetched() >= held,
                    () -> "the server counts less than the keeper has: " + held + " bytes, " + row);
        }
    }

    /**
     * Returns the full size of the extent table's segments in the chunk and tier of {@code row}, for the space classes
     * that {@code classes} accepts.
     */
    public long bytes(final SpaceRow row, final Predicate<Integer> classes) {
        return table.extentsOn(row.chunk()).stream()
                .map(Extent::kind)
                .filter(kind -> kind.tier() == row.tier() && classes.test(kind.spaceClass()))
                .mapToLong(ExtentKind::segmentBytes)
                .sum();
    }

    @Override
    public void close() {
        server.close();
    }
}
