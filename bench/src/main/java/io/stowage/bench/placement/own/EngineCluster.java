package io.stowage.bench.placement.own;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Coding;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;

/**
 * An in-process engine with a generated cluster, driven only by commands. One extent manager reserves, and another
 * reports the existing data.
 */
final class EngineCluster implements AutoCloseable {
    private static final int WRITER = 1;
    private static final int FILLER = 2;
    private static final int DOMAINS_TO_SPARE = 16;
    private static final int ROWS_PER_FRAGMENT = 512;
    private static final int[] NONE = {};

    private final LocalEngine local;
    private final BenchFleet fleet;
    private final int[] ids;
    private int count;
    private long version = 1;
    private long fillVersion;

    /** Registers the cluster, with table capacity for {@code toSpare} more chunks. */
    EngineCluster(final Cluster cluster, final int toSpare) {
        final int maxChunks = cluster.size() + toSpare;
        final int domains = FleetShape.ZONES + cluster.racks().size() + DOMAINS_TO_SPARE;
        final Limits limits =
                new Limits(maxChunks, domains, 16, maxChunks, 16, 4 * maxChunks, 4 * maxChunks, 8 * maxChunks);
        local = BenchFleet.start(limits);
        fleet = new BenchFleet(local);
        ids = new int[maxChunks];
        cluster.chunks().forEach(this::add);
        local.require(local.connectEm(fleet.as(WRITER)));
        local.require(local.connectEm(fleet.as(FILLER)));
    }

    /** Registers a node and its chunk. One keepalive is enough, because the clock does not advance. */
    void add(final ClusterChunk chunk) {
        fleet.registerNode(chunk.node(), chunk.address(), chunk.zone(), chunk.rack());
        ids[count] = fleet.registerChunk(chunk.address(), 0, chunk.capacityBytes());
        fleet.keepAlive(ids[count], chunk.capacityBytes());
        count++;
    }

    /** Returns a copy of the engine's tables, which the caller must close. */
    Tables copyTables() {
        final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
        final MutableInteger size = new MutableInteger();
        local.engine()
                .snapshot((buffer, offset, length) -> state.putBytes(size.getAndAdd(length), buffer, offset, length));
        final Tables tables = new Tables(local.engine().limits());
        new SnapshotLoader(state, 0, size.get()).load(tables);
        return tables;
    }

    /** Returns the id of the chunk with this index. */
    int id(final int index) {
        return ids[index];
    }

    /** Returns the highest chunk id. */
    int maxId() {
        int max = 0;
        for (int i = 0; i < count; i++) {
            max = Math.max(max, ids[i]);
        }
        return max;
    }

    /**
     * Reports existing data of {@code bytes[i]} on the chunk with index i, replacing the previous call's. The
     * benchmark's reservations count on top of it.
     */
    void fill(final long[] bytes) {
        report(FILLER, ++fillVersion, bytes, count);
    }

    /** Drops all reservations by sending an empty space report. */
    void dropReserved() {
        report(WRITER, ++version, new long[0], 0);
    }

    /** Reports thick bytes for the first {@code chunkCount} chunks, omitting empty ones. */
    private void report(final int em, final long reportVersion, final long[] bytes, final int chunkCount) {
        final Sender sender = fleet.as(em);
        local.require(local.reportBegin(sender, reportVersion));
        final int[] filled =
                IntStream.range(0, chunkCount).filter(i -> bytes[i] > 0).toArray();
        long checksum = 0;
        for (int first = 0; first < filled.length; first += ROWS_PER_FRAGMENT) {
            final SpaceRowsWriter rows = local.reportRows(sender, reportVersion);
            for (int i = first; i < Math.min(filled.length, first + ROWS_PER_FRAGMENT); i++) {
                final long used = bytes[filled[i]];
                checksum +=
                        rows.row(ids[filled[i]], BenchFleet.THICK, Math.ceilDiv(used, Coding.EXTENT_BYTES), used, 0, 0);
            }
            local.require(local.submit(rows.encodedLength()));
        }
        local.require(local.reportEnd(sender, reportVersion, filled.length, checksum));
    }

    void configure(final ConfigKey key, final long value) {
        fleet.configure(key, value);
    }

    /** Excludes the chunk at {@code index} from placement if {@code on}, and otherwise includes it again. */
    void isolate(final int index, final boolean on) {
        local.require(local.isolate(fleet.as(0), ids[index], on));
    }

    /** Starts to remove a chunk: it takes no new segments. */
    void startRemoval(final int index) {
        local.require(local.removeChunk(fleet.as(0), ids[index]));
    }

    /** Frees the reservations on a chunk that is being removed, and completes its removal. */
    void completeRemoval(final int index, final long segmentBytes, final int segments) {
        if (segments > 0) {
            free(false, segmentBytes, Collections.nCopies(segments, ids[index]));
        }
        local.require(local.completeRemoval(fleet.as(0), ids[index], true));
    }

    /** Requests new extents, and passes the reply to the sink even if it is a refusal. */
    void reserve(final RequestShape shape, final ReplySink sink) {
        reserve(shape, NONE, 0, sink);
    }

    /** Requests further segments for an extent that already has segments on the {@code existing} chunk ids. */
    void reserve(final RequestShape shape, final int[] existing, final int existingCount, final ReplySink sink) {
        final ReserveForAllocationWriter request = local.allocation(fleet.as(WRITER), version);
        request.item(BenchFleet.THICK)
                .extents(shape.extentsPerRequest())
                .segmentBytes(shape.segmentBytes())
                .replicas((short) shape.replicas())
                .ecData((short) shape.data())
                .ecParity((short) shape.parity());
        for (int i = 0; i < existingCount; i++) {
            request.existing(existing[i]);
        }
        local.submit(request.encodedLength(), sink);
    }

    /**
     * Reserves a rebuild destination for a segment on chunk index {@code lost}. Returns a chunk id, or 0 if there is
     * none.
     *
     * @param others the chunk indexes of the extent's surviving segments.
     */
    int rebuild(final RequestShape shape, final int lost, final int[] others) {
        final ReserveForRepositionWriter request = local.reposition(fleet.as(WRITER), version, RepositionKind.RECOVER);
        request.item(BenchFleet.THICK, ids[lost])
                .segmentBytes(shape.segmentBytes())
                .replicas((short) shape.replicas())
                .ecData((short) shape.data())
                .ecParity((short) shape.parity())
                .redundancyLeft((short) 1);
        Arrays.stream(others).map(this::id).forEach(request::source);
        local.submit(request.encodedLength());
        return (int) local.repositioned().items().next().destination();
    }

    /** Frees the rebuild reservations on these chunk ids. */
    void freeRebuilt(final RequestShape shape, final List<Integer> destinations) {
        free(true, shape.segmentBytes(), destinations);
    }

    private void free(final boolean isRx, final long segmentBytes, final List<Integer> chunks) {
        final FreeWriter free = local.free(fleet.as(WRITER), isRx, version, BenchFleet.THICK, segmentBytes);
        chunks.forEach(free::chunk);
        local.require(local.submit(free.encodedLength()));
    }

    /** Checks the engine's totals by recomputing them. */
    void verify() {
        local.engine().verify();
    }

    @Override
    public void close() {
        local.close();
    }
}
