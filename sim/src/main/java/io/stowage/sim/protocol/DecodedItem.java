package io.stowage.sim.protocol;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.model.placement.Request;
import io.stowage.model.space.RowKey;
import io.stowage.sim.simulation.EngineView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A decoded item of a request for space: either segments to allocate, or the destination of a segment's move or
 * rebuild.
 *
 * @param anywhere the tier, provisioning and priority, with chunk 0.
 * @param protects whether it is for a temporary replica, a rebuild, or a move off a draining chunk.
 * @param isRx whether it is the destination of a copy.
 * @param formerPlace the chunk that lost the segment and may take it back as a last resort, or 0.
 */
record DecodedItem(
        RowKey anywhere,
        int segments,
        int dataShards,
        long extents,
        long bytes,
        int pool,
        boolean protects,
        boolean isNew,
        boolean isRx,
        boolean strict,
        int prefer,
        int preferZone,
        int formerPlace,
        List<Integer> excluded,
        List<Integer> existing) {
    private static final int DEFAULT_POOL = 1;

    static DecodedItem of(final ReserveForAllocationDecoder.ItemsDecoder item) {
        final RowKey anywhere = new RowKey(0, item.tier(), item.provision(), item.priority());
        final int segments = item.replicas() + item.ecData() + item.ecParity();
        final int dataShards = item.ecData();
        final long extents = item.extents();
        final long bytes = item.segmentBytes();
        final int pool = item.pool() == 0 ? DEFAULT_POOL : (int) item.pool();
        final boolean protects = item.purpose() == Purpose.TEMPORARY;
        final boolean isNew = item.purpose() == Purpose.NEW;
        final boolean strict = item.strictSpread() == BooleanType.TRUE;
        final int prefer = (int) item.prefer();
        final int preferZone = (int) item.preferZone();
        final List<Integer> excluded = new ArrayList<>();
        item.exclude().forEach(chunk -> excluded.add((int) chunk.chunk()));
        final List<Integer> existing = new ArrayList<>();
        item.existing().forEach(chunk -> existing.add((int) chunk.chunk()));
        return new DecodedItem(
                anywhere,
                segments,
                dataShards,
                extents,
                bytes,
                pool,
                protects,
                isNew,
                false,
                strict,
                prefer,
                preferZone,
                0,
                excluded,
                existing);
    }

    /**
     * Decodes a request item for a segment's rebuild, if {@code recovers}, or else its move. The destination must be in
     * the pool of the replaced segment, and apart from the extent's other segments.
     */
    static DecodedItem of(
            final ReserveForRepositionDecoder.ItemsDecoder item,
            final boolean recovers,
            final Map<Integer, EngineView.ChunkRow> chunks) {
        final RowKey anywhere = new RowKey(0, item.tier(), item.provision(), item.priority());
        final int dataShards = item.ecData();
        final long bytes = item.segmentBytes();
        final int replaced = (int) item.replace();
        final int prefer = (int) item.prefer();
        final List<Integer> existing = new ArrayList<>();
        item.sources().forEach(source -> existing.add((int) source.chunk()));
        final boolean isThere = existing.removeIf(chunk -> chunk == replaced);
        final List<Integer> excluded = new ArrayList<>();
        item.exclude().forEach(chunk -> excluded.add((int) chunk.chunk()));
        // As a last resort, a segment may be rebuilt on its former chunk, whose disk may have been replaced.
        final int formerPlace = recovers && !isThere && !excluded.contains(replaced) ? replaced : 0;
        excluded.add(replaced);
        final EngineView.ChunkRow known = chunks.containsKey(replaced) || existing.isEmpty()
                ? chunks.get(replaced)
                : chunks.get(existing.getFirst());
        final int pool = known == null ? DEFAULT_POOL : known.pool();
        return new DecodedItem(
                anywhere,
                1,
                dataShards,
                1,
                bytes,
                pool,
                recovers || (known != null && known.adminState() == AdminState.REMOVING),
                false,
                true,
                false,
                prefer,
                0,
                formerPlace,
                excluded,
                existing);
    }

    /**
     * Returns whether the item must leave free the space that is kept for rebuilds. New data must; temporary replicas,
     * moves and rebuilds need not.
     */
    boolean leavesHeadroom() {
        return !protects && !isRx;
    }

    /**
     * Converts the item to the placement model's request for one extent. The zone is the model's number of the
     * preferred zone, or 0 for none.
     */
    Request request(final long segmentBytes, final int zone) {
        return new Request(
                pool,
                anywhere.kind(),
                segments,
                segmentBytes,
                protects,
                isRx,
                strict,
                prefer,
                zone,
                formerPlace,
                excluded,
                existing);
    }

    /**
     * Returns the number of segments that the extent would have after the grant: the existing ones, except one being
     * replaced, plus the requested ones.
     */
    int resultingWidth() {
        return existing.size() + segments;
    }

    RowKey key(final int chunk) {
        return new RowKey(chunk, anywhere.tier(), anywhere.provision(), anywhere.priority());
    }
}
