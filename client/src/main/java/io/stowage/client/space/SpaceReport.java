package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.ReportState;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ReportSpaceRowsEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.SpaceRowsWriter;
import org.agrona.ExpandableArrayBuffer;

/**
 * Sends full space reports, one at a time. It (1) raises the space version to {@code x}; (2) waits until all requests
 * with lower versions have ended and the queued deltas are sent; (3) merges those versions into the ledger's base and
 * sends that in fragments as report {@code x}; and (4) handles the reply.
 *
 * <p>A failed report is never resent. The retry raises the version again, so that it is above any report that may have
 * been applied.
 */
final class SpaceReport {
    private static final int ROWS_OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + ReportSpaceRowsEncoder.BLOCK_LENGTH
            + ReportSpaceRowsEncoder.RowsEncoder.sbeHeaderSize();
    private static final int ROW_LENGTH = ReportSpaceRowsEncoder.RowsEncoder.sbeBlockLength();

    /** Bounds the unanswered rows. A whole report could wait in socket buffers until it timed out, and so could each retry. */
    private static final int WINDOW_ROWS = 4_096;

    /** The slots of a ledger table that one poll merges or orders. */
    private static final int SLOTS_PER_POLL = 2_048;

    private static final int MAX_TIMEOUTS = 24;

    private final ExtentSettings settings;
    private final ExtentLedger ledger;
    private final RequestTable requests;
    private final CommandIdentity identity;
    private final ExtentListener listener;
    private final DeltaSender deltas;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(4096);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ReportSpaceBeginEncoder begin = new ReportSpaceBeginEncoder();
    private final SpaceRowsWriter rows = new SpaceRowsWriter();
    private final ReportSpaceEndEncoder end = new ReportSpaceEndEncoder();
    private final RowOrder order = new RowOrder();

    private ReportState state = ReportState.IDLE;
    private boolean wanted;
    private long version;
    private long floor;
    private long acceptedVersion;
    private long firstCorrelationId;
    private long lastCorrelationId;
    private long effects;
    private long effectsAtRaise = -1;

    /** The number of the base's slots whose rows are in {@link #order}; 0 in a small report, which needs no order. */
    private int orderedSlots;

    private int cursor;
    private int unanswered;
    private int rowCount;
    private long checksum;
    private long deadlineNs;
    private boolean isTimerStarted;
    private long dueNs;
    private long notBeforeNs;
    private long delayNs;

    SpaceReport(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final RequestTable requests,
            final CommandIdentity identity,
            final ExtentListener listener,
            final DeltaSender deltas) {
        this.deltas = deltas;
        this.settings = settings;
        this.ledger = ledger;
        this.requests = requests;
        this.identity = identity;
        this.listener = listener;
        delayNs = settings.retryDelayNs();
    }

    ReportState state() {
        return state;
    }

    boolean isWanted() {
        return wanted || deltas.needsReport();
    }

    /**
     * Schedules a report as soon as possible. A report in progress does not satisfy this, because its version may have
     * been raised before the relevant change.
     */
    void schedule() {
        wanted = true;
    }

    /**
     * Returns whether a space report from this client has been applied or is being sent, and nothing since, such as a
     * failed correction or a loss of server state, has put the server's totals in doubt.
     */
    boolean isInForce() {
        return deltas.isInSync();
    }

    /**
     * Returns the version of the last space report that this object sent and the server confirmed, or 0 if there is
     * none.
     */
    long acceptedVersion() {
        return acceptedVersion;
    }

    /**
     * Records that a request was sent, so that the next periodic report is not skipped: the server may hold a
     * reservation that only a report clears.
     */
    void onRequestSent() {
        effects++;
    }

    /** Ensures that the version of the next space report is above the given one. */
    void raiseFloor(final long newFloor) {
        floor = Math.max(floor, newFloor);
    }

    /**
     * Returns the version for the next space report: one above the current version, or above the highest value passed
     * to {@link #raiseFloor} if that is higher.
     */
    long nextVersion() {
        return Math.max(ledger.version(), floor) + 1;
    }

    void onDisconnected() {
        if (state != ReportState.IDLE) {
            thawIfFolded();
            state = ReportState.IDLE;
            wanted = true;
        }
        notBeforeNs = 0;
        isTimerStarted = false;
        delayNs = settings.retryDelayNs();
    }

    boolean owns(final long correlationId) {
        return state != ReportState.IDLE
                && firstCorrelationId != 0
                && correlationId >= firstCorrelationId
                && correlationId <= lastCorrelationId;
    }

    int poll(final FrameSink sink, final long nowNs) {
        return switch (state) {
            case IDLE -> raiseIfDue(nowNs);
            case WAITING -> foldIfEnded();
            case BEGIN -> prepareRows() ? sendBegin(sink) : 1;
            case ROWS -> sendRows(sink, nowNs);
            case END -> sendEnd(sink, nowNs);
            case AWAIT_REPLY -> failIfLate(nowNs);
        };
    }

    /**
     * Handles the reply to a report fragment. Any refusal fails the report; the acceptance of the last fragment
     * completes it.
     */
    void onReply(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final long position,
            final long nowNs) {
        unanswered--;
        if (result != ResultCode.OK) {
            fail(result, reason, expected, found, nowNs);
        } else if (state == ReportState.AWAIT_REPLY && correlationId == lastCorrelationId) {
            state = ReportState.IDLE;
            ledger.thaw();
            acceptedVersion = version;
            delayNs = settings.retryDelayNs();
            listener.onReported(version, rowCount, position);
        }
    }

    private int raiseIfDue(final long nowNs) {
        if (!isTimerStarted) {
            isTimerStarted = true;
            dueNs = nowNs + settings.reportIntervalNs();
            notBeforeNs = nowNs;
        }
        final long effectsNow = effects + ledger.changeCount();
        final boolean intervalOver = settings.reportIntervalNs() > 0 && nowNs - dueNs >= 0;
        final boolean due = isWanted() || (intervalOver && effectsNow != effectsAtRaise);
        if (!due || nowNs - notBeforeNs < 0) {
            return 0;
        }
        version = nextVersion();
        ledger.raise(version);
        wanted = false;
        effectsAtRaise = effectsNow;
        firstCorrelationId = 0;
        dueNs = nowNs + settings.reportIntervalNs();
        state = ReportState.WAITING;
        return 1 + foldIfEnded();
    }

    private int foldIfEnded() {
        if (requests.anyBelow(version) || !deltas.isSent()) {
            return 0;
        }
        ledger.beginFold(version);
        ledger.freeze();
        deltas.onFolded();
        orderedSlots = 0;
        cursor = 0;
        rowCount = 0;
        checksum = 0;
        state = ReportState.BEGIN;
        return 1;
    }

    /**
     * Merges or orders the next slice of the report's rows, and returns true once they can be sent. The base is frozen,
     * so the report holds the totals at the time of the fold however many polls this takes.
     */
    private boolean prepareRows() {
        if (!ledger.merge(SLOTS_PER_POLL)) {
            return false;
        }
        final SpaceRows base = ledger.base();
        if (base.used() <= WINDOW_ROWS || orderedSlots == base.capacity()) {
            return true;
        }
        if (orderedSlots == 0) {
            order.reset(base.capacity());
        }
        for (final int last = Math.min(base.capacity(), orderedSlots + SLOTS_PER_POLL);
                orderedSlots < last;
                orderedSlots++) {
            if (base.keyAt(orderedSlots) != 0) {
                order.add(SpaceRows.chunk(base.keyAt(orderedSlots)), orderedSlots);
            }
        }
        return false;
    }

    private int sendBegin(final FrameSink sink) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(begin, buffer, messageHeader);
        identity.writeTo(begin.header(), correlationId);
        begin.version(version);
        if (sink.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + begin.encodedLength()) < 0) {
            return 0;
        }
        firstCorrelationId = correlationId;
        lastCorrelationId = correlationId;
        unanswered = 1;
        state = ReportState.ROWS;
        return 1;
    }

    private int sendRows(final FrameSink sink, final long nowNs) {
        final SpaceRows base = ledger.base();
        final int limit =
                Math.clamp((sink.maxFrameLength() - ROWS_OVERHEAD) / ROW_LENGTH, 1, settings.maxRowsPerMessage());
        if (rowCount >= WINDOW_ROWS && unanswered * limit > WINDOW_ROWS) {
            return failIfLate(nowNs);
        }
        final long correlationId = identity.nextCorrelationId();
        identity.writeTo(rows.wrap(buffer, false, version), correlationId);
        final int last = orderedSlots > 0 ? order.size() : base.capacity();
        int next = cursor;
        int count = 0;
        long sum = 0;
        while (next < last && count < limit) {
            final int slot = orderedSlots > 0 ? order.slotAt(next) : next;
            final long key = base.keyAt(slot);
            if (key != 0 && !base.isZeroAt(slot)) {
                sum += rows.row(
                        SpaceRows.chunk(key),
                        SpaceRows.spaceClass(key),
                        base.segmentsAt(slot),
                        base.bytesAt(slot),
                        base.rxSegmentsAt(slot),
                        base.rxBytesAt(slot));
                rows.localBytes(listener.localBytes(SpaceRows.chunk(key), SpaceRows.spaceClass(key)));
                rows.prefetched(base.prefetchedSegmentsAt(slot), base.prefetchedBytesAt(slot));
                sum += ReportChecksum.ofPrefetched(
                        SpaceRows.chunk(key),
                        SpaceRows.spaceClass(key),
                        base.prefetchedSegmentsAt(slot),
                        base.prefetchedBytesAt(slot));
                count++;
            }
            next++;
        }
        if (count > 0) {
            if (sink.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + rows.encodedLength()) < 0) {
                return 0;
            }
            lastCorrelationId = correlationId;
            unanswered++;
            deadlineNs = nowNs + timeoutNs();
        }
        cursor = next;
        rowCount += count;
        checksum += sum;
        if (cursor == last) {
            state = ReportState.END;
        }
        return 1;
    }

    private int sendEnd(final FrameSink sink, final long nowNs) {
        final long correlationId = identity.nextCorrelationId();
        Blank.message(end, buffer, messageHeader);
        identity.writeTo(end.header(), correlationId);
        end.version(version).checksum(checksum).rowCount(rowCount).widths(listener.extentWidths());
        if (sink.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + end.encodedLength()) < 0) {
            return 0;
        }
        lastCorrelationId = correlationId;
        deadlineNs = nowNs + timeoutNs();
        state = ReportState.AWAIT_REPLY;
        return 1;
    }

    /** Grows with the rows sent: large reports queue behind each other, and their retries would do so forever. */
    private long timeoutNs() {
        final long unitNs = Math.min(settings.requestTimeoutNs(), Long.MAX_VALUE / MAX_TIMEOUTS);
        return unitNs * Math.clamp(rowCount / WINDOW_ROWS, 1, MAX_TIMEOUTS);
    }

    private int failIfLate(final long nowNs) {
        if (nowNs - deadlineNs < 0) {
            return 0;
        }
        fail(ResultCode.NULL_VAL, Reason.NONE, 0, 0, nowNs);
        return 1;
    }

    private void fail(
            final ResultCode result, final Reason reason, final long expected, final long found, final long nowNs) {
        thawIfFolded();
        state = ReportState.IDLE;
        wanted = true;
        notBeforeNs = nowNs + delayNs;
        delayNs = Math.min(delayNs * 2, settings.maxRetryDelayNs());
        if (result == ResultCode.STALE_VERSION) {
            raiseFloor(expected);
        }
        listener.onReportFailed(version, result, reason, expected, found);
    }

    /**
     * Cleans up after a space report failed or its outcome became unknown: unfreezes the ledger, drops the queued
     * corrections (deltas) and requests a new report. Does nothing if the ledger was not yet frozen for sending.
     */
    private void thawIfFolded() {
        if (ledger.isFrozen()) {
            ledger.thaw();
            deltas.markOutOfSync();
        }
    }
}
