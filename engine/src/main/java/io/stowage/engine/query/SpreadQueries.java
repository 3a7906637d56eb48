package io.stowage.engine.query;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpreadQueryDecoder;
import io.stowage.codecs.SpreadReplyEncoder;
import io.stowage.codecs.SurvivalEncoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.balance.BalanceRules;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.spread.SpreadSums;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.SpreadTable.Count;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Answers queries for how many of each pool's extents would survive the loss of chunks, nodes, bricks, racks or zones,
 * and whether the extent managers' current reports cover all of its data.
 */
final class SpreadQueries {
    private final Tables tables;
    private final Replies replies;
    private final CandidateIndex index;
    private final SpreadReports reports;
    private final SpreadSums sums;
    private final BalanceRules rules;

    /** By pool row and tier: whether an extent manager without a current report has data there. */
    private final boolean[] isUnreported;

    private final IntPredicate isListed = this::isListed;
    private final Page page = new Page();
    private final SpreadQueryDecoder query = new SpreadQueryDecoder();
    private final SpreadReplyEncoder reply = new SpreadReplyEncoder();
    private long nowMs;

    SpreadQueries(final Tables tables, final Replies replies, final CandidateIndex index) {
        this.tables = tables;
        this.replies = replies;
        this.index = index;
        reports = new SpreadReports(tables);
        sums = new SpreadSums(tables);
        rules = new BalanceRules(tables);
        isUnreported = new boolean[tables.pools.capacity() * SpaceClass.TIERS];
    }

    void spread(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        nowMs = command.timestampMs();
        index.prepare();
        findUnreported();
        page.select(
                query.after(),
                query.pageSize(),
                SpreadReplyEncoder.RowsEncoder.sbeBlockLength(),
                poolTiers(),
                isListed);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final SpreadReplyEncoder.RowsEncoder rows = reply.next(page.next()).rowsCount(page.count());
        for (int poolTier = page.first(), left = page.count(); left > 0; poolTier++) {
            if (isListed(poolTier)) {
                encode(rows.next(), poolTier);
                left--;
            }
        }
        replies.send(command, reply.encodedLength());
    }

    private int poolTiers() {
        return tables.pools.highWater() * SpaceClass.TIERS;
    }

    private boolean isListed(final int poolTier) {
        if (!tables.pools.isUsed(poolTier / SpaceClass.TIERS)) {
            return false;
        }
        sums.sum(poolTier / SpaceClass.TIERS, poolTier % SpaceClass.TIERS, nowMs);
        return hasCapacity(poolTier)
                || isUnreported[poolTier]
                || sums.get(Count.DEGRADED) > 0
                || sums.get(Count.PINS_REFUSED) > 0;
    }

    private boolean hasCapacity(final int poolTier) {
        return index.fill().capacity(poolTier / SpaceClass.TIERS, poolTier % SpaceClass.TIERS) > 0;
    }

    private void findUnreported() {
        Arrays.fill(isUnreported, false);
        final ExtentManagerTable ems = tables.ems;
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.hasData(em) && !reports.isCurrent(em, nowMs) && !markKnownTiers(em)) {
                markHoldings(em);
            }
        }
    }

    /**
     * Flags in {@code isUnreported} the pool tiers where an extent manager without a current spread report may have
     * data: those with extent widths recorded for it, and all with capacity if its space report is missing too. Returns
     * true if every tier with capacity is then flagged, so that its data need not be scanned.
     */
    private boolean markKnownTiers(final int em) {
        boolean isAllMarked = true;
        for (int poolTier = 0; poolTier < poolTiers(); poolTier++) {
            isUnreported[poolTier] |=
                    tables.extentWidths.find(em, poolTier / SpaceClass.TIERS, poolTier % SpaceClass.TIERS)
                                    != RowTable.NONE
                            || (tables.ems.lacksSpaceReport(em) && hasCapacity(poolTier));
            isAllMarked &= isUnreported[poolTier] || !hasCapacity(poolTier);
        }
        return isAllMarked;
    }

    private void markHoldings(final int em) {
        final SpaceRowTable rows = tables.spaceRows;
        for (int row = tables.ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
            mark(rows.chunk(row), rows.spaceClass(row));
        }
        final ReservationTable reserved = tables.reservations;
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            for (int row = tables.ems.firstReservation(em, slot); row != RowTable.NONE; row = reserved.next(row)) {
                mark(reserved.chunk(row), reserved.spaceClass(row));
            }
        }
    }

    private void mark(final int chunk, final int spaceClass) {
        isUnreported[tables.chunks.pool(chunk) * SpaceClass.TIERS + SpaceClass.tier(spaceClass)] = true;
    }

    private void encode(final SpreadReplyEncoder.RowsEncoder row, final int poolTier) {
        final int pool = poolTier / SpaceClass.TIERS;
        final int tier = poolTier % SpaceClass.TIERS;
        sums.sum(pool, tier, nowMs);
        row.ageMs(sums.oldestAgeMs()).pool(tables.pools.id(pool));
        encode(row.chunks(), Level.CHUNK);
        encode(row.nodes(), Level.NODE);
        encode(row.bricks(), Level.BRICK);
        encode(row.racks(), Level.RACK);
        encode(row.zones(), Level.ZONE);
        row.unreadable(sums.get(Count.UNREADABLE))
                .degraded(sums.get(Count.DEGRADED))
                .movesWaiting(sums.get(Count.MOVES_WAITING))
                .movesRefused(sums.get(Count.MOVES_REFUSED))
                .movesDone(sums.get(Count.MOVES_DONE))
                .rebuilds(sums.get(Count.REBUILDS))
                .tier(Tier.get((short) tier))
                .known(isUnreported[poolTier] ? BooleanType.FALSE : BooleanType.TRUE)
                .repair(stateOf(Count.MOVES_WAITING, Count.MOVES_REFUSED, rules.spreadRepair(pool, nowMs)))
                .local(sums.get(Count.LOCAL))
                .remote(sums.get(Count.REMOTE))
                .localityWaiting(sums.get(Count.LOCALITY_WAITING))
                .localityRefused(sums.get(Count.LOCALITY_REFUSED))
                .sinksRefused(sums.get(Count.SINKS_REFUSED))
                .pinsRefused(sums.get(Count.PINS_REFUSED))
                .sinkBytes(sums.sinkBytes())
                .survivalRule(sums.rule())
                .ruleUnmet(sums.ruleUnmet())
                .ruleUnknown(sums.ruleUnknown())
                .unlocatedNodes(
                        sums.unlocatedNodes() == 0
                                ? SpreadReplyEncoder.RowsEncoder.unlocatedNodesNullValue()
                                : sums.unlocatedNodes())
                .locality(stateOf(Count.LOCALITY_WAITING, Count.LOCALITY_REFUSED, rules.locality(pool, tier, nowMs)));
    }

    private BalanceState stateOf(final Count waiting, final Count refused, final BalanceState state) {
        if (sums.get(waiting) + sums.get(refused) == 0) {
            return BalanceState.EVEN;
        }
        return state == BalanceState.RUNNING && sums.get(waiting) == 0 ? BalanceState.BLOCKED : state;
    }

    private void encode(final SurvivalEncoder extents, final Level level) {
        extents.none(sums.survival(level, 0))
                .one(sums.survival(level, 1))
                .two(sums.survival(level, 2))
                .more(sums.survival(level, 3));
    }
}
