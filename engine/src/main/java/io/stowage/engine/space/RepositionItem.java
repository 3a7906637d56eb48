package io.stowage.engine.space;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Health;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.balance.MoveAccounting;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PrefetchAllowance;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.LocalChunks;
import io.stowage.engine.placement.MoveChoice;
import io.stowage.engine.placement.MovePurpose;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.slots.CopyCharge;
import io.stowage.engine.slots.RebuildWatch;
import io.stowage.engine.slots.Slots;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.CopyDirection;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.engine.table.RowTable;
import org.jspecify.annotations.Nullable;

/**
 * Processes one item of a reposition request: decodes it, chooses the destination, ranks the sources, and encodes the
 * result. One instance is reused.
 *
 * <p>Sources with a good path to the destination rank first, then healthy ones before isolated or degraded ones, then
 * those with the fewest running repositions, then the nearest. While copies wait for a node, its load counts too.
 * Unresponsive chunks are never sources. If the request
 * takes slots, sources without a free one rank last and are not read. A replica needs one source; rebuilding a shard of
 * EC(k,m) needs k.
 */
public final class RepositionItem extends ReservationItem {
    /**
     * The number of other destinations tried if no source has a good path to the first. If none is better, a poorly
     * connected one is used anyway.
     */
    private static final int MAX_ALTERNATIVES = 4;

    private static final int NO_FREE_SLOT = 1 << 26;
    private static final int UNREACHABLE = 1 << 25;
    private static final int ISOLATED = 1 << 24;
    private static final int RUNNING = 1 << 3;

    private final ClusterTable cluster;
    private final NominalSize nominalSize;
    private final Slots slots;
    private final CopyCharge charge;
    private final RebuildWatch watch;
    private final NodeHealthTable paths;
    private final DiskTable disks;
    private final DomainTable domains;
    private final ExtentManagerTable ems;
    private final Troubles faults;
    private final MoveAccounting moves;
    private final MoveChoice moveChoice;
    private final LocalChunks localChunks;
    private final PrefetchAllowance prefetch;
    private final int[] sources = new int[Limits.MAX_SEGMENTS_PER_EXTENT + 1];
    private final int[] ranks = new int[Limits.MAX_SEGMENTS_PER_EXTENT + 1];
    private int sourceCount;
    /** The minimum number of sources needed. */
    private int neededCount;
    /** The number of siblings whose chunks are not LOST, including unresponsive ones. */
    private int survivingCount;
    /** Whether the segment to be replaced may still exist on its chunk. */
    private boolean mayStillExist;
    /** The number of top-ranked sources that are read. Each needs a slot. */
    private int readCount;
    /**
     * Whether a shard is moved off a responsive chunk. That chunk is then the only source, because the others hold
     * different shards.
     */
    private boolean readsOwnShard;

    /** Whether a move must read its own chunk, which is the first source. The others are listed only as fallbacks. */
    private boolean readsOriginal;

    private int destination;
    private long number;
    private boolean takesSlots;
    private boolean isRebuild;
    /** The move's purpose; null for a rebuild, and below feature level 3. */
    private @Nullable MovePurpose purpose;

    /**
     * What a move that the extent manager chose itself ({@link MovePurpose#OWN}) should improve: spread, locality or
     * neither.
     */
    private MoveGoal goal = MoveGoal.NONE;

    /** Row of the node where the volume of a replica is attached, or {@link RowTable#NONE}. */
    private int localNode;

    /** Whether this is a {@link MovePurpose#BALANCE} move that frees space for a drain. */
    private boolean freesSpace;

    private int replace;
    private int urgency;
    private int spaceClass;
    private long segmentBytes;

    public RepositionItem(
            final Tables tables,
            final NominalSize nominalSize,
            final Slots slots,
            final MoveAccounting moves,
            final CandidateIndex candidates,
            final Grant grant,
            final Placement placement,
            final FunnelCount funnel) {
        super(tables, placement, funnel, grant);
        cluster = tables.cluster;
        paths = tables.nodeHealth;
        disks = tables.disks;
        domains = tables.domains;
        ems = tables.ems;
        faults = tables.faults;
        this.nominalSize = nominalSize;
        this.slots = slots;
        this.moves = moves;
        charge = new CopyCharge(tables);
        moveChoice = new MoveChoice(tables, candidates, placement, this::isFreeDestination);
        watch = new RebuildWatch(tables);
        prefetch = candidates.prefetch();
        localChunks = new LocalChunks(tables, candidates);
    }

    /**
     * Sets whether the current command's copies count against the per-chunk concurrency limit, which requires that its
     * sender reports when they end.
     */
    void takesSlots(final boolean takes) {
        takesSlots = takes;
    }

    void decode(final ReserveForRepositionDecoder.ItemsDecoder item, final RepositionKind kind, final int sourcesLeft) {
        clear();
        destination = RowTable.NONE;
        number = 0;
        sourceCount = 0;
        survivingCount = 0;
        final long wantedBytes = item.segmentBytes();
        final int replaceId = (int) item.replace();
        final int preferId = (int) item.prefer();
        final int zoneId = (int) item.preferZone();
        final int replicas = item.replicas();
        final int data = item.ecData();
        final int parity = item.ecParity();
        final int redundancyLeft = item.redundancyLeft();
        final int volumePriority =
                item.volumePriority() == ReserveForRepositionDecoder.ItemsDecoder.volumePriorityNullValue()
                        ? 0
                        : item.volumePriority();
        final boolean enumsFit = (item.tierRaw() | item.provisionRaw() | item.priorityRaw()) <= 1;
        final boolean isMove = kind == RepositionKind.MIGRATE;
        isRebuild = !isMove;
        replace = chunks.findById(replaceId);
        purpose = isMove && replace != RowTable.NONE && cluster.level() >= FeatureLevel.V0_3
                ? moves.purpose(replace, item.forBalance() == BooleanType.TRUE)
                : null;
        final MoveGoal requestedGoal = cluster.level() >= FeatureLevel.V0_4 ? item.goal() : MoveGoal.NONE;
        final boolean hasGoal = (requestedGoal == MoveGoal.SPREAD || requestedGoal == MoveGoal.LOCALITY)
                && purpose != null
                && !chunks.isRemoving(replace);
        goal = hasGoal ? requestedGoal : MoveGoal.NONE;
        purpose = hasGoal ? MovePurpose.OWN : purpose;
        localNode = data == 0 ? localChunks.node(item.localNode()) : RowTable.NONE;
        urgency = purpose == null ? slots.urgency(redundancyLeft, volumePriority) : Slots.urgency(purpose);
        freesSpace = purpose == MovePurpose.BALANCE && moves.freesSpace(replace, item.tierRaw() & 1);
        // A drain may use the same space that a rebuild of the chunk could.
        final boolean protects = !isMove || freesSpace || (purpose != null && chunks.isRemoving(replace));
        spaceClass = SpaceClass.of(item.tierRaw() & 1, item.provisionRaw() & 1, item.priorityRaw() & 1);
        segmentBytes = wantedBytes == 0 ? nominalSize.of(data) : wantedBytes;
        request.reset(poolOf(replace), spaceClass, 1, segmentBytes, protects, false);
        request.limitAsThick();
        request.dataShards(data);
        if (takesSlots) {
            request.takeSlot(urgency);
        }
        final int zone = zoneId == 0 ? RowTable.NONE : domains.findById(DomainTable.ZONE, zoneId);
        request.preferZone(zone);
        if (!enumsFit || requestedGoal == MoveGoal.SBE_UNKNOWN) {
            refuse(ResultCode.MALFORMED, Reason.BAD_ENUM);
        } else if (!NominalSize.isValidRedundancy(replicas, data, parity)) {
            final int segments = replicas + data + parity;
            refuse(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, Limits.MAX_SEGMENTS_PER_EXTENT, segments);
        } else if (segmentBytes < 1 || segmentBytes > Limits.MAX_BYTES) {
            refuse(ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, segmentBytes);
        } else if (replace == RowTable.NONE && kind == RepositionKind.MIGRATE) {
            refuse(ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, 0, Integer.toUnsignedLong(replaceId));
        } else if (zoneId != 0 && zone == RowTable.NONE) {
            refuse(ResultCode.CONFLICT, Reason.UNKNOWN_ZONE);
        }
        mayStillExist = replace != RowTable.NONE && !isLost(replace) && (isMove || !isAlive(replace));
        if (replace != RowTable.NONE) {
            request.exclude(replace);
            if (isMove) {
                request.moveFrom(replace);
                addSource(replace);
            } else if (cluster.level() >= FeatureLevel.V0_2) {
                request.previousChunk(replace);
            }
        }
        readsOwnShard = isMove && data > 0 && sourceCount > 0 && cluster.level() >= FeatureLevel.V0_2;
        readsOriginal =
                sourceCount > 0 && item.readsOriginal() == BooleanType.TRUE && cluster.level() >= FeatureLevel.V0_6;
        decodeSources(item.sources());
        if (sourceCount > sourcesLeft) {
            refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, sourcesLeft, sourceCount);
        }
        neededCount = readsOwnShard || data == 0 ? 1 : data;
        readCount = Math.min(neededCount, sourceCount);
        decodeExcluded(item.exclude());
        prefer(preferId);
        if (!isMove && cluster.level() >= FeatureLevel.V0_3) {
            // A rebuild does not wait for a slot on the local node.
            request.renew(redundancyLeft > 0 && preferId != 0);
        }
        if (preferId == 0 && isGranted() && (!isMove || purpose == MovePurpose.EVACUATION)) {
            request.prefer(localChunks.emptiest(request, localNode));
        }
    }

    private void decodeSources(final ReserveForRepositionDecoder.ItemsDecoder.SourcesDecoder each) {
        final int count = each.count();
        boolean poolKnown = replace != RowTable.NONE;
        while (each.hasNext()) {
            final int id = (int) each.next().chunk();
            final int chunk = chunks.findById(id);
            if (count > Limits.MAX_SEGMENTS_PER_EXTENT) {
                refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, Limits.MAX_SEGMENTS_PER_EXTENT, count);
            } else if (chunk == RowTable.NONE) {
                refuse(ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, 0, Integer.toUnsignedLong(id));
            } else if (request.isExisting(chunk)) {
                refuse(ResultCode.MALFORMED, Reason.DUPLICATE_ROW, 0, Integer.toUnsignedLong(id));
            } else if (chunk != replace) {
                request.addExisting(chunk);
                survivingCount += isLost(chunk) ? 0 : 1;
                if (!readsOwnShard) {
                    addSource(chunk);
                }
                if (!poolKnown) {
                    request.pool(chunks.pool(chunk));
                    poolKnown = true;
                }
            } else {
                // The replaced chunk is listed as a source, so it still has the segment.
                mayStillExist = !isLost(chunk);
                request.previousChunk(RowTable.NONE);
            }
        }
    }

    /** Decodes the excluded chunks. The replaced chunk counts towards their maximum number. */
    private void decodeExcluded(final ReserveForRepositionDecoder.ItemsDecoder.ExcludeDecoder each) {
        final int taken = replace == RowTable.NONE ? 0 : 1;
        final int count = each.count();
        while (each.hasNext()) {
            final int chunk = chunks.findById((int) each.next().chunk());
            if (count > PlacementRequest.MAX_EXCLUDED - taken) {
                refuse(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, PlacementRequest.MAX_EXCLUDED - taken, count);
            } else if (chunk != RowTable.NONE) {
                request.exclude(chunk);
                if (chunk == replace) {
                    request.previousChunk(RowTable.NONE);
                }
            }
        }
    }

    /**
     * Chooses the copy's destination, reserves its space and, if requested, takes concurrent-copy slots at both ends;
     * or refuses the item and takes nothing. Does nothing if the item is already refused. {@code version} is the extent
     * manager's report counter for this reservation.
     */
    void grant(final int em, final long version, final long timestampMs) {
        if (!isGranted()) {
            return;
        }
        grant.begin(request.pool(), spaceClass, segmentBytes);
        if (purpose == MovePurpose.BALANCE && !moves.isWanted(replace, SpaceClass.tier(spaceClass), timestampMs)) {
            refuseMove(Reason.NOTHING_TO_BALANCE);
        } else if (purpose == MovePurpose.BALANCE && staysLocal()) {
            refuseMove(Reason.REPLICA_IS_LOCAL);
            moves.onDestinationSearch(replace, SpaceClass.tier(spaceClass), false);
        } else if (goal == MoveGoal.SPREAD && !moves.allowsSpreadRepair(replace, timestampMs)) {
            refuseMove(Reason.SPREAD_REPAIR_SUSPENDED);
        } else if (goal == MoveGoal.LOCALITY
                && !moves.allowsLocalityMoves(replace, SpaceClass.tier(spaceClass), timestampMs)) {
            refuseMove(Reason.LOCALITY_SUSPENDED);
        } else if (sourceCount < neededCount && cluster.level() >= FeatureLevel.V0_3) {
            refuseForSources(em, timestampMs);
        } else if (sourceCount == 0) {
            refuse(ResultCode.NO_SOURCE, Reason.NONE);
        } else if (!grant.hasRowsFor(1) || (takesSlots && !slots.hasFreeRow())) {
            refuse(ResultCode.BUSY, Reason.LIMIT_REACHED);
        } else if (takesSlots && !hasFreeSources()) {
            refuse(ResultCode.NO_SLOT, Reason.NONE);
            awaitSources(em, timestampMs);
        } else {
            place(em, version, timestampMs);
            if (purpose == MovePurpose.BALANCE) {
                moves.onDestinationSearch(
                        replace, SpaceClass.tier(spaceClass), isGranted() || result() == ResultCode.NO_SLOT);
            }
        }
        if (purpose == MovePurpose.BALANCE) {
            moves.onAnswered(em, result());
        }
        if (purpose != null && isGranted()) {
            moves.onGranted(replace, SpaceClass.tier(spaceClass), segmentBytes);
        } else if (purpose == MovePurpose.BALANCE || (purpose != null && chunks.isRemoving(replace))) {
            moves.onRefused(em, replace, result(), reason(), timestampMs);
        }
        if (isRebuild) {
            observe(em, timestampMs);
        }
    }

    /** Records the answer to a rebuild, from which operators learn what limits it. */
    private void observe(final int em, final long timestampMs) {
        if (isGranted()) {
            watch.onGranted(em, takesSlots);
        } else if (result() != ResultCode.NO_SLOT) {
            watch.onNoPlacement(em, timestampMs);
        } else if (hasFreeSources()) {
            for (int i = 0; i < placement.busyCount(); i++) {
                watch.onNoSlot(em, placement.busyChunk(i), CopyDirection.IN, urgency, timestampMs);
            }
        } else {
            for (int i = 0; i < eligibleCount(); i++) {
                if (!isFreeSource(sources[i])) {
                    watch.onNoSlot(em, sources[i], CopyDirection.OUT, urgency, timestampMs);
                }
            }
        }
    }

    /**
     * Returns whether balance must leave the segment in place because it is its extent's only replica on the node where
     * the volume is attached. False if its current chunk is degraded or would be too full even without it, or if the
     * move frees space for a drain.
     */
    private boolean staysLocal() {
        return chunks.node(replace) == localNode
                && !freesSpace
                && !localChunks.hasSegment(request, localNode)
                && !moveChoice.mayEvict(request, replace);
    }

    /**
     * Refuses the rebuild or move because too few chunks can be read. Reports the data as lost only if the segment
     * itself is gone, and too few of the extent's other segments are on chunks that are not LOST.
     */
    private void refuseForSources(final int em, final long timestampMs) {
        if (mayStillExist || survivingCount >= neededCount) {
            refuse(ResultCode.NO_SOURCE, Reason.SOURCES_SILENT, neededCount, sourceCount);
            return;
        }
        refuse(ResultCode.NO_SOURCE, Reason.SOURCES_LOST, neededCount, survivingCount);
        // Not every extent manager reports unrecoverable segments in its heartbeats.
        if (ems.missing(em, Missing.UNRECOVERABLE) == 0) {
            final Trouble fault = faults.note(TroubleKind.DATA_LOST, ems.id(em), timestampMs);
            fault.reason = Reason.SOURCES_LOST;
            fault.expected = neededCount;
            fault.found = survivingCount;
        }
    }

    private void refuseMove(final Reason why) {
        refuse(
                switch (why) {
                    case MOVE_UPHILL, LOCAL_NODE_UNAVAILABLE -> ResultCode.NO_SPACE;
                    case NOTHING_TO_BALANCE, SPREAD_REPAIR_SUSPENDED, LOCALITY_SUSPENDED, REPLICA_IS_LOCAL ->
                        ResultCode.CONFLICT;
                    default -> ResultCode.NO_DOMAIN;
                },
                why);
    }

    private boolean isFreeDestination(final int chunk) {
        return slots.isFree(chunk, CopyDirection.IN, urgency);
    }

    private boolean isFreeSource(final int chunk) {
        return slots.isFree(chunk, CopyDirection.OUT, urgency);
    }

    /** Returns how many of the sources, from the first on, may be chosen for reading. */
    private int eligibleCount() {
        return readsOriginal ? 1 : sourceCount;
    }

    private boolean hasFreeSources() {
        int free = 0;
        for (int i = 0; i < eligibleCount(); i++) {
            free += isFreeSource(sources[i]) ? 1 : 0;
        }
        return free >= readCount;
    }

    private void awaitSources(final int em, final long timestampMs) {
        boolean isAnyNodeLimited = false;
        for (int i = 0; i < eligibleCount(); i++) {
            if (!isFreeSource(sources[i])) {
                slots.await(sources[i], em, urgency);
                isAnyNodeLimited |= slots.isNodeLimited(sources[i], CopyDirection.OUT, urgency);
            }
        }
        if (isAnyNodeLimited) {
            awaitSourceNodes(timestampMs);
        }
    }

    /** Also marks the open nodes. Otherwise less urgent copies could close them in turn, and this one would starve. */
    private void awaitSourceNodes(final long timestampMs) {
        for (int i = 0; i < eligibleCount(); i++) {
            slots.awaitNode(sources[i], CopyDirection.OUT, urgency, timestampMs);
        }
    }

    private void awaitAnyDestination(final int em, final long timestampMs) {
        for (int i = 0; i < eligibleCount(); i++) {
            slots.await(sources[i], em, urgency);
        }
        for (int i = 0; i < placement.busyCount(); i++) {
            awaitDestination(placement.busyChunk(i), em, timestampMs);
        }
    }

    private void awaitDestination(final int chunk, final int em, final long timestampMs) {
        slots.await(chunk, em, urgency);
        if (slots.isNodeLimited(chunk, CopyDirection.IN, urgency)) {
            slots.awaitNode(chunk, CopyDirection.IN, urgency, timestampMs);
            awaitSourceNodes(timestampMs);
        }
    }

    private void place(final int em, final long version, final long timestampMs) {
        final long drawn = cluster.random();
        destination = choose();
        final int first = destination;
        final int firstPosition = placement.position();
        for (int i = 0; i < MAX_ALTERNATIVES && destination != RowTable.NONE && !isAnyReachable(); i++) {
            request.exclude(destination);
            destination = choose();
        }
        final boolean isFirst = destination == RowTable.NONE;
        destination = isFirst ? first : destination;
        if (destination == RowTable.NONE) {
            cluster.restoreRandomState(drawn);
            if (purpose != null && moveChoice.awaited() != RowTable.NONE) {
                refuse(ResultCode.NO_SLOT, Reason.NONE);
                awaitDestination(moveChoice.awaited(), em, timestampMs);
            } else if (purpose != null && moveChoice.refusal() != Reason.NONE) {
                refuseMove(moveChoice.refusal());
            } else if (placement.lacksSlot()) {
                refuse(ResultCode.NO_SLOT, Reason.NONE);
                awaitAnyDestination(em, timestampMs);
            } else {
                refuseForDestination();
                if (purpose == null || purpose == MovePurpose.EVACUATION) {
                    prefetch.recallIfBlocking(request.pool(), spaceClass, segmentBytes, timestampMs);
                }
                if (replace != RowTable.NONE) {
                    moves.onUnplaced(replace, SpaceClass.tier(spaceClass), segmentBytes);
                }
            }
        } else {
            grant.segments().set(0, destination, isFirst ? firstPosition : placement.position());
            grant.addRx();
            rank();
            if (takesSlots) {
                final long bytes = charge.bytesPerSource(spaceClass, segmentBytes, sources, readCount);
                number = slots.take(em, version, destination, sources, readCount, bytes, urgency, timestampMs);
            }
            chunks.commandAssigned(sources[0]);
            chunks.commandAssigned(destination);
        }
    }

    private void refuseForDestination() {
        final Reason obstacle = placement.survival().obstacle();
        if (obstacle == Reason.SPREAD_AWAITED) {
            refuseMove(obstacle);
            return;
        }
        refuseForChunks();
        if (obstacle != Reason.NONE) {
            refuseForSurvival(obstacle, figureOf(obstacle));
        }
    }

    private int choose() {
        placement.begin(request);
        placement.beginExtent();
        if (freesSpace) {
            return moveChoice.chooseToFreeSpace(request, replace);
        }
        if (goal != MoveGoal.NONE) {
            final int local = localChunks.emptiest(request, localNode);
            return goal == MoveGoal.SPREAD
                    ? moveChoice.chooseForSpread(request, replace, local)
                    : moveChoice.chooseForLocality(request, replace, local);
        }
        return purpose == null ? placement.next() : moveChoice.choose(request, replace, purpose);
    }

    private boolean isAnyReachable() {
        boolean isAny = request.excludedCount() == PlacementRequest.MAX_EXCLUDED;
        for (int i = 0; i < eligibleCount() && !isAny; i++) {
            isAny = isReachable(sources[i]);
        }
        return isAny;
    }

    void encode(final ReserveForRepositionReplyEncoder.ItemsEncoder target) {
        final boolean granted = destination != RowTable.NONE;
        target.segmentBytes(segmentBytes)
                .source(granted ? chunks.id(sources[0]) : 0)
                .destination(granted ? chunks.id(destination) : 0);
        funnel.encode(target.funnel());
        target.result(result()).reposition(number).reason(reason());
        final ReserveForRepositionReplyEncoder.ItemsEncoder.RankedEncoder ranked = target.rankedCount(rankedSources());
        for (int i = 0; i < rankedSources(); i++) {
            ranked.next().chunk(chunks.id(sources[i]));
        }
    }

    /**
     * Returns the number of possible source chunks that the reply lists for this copy, read or not; 0 if the copy was
     * refused.
     */
    int rankedSources() {
        return destination == RowTable.NONE ? 0 : sourceCount;
    }

    private void addSource(final int chunk) {
        if (isAlive(chunk)) {
            sources[sourceCount++] = chunk;
        }
    }

    private boolean isAlive(final int chunk) {
        final int health = chunks.health(chunk);
        return health == Health.HEALTHY.value() || health == Health.WARNING.value();
    }

    private boolean isLost(final int chunk) {
        return chunks.health(chunk) == Health.LOST.value();
    }

    /**
     * Sorts the copy's source chunks, best first, by free copy slot, network path, health, running copies and distance
     * to the destination. Ties keep their order.
     */
    private void rank() {
        for (int i = 0; i < sourceCount; i++) {
            final int chunk = sources[i];
            final int rank = readsOriginal && chunk == replace ? Integer.MIN_VALUE : rankOf(chunk);
            int at = i;
            while (at > 0 && ranks[at - 1] > rank) {
                sources[at] = sources[at - 1];
                ranks[at] = ranks[at - 1];
                at--;
            }
            sources[at] = chunk;
            ranks[at] = rank;
        }
    }

    private int rankOf(final int chunk) {
        final int running =
                takesSlots ? chunks.slots(chunk) + slots.sourceNodeLoad(chunk, urgency) : chunks.runningCommands(chunk);
        return (takesSlots && !isFreeSource(chunk) ? NO_FREE_SLOT : 0)
                + (isReachable(chunk) ? 0 : UNREACHABLE)
                + (chunks.isolation(chunk) != 0 || disks.isDegraded(chunk) ? ISOLATED : 0)
                + Math.min(running, ISOLATED / RUNNING - 1) * RUNNING
                + distance(chunk);
    }

    private boolean isReachable(final int chunk) {
        return paths.isPathGood(nodes, chunks.node(chunk), chunks.node(destination));
    }

    private int distance(final int chunk) {
        final int from = chunks.node(chunk);
        final int to = chunks.node(destination);
        if (from == to) {
            return 0;
        }
        if (nodes.rack(from) == nodes.rack(to)) {
            return 1;
        }
        return nodes.zone(from) == nodes.zone(to) ? 2 : 3;
    }

    private int poolOf(final int chunk) {
        return chunk == RowTable.NONE ? 0 : chunks.pool(chunk);
    }
}
