package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainQueryDecoder;
import io.stowage.codecs.DrainReplyEncoder;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemovalQueryDecoder;
import io.stowage.codecs.RemovalReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.balance.DrainBounds;
import io.stowage.engine.balance.Imbalance;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.spread.SpreadSums;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfTier;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Answers drain queries: whether a set of chunks can be emptied, the progress so far, and the pool's projected state
 * afterwards. Neither the set nor any chunk that is already REMOVING counts as a destination.
 */
final class DrainQueries {
    private static final int CHUNK = 0;
    private static final int NODE = TopologyOrder.NODE + 1;
    private static final int RACK = TopologyOrder.RACK + 1;
    private static final int ZONE = TopologyOrder.ZONE + 1;

    private final Replies replies;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final PlanTable plan;
    private final PoolTable pools;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ChunkLoads loads;
    private final TopologyOrder order;
    private final HeadroomMeasure headroom;
    private final BalanceTargets targets;
    private final Imbalance imbalance;
    private final DrainBounds bounds;
    private final DrainFillBound fillBound;
    private final TimeLeft time;
    private final SpreadShortfall shortfall;
    private final boolean[] isInSet;
    private final boolean[] isTouched;
    private final IntPredicate leaves;
    private final IntPredicate isListed;
    private final SpreadSums reported;
    private final Page page = new Page();
    private final DrainQueryDecoder drainQuery = new DrainQueryDecoder();
    private final DrainReplyEncoder drainReply = new DrainReplyEncoder();
    private final RemovalQueryDecoder removalQuery = new RemovalQueryDecoder();
    private final RemovalReplyEncoder removalReply = new RemovalReplyEncoder();
    private Feasibility feasibility = Feasibility.YES;
    private long missingBytes;

    DrainQueries(
            final Tables tables,
            final Replies replies,
            final CandidateIndex index,
            final HeadroomMeasure headroom,
            final BalanceTargets targets) {
        cluster = tables.cluster;
        config = tables.config;
        plan = tables.plan;
        pools = tables.pools;
        nodes = tables.nodes;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        loads = tables.loads;
        order = index.order();
        this.replies = replies;
        reported = new SpreadSums(tables);
        this.headroom = headroom;
        this.targets = targets;
        imbalance = new Imbalance(tables);
        bounds = new DrainBounds(tables, index, targets);
        fillBound = new DrainFillBound(tables);
        time = new TimeLeft(cluster);
        shortfall = new SpreadShortfall(tables, order, targets);
        isInSet = new boolean[chunks.capacity()];
        isTouched = new boolean[pools.capacity() * SpaceClass.TIERS];
        leaves = chunk -> isInSet[chunk] || chunks.isRemoving(chunk);
        isListed = row -> isTouched[row];
    }

    void drain(final CommandContext query) {
        drainQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        final DrainQueryDecoder.ChunksDecoder named = drainQuery.chunks();
        clear();
        for (int chunk = 0; named.count() == 0 && chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk) && chunks.isRemoving(chunk)) {
                add(chunk);
            }
        }
        while (named.hasNext()) {
            if (!addOrRefuse(query, named.next().chunk())) {
                return;
            }
        }
        page.select(
                drainQuery.after(),
                drainQuery.pageSize(),
                DrainReplyEncoder.RowsEncoder.sbeBlockLength(),
                isTouched.length,
                isListed);
        drainReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(drainReply.header(), query, ResultCode.OK, Reason.NONE);
        final DrainReplyEncoder.RowsEncoder rows = drainReply.next(page.next()).rowsCount(page.count());
        for (int row = page.first(), left = page.count(); left > 0; row++) {
            if (isTouched[row]) {
                final int pool = row / SpaceClass.TIERS;
                final int tier = row % SpaceClass.TIERS;
                targets.compute(pool, tier, leaves, query.timestampMs());
                imbalance.measure(targets);
                headroom.measure(pool, tier, leaves);
                evaluate(query.timestampMs());
                encodeProgress(rows.next(), pool, tier, query.timestampMs() - cluster.pausedMs());
                reported.sum(pool, tier, query.timestampMs());
                encodeAfterwards(rows, pool, tier);
                encodeRule(rows, pool);
                left--;
            }
        }
        replies.send(query, drainReply.encodedLength());
    }

    /** Answers a query for how much data one chunk holds and whether it can be moved elsewhere. Removes nothing. */
    void removal(final CommandContext query) {
        removalQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        clear();
        if (!addOrRefuse(query, removalQuery.chunk())) {
            return;
        }
        final int chunk = chunks.findById((int) removalQuery.chunk());
        long bytes = 0;
        long pendingBytes = 0;
        long freeBytes = 0;
        boolean isFeasible = true;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            if (isTouched[chunks.pool(chunk) * SpaceClass.TIERS + tier]) {
                targets.compute(chunks.pool(chunk), tier, leaves, query.timestampMs());
                headroom.measure(chunks.pool(chunk), tier, leaves);
                evaluate(query.timestampMs());
                bytes += loads.reported(chunk, tier);
                pendingBytes += space.term(chunk, tier, Term.THICK_PENDING)
                        + space.term(chunk, tier, Term.THIN_PENDING)
                        + space.term(chunk, tier, Term.PREFETCHED);
                freeBytes += headroom.freeBytes();
                isFeasible &= isFeasible(space.allocated(chunk, tier) + loads.reported(chunk, tier));
            }
        }
        removalReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(removalReply.header(), query, ResultCode.OK, Reason.NONE);
        removalReply
                .bytes(bytes)
                .segments(Math.min(Integer.MAX_VALUE, chunks.segments(chunk)))
                .pendingBytes(pendingBytes)
                .freeElsewhere(freeBytes)
                .feasible(isFeasible ? BooleanType.TRUE : BooleanType.FALSE);
        replies.send(query, removalReply.encodedLength());
    }

    private void clear() {
        Arrays.fill(isInSet, false);
        Arrays.fill(isTouched, false);
    }

    private boolean addOrRefuse(final CommandContext query, final long id) {
        final int chunk = chunks.findById((int) id);
        if (chunk == RowTable.NONE) {
            replies.send(query, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, id);
            return false;
        }
        add(chunk);
        return true;
    }

    private void add(final int chunk) {
        isInSet[chunk] = true;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            isTouched[chunks.pool(chunk) * SpaceClass.TIERS + tier] |=
                    space.capacity(chunk, tier) > 0 || loads.reported(chunk, tier) > 0;
        }
    }

    private void encodeProgress(
            final DrainReplyEncoder.RowsEncoder row, final int pool, final int tier, final long activeMs) {
        long leftBytes = 0;
        long startBytes = 0;
        long storedBytes = 0;
        long segments = 0;
        long mostSegments = 0;
        long heldBytes = 0;
        long runningMs = 0;
        long idleMs = Long.MAX_VALUE;
        for (int position = targets.start(); position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            if (isInSet[chunk]) {
                final long reported = loads.reported(chunk, tier);
                leftBytes += reported;
                startBytes += Math.max(reported, plan.get(chunk, tier, OfTier.DRAIN_BYTES));
                storedBytes += ChunkLoads.stored(reported, loads.sparsePpm(chunk, tier));
                segments += chunks.segments(chunk, tier);
                mostSegments = Math.max(mostSegments, chunks.segments(chunk, tier));
                heldBytes += targets.load(position);
                if (chunks.isRemoving(chunk)) {
                    runningMs = Math.max(runningMs, activeMs - plan.get(chunk, tier, OfTier.DRAIN_SINCE));
                    idleMs = Math.min(idleMs, activeMs - plan.get(chunk, tier, OfTier.DRAINED_AT));
                }
            }
        }
        time.estimate(leftBytes, startBytes - leftBytes, runningMs, imbalance.rounds(), TimeLeft.REPORT_MS);
        if (cluster.level() >= FeatureLevel.V0_6 && FreeSlots.moveLimit(config, pool) > 0) {
            // A manager may read each replica from the draining chunk, whose slots then limit the drain.
            time.allowFor(Math.ceilDiv(mostSegments, FreeSlots.moveLimit(config, pool)));
        }
        row.leftBytes(leftBytes)
                .startBytes(startBytes)
                .storedBytes(storedBytes)
                .segments(segments)
                .busiestBytes(imbalance.busiestChunkBytes())
                .runningMs(runningMs)
                .idleMs(Math.min(idleMs, runningMs))
                .soonestMs(time.soonestMs())
                .latestMs(time.latestMs())
                .feasible(isFeasible(heldBytes + leftBytes) ? BooleanType.TRUE : BooleanType.FALSE)
                .feasibility(isFeasible(heldBytes + leftBytes) ? Feasibility.YES : feasibility);
    }

    private void encodeAfterwards(final DrainReplyEncoder.RowsEncoder row, final int pool, final int tier) {
        long leavingBytes = 0;
        for (int position = targets.start(); position < targets.end(); position++) {
            leavingBytes += targets.takesPart(position) ? 0 : targets.load(position) - targets.target(position);
        }
        final boolean losesDomains = losesDomainsAt(TopologyOrder.ZONE) || losesDomainsAt(TopologyOrder.RACK);
        final long spreadMissingBytes = (losesDomains || !isFeasible(leavingBytes)) ? 0 : spreadMissingBytes();
        row.fitsBySums(fitsBySums() && bounds.fitsRuleBySums() ? BooleanType.TRUE : BooleanType.FALSE)
                .missingBytes(missingBytes)
                .roomAfterBytes(Math.max(0, headroom.freeBytes() - leavingBytes))
                .pool(pools.id(pool))
                .places(hosts())
                .racks(headroom.eligibleDomains(RACK))
                .zones(headroom.eligibleDomains(ZONE))
                .losableChunks(reported.losable(Level.CHUNK, headroom.losable(CHUNK)))
                .losableNodes(reported.losable(Level.NODE, headroom.losable(NODE)))
                .losableRacks(reported.losable(Level.RACK, headroom.losable(RACK)))
                .losableZones(reported.losable(Level.ZONE, headroom.losable(ZONE)))
                .fullestAfterPpm(imbalance.fullestAfterPpm())
                .fullestAtMostPpm(fillBound.ppm(pool, targets))
                .widest((short) headroom.widest())
                .tier(Tier.get((short) tier))
                .lessSpread(losesDomains || spreadMissingBytes > 0 ? BooleanType.TRUE : BooleanType.FALSE)
                .spreadMissingBytes(spreadMissingBytes);
    }

    private void encodeRule(final DrainReplyEncoder.RowsEncoder row, final int pool) {
        row.survivalRule(SurvivalRule.NONE).lackingDomainNode(0).unprotectedWidth((short) 0);
        if (bounds.isLimitedByRule()) {
            row.survivalRule(SurvivalRule.get((short) config.value(Setting.SURVIVE_LOSS_OF, pool)))
                    .lackingDomainNode(nodes.id(chunks.node(bounds.lackingChunk())))
                    .unprotectedWidth((short) bounds.unprotectedWidth());
        }
    }

    /**
     * Estimates the additional free bytes that the drain would need to keep extents spread over zones or over racks,
     * whichever is more. Returns 0 below feature level 4, or if the estimate is less than half an extent, which is
     * rounding error.
     */
    private long spreadMissingBytes() {
        if (cluster.level() < FeatureLevel.V0_4) {
            return 0;
        }
        final long bytes = Math.max(
                shortfall.missingBytes(TopologyOrder.ZONE, headroom.widest()),
                shortfall.missingBytes(TopologyOrder.RACK, headroom.widest()));
        return bytes < config.value(Setting.EXTENT_BYTES) / 2 ? 0 : bytes;
    }

    /**
     * Sets {@code feasibility} and {@code missingBytes} for the drain. The balance targets and the headroom must have
     * been computed for its pool and tier.
     */
    private void evaluate(final long nowMs) {
        if (cluster.level() >= FeatureLevel.V0_4) {
            feasibility = bounds.evaluate(leaves, nowMs);
            // The headroom counts the rebuilds too, which get their space first.
            missingBytes = Math.max(bounds.missingBytes(), feasibility == Feasibility.NO ? headroom.missingBytes() : 0);
        } else {
            missingBytes = headroom.missingBytes();
            feasibility = fitsBySums() ? Feasibility.YES : Feasibility.NO;
        }
    }

    private boolean fitsBySums() {
        return headroom.missingBytes() == 0 && hosts() >= Math.max(1, headroom.widest());
    }

    /**
     * Returns true if the chunks to drain are empty ({@code heldBytes} is 0), or the last {@link #evaluate} call
     * answered YES: their data fits on the remaining chunks.
     */
    private boolean isFeasible(final long heldBytes) {
        return heldBytes == 0 || feasibility == Feasibility.YES;
    }

    private int hosts() {
        return headroom.eligibleDomains(RebuildHeadroom.nodesApart(config) ? NODE : CHUNK);
    }

    /**
     * Returns whether the drain would reduce spread at this topology level: fewer failure domains would remain than
     * hold data now, and too few to give each segment of the widest extent its own.
     */
    private boolean losesDomainsAt(final int level) {
        int now = 0;
        int afterwards = 0;
        for (int start = targets.start(); start < targets.end(); start = order.end(start, level)) {
            boolean holds = false;
            boolean stays = false;
            for (int position = start; position < order.end(start, level); position++) {
                holds |= targets.load(position) > 0;
                stays |= targets.capacity(position) > 0 && !leaves.test(targets.chunk(position));
            }
            now += holds ? 1 : 0;
            afterwards += stays ? 1 : 0;
        }
        return afterwards < Math.min(now, headroom.widest());
    }
}
