package io.stowage.sim.protocol;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.CriticalHosts;
import io.stowage.model.placement.HardRules;
import io.stowage.model.placement.HeadroomRules;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.placement.Request;
import io.stowage.model.placement.SpreadGuardRules;
import io.stowage.model.placement.UnknownLocations;
import io.stowage.model.space.Amount;
import io.stowage.model.space.RowKey;
import io.stowage.model.space.SpaceModel;
import io.stowage.sim.model.LicenceModel;
import io.stowage.sim.model.SlotModel;
import io.stowage.sim.model.TopologyModel;
import io.stowage.sim.model.WidthModel;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.TouchedChunks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that every granted location obeys the hard placement rules (S5) and the current space limits (S2), and that no
 * feasible request is refused. It decodes requests and replies, and applies the rules of
 * {@code io.stowage.model.placement} to them.
 */
final class GrantCheck {
    /**
     * The tolerance, in bytes, when checking the space kept free for rebuilds. The engine divides bytes among segments
     * in a different order than {@link HeadroomRules}, so the two round differently.
     */
    private static final long ROUNDING = 64;

    private final SpaceModel model;
    private final LicenceModel licence;
    private final TopologyModel topology;
    private final WidthModel widths;
    private final TouchedChunks touched;
    private final SlotModel slots = new SlotModel();
    private final MoveCheck moves = new MoveCheck(slots);
    private final NodeLimitCheck nodeLimits;
    private long grants;
    private long refusals;

    GrantCheck(
            final SpaceModel model,
            final LicenceModel licence,
            final TopologyModel topology,
            final WidthModel widths,
            final TouchedChunks touched) {
        this.model = model;
        this.licence = licence;
        this.topology = topology;
        this.widths = widths;
        this.touched = touched;
        nodeLimits = new NodeLimitCheck(model, slots);
    }

    /**
     * Builds the placement model of the current cluster, with the engine's chunk states from {@code rows}, and space
     * and topology from the reference models. Running copies are omitted: they affect only the load, which is not
     * checked here.
     */
    Cluster cluster(final Map<Integer, EngineView.ChunkRow> rows) {
        final SequencedMap<Integer, Chunk> chunks = new TreeMap<>();
        rows.forEach((id, row) -> chunks.put(
                id,
                new Chunk(
                        id,
                        row.pool(),
                        topology.numbers(row.node()),
                        row.adminState(),
                        row.health(),
                        row.isolation(),
                        0,
                        model.space(id, Tier.CAPACITY),
                        model.space(id, Tier.PERFORMANCE),
                        row.score())));
        return new Cluster(model.settings(), UnknownLocations.assume(chunks, topology.unknownRack()));
    }

    SlotModel slots() {
        return slots;
    }

    NodeLimitCheck nodeLimits() {
        return nodeLimits;
    }

    long grants() {
        return grants;
    }

    long refusals() {
        return refusals;
    }

    /**
     * Checks the reply to an allocation request, location by location in the engine's order, and records the grants in
     * the model.
     */
    void onReserve(
            final long timestampMs,
            final byte[] frame,
            final byte[] reply,
            final Map<Integer, EngineView.ChunkRow> chunks,
            final Map<Integer, String> zones) {
        if (FrameFields.templateId(reply) != ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            return;
        }
        final ReserveForAllocationDecoder request = new ReserveForAllocationDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
        final ReserveForAllocationReplyDecoder granted = new ReserveForAllocationReplyDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder());
        final int em = (int) request.header().sender();
        final long version = request.version();
        final ReserveForAllocationReplyDecoder.ItemsDecoder replies = granted.items();
        for (final ReserveForAllocationDecoder.ItemsDecoder item : request.items()) {
            final DecodedItem wanted = DecodedItem.of(item);
            replies.next();
            final long bytes = replies.segmentBytes();
            final ResultCode result = replies.result();
            final List<Integer> locations = new ArrayList<>();
            replies.chunks().forEach(chunk -> locations.add((int) chunk.chunk()));
            requireValidPreferences(wanted, result, chunks, zones);
            requireLicensed(timestampMs, wanted, locations, result);
            requireNominalSize(wanted, bytes, locations);
            final String zone = zones.get(wanted.preferZone());
            final Request modelRequest = wanted.request(bytes, zone == null ? 0 : topology.zone(zone));
            for (int i = 0; i < locations.size(); i += wanted.segments()) {
                final List<Integer> extent = locations.subList(i, i + wanted.segments());
                onExtent(em, version, wanted, modelRequest, extent, chunks, false);
            }
            if (!locations.isEmpty() && wanted.leavesHeadroom()) {
                widths.granted(em, version, wanted.pool(), wanted.anywhere().tier(), wanted.resultingWidth());
            }
            if (result == ResultCode.NO_SPACE || result == ResultCode.NO_DOMAIN) {
                refusals++;
                onRefused(wanted, modelRequest, chunks);
            }
        }
    }

    /** Checks each item of the reply to a request to move or rebuild segments, and records the grants in the model. */
    void onReposition(final byte[] frame, final byte[] reply, final Map<Integer, EngineView.ChunkRow> chunks) {
        if (FrameFields.templateId(reply) != ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            return;
        }
        final ReserveForRepositionDecoder request = new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
        final ReserveForRepositionReplyDecoder granted = new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder());
        final int em = (int) request.header().sender();
        final long version = request.version();
        final boolean recovers = request.kind() == RepositionKind.RECOVER;
        final ReserveForRepositionReplyDecoder.ItemsDecoder replies = granted.items();
        for (final ReserveForRepositionDecoder.ItemsDecoder item : request.items()) {
            final int replaced = (int) item.replace();
            final DecodedItem wanted = DecodedItem.of(item, recovers, chunks);
            replies.next();
            final Request modelRequest = wanted.request(replies.segmentBytes(), 0);
            final ResultCode result = replies.result();
            final int destination = (int) replies.destination();
            final long number = replies.reposition();
            final Reason reason = replies.reason();
            final List<Integer> ranked = new ArrayList<>();
            replies.ranked().forEach(each -> ranked.add((int) each.chunk()));
            SourceCheck.check(wanted, recovers, replaced, result, reason, ranked, chunks);
            switch (result) {
                case OK -> {
                    if (!recovers) {
                        moves.checkGranted(cluster(chunks), modelRequest, replaced, destination);
                    }
                    onExtent(em, version, wanted, modelRequest, List.of(destination), chunks, !recovers);
                    final int read = Math.max(1, wanted.dataShards());
                    final List<Integer> ends = new ArrayList<>(ranked.subList(0, Math.min(read, ranked.size())));
                    nodeLimits.onGranted(number, ends, wanted.key(destination), modelRequest.segmentBytes(), chunks);
                    ends.add(destination);
                    if (!recovers) {
                        moves.requireShare(cluster(chunks), ends);
                    }
                    takeSlots(em, version, number, ends, chunks);
                }
                case NO_SLOT -> requireFull(wanted, chunks, chunk -> mayRefuse(chunk, recovers, chunks));
                case LICENCE_EXCEEDED ->
                    throw new InvariantBroken("licence", "expected no refusal for the licence, found one: " + wanted);
                case NO_SPACE, NO_DOMAIN -> {
                    refusals++;
                    if (reason == Reason.MOVE_UPHILL || reason == Reason.MOVE_LOWERS_SPREAD) {
                        moves.checkRefused(cluster(chunks), modelRequest, replaced);
                    } else if (reason == Reason.SPREAD_AWAITED) {
                        moves.checkPostponed(cluster(chunks), modelRequest, replaced);
                    } else {
                        onRefused(wanted, modelRequest, chunks);
                    }
                }
                default -> {}
            }
        }
    }

    private void takeSlots(
            final int em,
            final long version,
            final long number,
            final List<Integer> ends,
            final Map<Integer, EngineView.ChunkRow> chunks) {
        for (final int chunk : ends) {
            if (isFull(chunk, chunks)) {
                throw new InvariantBroken(
                        "S4",
                        "reposition " + number + " over " + ends + " takes a slot that chunk " + chunk + " lacks");
            }
        }
        slots.granted(number, em, version, ends);
    }

    private boolean isFull(final int chunk, final Map<Integer, EngineView.ChunkRow> chunks) {
        final EngineView.ChunkRow row = chunks.get(chunk);
        return row != null
                && slots.held(chunk) >= model.settings().ofPool(row.pool()).value(ConfigKey.REPOSITION_LIMIT_PER_CHUNK);
    }

    /**
     * Returns whether a chunk or its node may refuse a copy. A rebuild needs the chunk to be at its limit. For a move,
     * any running copy suffices, because moves yield to waiting rebuilds, which the model does not track.
     */
    private boolean mayRefuse(final int chunk, final boolean recovers, final Map<Integer, EngineView.ChunkRow> chunks) {
        return (recovers ? isFull(chunk, chunks) : slots.held(chunk) > 0)
                || nodeLimits.mayRefuse(chunk, false, chunks)
                || nodeLimits.mayRefuse(chunk, true, chunks);
    }

    /**
     * Checks that a {@code NO_SLOT} refusal is plausible: some chunk in the cluster, whether or not the item involves
     * it, must satisfy {@code isFull}.
     */
    private static void requireFull(
            final DecodedItem wanted, final Map<Integer, EngineView.ChunkRow> chunks, final Predicate<Integer> isFull) {
        if (chunks.keySet().stream().noneMatch(isFull)) {
            throw new InvariantBroken("S4", "refused for a slot, and every chunk has free ones: " + wanted);
        }
    }

    private void onExtent(
            final int em,
            final long version,
            final DecodedItem wanted,
            final Request modelRequest,
            final List<Integer> locations,
            final Map<Integer, EngineView.ChunkRow> chunks,
            final boolean isMove) {
        final long bytes = modelRequest.segmentBytes();
        final List<Integer> placed = new ArrayList<>(wanted.existing());
        Cluster cluster = cluster(chunks);
        final CriticalHosts critical = new CriticalHosts(cluster, modelRequest);
        for (final int chunk : locations) {
            final HardRules rules = new HardRules(cluster, modelRequest);
            final Chunk chosen = cluster.chunks().get(chunk);
            if (chosen == null) {
                throw wrongGrant(chunk, locations, "it is not ready for new segments", wanted);
            }
            final String hard = rules.firstViolation(chosen, placed);
            if (!hard.isEmpty()) {
                throw wrongGrant(chunk, locations, hard, wanted);
            }
            final RowKey key = wanted.key(chunk);
            if (!rules.fits(chosen)) {
                throw new InvariantBroken(
                        "S2",
                        "a grant of " + bytes + " bytes passes the limit of " + key + ": "
                                + model.terms(chunk, key.tier()) + " of " + model.capacity(chunk, key.tier()));
            }
            final List<Chunk> feasible = new SpreadGuardRules(cluster, modelRequest, Math.max(1, wanted.dataShards()))
                    .among(rules.feasible(placed), placed);
            if (chunk == wanted.formerPlace() && !feasible.contains(chosen)) {
                throw new InvariantBroken(
                        "S5",
                        "chunk " + chunk + " was chosen for the segment that it lost, though "
                                + PreferenceCheck.ids(feasible) + " could take it: " + wanted);
            }
            final PreferenceRules preferences = new PreferenceRules(cluster, modelRequest, placed);
            // A copy must go to a chunk with a free slot, so preferences are checked only if slots do not restrict the
            // choice.
            final Predicate<Integer> isBusy = id -> isFull(id, chunks) || nodeLimits.mayRefuse(id, true, chunks);
            if (!isMove && preferences.isRebuiltOnPreferredChunk(feasible) && !isBusy.test(wanted.prefer())) {
                if (chunk != wanted.prefer()) {
                    throw wrongGrant(chunk, locations, "it could be refreshed in place", wanted);
                }
            } else if (!isMove
                    && (!wanted.isRx() || feasible.stream().map(Chunk::id).noneMatch(isBusy))) {
                new PreferenceCheck(preferences, wanted).check(critical.among(feasible, placed, chosen), chosen);
            }
            model.reserve(em, version, key, wanted.isRx() ? Amount.rx(1, bytes) : Amount.of(1, bytes));
            cluster = cluster(chunks);
            touched.add(chunk);
            placed.add(chunk);
            grants++;
        }
        requireHeadroom(wanted, locations, cluster);
    }

    private static InvariantBroken wrongGrant(
            final int chunk, final List<Integer> locations, final String reason, final DecodedItem wanted) {
        return new InvariantBroken(
                "S5", "chunk " + chunk + " of " + locations + " was granted though " + reason + ": " + wanted);
    }

    private void requireHeadroom(final DecodedItem wanted, final List<Integer> locations, final Cluster cluster) {
        final long left = headroomLeft(wanted, cluster);
        if (left < -ROUNDING) {
            throw new InvariantBroken(
                    "S2", "a grant on " + locations + " eats " + -left + " bytes that a rebuild needs: " + wanted);
        }
    }

    /**
     * Returns the bytes left for new data in the item's pool and tier without using the space kept for rebuilds:
     * negative if that space is already in use, unlimited if none is kept or the item may use it. Assumes that extents
     * with the item's number of segments already exist there.
     */
    private long headroomLeft(final DecodedItem wanted, final Cluster cluster) {
        if (!wanted.leavesHeadroom()) {
            return HeadroomRules.UNLIMITED;
        }
        final Tier tier = wanted.anywhere().tier();
        final Set<Integer> inUse = new TreeSet<>(widths.inUse(wanted.pool(), tier));
        inUse.add(wanted.resultingWidth());
        return new HeadroomRules(cluster, wanted.pool(), tier).remainingBytes(inUse);
    }

    /**
     * Checks that an item that both prefers and excludes the same registered chunk is refused as {@code MALFORMED}, and
     * that one that prefers an unknown zone is refused before placement is tried.
     */
    private static void requireValidPreferences(
            final DecodedItem wanted,
            final ResultCode result,
            final Map<Integer, EngineView.ChunkRow> chunks,
            final Map<Integer, String> zones) {
        final boolean prefersExcluded =
                wanted.excluded().contains(wanted.prefer()) && chunks.containsKey(wanted.prefer());
        final boolean prefersUnknownZone = wanted.preferZone() != 0 && !zones.containsKey(wanted.preferZone());
        if (prefersExcluded ? result != ResultCode.MALFORMED : prefersUnknownZone && isPlacementResult(result)) {
            throw new InvariantBroken(
                    "protocol", "expected a refusal of the invalid preference, found " + result + ": " + wanted);
        }
    }

    private static boolean isPlacementResult(final ResultCode result) {
        return result == ResultCode.OK
                || result == ResultCode.PARTIAL
                || result == ResultCode.NO_SPACE
                || result == ResultCode.NO_DOMAIN;
    }

    private void requireLicensed(
            final long timestampMs, final DecodedItem wanted, final List<Integer> locations, final ResultCode result) {
        final boolean refused = result == ResultCode.LICENCE_EXCEEDED;
        final boolean mustBeRefused = wanted.isNew() && licence.isExpired(timestampMs);
        if (mustBeRefused ? !locations.isEmpty() : refused) {
            throw new InvariantBroken(
                    "licence",
                    "expected " + (mustBeRefused ? "no grant" : "no refusal") + " for the licence, found " + result
                            + " and " + locations + ": " + wanted);
        }
    }

    /**
     * Checks the granted segment size. Unless the request specifies one, a replica has the extent size, and an EC(k,m)
     * shard has the extent size divided by k, rounded up to a thin block.
     */
    private void requireNominalSize(final DecodedItem wanted, final long bytes, final List<Integer> locations) {
        final long extent = model.settings().value(ConfigKey.EXTENT_BYTES);
        final long block = model.settings().value(ConfigKey.THIN_BLOCK_BYTES);
        final long shard = wanted.dataShards() == 0 ? extent : Math.ceilDiv(extent, wanted.dataShards());
        final long nominal = wanted.dataShards() == 0 ? extent : Math.ceilDiv(shard, block) * block;
        final long expected = wanted.bytes() == 0 ? nominal : wanted.bytes();
        if (!locations.isEmpty() && bytes != expected) {
            throw new InvariantBroken(
                    "size", "expected segments of " + expected + " bytes, found " + bytes + ": " + wanted);
        }
    }

    /**
     * Checks that a refused item was infeasible, for lack of separate chunks or of rebuild headroom. Only items for a
     * single extent are checked.
     */
    private void onRefused(
            final DecodedItem wanted, final Request modelRequest, final Map<Integer, EngineView.ChunkRow> chunks) {
        if (wanted.extents() != 1) {
            return;
        }
        final Cluster cluster = cluster(chunks);
        if (headroomLeft(wanted, cluster) < wanted.segments() * modelRequest.segmentBytes() + ROUNDING) {
            return;
        }
        final List<Integer> placed = new ArrayList<>(wanted.existing());
        placed.addAll(new HardRules(cluster, modelRequest).mostSegments(wanted.existing()));
        if (placed.size() >= wanted.resultingWidth()) {
            throw new InvariantBroken("S5", "refused, but " + placed + " could hold it: " + wanted);
        }
    }
}
