package io.stowage.engine.placement;

import io.stowage.codecs.*;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * An engine for placement tests, driven by commands and starting at feature level 1. Setup commands other than
 * {@link #set} throw if they are refused.
 */
final class PlacementFixture implements AutoCloseable {
    /** The extent manager that requests space. {@link #FILLING_EM} fills chunks through its report. */
    static final int EM = 1;

    static final int FILLING_EM = 2;

    /** Table limits that suffice for small random clusters and are quick to allocate. */
    static final Limits SMALL_LIMITS = new Limits(128, 256, 4, 128, 2, 1 << 10, 1 << 9, 1 << 10);

    final Engine engine;

    /** The width of the widest extent granted so far, by pool and tier. */
    final Map<Integer, Integer> widths = new HashMap<>();

    private final Map<Integer, List<Integer>> chunksByNode = new TreeMap<>();

    private final LocalEngine local;
    private final Sender operator = sender(Role.OPERATOR, 0);
    private boolean hasDegradedDisks;

    PlacementFixture(final Limits limits, final long seed) {
        engine = new Engine(limits);
        local = new LocalEngine(engine, 1_000_000).start(1, 2, seed);
        local.require(local.connectEm(em(EM)));
        local.require(local.connectEm(em(FILLING_EM)));
    }

    private static Sender sender(final Role role, final int id) {
        return new Sender(role, id, 1, 7);
    }

    private static Sender em(final int id) {
        return sender(Role.EXTENT_MANAGER, id);
    }

    /** Makes later keepalives report a reduced link speed for some chunks and a failing disk for some. */
    void reportDegradedDisks() {
        hasDegradedDisks = true;
    }

    /**
     * Raises the chunk session timeout and the share of disks that may be marked as degraded, then advances 40 seconds
     * so that degraded disks get lower health scores.
     */
    void awaitDiskScores() {
        set(ConfigKey.CHUNK_SESSION_TIMEOUT_MS.value(), 3_600_000);
        set(ConfigKey.DISK_HEALTH_SHARE_PPM.value(), 1_000_000);
        for (int i = 0; i < 8; i++) {
            tick(5_000);
        }
    }

    /** Raises the engine to the newest feature level. */
    PlacementFixture atTheNewestLevel() {
        return at(FeatureLevel.NEWEST);
    }

    PlacementFixture at(final int level) {
        local.raiseLevel(level);
        return this;
    }

    /** Sends a query without repeating groups as an operator, and returns the reply. */
    <E extends MessageEncoderFlyweight, D extends MessageDecoderFlyweight> D query(
            final E query, final Consumer<E> fields, final D reply) {
        fields.accept(local.begin(query, operator));
        local.submit(query.encodedLength());
        return local.reply(reply);
    }

    void tick(final long ms) {
        local.tick(ms);
    }

    /** Gives the pool with this ID its own value of a setting. */
    ResultCode override(final int pool, final ConfigKey key, final long value) {
        return local.configure(operator, pool, key, value);
    }

    /** Changes a setting, identified by its raw code so that keys missing from the enum can be used. */
    ResultCode set(final int key, final long value) {
        final SetConfigEncoder encoder =
                local.begin(new SetConfigEncoder(), operator).value(value);
        local.buffer()
                .putShort(
                        encoder.offset() + SetConfigEncoder.keyEncodingOffset(), (short) key, ByteOrder.LITTLE_ENDIAN);
        return local.submit(encoder.encodedLength());
    }

    int createPool(final String name) {
        local.require(local.submit(
                local.begin(new CreatePoolEncoder(), operator).name(name).encodedLength()));
        return (int) local.reply(new PoolReplyDecoder()).pool();
    }

    private static IpAddresses.Words ip(final int number) {
        return new IpAddresses.Words(0, 0xFFFFL << 32 | 10L << 24 | number);
    }

    int registerNode(final int number, final String zone, final String rack, final String brick) {
        local.require(local.registerNode(operator, ip(number), "n" + number, zone, rack, brick));
        return (int) local.reply(new RegisterNodeReplyDecoder()).node();
    }

    int registerChunk(final int node, final int port, final String pool) {
        local.require(local.registerChunk(operator, ip(node), port, pool, 0, 0));
        final int chunk = local.registeredChunk();
        chunksByNode.computeIfAbsent(node, none -> new ArrayList<>()).add(chunk);
        return chunk;
    }

    /**
     * Adds a healthy chunk with only a capacity tier on a new node, and returns its ID. {@code number} determines the
     * node's name and address.
     */
    int chunk(final int number, final String zone, final String rack, final long capacityBytes) {
        registerNode(number, zone, rack, "");
        final int chunk = registerChunk(number, 1, "");
        keepAlive(chunk, -1, Map.of(SpaceClass.CAPACITY, new long[] {capacityBytes, 0}), false);
        return chunk;
    }

    long keepAlive(final int chunk, final long fence, final Map<Integer, long[]> tiers, final boolean warning) {
        return keepAlive(chunk, fence, tiers, warning, 0);
    }

    /**
     * Sends a chunk's keepalive and returns the log position to pass as {@code fence} next time.
     *
     * @param tiers for each tier: its capacity, and the bytes used by thin segments of normal priority.
     * @param recovers the number of rebuilds running on the chunk.
     */
    long keepAlive(
            final int chunk,
            final long fence,
            final Map<Integer, long[]> tiers,
            final boolean warning,
            final int recovers) {
        final KeepAliveWriter alive = local.keepAlive(sender(Role.CHUNK, chunk), fence);
        alive.fields().runningRecovers(recovers).warning(warning ? BooleanType.TRUE : BooleanType.FALSE);
        if (hasDegradedDisks) {
            alive.fields()
                    .linkMegabits(chunk % 3 == 0 ? 10_000 : 25_000)
                    .linkBestMegabits(25_000)
                    .diskWarnings((short) (chunk % 7 == 1 ? 1 : 0));
        }
        tiers.forEach((tier, bytes) ->
                alive.tier(Tier.get(tier.shortValue()), bytes[0]).thinUsedNormal(bytes[1]));
        local.require(local.submit(alive.encodedLength()));
        return engine.position();
    }

    void isolate(final int chunk) {
        isolate(chunk, true);
    }

    void isolate(final int chunk, final boolean on) {
        local.require(local.isolate(operator, chunk, on));
    }

    void startMaintenance(final int node) {
        local.require(local.maintenance(operator, node, true));
    }

    void remove(final int chunk) {
        local.require(local.removeChunk(operator, chunk));
    }

    void completeRemoval(final int chunk) {
        local.require(local.completeRemoval(operator, chunk, false));
    }

    /** A report row with a single segment of the given size. */
    record Row(int chunk, int spaceClass, long bytes) {}

    /** Sends a complete space report as {@link #FILLING_EM}. */
    void report(final List<Row> rows) {
        local.require(local.reportBegin(em(FILLING_EM), 1));
        final SpaceRowsWriter fragment = local.reportRows(em(FILLING_EM), 1);
        long checksum = 0;
        for (final Row row : rows) {
            checksum += fragment.row(row.chunk, row.spaceClass, 1, row.bytes, 0, 0);
        }
        local.require(local.submit(fragment.encodedLength()));
        local.require(local.reportEnd(em(FILLING_EM), 1, rows.size(), checksum));
    }

    /** Applies the allocation request and returns the engine's explanation of its choices. */
    Explanation explain(final AllocationSpec request) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encode(request);
        return engine.explain(
                LogPosition.after(engine.position(), length), local.nowMs(), 7, local.buffer(), 0, length, 0);
    }

    private int encode(final AllocationSpec request) {
        final ReserveForAllocationWriter allocation = local.allocation(em(EM), 1);
        allocation
                .item(request.spaceClass())
                .extents(request.extents())
                .segmentBytes(request.bytes())
                .prefer(request.preferred())
                .preferZone(request.preferredZone())
                .pool(request.pool())
                .replicas((short) request.replicas())
                .ecData((short) request.data())
                .ecParity((short) request.parity())
                .purpose(request.purpose())
                .partial(request.partial() ? BooleanType.TRUE : BooleanType.FALSE)
                .strictSpread(request.strict() ? BooleanType.TRUE : BooleanType.FALSE);
        request.excluded().forEach(allocation::exclude);
        request.existing().forEach(allocation::existing);
        return allocation.encodedLength();
    }

    AllocationOutcome reserve(final AllocationSpec request) {
        local.submit(encode(request));
        final AllocationOutcome outcome = outcome();
        if (outcome.extents() > 0 && !request.protects()) {
            widths.merge(request.poolAndTier(), request.totalSegments(), Math::max);
        }
        return outcome;
    }

    /** Returns the chunk IDs of each node, in order of registration. */
    List<List<Integer>> chunksByNode() {
        return List.copyOf(chunksByNode.values());
    }

    /**
     * Requests a rebuild of the segment on chunk {@code lost}, for an extent stored on {@code chunks}. Returns the
     * destination chunk, or 0 if refused.
     */
    int rebuild(final AllocationSpec extent, final int lost, final List<Integer> chunks) {
        final ReserveForRepositionWriter reposition = local.reposition(em(EM), 1, RepositionKind.RECOVER);
        reposition
                .item(0, lost)
                .segmentBytes(extent.bytes())
                .replicas((short) extent.replicas())
                .ecData((short) extent.data())
                .ecParity((short) extent.parity())
                .redundancyLeft((short) 1);
        chunks.stream().filter(chunk -> chunk != lost).forEach(reposition::source);
        local.submit(reposition.encodedLength());
        return (int) local.reply(new ReserveForRepositionReplyDecoder())
                .items()
                .next()
                .destination();
    }

    /** The answer to a request to rebuild or move a segment. The destination is 0 if it was refused. */
    record Repositioned(int destination, ResultCode result, Reason reason) {}

    /** Requests a rebuild or move of the segment on chunk {@code from}, whose siblings are the extent's existing ones. */
    Repositioned reposition(
            final RepositionKind kind, final MoveGoal goal, final AllocationSpec extent, final int from) {
        final ReserveForRepositionWriter reposition = local.reposition(em(EM), 1, kind);
        reposition
                .item(0, from)
                .segmentBytes(extent.bytes())
                .preferZone(extent.preferredZone())
                .replicas((short) extent.replicas())
                .ecData((short) extent.data())
                .ecParity((short) extent.parity())
                .goal(goal)
                .redundancyLeft((short) 1);
        extent.existing().forEach(reposition::source);
        local.submit(reposition.encodedLength());
        final ReserveForRepositionReplyDecoder.ItemsDecoder item =
                local.reply(new ReserveForRepositionReplyDecoder()).items().next();
        return new Repositioned((int) item.destination(), item.result(), item.reason());
    }

    /** Returns the indexes of the prefetched placements that the engine rejects. */
    List<Integer> rejected(final AllocationSpec extent, final long segmentBytes, final List<Integer> chunks) {
        final PlacementCheckQueryEncoder query = local.begin(new PlacementCheckQueryEncoder(), em(EM))
                .segmentBytes(segmentBytes)
                .pool(0)
                .preferZone(extent.preferredZone())
                .localNode(0)
                .segments((short) extent.segments())
                .dataShards((short) extent.data())
                .tier(Tier.CAPACITY)
                .provision(Provision.THICK)
                .priority(Priority.NORMAL);
        final PlacementCheckQueryEncoder.ChunksEncoder rows = query.chunksCount(chunks.size());
        chunks.forEach(chunk -> rows.next().chunk(chunk));
        local.require(local.submit(query.encodedLength()));
        final List<Integer> rejected = new ArrayList<>();
        local.reply(new PlacementCheckReplyDecoder()).rejected().forEach(row -> rejected.add(row.placement()));
        return rejected;
    }

    /** Returns for how many such extents an extent manager may prefetch placements. */
    long allowance(final AllocationSpec extent, final long segmentBytes) {
        return query(
                        new PrefetchQueryEncoder(),
                        query -> query.segmentBytes(segmentBytes)
                                .pool(0)
                                .segments((short) extent.segments())
                                .dataShards((short) extent.data())
                                .tier(Tier.CAPACITY)
                                .provision(Provision.THICK)
                                .priority(Priority.NORMAL),
                        new PrefetchReplyDecoder())
                .extents();
    }

    /** Returns the free space for new data that the first pool shows. */
    long newBytes() {
        return query(new HeadroomQueryEncoder(), query -> query.after(0).pageSize(0), new HeadroomReplyDecoder())
                .rows()
                .next()
                .newBytes();
    }

    /** Frees the destinations that {@link #rebuild} reserved. */
    void freeDestinations(final AllocationSpec extent, final List<Integer> destinations) {
        final FreeWriter free = local.free(em(EM), true, 1, 0, extent.bytes());
        destinations.forEach(free::chunk);
        local.require(local.submit(free.encodedLength()));
    }

    private AllocationOutcome outcome() {
        final ReserveForAllocationReplyDecoder decoder = local.reply(new ReserveForAllocationReplyDecoder());
        final ResultCode result = decoder.header().result();
        final int reason = decoder.header().reasonRaw();
        final long expected = decoder.expected();
        final long found = decoder.found();
        final ReserveForAllocationReplyDecoder.ItemsDecoder item =
                decoder.items().next();
        final long bytes = item.segmentBytes();
        final long extents = item.extents();
        final FunnelCounts funnel = FunnelCounts.of(item.funnel());
        final int segmentsPerExtent = item.segmentsPerExtent();
        final ResultCode itemResult = item.result();
        final List<Integer> chunks = new ArrayList<>();
        item.chunks().forEach(each -> chunks.add((int) each.chunk()));
        return new AllocationOutcome(
                result,
                reason,
                expected,
                found,
                itemResult,
                bytes,
                extents,
                segmentsPerExtent,
                funnel,
                List.copyOf(chunks));
    }

    /** Frees the segments of a grant, which must be thick, of normal priority and in the capacity tier. */
    void free(final AllocationOutcome granted) {
        final FreeWriter free = local.free(em(EM), false, 1, 0, granted.segmentBytes());
        granted.chunks().forEach(free::chunk);
        local.require(local.submit(free.encodedLength()));
    }

    @Override
    public void close() {
        engine.close();
    }
}
