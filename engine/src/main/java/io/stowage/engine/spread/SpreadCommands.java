package io.stowage.engine.spread;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SafetyChangedEncoder;
import io.stowage.codecs.SurvivalDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Answer;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpreadTable;
import io.stowage.engine.state.SpreadTable.Count;
import io.stowage.engine.state.SpreadTable.Level;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Stores each extent manager's spread report (how many failures its extents survive), and notifies the extent managers
 * when they must recount.
 */
public final class SpreadCommands {
    private static final int DEFAULT_POOL_ROW = 0;

    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final PoolTable pools;
    private final SpreadTable spread;
    private final SafetyVersion safety;
    private final ExtentManagers senders;
    private final Replies replies;
    private final ReportSpreadDecoder report = new ReportSpreadDecoder();
    private final SafetyChangedEncoder changed = new SafetyChangedEncoder();

    public SpreadCommands(final Tables tables, final ExtentManagers senders, final Replies replies) {
        cluster = tables.cluster;
        ems = tables.ems;
        pools = tables.pools;
        spread = tables.spread;
        safety = tables.safety;
        this.senders = senders;
        this.replies = replies;
    }

    /**
     * Replaces the sender's report of how many failures its extents survive. If the new one does not fit in the table,
     * the old one is still dropped, because it may no longer be true.
     */
    public void report(final CommandContext command) {
        final int em = senders.identify(command);
        if (em == RowTable.NONE || !isValid(command)) {
            return;
        }
        senders.markSeen(command, em);
        dropReport(em);
        ems.safety(em, Safety.REPORTS_SPREAD, true);
        final ReportSpreadDecoder.RowsDecoder rows = wrap(command).rows();
        if (rows.count() > spread.limit() - spread.count()) {
            replies.send(command, ResultCode.PARTIAL, Reason.LIMIT_REACHED, spread.limit(), spread.count());
            return;
        }
        storeRows(em, rows);
        storeAnswers(em);
        ems.safety(em, Safety.REPORT_VERSION, report.safetyVersion());
        ems.safety(em, Safety.REPORT_AT, command.timestampMs());
        replies.send(command, ResultCode.OK);
    }

    private ReportSpreadDecoder wrap(final CommandContext command) {
        return report.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
    }

    /**
     * Returns true if the spread report's version, tiers, sizes, pools and stop check numbers are all valid. Otherwise
     * sends a refusal and returns false.
     */
    private boolean isValid(final CommandContext command) {
        final long version = wrap(command).safetyVersion();
        if (version < 1 || version > safety.current()) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, version < 1 ? 1 : safety.current(), version);
            return false;
        }
        for (final ReportSpreadDecoder.RowsDecoder rows = report.rows(); rows.hasNext(); ) {
            if (rows.next().tierRaw() >= SpaceClass.TIERS) {
                replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, rows.tierRaw());
                return false;
            } else if (Long.compareUnsigned(rows.sinkBytes(), SpreadSums.MAX_SINK_BYTES) > 0) {
                replies.send(
                        command, ResultCode.MALFORMED, Reason.BAD_SIZE, SpreadSums.MAX_SINK_BYTES, rows.sinkBytes());
                return false;
            } else if (poolOf(rows) == RowTable.NONE) {
                replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, rows.pool());
                return false;
            }
        }
        for (final ReportSpreadDecoder.ChecksDecoder answers = report.checks(); answers.hasNext(); ) {
            if (answers.next().check() >= StopCheckTable.CHECKS) {
                replies.send(
                        command, ResultCode.MALFORMED, Reason.BAD_VALUE, StopCheckTable.CHECKS - 1, answers.check());
                return false;
            }
        }
        return true;
    }

    private int poolOf(final ReportSpreadDecoder.RowsDecoder row) {
        return row.pool() == 0 ? DEFAULT_POOL_ROW : pools.findById((int) row.pool());
    }

    private void storeRows(final int em, final ReportSpreadDecoder.RowsDecoder rows) {
        while (rows.hasNext()) {
            final int pool = poolOf(rows.next());
            final int row = spread.create(em, pools.id(pool), rows.tierRaw());
            store(row, Level.CHUNK, rows.chunks());
            store(row, Level.NODE, rows.nodes());
            store(row, Level.BRICK, rows.bricks());
            store(row, Level.RACK, rows.racks());
            store(row, Level.ZONE, rows.zones());
            spread.set(row, Count.UNREADABLE, rows.unreadable());
            spread.set(row, Count.DEGRADED, rows.degraded());
            spread.set(row, Count.MOVES_WAITING, rows.movesWaiting());
            spread.set(row, Count.MOVES_REFUSED, rows.movesRefused());
            spread.set(row, Count.MOVES_DONE, rows.movesDone());
            spread.set(row, Count.REBUILDS, rows.rebuilds());
            spread.set(row, Count.LOCAL, rows.local());
            spread.set(row, Count.REMOTE, rows.remote());
            spread.set(row, Count.LOCALITY_WAITING, rows.localityWaiting());
            spread.set(row, Count.LOCALITY_REFUSED, rows.localityRefused());
            spread.set(row, Count.SINKS_REFUSED, rows.sinksRefused());
            spread.set(row, Count.PINS_REFUSED, rows.pinsRefused());
            spread.sinkBytes(row, rows.sinkBytes());
            if (cluster.level() >= FeatureLevel.V0_8 && countsRule(rows)) {
                spread.ruleUnmet(row, rows.survivalRuleRaw(), rows.ruleUnmet());
            }
        }
    }

    private static boolean countsRule(final ReportSpreadDecoder.RowsDecoder row) {
        return row.survivalRule() != SurvivalRule.NULL_VAL
                && row.ruleUnmet() != ReportSpreadDecoder.RowsDecoder.ruleUnmetNullValue();
    }

    private void store(final int row, final Level level, final SurvivalDecoder extents) {
        spread.survival(row, level, 0, extents.none());
        spread.survival(row, level, 1, extents.one());
        spread.survival(row, level, 2, extents.two());
        spread.survival(row, level, 3, extents.more());
    }

    private void storeAnswers(final int em) {
        for (final ReportSpreadDecoder.ChecksDecoder answers = report.checks(); answers.hasNext(); ) {
            final int check = answers.next().check();

            ems.safety(em, Safety.ANSWERED_CHECKS, ems.safety(em, Safety.ANSWERED_CHECKS) | (1L << check));
            ems.answer(em, check, Answer.EXAMPLE, answers.example());
            ems.answer(em, check, Answer.UNREADABLE, answers.unreadable());
            ems.answer(em, check, Answer.UNVERIFIED, answers.unverified());
            ems.answer(em, check, Answer.LAST_COPY, answers.lastCopy());
            if (cluster.level() >= FeatureLevel.V0_9) {
                final boolean isCounted =
                        answers.unwritable() != ReportSpreadDecoder.ChecksDecoder.unwritableNullValue();
                ems.unwritable(em, check, isCounted ? answers.unwritable() : ExtentManagerTable.NOT_COUNTED);
            }
        }
    }

    /**
     * Records from a heartbeat whether the extent manager has degraded extents, is rebuilding, and sends spread
     * reports. Called from feature level 4 on, after its counts of missing segments are stored.
     */
    public void onHeartbeat(final int em, final EmHeartbeatDecoder heartbeat) {
        final long missing = (long) ems.missing(em, Missing.AT_RISK)
                + ems.missing(em, Missing.ONE_LEFT)
                + ems.missing(em, Missing.MORE_LEFT);
        final long stuck = Math.max(ems.missing(em, Missing.FOR_SPACE), ems.missing(em, Missing.UNRECOVERABLE))
                + orZero(heartbeat.failingSegments());
        final long damaged = orZero(heartbeat.staleSegments()) + orZero(heartbeat.goneSegments());
        final boolean needsRecover = heartbeat.needsRecover() == BooleanType.TRUE;
        ems.safety(em, Safety.HAS_HEARTBEAT, true);
        ems.safety(em, Safety.IS_DEGRADED, needsRecover || missing + stuck + damaged > 0);
        // An application that runs its own rebuilds sets the flag but reports no counts.
        ems.safety(em, Safety.IS_REBUILDING, needsRecover && (missing > stuck || stuck == 0));
        ems.safety(
                em,
                Safety.REPORTS_SPREAD,
                heartbeat.reportsSpread() == BooleanType.TRUE || ems.is(em, Safety.REPORT_VERSION));
        if (!ems.hasData(em)) {
            ems.safety(em, Safety.MAY_SHARE_NODES, false);
        }
    }

    private static long orZero(final long count) {
        return count == EmHeartbeatDecoder.staleSegmentsNullValue() ? 0 : count;
    }

    /**
     * Forgets an extent manager's report of how many failures its extents survive, and that it has sent a heartbeat.
     * Used when it is removed, or when it or the server restarts, because its extents may have changed.
     */
    public void discard(final int em) {
        dropReport(em);
        ems.safety(em, Safety.HAS_HEARTBEAT, false);
    }

    /**
     * Discards, for each extent manager with a recorded session, its report of how many failures its extents survive
     * and the record of its heartbeat. Used after a server restart, because the extents may have changed meanwhile.
     */
    public void onRestart() {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.session(em) != 0) {
                discard(em);
            }
        }
    }

    private void dropReport(final int em) {
        spread.removeAll(em);
        ems.safety(em, Safety.REPORT_VERSION, 0);
        ems.safety(em, Safety.ANSWERED_CHECKS, 0);
    }

    /**
     * Notifies all extent managers that the {@link SafetyVersion} has risen, so that they recount which failures their
     * extents survive.
     */
    public void announce(final CommandContext command) {
        changed.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                .position(command.position())
                .safetyVersion(safety.current());
        command.sink()
                .onEvent(
                        Role.EXTENT_MANAGER,
                        0,
                        replies.buffer(),
                        0,
                        MessageHeaderEncoder.ENCODED_LENGTH + changed.encodedLength());
    }
}
