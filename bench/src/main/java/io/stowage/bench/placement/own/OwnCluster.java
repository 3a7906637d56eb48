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
import io.stowage.engine.Limits;
import io.stowage.engine.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An engine that holds a cluster, made and changed by commands only. One extent manager reserves, and a second one reports what
 * else lies on the chunks.
 */
final class OwnCluster implements AutoCloseable {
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

    /** Room for some chunks beyond those of the cluster. */
    OwnCluster(final Cluster cluster, final int toSpare) {
        final int room = cluster.size() + toSpare;
        final int domains = FleetShape.ZONES + cluster.racks().size() + DOMAINS_TO_SPARE;
        final Limits limits = new Limits(room, domains, 16, room, 16, 4 * room, 4 * room, 8 * room);
        local = BenchFleet.start(limits);
        fleet = new BenchFleet(local);
        ids = new int[room];
        cluster.chunks().forEach(this::add);
        local.require(local.connectEm(fleet.as(WRITER)));
        local.require(local.connectEm(fleet.as(FILLER)));
    }

    /** Registers one more node with its chunk, which keeps alive once: the clock stands still, so that is enough. */
    void add(final ClusterChunk chunk) {
        fleet.registerNode(chunk.node(), chunk.address(), chunk.zone(), chunk.rack());
        ids[count] = fleet.registerChunk(chunk.address(), 0, chunk.capacityBytes());
        fleet.keepAlive(ids[count], chunk.capacityBytes());
        count++;
    }

    /** Id of a chunk by its index. */
    int id(final int index) {
        return ids[index];
    }

    /** The greatest id of all chunks. */
    int maxId() {
        int max = 0;
        for (int i = 0; i < count; i++) {
            max = Math.max(max, ids[i]);
        }
        return max;
    }

    /** Sets what lies on each chunk beside what is reserved. */
    void fill(final long[] bytes) {
        report(FILLER, ++fillVersion, bytes, count);
    }

    /** Drops all that was reserved: the extent manager reports that it has nothing. */
    void dropReserved() {
        report(WRITER, ++version, new long[0], 0);
    }

    /** Reports thick bytes on the first chunks; those with none are left out. */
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

    /** Isolates a chunk, or takes it back. */
    void isolate(final int index, final boolean on) {
        local.require(local.isolate(fleet.as(0), ids[index], on));
    }

    /** Starts to remove a chunk: it takes no new segments. */
    void startRemoval(final int index) {
        local.require(local.removeChunk(fleet.as(0), ids[index]));
    }

    /** Gives back what is reserved on a chunk that is being removed, and forgets it and its node. */
    void completeRemoval(final int index, final long segmentBytes, final int segments) {
        if (segments > 0) {
            free(false, segmentBytes, Collections.nCopies(segments, ids[index]));
        }
        local.require(local.completeRemoval(fleet.as(0), ids[index], true));
    }

    /** Asks for new extents; whatever the answer, the sink gets it. */
    void reserve(final Ask ask, final ReplySink sink) {
        reserve(ask, NONE, 0, sink);
    }

    /** Asks for further segments beside some, which are given by the ids of their chunks. */
    void reserve(final Ask ask, final int[] existing, final int existingCount, final ReplySink sink) {
        final ReserveForAllocationWriter request = local.allocation(fleet.as(WRITER), version);
        request.item(BenchFleet.THICK)
                .extents(ask.extentsPerRequest())
                .segmentBytes(ask.segmentBytes())
                .replicas((short) ask.replicas())
                .ecData((short) ask.data())
                .ecParity((short) ask.parity());
        for (int i = 0; i < existingCount; i++) {
            request.existing(existing[i]);
        }
        local.submit(request.encodedLength(), sink);
    }

    /** Asks for a place for the segment that a chunk has lost, beside the others of its extent: id of a chunk; 0: there is none. */
    int rebuild(final Ask ask, final int lost, final int[] others) {
        final ReserveForRepositionWriter request = local.reposition(fleet.as(WRITER), version, RepositionKind.RECOVER);
        request.item(BenchFleet.THICK, ids[lost])
                .segmentBytes(ask.segmentBytes())
                .replicas((short) ask.replicas())
                .ecData((short) ask.data())
                .ecParity((short) ask.parity())
                .redundancyLeft((short) 1);
        Arrays.stream(others).map(this::id).forEach(request::source);
        local.submit(request.encodedLength());
        return (int) local.repositioned().items().next().destination();
    }

    /** Gives back the places that rebuilds were granted, by the ids of their chunks. */
    void forgetRebuilt(final Ask ask, final List<Integer> destinations) {
        free(true, ask.segmentBytes(), destinations);
    }

    private void free(final boolean isRx, final long segmentBytes, final List<Integer> chunks) {
        final FreeWriter free = local.free(fleet.as(WRITER), isRx, version, BenchFleet.THICK, segmentBytes);
        chunks.forEach(free::chunk);
        local.require(local.submit(free.encodedLength()));
    }

    /** Recomputes every sum of the engine. */
    void verify() {
        local.engine().verify();
    }

    @Override
    public void close() {
        local.close();
    }
}
