package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmsQueryDecoder;
import io.stowage.codecs.EmsReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReservationsQueryDecoder;
import io.stowage.codecs.ReservationsReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.AcceptanceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Answers queries for the list of extent managers, and for one extent manager's totals of open reservations per space
 * version (its report counter).
 */
final class ExtentManagerQueries {
    private final Replies replies;
    private final ExtentManagerTable ems;
    private final RepositionTable repositions;
    private final QuotaTable quotas;
    private final AcceptanceTable acceptances;
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final SpaceRowTable spaceRows;
    private final ReservationTable reservations;
    private final ExtentWidthTable widths;
    private final ExtentManagerLiveness liveness;
    private final LeavingSegments leaving;
    private final RebuildLimits rebuildLimits;
    private final SpreadReports spreadReports;
    private final IntPredicate isUsed;
    private final Page page = new Page();
    private final EmsQueryDecoder emsQuery = new EmsQueryDecoder();
    private final EmsReplyEncoder emsReply = new EmsReplyEncoder();
    private final ReservationsQueryDecoder reservationsQuery = new ReservationsQueryDecoder();
    private final ReservationsReplyEncoder reservationsReply = new ReservationsReplyEncoder();

    ExtentManagerQueries(final Tables tables, final Replies replies) {
        ems = tables.ems;
        repositions = tables.repositions;
        quotas = tables.quotas;
        acceptances = tables.acceptances;
        cluster = tables.cluster;
        chunks = tables.chunks;
        config = tables.config;
        spaceRows = tables.spaceRows;
        reservations = tables.reservations;
        widths = tables.extentWidths;
        liveness = new ExtentManagerLiveness(tables);
        leaving = new LeavingSegments(tables);
        rebuildLimits = new RebuildLimits(tables);
        spreadReports = new SpreadReports(tables);
        this.replies = replies;
        isUsed = ems::isUsed;
    }

    void ems(final CommandContext query) {
        emsQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        page.select(
                emsQuery.after(),
                emsQuery.pageSize(),
                EmsReplyEncoder.RowsEncoder.sbeBlockLength(),
                ems.highWater(),
                isUsed);
        emsReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(emsReply.header(), query, ResultCode.OK, Reason.NONE);
        emsReply.next(page.next());
        final int chunk = chunks.findById((int) emsQuery.ofChunk());
        final EmsReplyEncoder.RowsEncoder rows = emsReply.rowsCount(page.count());
        leaving.scan();
        rebuildLimits.begin();
        for (int em = page.first(), left = page.count(); left > 0; em++) {
            if (ems.isUsed(em)) {
                rows.next()
                        .incarnation(ems.incarnation(em))
                        .lastVersion(ems.lastVersion(em))
                        .lastSeen(ems.lastSeenMs(em))
                        .pendingBytes(ems.pendingBytes(em))
                        .reportedBytes(ems.reportedBytes(em))
                        .em(ems.id(em))
                        .rows(ems.spaceRows(em))
                        .versions(openVersions(em))
                        .owesReport(ems.owesReport(em) ? BooleanType.TRUE : BooleanType.FALSE)
                        .capabilities(ems.capabilities(em))
                        .repositions(repositions.countOf(em))
                        .missingAtRisk(ems.missing(em, Missing.AT_RISK))
                        .missingOneLeft(ems.missing(em, Missing.ONE_LEFT))
                        .missingMoreLeft(ems.missing(em, Missing.MORE_LEFT))
                        .waitingForSlot(ems.missing(em, Missing.FOR_SLOT))
                        .waitingForSpace(ems.missing(em, Missing.FOR_SPACE))
                        .slotsNeeded(ems.slotsNeeded(em))
                        .sinks(quotasOf(em, CommandKind.SINK))
                        .elevates(quotasOf(em, CommandKind.ELEVATE))
                        .unrecoverable(ems.missing(em, Missing.UNRECOVERABLE))
                        .silentMs(liveness.unresponsiveMs(em, query.timestampMs()))
                        .slotsBackInMs(liveness.slotExpiryInMs(em, query.timestampMs()))
                        .chunkSegments(chunk == RowTable.NONE ? 0 : segmentsOn(em, chunk))
                        .chunkReservedBytes(chunk == RowTable.NONE ? 0 : reservedBytesOn(em, chunk))
                        .chunkNarrowest((short) (chunk == RowTable.NONE ? 0 : narrowestOn(em, chunk)));
                leaving.encode(rows, em);
                encodeMoves(rows, em, query.timestampMs());
                rows.spreadReport(spreadReports.state(em, query.timestampMs()))
                        .prefetchedBytes(spaceRows.prefetchedBytesOf(em))
                        .prefetchedSegments(spaceRows.prefetchedSegmentsOf(em))
                        .spreadReportAgeMs(spreadReports.ageMs(em, query.timestampMs()));
                rows.tableId(ems.metadata(em, Metadata.TABLE_ID))
                        .tableVersion(ems.metadata(em, Metadata.TABLE_VERSION))
                        .acceptedTable(acceptances.version(ems.id(em)))
                        .listingDisks(
                                liveness.isListingDisks(em, query.timestampMs())
                                        ? BooleanType.TRUE
                                        : BooleanType.FALSE);
                rebuildLimits.encode(rows, em, query.timestampMs());
                left--;
            }
        }
        replies.send(query, emsReply.encodedLength());
    }

    private void encodeMoves(final EmsReplyEncoder.RowsEncoder row, final int em, final long nowMs) {
        final long chunk = ems.mover(em, Mover.REFUSED_CHUNK);
        row.takesMoves(ems.mover(em, Mover.TAKES_MOVES) == 0 ? BooleanType.FALSE : BooleanType.TRUE)
                .refusedMs(chunk == 0 ? -1 : nowMs - cluster.pausedMs() - ems.mover(em, Mover.REFUSED_AT))
                .refusedChunk(chunk)
                .refusedResult(ResultCode.get((short) ems.mover(em, Mover.REFUSED_RESULT)))
                .refusedReason(Reason.get((short) ems.mover(em, Mover.REFUSED_REASON)));
    }

    void reservations(final CommandContext query) {
        reservationsQuery.wrap(query.buffer(), query.messageOffset(), query.blockLength(), query.version());
        final int em = ems.findById((int) reservationsQuery.em());
        if (em == RowTable.NONE) {
            replies.send(query, ResultCode.UNKNOWN_EM, Reason.NONE, 0, reservationsQuery.em());
            return;
        }
        reservationsReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reservationsReply.header(), query, ResultCode.OK, Reason.NONE);
        final ReservationsReplyEncoder.RowsEncoder rows = reservationsReply.rowsCount(openVersions(em));
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (ems.version(em, slot) != 0) {
                rows.next()
                        .version(Math.abs(ems.version(em, slot)))
                        .since(ems.versionSinceMs(em, slot))
                        .bytes(ems.versionBytes(em, slot))
                        .rxBytes(ems.versionRxBytes(em, slot))
                        .segments(ems.versionSegments(em, slot));
            }
        }
        replies.send(query, reservationsReply.encodedLength());
    }

    /**
     * Returns the sum of the extent manager's quotas for one kind of move between tiers: the most that it can be
     * running. From feature level 3 on, each quota is capped at the larger of the configured limit and the number
     * reported as running.
     */
    private int quotasOf(final int em, final CommandKind kind) {
        final long limit =
                config.value(kind == CommandKind.SINK ? Setting.SINK_LIMIT_PER_CHUNK : Setting.ELEVATE_LIMIT);
        int sum = 0;
        for (int row = ems.firstQuota(em); row != RowTable.NONE; row = quotas.next(row)) {
            final int commands = cluster.level() >= FeatureLevel.V0_3
                    ? (int) Math.min(quotas.bound(row), Math.max(limit, quotas.runs(row)))
                    : quotas.bound(row);
            sum += quotas.kind(row) == kind.value() ? commands : 0;
        }
        return sum;
    }

    private long segmentsOn(final int em, final int chunk) {
        long sum = 0;
        for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
            final int row = spaceRows.find(em, chunk, spaceClass);
            sum += row == RowTable.NONE ? 0 : (long) spaceRows.segments(row) + spaceRows.rxSegments(row);
        }
        return sum;
    }

    /**
     * Returns a lower bound on the width (segments per extent) of the extent manager's extents that have a segment or
     * reservation on this chunk; 0 if there are none or it is unknown. It is only a bound because widths are tracked
     * per pool and tier.
     */
    private int narrowestOn(final int em, final int chunk) {
        long all = 0;
        for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
            boolean holds = spaceRows.find(em, chunk, spaceClass) != RowTable.NONE;
            for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT && !holds; slot++) {
                holds = ems.version(em, slot) != 0 && reservations.find(em, slot, chunk, spaceClass) != RowTable.NONE;
            }
            if (holds) {
                final int row = widths.find(em, chunks.pool(chunk), SpaceClass.tier(spaceClass));
                if (row == RowTable.NONE) {
                    return 0;
                }
                all |= widths.reported(row) | widths.newest(row) | widths.before(row);
            }
        }
        return all == 0 ? 0 : Long.numberOfTrailingZeros(all);
    }

    private long reservedBytesOn(final int em, final int chunk) {
        long sum = 0;
        for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
            final int row = spaceRows.find(em, chunk, spaceClass);
            sum += row == RowTable.NONE ? 0 : spaceRows.prefetchedBytes(row);
        }
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            for (int spaceClass = 0; ems.version(em, slot) != 0 && spaceClass < SpaceClass.COUNT; spaceClass++) {
                final int row = reservations.find(em, slot, chunk, spaceClass);
                sum += row == RowTable.NONE ? 0 : reservations.bytes(row) + reservations.rxBytes(row);
            }
        }
        return sum;
    }

    private int openVersions(final int em) {
        int open = 0;
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            if (ems.version(em, slot) != 0) {
                open++;
            }
        }
        return open;
    }
}
