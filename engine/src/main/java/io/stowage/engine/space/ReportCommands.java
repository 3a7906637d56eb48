package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceReplyEncoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.engine.table.RowTable;

/**
 * Handles full space reports, which arrive as a begin message, rows and an end message. Nothing is applied before the
 * end. An invalid row, or a wrong row count or checksum, refuses the whole report.
 */
public final class ReportCommands {
    /** The maximum segment count in one report row. */
    static final int MAX_SEGMENTS_PER_ROW = 1 << 28;

    private final ClusterTable cluster;
    private final ExtentManagers senders;
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;
    private final StagedRowTable staged;
    private final OpenReportTable open;
    private final ReportQueue queue;
    private final Reports reports;
    private final FirstReportCheck firstReport;
    private final Readiness readiness;
    private final Troubles faults;
    private final Replies replies;
    private final ReportSpaceBeginDecoder begin = new ReportSpaceBeginDecoder();
    private final ReportSpaceRowsDecoder rows = new ReportSpaceRowsDecoder();
    private final ReportSpaceEndDecoder end = new ReportSpaceEndDecoder();
    private final ReportSpaceReplyEncoder reply = new ReportSpaceReplyEncoder();

    public ReportCommands(
            final Tables tables,
            final ExtentManagers senders,
            final Reports reports,
            final FirstReportCheck firstReport,
            final Readiness readiness,
            final Replies replies) {
        faults = tables.faults;
        cluster = tables.cluster;
        ems = tables.ems;
        chunks = tables.chunks;
        staged = tables.stagedRows;
        open = tables.openReports;
        this.senders = senders;
        this.reports = reports;
        this.firstReport = firstReport;
        this.readiness = readiness;
        queue = new ReportQueue(tables);
        this.replies = replies;
    }

    /**
     * Starts receiving a full space report, and discards the sender's unfinished one. Refuses it unless its version is
     * above that of the sender's last applied report.
     */
    public void begin(final CommandContext command) {
        begin.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = senders.identify(command);
        final long version = begin.version();
        if (em == RowTable.NONE || !senders.acceptsVersion(command, em, version)) {
            return;
        }
        if (version == ems.lastVersion(em)) {
            replies.send(command, ResultCode.STALE_VERSION, Reason.VERSION_BELOW_REPORT, version + 1, version);
            return;
        }
        reports.discard(em);
        open.open(em, version, command.sessionId());
        readiness.onReportBegin(em, command.timestampMs());
        if (cluster.level() >= FeatureLevel.V0_2) {
            queue.begin(command, em);
        }
        senders.markSeen(command, em);
        reply(command, ResultCode.OK, Reason.NONE, 0, 0, version, 0);
    }

    /**
     * Validates a batch of rows of the sender's unfinished space report, and buffers them until the report ends. One
     * invalid row fails the whole report.
     */
    public void rows(final CommandContext command) {
        rows.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = senders.identify(command);
        if (em == RowTable.NONE || !isOpen(command, em, rows.version())) {
            return;
        }
        for (final ReportSpaceRowsDecoder.RowsDecoder row = rows.rows(); row.hasNext(); ) {
            row.next();
            stage(command, em, row);
        }
        final Reason fault = Reason.get(open.faultReason(em));
        final long rowCount = open.rows(em);
        if (fault == Reason.NONE) {
            reply(command, ResultCode.OK, fault, 0, 0, rows.version(), rowCount);
        } else {
            final ResultCode result = resultOf(fault);
            recordRefusal(command, em, fault, open.faultExpected(em), open.faultFound(em));
            reply(command, result, fault, open.faultExpected(em), open.faultFound(em), open.version(em), rowCount);
        }
    }

    private void stage(final CommandContext command, final int em, final ReportSpaceRowsDecoder.RowsDecoder row) {
        final long bytes = row.bytes();
        final long rxBytes = row.rxBytes();
        final int chunkId = (int) row.chunk();
        final long segments = row.segments();
        final long rxSegments = row.rxSegments();
        final int spaceClass = SpaceClass.of(row.tierRaw(), row.provisionRaw(), row.priorityRaw());
        final int chunk = chunks.findById(chunkId);
        // Below level 4, ignore the prefetch fields as older members do, so that the checksum fails on all members
        // alike.
        final boolean hasStock = cluster.level() >= FeatureLevel.V0_4
                && row.prefetchedSegments() != ReportSpaceRowsDecoder.RowsDecoder.prefetchedSegmentsNullValue();
        final long prefetchedSegments = hasStock ? row.prefetchedSegments() : 0;
        final long prefetchedBytes = hasStock ? row.prefetchedBytes() : 0;
        if (row.tierRaw() > 1 || row.provisionRaw() > 1 || row.priorityRaw() > 1) {
            open.fault(em, Reason.BAD_ENUM.value(), 0, spaceClass);
        } else if (chunk == RowTable.NONE) {
            open.fault(em, Reason.UNKNOWN_CHUNK_IN_ROW.value(), 0, chunkId);
        } else if (isOutOfRange(bytes, Limits.MAX_BYTES) || isOutOfRange(rxBytes, Limits.MAX_BYTES)) {
            open.fault(em, Reason.BAD_SIZE.value(), Limits.MAX_BYTES, bytes);
        } else if (segments > MAX_SEGMENTS_PER_ROW || rxSegments > MAX_SEGMENTS_PER_ROW) {
            open.fault(em, Reason.BAD_SIZE.value(), MAX_SEGMENTS_PER_ROW, segments);
        } else if (segments == 0 != (bytes == 0) || rxSegments == 0 != (rxBytes == 0)) {
            open.fault(em, Reason.BAD_SIZE.value(), segments, bytes);
        } else if (isOutOfRange(prefetchedBytes, Limits.MAX_BYTES)
                || prefetchedSegments > MAX_SEGMENTS_PER_ROW
                || prefetchedSegments == 0 != (prefetchedBytes == 0)) {
            open.fault(em, Reason.BAD_SIZE.value(), prefetchedSegments, prefetchedBytes);
        } else if (staged.contains(em, chunk, spaceClass)) {
            open.fault(em, Reason.DUPLICATE_ROW.value(), 0, chunkId);
        } else if (canStageRow(command, em)) {
            final int stagedRow =
                    staged.add(open, em, chunk, spaceClass, bytes, rxBytes, (int) segments, (int) rxSegments);
            staged.localBytes(stagedRow, localBytes(row));
            staged.prefetched(stagedRow, prefetchedBytes, (int) prefetchedSegments);
        }
        open.addRow(
                em,
                ReportChecksum.ofRow(chunkId, spaceClass, segments, bytes, rxSegments, rxBytes)
                        + ReportChecksum.ofPrefetched(chunkId, spaceClass, prefetchedSegments, prefetchedBytes));
    }

    /**
     * Returns how many of a report row's bytes are replicas on the node where their volume is attached; 0 below feature
     * level 4. It is capped at the row's total bytes, because clients count the two separately.
     */
    private long localBytes(final ReportSpaceRowsDecoder.RowsDecoder row) {
        return cluster.level() < FeatureLevel.V0_4 ? 0 : Math.clamp(row.localBytes(), 0, row.bytes());
    }

    private boolean canStageRow(final CommandContext command, final int em) {
        if (cluster.level() >= FeatureLevel.V0_2) {
            return open.faultReason(em) == 0 && queue.ensureFreeRow(em, command.timestampMs());
        }
        if (staged.isFull()) {
            open.fault(em, Reason.LIMIT_REACHED.value(), staged.limit(), staged.count());
        }
        return !staged.isFull();
    }

    /**
     * Ends a space report and applies it atomically. Discards and refuses it instead if its contents, row count or
     * checksum are invalid, or the tables are full.
     */
    public void end(final CommandContext command) {
        end.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = senders.identify(command);
        if (em == RowTable.NONE || !isOpen(command, em, end.version())) {
            return;
        }
        final long version = open.version(em);
        final long rowCount = open.rows(em);
        Reason fault = Reason.get(open.faultReason(em));
        long expected = open.faultExpected(em);
        long found = open.faultFound(em);
        if (fault == Reason.NONE && rowCount != end.rowCount()) {
            fault = Reason.ROW_COUNT_MISMATCH;
            expected = rowCount;
            found = end.rowCount();
        } else if (fault == Reason.NONE && open.checksum(em) != end.checksum()) {
            fault = Reason.CHECKSUM_MISMATCH;
            expected = open.checksum(em);
            found = end.checksum();
        } else if (fault == Reason.NONE && !reports.hasRowsFor(em)) {
            fault = Reason.LIMIT_REACHED;
        }
        final long reportedWidths = end.widths();
        final long widths =
                reportedWidths == ReportSpaceEndDecoder.widthsNullValue() ? ExtentWidths.NOT_REPORTED : reportedWidths;
        if (fault == Reason.NONE && cluster.level() >= FeatureLevel.V0_3 && (widths & ~ExtentWidths.ALL) != 0) {
            fault = Reason.BAD_VALUE;
            expected = ExtentWidths.ALL;
            found = widths;
        }
        if (fault == Reason.NONE) {
            firstReport.onReport(em);
            reports.apply(em, widths);
            senders.markSeen(command, em);
            faults.settle(TroubleKind.REPORT_REFUSED, ems.id(em));
        } else {
            reports.discard(em);
            recordRefusal(command, em, fault, expected, found);
        }
        reply(command, resultOf(fault), fault, expected, found, version, rowCount);
    }

    /**
     * Adds a refused space report to the faults that operators can query, except for {@code LIMIT_REACHED}, which is
     * normal when concurrent reports fill the staging table.
     */
    private void recordRefusal(
            final CommandContext command, final int em, final Reason fault, final long expected, final long found) {
        if (fault != Reason.LIMIT_REACHED) {
            final Trouble entry = faults.note(TroubleKind.REPORT_REFUSED, ems.id(em), command.timestampMs());
            entry.reason = fault;
            entry.expected = expected;
            entry.found = found;
        }
    }

    private boolean isOpen(final CommandContext command, final int em, final long version) {
        if (open.version(em) == 0 || open.version(em) != version || open.session(em) != command.sessionId()) {
            reply(command, ResultCode.LEDGER_MISMATCH, Reason.NO_REPORT_OPEN, open.version(em), version, version, 0);
            return false;
        }
        return true;
    }

    private static ResultCode resultOf(final Reason fault) {
        return switch (fault) {
            case NONE -> ResultCode.OK;
            case UNKNOWN_CHUNK_IN_ROW -> ResultCode.UNKNOWN_CHUNK;
            case ROW_COUNT_MISMATCH, CHECKSUM_MISMATCH -> ResultCode.LEDGER_MISMATCH;
            case LIMIT_REACHED -> ResultCode.BUSY;
            default -> ResultCode.MALFORMED;
        };
    }

    private void reply(
            final CommandContext command,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final long version,
            final long rowCount) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, result, reason);
        reply.expected(expected).found(found).version(version).rows(rowCount);
        replies.send(command, reply.encodedLength());
    }

    private static boolean isOutOfRange(final long value, final long limit) {
        return value < 0 || value > limit;
    }
}
