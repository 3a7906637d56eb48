package io.stowage.engine;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DrainQueryEncoder;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SlotsFreedDecoder;
import io.stowage.codecs.TargetsQueryEncoder;
import io.stowage.codecs.TargetsReplyDecoder;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.EngineFixture.Change;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;

/**
 * An engine fixture for tests of moves, drains and balance. Each chunk has its own node, and sizes are in segments. By
 * default, extent manager 1 owns all data.
 */
final class MoveFixture extends EngineFixture {
    static final int EM = 1;

    /** The segments of extent manager 1 by chunk ID, which {@link #report()} sends. */
    final Map<Integer, Integer> held = new TreeMap<>();

    /** The IDs of the extent managers that were sent {@code SlotsFreed}, in order. */
    final List<Integer> notifiedOfSlots = new ArrayList<>();

    private final Map<Integer, Long> versions = new HashMap<>();
    private int chunks;

    /** The extent widths that reports declare. Bit w is set if there are extents of w segments. */
    long widths = 1L << 3;

    MoveFixture() {
        this(FeatureLevel.NEWEST);
    }

    MoveFixture(final int level) {
        this(Limits.small(), level);
    }

    MoveFixture(final Limits limits, final int level) {
        super(limits, level);
        setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
        setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        setConfig(ConfigKey.EM_SESSION_TIMEOUT_MS, 100_000);
        connectEm(EM, 1);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        super.onEvent(role, id, buffer, offset, length);
        if (events.getLast() == SlotsFreedDecoder.TEMPLATE_ID) {
            notifiedOfSlots.add(id);
        }
    }

    /**
     * Adds one chunk per given rack, with a capacity of 100 segments and {@code segments} in use. Call
     * {@link #report()} to send the usage to the engine.
     */
    void addChunks(final int segments, final String... racks) {
        for (final String rack : racks) {
            chunk("z", rack, 100, segments);
        }
    }

    int chunk(final String zone, final String rack, final int size, final int segments) {
        final String ip = "10.0." + ++chunks / 250 + "." + (chunks % 250 + 1);
        registerNode(ip, "n" + chunks, zone, rack);
        registerChunk(ip, 10_000);
        keepAlive(chunks, 1, -1, size * EXTENT, 0);
        held.put(chunks, segments);
        return chunks;
    }

    void report() {
        report(EM, Provision.THICK, held);
    }

    /** Sends a space report with the given segments per chunk and the current {@link #widths}. */
    void report(final int em, final Provision provision, final Map<Integer, Integer> segments) {
        final Row[] rows = new TreeMap<>(segments)
                .entrySet().stream()
                        .filter(row -> row.getValue() > 0)
                        .map(row -> new Row(row.getKey(), provision, row.getValue(), row.getValue() * EXTENT))
                        .toArray(Row[]::new);
        final long version = versions.merge(em, 2L, (old, first) -> old + 1);
        reportBegin(em, version);
        reportRows(em, version, rows);
        local.require(reportEnd(em, version, rows.length, checksum(rows), widths));
    }

    /** The reply to a request to move or rebuild one segment. The destination chunk is 0 if it was refused. */
    record MoveReply(ResultCode result, Reason reason, int destination) {}

    MoveReply move(final int from, final int... siblings) {
        return requestReposition(EM, RepositionKind.MIGRATE, item -> {}, from, siblings);
    }

    MoveReply balance(final int from, final int... siblings) {
        return requestReposition(EM, RepositionKind.MIGRATE, item -> item.forBalance(BooleanType.TRUE), from, siblings);
    }

    MoveReply requestReposition(
            final int em,
            final RepositionKind kind,
            final Consumer<ReserveForRepositionEncoder.ItemsEncoder> customizer,
            final int from,
            final int... siblings) {
        final ReserveForRepositionWriter request = local.reposition(em(em, 1), versions.getOrDefault(em, 1L), kind);
        request.takeSlots();
        customizer.accept(request.item(0, from).replicas((short) 3));
        Arrays.stream(siblings).forEach(request::source);
        local.submit(request.encodedLength());
        final ReserveForRepositionReplyDecoder.ItemsDecoder item = repositioned();
        return new MoveReply(item.result(), item.reason(), (int) item.destination());
    }

    /**
     * Ends all segment copies of extent manager {@code em}, so that they no longer count against the chunks'
     * concurrency limits. Their space stays reserved.
     */
    void endAll(final int em) {
        end(em, 0, Long.MAX_VALUE);
    }

    void end(final int em, final long first, final long last) {
        final EndRepositionsEncoder end = local.begin(new EndRepositionsEncoder(), em(em, 1));
        end.endedCount(1).next().first(first).last(last);
        local.require(local.submit(end.encodedLength()));
    }

    /**
     * Completes the move of one segment from chunk {@code from} to chunk {@code to} as the SDK does: the source shrinks
     * immediately, and the destination stays reserved until the next report. Also frees all copy slots of extent
     * manager 1.
     */
    void completeMove(final int from, final int to) {
        held.merge(from, -1, Integer::sum);
        held.merge(to, 1, Integer::sum);
        delta(EM, versions.getOrDefault(EM, 1L), new Change(from, Provision.THICK, -1, -EXTENT, 0, 0));
        endAll(EM);
    }

    /** Sends a heartbeat and returns its move orders: the number of segments to move off each chunk. */
    Map<Integer, Long> heartbeat(final int em, final boolean takesMoves) {
        final EmHeartbeatEncoder heartbeat = local.begin(new EmHeartbeatEncoder(), em(em, 1));
        heartbeat.takesMoves(takesMoves ? BooleanType.TRUE : BooleanType.FALSE).quotasCount(0);
        heartbeat.unusableCount(0);
        local.require(local.submit(heartbeat.encodedLength()));
        final EmHeartbeatReplyDecoder reply = local.reply(new EmHeartbeatReplyDecoder());
        reply.quotas().forEach(quota -> {});
        final Map<Integer, Long> moves = new TreeMap<>();
        reply.moves().forEach(move -> moves.merge((int) move.source(), move.bytes() / EXTENT, Long::sum));
        return moves;
    }

    void advanceSeconds(final int count) {
        for (int i = 0; i < count; i++) {
            tick(1_000);
        }
    }

    /**
     * Lets one balance period pass with extent manager 1 participating, and returns the number of segments it should
     * move off each chunk.
     */
    Map<Integer, Long> nextPlan() {
        heartbeat(EM, true);
        advanceSeconds(60);
        return heartbeat(EM, true);
    }

    RebalanceReplyDecoder.RowsDecoder balanceStatus() {
        local.submit(local.begin(new RebalanceQueryEncoder(), operator()).encodedLength());
        return local.reply(new RebalanceReplyDecoder()).rows().next();
    }

    /**
     * Queries the default pool's balance targets, and returns the byte count that {@code figure} selects for each
     * chunk, converted to segments and ordered by chunk ID.
     */
    List<Double> targets(final ToLongFunction<TargetsReplyDecoder.RowsDecoder> figure) {
        local.submit(local.begin(new TargetsQueryEncoder(), operator()).pool(1).encodedLength());
        final Map<Long, Double> figures = new TreeMap<>();
        local.reply(new TargetsReplyDecoder())
                .rows()
                .forEach(row -> figures.put(row.chunk(), Math.round(100.0 * figure.applyAsLong(row) / EXTENT) / 100.0));
        return List.copyOf(figures.values());
    }

    List<Double> targets() {
        return targets(TargetsReplyDecoder.RowsDecoder::targetBytes);
    }

    DrainReplyDecoder.RowsDecoder queryDrain(final int... set) {
        final DrainQueryEncoder query = local.begin(new DrainQueryEncoder(), operator());
        final DrainQueryEncoder.ChunksEncoder named = query.chunksCount(set.length);
        Arrays.stream(set).forEach(chunk -> named.next().chunk(chunk));
        local.submit(query.encodedLength());
        return local.reply(new DrainReplyDecoder()).rows().next();
    }

    void startDrain(final int... set) {
        Arrays.stream(set).forEach(chunk -> local.require(local.removeChunk(operator(), chunk)));
    }

    void pause(final boolean on) {
        local.require(local.submit(local.begin(new PauseRebalanceEncoder(), operator())
                .on(on ? BooleanType.TRUE : BooleanType.FALSE)
                .encodedLength()));
    }
}
