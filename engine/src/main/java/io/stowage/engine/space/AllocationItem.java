package io.stowage.engine.space;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.wire.Refusals;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.LegacyLimit;
import io.stowage.engine.candidate.NewDataLimit;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.SurvivableSpace;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.LocalChunks;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.placement.RefusalReason;
import io.stowage.engine.placement.Speculation;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Processes one item of an allocation request: decodes it, places its extents, and encodes the result. One instance is
 * reused. {@link Grant} determines when the placements are written to the tables.
 */
public final class AllocationItem extends ReservationItem {
    private static final int DEFAULT_POOL_ROW = 0;

    private final ClusterTable cluster;
    private final NominalSize nominalSize;
    private final ConfigTable config;
    private final PoolTable pools;
    private final DomainTable domains;
    private final ExtentWidths widths;
    private final RebuildHeadroom headroom;
    private final LegacyLimit legacy;
    private final Speculation speculation;
    private final RefusalReason refusal;
    private final CandidateIndex candidates;
    private final LocalChunks localChunks;
    private final ConversionLimits conversions;
    private Reason detailedReason = Reason.NONE;

    /** How the survival rule prevented the refused extent, and the figure for that. */
    private Reason obstacle = Reason.NONE;

    private long obstacleFigure;
    private boolean hasSurvivalRule;
    private boolean isPrioritizedShareReached;
    private int extents;
    private int segmentsPerExtent;
    private int spaceClass;
    private long segmentBytes;
    private boolean isBegun;
    private boolean partial;
    private boolean leavesHeadroom;
    private boolean isReclassified;

    /**
     * Whether the item moves unpinned data up to the PERFORMANCE tier, and so is subject to {@code ELEVATE_LOAD_PPM}.
     */
    private boolean isElevated;

    private int localNode;
    private long nowMs;
    private NewDataLimit limit;

    public AllocationItem(
            final Tables tables,
            final NominalSize nominalSize,
            final ExtentWidths widths,
            final CandidateIndex candidates,
            final Grant grant,
            final Placement placement,
            final Speculation speculation,
            final FunnelCount funnel) {
        super(tables, placement, funnel, grant);
        cluster = tables.cluster;
        config = tables.config;
        pools = tables.pools;
        domains = tables.domains;
        this.nominalSize = nominalSize;
        this.widths = widths;
        headroom = candidates.headroom();
        legacy = candidates.legacy();
        this.speculation = speculation;
        limit = headroom;
        refusal = new RefusalReason(tables, candidates);
        this.candidates = candidates;
        localChunks = new LocalChunks(tables, candidates);
        conversions = new ConversionLimits(tables, candidates);
    }

    /**
     * Prepares for the items of a new allocation command.
     *
     * @param reporter the row of the extent manager that sent it, or {@link RowTable#NONE} if another role did. That
     *     extent manager's space reports never count as overdue when the reason for a refusal is determined.
     */
    void begin(final int reporter, final long timestampMs) {
        refusal.begin(reporter, timestampMs);
        nowMs = timestampMs;
    }

    void decode(final ReserveForAllocationDecoder.ItemsDecoder item, final int segmentsLeft, final long timestampMs) {
        clear();
        detailedReason = Reason.NONE;
        obstacle = Reason.NONE;
        isPrioritizedShareReached = false;
        final long wantedExtents = item.extents();
        final long wantedBytes = item.segmentBytes();
        final int preferId = (int) item.prefer();
        final int zoneId = (int) item.preferZone();
        final int poolId = (int) item.pool();
        final int replicas = item.replicas();
        final int data = item.ecData();
        final int parity = item.ecParity();
        final boolean hasTiering = cluster.level() >= FeatureLevel.V0_4;
        final boolean enumsFit = item.purposeRaw() <= (hasTiering ? Purpose.RECLASSIFY : Purpose.TEMPORARY).value()
                && (item.tierRaw() | item.provisionRaw() | item.priorityRaw()) <= 1
                && (item.partialRaw() | item.strictSpreadRaw()) <= 1;
        final boolean protects = item.purpose() == Purpose.TEMPORARY;
        final boolean isNew = item.purpose() == Purpose.NEW;
        final boolean strict = item.strictSpread() == BooleanType.TRUE;
        partial = item.partial() == BooleanType.TRUE;
        leavesHeadroom = !protects;
        spaceClass = SpaceClass.of(item.tierRaw() & 1, item.provisionRaw() & 1, item.priorityRaw() & 1);
        isReclassified = hasTiering && item.purpose() == Purpose.RECLASSIFY;
        isElevated = hasTiering
                && item.purpose() == Purpose.ELEVATE
                && SpaceClass.tier(spaceClass) == SpaceClass.PERFORMANCE
                && SpaceClass.priority(spaceClass) != SpaceClass.PRIORITIZED;
        localNode = preferId == 0 ? localChunks.node(item.localNode()) : RowTable.NONE;
        segmentsPerExtent = replicas + data + parity;
        segmentBytes = wantedBytes == 0 ? nominalSize.of(data) : wantedBytes;
        final int pool = poolId == 0 ? DEFAULT_POOL_ROW : pools.findById(poolId);
        final int zone = zoneId == 0 ? RowTable.NONE : domains.findById(DomainTable.ZONE, zoneId);
        request.reset(Math.max(0, pool), spaceClass, segmentsPerExtent, segmentBytes, protects, strict);
        request.preferZone(zone);
        request.dataShards(data);
        if (item.forRebuild() == BooleanType.TRUE
                && (item.purpose() == Purpose.SINK || item.purpose() == Purpose.ELEVATE)) {
            request.serveAsRebuild();
        }
        hasSurvivalRule = SurvivableSpace.level(config, request.pool()) != SurvivableSpace.NO_RULE;
        grant.begin(request.pool(), spaceClass, segmentBytes);
        if (!enumsFit) {
            refuse(ResultCode.MALFORMED, Reason.BAD_ENUM);
        } else if (!NominalSize.isValidRedundancy(replicas, data, parity)) {
            refuse(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, Limits.MAX_SEGMENTS_PER_EXTENT, segmentsPerExtent);
        } else if (pool == RowTable.NONE) {
            refuse(ResultCode.CONFLICT, Reason.UNKNOWN_POOL);
        } else if (segmentBytes < 1 || segmentBytes > Limits.MAX_BYTES) {
            refuse(ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, segmentBytes);
        } else if (wantedExtents < 1) {
            refuse(ResultCode.MALFORMED, Reason.BAD_SIZE, segmentsLeft / segmentsPerExtent, wantedExtents);
        } else if (wantedExtents * segmentsPerExtent > segmentsLeft) {
            refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, segmentsLeft, wantedExtents * segmentsPerExtent);
        } else if (isReclassified && wantedExtents != 1) {
            refuse(ResultCode.MALFORMED, Reason.BAD_SIZE, 1, wantedExtents);
        } else if (zoneId != 0 && zone == RowTable.NONE) {
            refuse(ResultCode.CONFLICT, Reason.UNKNOWN_ZONE);
        } else if (isNew && cluster.isLicenceExpired(timestampMs)) {
            refuse(ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_EXPIRED);
        }
        decodeExcluded(item.exclude());
        decodeExisting(item.existing(), protects);
        prefer(preferId);
        extents = isGranted() ? (int) wantedExtents : 0;
    }

    private void decodeExcluded(final ReserveForAllocationDecoder.ItemsDecoder.ExcludeDecoder each) {
        final int count = each.count();
        while (each.hasNext()) {
            final int chunk = chunks.findById((int) each.next().chunk());
            if (count > PlacementRequest.MAX_EXCLUDED) {
                refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, PlacementRequest.MAX_EXCLUDED, count);
            } else if (chunk != RowTable.NONE) {
                request.exclude(chunk);
            }
        }
    }

    /**
     * Adds the chunks of the extent's existing segments to the request, and refuses the item if one is unknown or
     * repeated, or their number is invalid. With {@code protects} (a temporary replica), existing plus new segments may
     * exceed the maximum per extent, because the replica being replaced may be listed too.
     */
    private void decodeExisting(
            final ReserveForAllocationDecoder.ItemsDecoder.ExistingDecoder each, final boolean protects) {
        final int count = each.count();
        while (each.hasNext()) {
            final int id = (int) each.next().chunk();
            final int chunk = chunks.findById(id);
            if (count > Limits.MAX_SEGMENTS_PER_EXTENT) {
                refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, Limits.MAX_SEGMENTS_PER_EXTENT, count);
            } else if (chunk == RowTable.NONE) {
                refuse(ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, 0, Integer.toUnsignedLong(id));
            } else if (request.isExisting(chunk)) {
                refuse(ResultCode.MALFORMED, Reason.DUPLICATE_ROW, 0, Integer.toUnsignedLong(id));
            } else {
                request.addExisting(chunk);
            }
        }
        final int segments = count + segmentsPerExtent;
        if (isReclassified) {
            if (count != segmentsPerExtent) {
                refuse(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, segmentsPerExtent, count);
            }
        } else if (!protects && segments > Limits.MAX_SEGMENTS_PER_EXTENT) {
            refuse(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, Limits.MAX_SEGMENTS_PER_EXTENT, segments);
        }
    }

    /**
     * Places and reserves the item's extents one by one, unless the item is already refused. If one fails, all are
     * rolled back unless a partial result is allowed. An item that only changes its space class keeps its chunks.
     */
    void grant() {
        if (!isGranted()) {
            return;
        }
        if (isReclassified) {
            reclassify();
            return;
        }
        final long drawn = cluster.random();
        final int tier = SpaceClass.tier(spaceClass);
        final boolean isLegacy = cluster.level() < FeatureLevel.V0_3;
        limit = isLegacy ? legacy : headroom;
        if (isLegacy && leavesHeadroom) {
            legacy.begin(request.pool(), tier, request.width());
        }
        isBegun = false;
        for (int extent = 0; extent < extents; extent++) {
            if (!grantExtent()) {
                if (partial && grant.size() > 0) {
                    refusal.invalidate();
                    findReason(1);
                    markPartial();
                    break;
                }
                grant.rollBack();
                cluster.restoreRandomState(drawn);
                if (isLegacy && leavesHeadroom) {
                    legacy.rollBack();
                }
                findReason(partial ? 1 : extents);
                return;
            }
        }
        refusal.invalidate();
        if (!isLegacy && leavesHeadroom) {
            // Temporary replicas are short-lived, so their width is not recorded.
            grant.recordWidth(widths, request.width(), request.dataSegments());
        }
    }

    /**
     * Reserves space for each of the extent's segments in the requested space class (tier, provision and priority), on
     * the chunk where it already is. If any does not fit, reserves nothing and refuses the item.
     */
    private void reclassify() {
        candidates.prepare();
        for (int i = 0; i < segmentsPerExtent; i++) {
            final int chunk = request.existing(i);
            final Reason against = conversions.checkReclassify(chunk, request.pool(), spaceClass, segmentBytes);
            if (against != Reason.NONE) {
                refuse(ResultCode.NO_SPACE, against);
                isPrioritizedShareReached = against == Reason.CHUNKS_FULL
                        && conversions.fitsWithoutPrioritizedLimit(chunk, spaceClass, segmentBytes);
                return;
            }
            grant.segments().set(i, chunk, candidates.order().position(chunk));
        }
        if (!grant.beginExtent(segmentsPerExtent)) {
            refuse(ResultCode.BUSY, Reason.LIMIT_REACHED);
            return;
        }
        // The precomputed placement does not account for these reservations.
        speculation.discard();
        grant.add(segmentsPerExtent);
    }

    /**
     * Stores the detailed reason why {@code wantedExtents} extents do not fit. If space that may soon be freed would
     * suffice, temporarily stops extent managers from reserving in advance in the pool's tier. For compatibility, the
     * reply header carries the reason only if waiting helps and the feature level is at least 3.
     */
    private void findReason(final int wantedExtents) {
        if (obstacle == Reason.SURVIVAL_IMPOSSIBLE) {
            refuseForSurvival(obstacle, obstacleFigure);
        } else if (result() != ResultCode.BUSY && reason() != Reason.ELEVATE_LOAD_EXCEEDED) {
            detailedReason = refusal.of(request, wantedExtents, obstacle == Reason.NONE ? null : placement.survival());
            isPrioritizedShareReached = refusal.isPrioritizedShareReached();
            if (detailedReason == Reason.SPACE_UNSETTLED) {
                candidates.prefetch().recall(request.pool(), SpaceClass.tier(spaceClass), nowMs);
            }
            if (Refusals.passes(detailedReason) && cluster.level() >= FeatureLevel.V0_3) {
                reason(detailedReason);
            } else if (obstacle == Reason.SURVIVAL_DOMAIN_FULL) {
                detailedReason = Reason.NONE;
                isPrioritizedShareReached = false;
                refuseForSurvival(obstacle, obstacleFigure);
            }
        }
    }

    private boolean grantExtent() {
        if (!grant.beginExtent(segmentsPerExtent)) {
            refuse(ResultCode.BUSY, Reason.LIMIT_REACHED);
            return false;
        }
        final long bytes = segmentsPerExtent * segmentBytes;
        if (isElevated && conversions.elevateBytes(request.pool()) < bytes) {
            refuse(ResultCode.NO_SPACE, Reason.ELEVATE_LOAD_EXCEEDED, conversions.elevateBytes(request.pool()), bytes);
            return false;
        }
        if (localNode != RowTable.NONE) {
            grant.write();
            request.prefer(localChunks.emptiest(request, localNode));
        }
        final boolean isChosen = grant.size() == 0 && speculation.take(request, grant.segments());
        if (!isChosen && !choose()) {
            refuseForChunks();
            obstacle = placement.survival().obstacle();
            obstacleFigure = figureOf(obstacle);
            return false;
        }
        final long left = leavesHeadroom ? headroomFor(bytes) : bytes;
        if (left < bytes) {
            if (isChosen) {
                beginExtent();
            } else {
                placement.startAgain();
            }
            grant.countFunnel(funnel, request);
            refuse(ResultCode.NO_SPACE, Reason.REBUILD_HEADROOM, Math.max(0, left), bytes);
            return false;
        }
        grant.add(segmentsPerExtent);
        return true;
    }

    private long headroomFor(final long bytes) {
        return grant.headroom(limit, request.width(), bytes);
    }

    private boolean choose() {
        if (hasSurvivalRule) {
            grant.write();
        }
        beginExtent();
        grant.beforeChoice(placement);
        return placement.chooseExtent(grant.segments(), grant.size());
    }

    private void beginExtent() {
        if (!isBegun) {
            placement.begin(request);
            isBegun = true;
        }
        placement.beginExtent();
    }

    /**
     * Offers the last item, if it was fully granted, as the prediction for the next command, so that its placement can
     * be precomputed while the engine is idle.
     */
    void predictNext() {
        if (isGranted() && !hasSurvivalRule) {
            speculation.expect(request);
        }
    }

    @Override
    Reason tracedReason() {
        return Refusals.passes(detailedReason) ? detailedReason : reason();
    }

    void encode(final ReserveForAllocationReplyEncoder.ItemsEncoder target) {
        final PlacedSegments segments = grant.segments();
        final int granted = grant.size();
        target.segmentBytes(segmentBytes).extents(segmentsPerExtent == 0 ? 0 : granted / segmentsPerExtent);
        funnel.encode(target.funnel());
        target.segmentsPerExtent((short) Math.min(segmentsPerExtent, 254))
                .result(result())
                .reason(detailedReason == Reason.NONE ? reason() : detailedReason)
                .prioritizedShareReached(isPrioritizedShareReached ? BooleanType.TRUE : BooleanType.NULL_VAL);
        final boolean isDomainFull = reason() == Reason.SURVIVAL_DOMAIN_FULL;
        final boolean namesRule = isDomainFull || reason() == Reason.SURVIVAL_IMPOSSIBLE;
        target.survivalRule(namesRule ? SurvivalRule.get((short) expected()) : SurvivalRule.NONE)
                .fullDomainNode(
                        isDomainFull && found() != 0
                                ? found()
                                : ReserveForAllocationReplyEncoder.ItemsEncoder.fullDomainNodeNullValue());
        final ReserveForAllocationReplyEncoder.ItemsEncoder.ChunksEncoder encoded = target.chunksCount(granted);
        for (int i = 0; i < granted; i++) {
            encoded.next().chunk(placement.id(segments.position(i)));
        }
    }

    int grantedSegments() {
        return grant.size();
    }
}
