package io.stowage.engine.placement;

import io.stowage.codecs.*;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.LogPosition;
import io.stowage.engine.ReplySink;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SpaceClass;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An engine that is spoken to in commands; each leaves its reply in {@link #reply}. */
final class PlacementWire implements AutoCloseable, ReplySink {
    /** Asks for space; the other one's reports fill chunks. */
    static final int EM = 1;

    static final int FILLING_EM = 2;

    /** Enough for odd little clusters, and quickly taken. */
    static final Limits LITTLE = new Limits(128, 256, 4, 128, 2, 1 << 10, 1 << 9, 1 << 10);

    final UnsafeBuffer reply = new UnsafeBuffer(new byte[1 << 19]);
    final MessageHeaderEncoder header = new MessageHeaderEncoder();
    final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    final Engine engine;

    /** Segments of the widest extent that was granted, by pool and tier. */
    final Map<Integer, Integer> widths = new HashMap<>();

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[1 << 19]);
    private final RegistrationWriter registration = new RegistrationWriter();
    private final KeepAliveWriter alive = new KeepAliveWriter();
    private final ReserveForAllocationWriter allocation = new ReserveForAllocationWriter();
    private final ReserveForRepositionWriter reposition = new ReserveForRepositionWriter();
    private final FreeWriter free = new FreeWriter();
    private final SpaceRowsWriter rowsOfSpace = new SpaceRowsWriter();
    private final Map<Integer, List<Integer>> chunksByNode = new TreeMap<>();
    private long nowMs = 1_000_000;
    private long correlationId;

    PlacementWire(final Limits limits, final long seed) {
        engine = new Engine(limits);
        apply(
                0,
                buffer -> new ClusterStartEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clusterHigh(1)
                        .clusterLow(2)
                        .seed(seed)
                        .encodedLength());
        connect(EM);
        connect(FILLING_EM);
    }

    @Override
    public void onReply(final long session, final DirectBuffer buffer, final int offset, final int length) {
        reply.putBytes(0, buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}

    private void apply(final long session, final ToIntFunction<UnsafeBuffer> encoder) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.applyAsInt(request);
        engine.onEntry(LogPosition.after(engine.position(), length), nowMs, session, request, 0, length, this);
    }

    private ResultCode send(final ToIntFunction<UnsafeBuffer> encoder) {
        apply(7, encoder);
        return replyHeader().result();
    }

    /** A command that the test cannot do without. */
    private void must(final ToIntFunction<UnsafeBuffer> encoder) {
        final ResultCode result = send(encoder);
        if (result != ResultCode.OK) {
            throw new AssertionError(
                    "%s, reason %d".formatted(result, replyHeader().reasonRaw()));
        }
    }

    /** By the newest rules, which a new log has to be raised to. */
    PlacementWire atTheNewestLevel() {
        return at(RulesLevel.NEWEST);
    }

    PlacementWire at(final int level) {
        apply(
                0,
                buffer -> new RaiseLevelEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .release(RulesLevel.release(level))
                        .level(level)
                        .encodedLength());
        return this;
    }

    void query(final ToIntFunction<UnsafeBuffer> encoder) {
        engine.onQuery(7, request, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.applyAsInt(request), this);
    }

    ReplyHeaderDecoder replyHeader() {
        return new ReplyHeaderDecoder().wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    void fill(final CommandHeaderEncoder target, final Role role, final int sender) {
        target.clusterHigh(1)
                .clusterLow(2)
                .correlationId(++correlationId)
                .incarnation(1)
                .sender(sender)
                .role(role);
    }

    private void connect(final int em) {
        must(buffer -> {
            final ConnectEmEncoder encoder = Blank.message(new ConnectEmEncoder(), buffer, header);
            fill(encoder.header(), Role.EXTENT_MANAGER, em);
            return encoder.encodedLength();
        });
    }

    void tick(final long ms) {
        nowMs += ms;
        apply(
                0,
                buffer -> new TickEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .sequence(0)
                        .encodedLength());
    }

    /** By raw code, for the enum may not have the key yet. */
    ResultCode set(final int key, final long value) {
        return send(buffer -> {
            final SetConfigEncoder encoder = new SetConfigEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            encoder.value(value);
            buffer.putShort(
                    encoder.offset() + SetConfigEncoder.keyEncodingOffset(), (short) key, ByteOrder.LITTLE_ENDIAN);
            return encoder.encodedLength();
        });
    }

    int createPool(final String name) {
        must(buffer -> {
            final CreatePoolEncoder encoder = new CreatePoolEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.name(name).encodedLength();
        });
        return (int) new PoolReplyDecoder()
                .wrapAndApplyHeader(reply, 0, headerDecoder)
                .pool();
    }

    private static IpAddresses.Words ip(final int number) {
        return new IpAddresses.Words(0, 0xFFFFL << 32 | 10L << 24 | number);
    }

    int registerNode(final int number, final String zone, final String rack, final String brick) {
        must(buffer -> {
            final RegisterNodeEncoder encoder = registration.node(buffer, ip(number), "n" + number, zone, rack, brick);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.encodedLength();
        });
        return (int) new RegisterNodeReplyDecoder()
                .wrapAndApplyHeader(reply, 0, headerDecoder)
                .node();
    }

    int registerChunk(final int node, final int port, final String pool) {
        must(buffer -> {
            final RegisterChunkEncoder encoder = registration.chunk(buffer, ip(node), port, pool);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.encodedLength();
        });
        final int chunk = (int) new RegisterChunkReplyDecoder()
                .wrapAndApplyHeader(reply, 0, headerDecoder)
                .chunk();
        chunksByNode.computeIfAbsent(node, none -> new ArrayList<>()).add(chunk);
        return chunk;
    }

    /** A node of its own, with one healthy chunk of one tier. */
    int chunk(final int number, final String zone, final String rack, final long capacityBytes) {
        registerNode(number, zone, rack, "");
        final int chunk = registerChunk(number, 1, "");
        keepAlive(chunk, -1, Map.of(SpaceClass.CAPACITY, new long[] {capacityBytes, 0}), false);
        return chunk;
    }

    long keepAlive(final int chunk, final long fence, final Map<Integer, long[]> tiers, final boolean warning) {
        return keepAlive(chunk, fence, tiers, warning, 0);
    }

    /** Tiers with their capacity and what is used of it by normal thin segments; returns the fence. */
    long keepAlive(
            final int chunk,
            final long fence,
            final Map<Integer, long[]> tiers,
            final boolean warning,
            final int recovers) {
        must(buffer -> {
            final KeepAliveEncoder figures = alive.wrap(buffer, chunk, fence)
                    .runningRecovers(recovers)
                    .warning(warning ? BooleanType.TRUE : BooleanType.FALSE);
            fill(figures.header(), Role.CHUNK, chunk);
            tiers.forEach((tier, bytes) ->
                    alive.tier(Tier.get(tier.shortValue()), bytes[0]).thinUsedNormal(bytes[1]));
            return alive.encodedLength();
        });
        return engine.position();
    }

    void isolate(final int chunk) {
        isolate(chunk, true);
    }

    void isolate(final int chunk, final boolean on) {
        must(buffer -> {
            final IsolateEncoder encoder = new IsolateEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.chunk(chunk)
                    .on(on ? BooleanType.TRUE : BooleanType.FALSE)
                    .encodedLength();
        });
    }

    void maintain(final int node) {
        must(buffer -> {
            final MaintenanceEncoder encoder = new MaintenanceEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.node(node).until(0).on(BooleanType.TRUE).encodedLength();
        });
    }

    void remove(final int chunk) {
        must(buffer -> {
            final RemoveChunkEncoder encoder = new RemoveChunkEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.chunk(chunk).encodedLength();
        });
    }

    void completeRemoval(final int chunk) {
        must(buffer -> {
            final CompleteRemovalEncoder encoder = new CompleteRemovalEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(encoder.header(), Role.OPERATOR, 0);
            return encoder.chunk(chunk).removeNode(BooleanType.FALSE).encodedLength();
        });
    }

    /** One segment of so many bytes, as a report tells it. */
    record Row(int chunk, int spaceClass, long bytes) {}

    /** The whole report of the extent manager that fills chunks. */
    void report(final List<Row> rows) {
        must(buffer -> {
            final ReportSpaceBeginEncoder encoder = Blank.message(new ReportSpaceBeginEncoder(), buffer, header);
            fill(encoder.header(), Role.EXTENT_MANAGER, FILLING_EM);
            return encoder.version(1).encodedLength();
        });
        must(buffer -> {
            fill(rowsOfSpace.wrap(buffer, false, 1), Role.EXTENT_MANAGER, FILLING_EM);
            rows.forEach(row -> rowsOfSpace.row(row.chunk, row.spaceClass, 1, row.bytes, 0, 0));
            return rowsOfSpace.encodedLength();
        });
        must(buffer -> {
            final ReportSpaceEndEncoder encoder = Blank.message(new ReportSpaceEndEncoder(), buffer, header);
            fill(encoder.header(), Role.EXTENT_MANAGER, FILLING_EM);
            return encoder.version(1)
                    .checksum(rows.stream()
                            .mapToLong(row -> ReportChecksum.ofRow(row.chunk, row.spaceClass, 1, row.bytes, 0, 0))
                            .sum())
                    .rowCount(rows.size())
                    .encodedLength();
        });
    }

    /** Reserves, and tells how the engine chose. */
    Explanation explain(final TwinRequest wanted) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encode(request, wanted);
        return engine.explain(LogPosition.after(engine.position(), length), nowMs, 7, request, 0, length, 0);
    }

    private int encode(final UnsafeBuffer buffer, final TwinRequest wanted) {
        fill(allocation.wrap(buffer, 1), Role.EXTENT_MANAGER, EM);
        allocation
                .item(wanted.spaceClass())
                .extents(wanted.extents())
                .segmentBytes(wanted.bytes())
                .prefer(wanted.preferred())
                .preferZone(wanted.preferredZone())
                .pool(wanted.pool())
                .replicas((short) wanted.replicas())
                .ecData((short) wanted.data())
                .ecParity((short) wanted.parity())
                .purpose(wanted.purpose())
                .partial(wanted.partial() ? BooleanType.TRUE : BooleanType.FALSE)
                .strictSpread(wanted.strict() ? BooleanType.TRUE : BooleanType.FALSE);
        wanted.excluded().forEach(allocation::exclude);
        wanted.existing().forEach(allocation::existing);
        return allocation.encodedLength();
    }

    TwinOutcome reserve(final TwinRequest wanted) {
        send(buffer -> encode(buffer, wanted));
        final TwinOutcome outcome = outcome();
        if (outcome.extents() > 0 && !wanted.protects()) {
            widths.merge(wanted.poolAndTier(), wanted.segmentsInAll(), Math::max);
        }
        return outcome;
    }

    /** Chunks by their node, in the order of their registration. */
    List<List<Integer>> chunksByNode() {
        return List.copyOf(chunksByNode.values());
    }

    /** Asks for a place for the segment of an extent that a chunk has lost; 0: there is none. */
    int rebuild(final TwinRequest extent, final int lost, final List<Integer> chunks) {
        send(buffer -> {
            fill(reposition.wrap(buffer, 1, RepositionKind.RECOVER), Role.EXTENT_MANAGER, EM);
            reposition
                    .item(0, lost)
                    .segmentBytes(extent.bytes())
                    .replicas((short) extent.replicas())
                    .ecData((short) extent.data())
                    .ecParity((short) extent.parity())
                    .redundancyLeft((short) 1);
            chunks.stream().filter(chunk -> chunk != lost).forEach(reposition::source);
            return reposition.encodedLength();
        });
        return (int) new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(reply, 0, headerDecoder)
                .items()
                .next()
                .destination();
    }

    /** Gives the places back that {@link #rebuild} was granted. */
    void forgetRebuilt(final TwinRequest extent, final List<Integer> destinations) {
        must(buffer -> {
            fill(free.wrap(buffer, true, 1, 0, extent.bytes()), Role.EXTENT_MANAGER, EM);
            destinations.forEach(free::chunk);
            return free.encodedLength();
        });
    }

    private TwinOutcome outcome() {
        final ReserveForAllocationReplyDecoder decoder =
                new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(reply, 0, headerDecoder);
        final ResultCode result = decoder.header().result();
        final int reason = decoder.header().reasonRaw();
        final long expected = decoder.expected();
        final long found = decoder.found();
        final ReserveForAllocationReplyDecoder.ItemsDecoder item =
                decoder.items().next();
        final long bytes = item.segmentBytes();
        final long extents = item.extents();
        final TwinFunnel funnel = TwinFunnel.of(item.funnel());
        final int segmentsPerExtent = item.segmentsPerExtent();
        final ResultCode itemResult = item.result();
        final List<Integer> chunks = new ArrayList<>();
        item.chunks().forEach(each -> chunks.add((int) each.chunk()));
        return new TwinOutcome(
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

    /** Gives back what a request of new thick data on the capacity tier was granted. */
    void free(final TwinOutcome granted) {
        must(buffer -> {
            fill(free.wrap(buffer, false, 1, 0, granted.segmentBytes()), Role.EXTENT_MANAGER, EM);
            granted.chunks().forEach(free::chunk);
            return free.encodedLength();
        });
    }

    @Override
    public void close() {
        engine.close();
    }
}
