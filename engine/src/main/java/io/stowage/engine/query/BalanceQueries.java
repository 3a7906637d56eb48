package io.stowage.engine.query;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceQueryDecoder;
import io.stowage.codecs.RebalanceReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TargetsQueryDecoder;
import io.stowage.codecs.TargetsReplyEncoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.balance.BalanceRules;
import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.balance.Imbalance;
import io.stowage.engine.balance.Modes;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Answers queries about the progress of rebalancing and each chunk's target fill. Each reply recomputes the targets,
 * which scans every chunk.
 */
final class BalanceQueries {
    private final Replies replies;
    private final SteeringTable steering;
    private final PlanTable plan;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final CandidateIndex index;
    private final BalanceTargets targets;
    private final Imbalance imbalance;
    private final BalanceRules rules;
    private final Modes modes;
    private final TimeLeft time;
    private final IntPredicate isRemoving;
    private final IntPredicate hasCapacity;
    private final IntPredicate hasTier;
    private final Page page = new Page();
    private final RebalanceQueryDecoder rebalanceQuery = new RebalanceQueryDecoder();
    private final RebalanceReplyEncoder rebalanceReply = new RebalanceReplyEncoder();
    private final TargetsQueryDecoder targetsQuery = new TargetsQueryDecoder();
    private final TargetsReplyEncoder targetsReply = new TargetsReplyEncoder();

    BalanceQueries(
            final Tables tables, final Replies replies, final CandidateIndex index, final BalanceTargets targets) {
        steering = tables.steering;
        plan = tables.plan;
        pools = tables.pools;
        chunks = tables.chunks;
        this.replies = replies;
        this.index = index;
        this.targets = targets;
        imbalance = new Imbalance(tables);
        rules = new BalanceRules(tables);
        modes = new Modes(tables, replies);
        time = new TimeLeft(tables.cluster);
        isRemoving = chunks::isRemoving;
        hasCapacity = row -> index.fill().capacity(row / SpaceClass.TIERS, row % SpaceClass.TIERS) > 0;
        hasTier = row -> targets.capacity(targets.start() + row) > 0 || targets.load(targets.start() + row) > 0;
    }

    void rebalance(final CommandContext query) {
        rebalanceQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        index.prepare();
        page.select(
                rebalanceQuery.after(),
                rebalanceQuery.pageSize(),
                RebalanceReplyEncoder.RowsEncoder.sbeBlockLength(),
                pools.highWater() * SpaceClass.TIERS,
                hasCapacity);
        rebalanceReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(rebalanceReply.header(), query, ResultCode.OK, Reason.NONE);
        rebalanceReply
                .next(page.next())
                .plan(steering.get(Field.PLAN))
                .performanceLoadPpm(modes.loadPpm(SpaceClass.PERFORMANCE))
                .startMinute((int) steering.get(Field.START_MINUTE))
                .endMinute((int) steering.get(Field.END_MINUTE))
                .offsetMinutes((short) steering.get(Field.OFFSET_MINUTES))
                .days((short) steering.get(Field.DAYS))
                .paused(steering.is(Field.IS_PAUSED) ? BooleanType.TRUE : BooleanType.FALSE)
                .inWindow(rules.isInWindow(query.timestampMs()) ? BooleanType.TRUE : BooleanType.FALSE)
                .migrate(modes.migrate())
                .drain(modes.drain())
                .elevate(modes.elevate());
        final RebalanceReplyEncoder.RowsEncoder rows = rebalanceReply.rowsCount(page.count());
        for (int row = page.first(), left = page.count(); left > 0; row++) {
            if (hasCapacity.test(row)) {
                encode(rows.next(), row / SpaceClass.TIERS, row % SpaceClass.TIERS, query.timestampMs());
                left--;
            }
        }
        replies.send(query, rebalanceReply.encodedLength());
    }

    private void encode(final RebalanceReplyEncoder.RowsEncoder row, final int pool, final int tier, final long nowMs) {
        targets.compute(pool, tier, isRemoving, nowMs);
        imbalance.measure(targets);
        final BalanceState state = rules.state(pool, tier, imbalance, nowMs);
        final long movedBytes = pools.run(pool, tier, Run.MOVED_BYTES);
        final long leftBytes = state == BalanceState.EVEN ? 0 : imbalance.surplus() + imbalance.inFlightBytes();
        time.estimate(leftBytes, movedBytes, rules.runningMs(pool, tier), imbalance.rounds(), rules.tailMs());
        row.toMoveBytes(imbalance.surplus())
                .underWayBytes(imbalance.inFlightBytes())
                .movedBytes(movedBytes)
                .busiestBytes(imbalance.busiestChunkBytes())
                .runningMs(rules.runningMs(pool, tier))
                .idleMs(rules.idleMs(pool, tier))
                .soonestMs(time.soonestMs())
                .latestMs(time.latestMs())
                .pool(pools.id(pool))
                .fullestPpm(imbalance.fullestPpm())
                .emptiestPpm(imbalance.emptiestPpm())
                .fullestAfterPpm(imbalance.fullestAfterPpm())
                .emptiestAfterPpm(imbalance.emptiestAfterPpm())
                .offPpm(imbalance.deviationPpm())
                .boundChunks(imbalance.boundChunks())
                .leftOutChunks(imbalance.leftOutChunks())
                .tier(Tier.get((short) tier))
                .state(state);
    }

    void targets(final CommandContext query) {
        targetsQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        final int pool = pools.findById((int) targetsQuery.pool());
        if (targetsQuery.tierRaw() >= SpaceClass.TIERS) {
            replies.send(query, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, targetsQuery.tierRaw());
            return;
        }
        if (pool == RowTable.NONE) {
            replies.send(query, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, targetsQuery.pool());
            return;
        }
        targets.compute(pool, targetsQuery.tierRaw(), isRemoving, query.timestampMs());
        page.select(
                targetsQuery.after(),
                targetsQuery.pageSize(),
                TargetsReplyEncoder.RowsEncoder.sbeBlockLength(),
                targets.end() - targets.start(),
                hasTier);
        targetsReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(targetsReply.header(), query, ResultCode.OK, Reason.NONE);
        final TargetsReplyEncoder.RowsEncoder rows =
                targetsReply.next(page.next()).rowsCount(page.count());
        for (int row = page.first(), left = page.count(); left > 0; row++) {
            if (hasTier.test(row)) {
                encode(rows.next(), targets.start() + row);
                left--;
            }
        }
        replies.send(query, targetsReply.encodedLength());
    }

    private void encode(final TargetsReplyEncoder.RowsEncoder row, final int position) {
        final int chunk = targets.chunk(position);
        final long refusals = Math.min(Integer.MAX_VALUE, plan.get(chunk, OfChunk.REFUSALS));
        row.capacityBytes(targets.capacity(position))
                .loadBytes(targets.load(position))
                .targetBytes(targets.target(position))
                .chunk(chunks.id(chunk))
                .refusals(refusals)
                .refusedReason(
                        refusals == 0 ? Reason.NONE : Reason.get((short) plan.get(chunk, OfChunk.REFUSED_REASON)))
                .refusedResult(
                        refusals == 0 ? ResultCode.OK : ResultCode.get((short) plan.get(chunk, OfChunk.REFUSED_RESULT)))
                .role(targets.role(position));
    }
}
