package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.DeltaQueue.Change;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * Sends deltas: changes to already reported segments that happen between two full space reports.
 *
 * <p>A segment whose space version the ledger's base does not cover has no row on the server. Only that version's
 * changes in the ledger are adjusted, and the next report shows the result. A change to a covered segment goes to both
 * the base and the queue. The invariant is: <b>while the queue is in sync, applying the report in flight, the deltas in
 * flight and the queue to the server's rows yields the base plus its late changes.</b> The special cases are:
 *
 * <ul>
 *   <li><em>A change while a report is in flight.</em> The report's rows are frozen, so the change goes to the late
 *       changes and the queue. It is sent under the report's version once the report has been applied. If the report
 *       fails, the queue is dropped and the next report includes the late changes.
 *   <li><em>A change before a report's rows are frozen.</em> The queue is sent before the report, in the same session,
 *       so the server applies it first. The report includes the same change and replaces all rows, so the delta's
 *       outcome no longer matters.
 *   <li><em>A change while a report waits for requests to finish.</em> It is sent immediately, against the server's
 *       current report.
 *   <li><em>A delta that was refused, or whose outcome is unknown</em> (timeout or lost session). It is not resent,
 *       because it might count twice. The queue is dropped as out of sync, and deltas stop until a new full report.
 *       Until that is applied, the server overestimates the usage but never underestimates it.
 *   <li><em>A delta from a lost session that arrives late.</em> It carries the version of the report that it changes.
 *       After the next report it is refused as stale; before that, it only changes rows that the next report replaces.
 *   <li><em>The server's current report is not that of the base</em>, because it restarted with an older or empty
 *       state. This is detected when the session opens, and the queue is out of sync.
 *   <li><em>The queue overflows.</em> It is out of sync, and one report replaces thousands of deltas.
 * </ul>
 *
 * No delta is ever resent. No entry increases a chunk's total bytes, so no message does.
 */
final class DeltaSender {
    private final ExtentSettings settings;
    private final ExtentLedger ledger;
    private final RequestTable requests;
    private final CommandIdentity identity;
    private final ExtentListener listener;
    private final DeltaQueue queue;
    private final DeltaMessage message = new DeltaMessage();
    private boolean inSync;
    private boolean needsReport;

    DeltaSender(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final RequestTable requests,
            final CommandIdentity identity,
            final ExtentListener listener) {
        this.settings = settings;
        this.ledger = ledger;
        this.requests = requests;
        this.identity = identity;
        this.listener = listener;
        queue = new DeltaQueue(settings.maxQueuedDeltas());
    }

    void remove(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        ExtentLedger.requireCount(segments);
        final long bytes = segments * segmentBytes;
        if (ledger.changeHeld(version, chunk, spaceClass, -segments, -bytes, 0, 0)) {
            enqueue(Change.REMOVED, chunk, spaceClass, segments, bytes);
        }
    }

    void makeThin(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        ExtentLedger.requireCount(segments);
        if (SpaceClass.provision(spaceClass) != Provision.THICK) {
            throw new IllegalArgumentException(
                    "only THICK segments become THIN, found class " + spaceClass + ": leave thin ones as they are");
        }
        final int thin = SpaceClass.of(SpaceClass.tier(spaceClass), Provision.THIN, SpaceClass.priority(spaceClass));
        final long bytes = segments * segmentBytes;
        if (ledger.changeHeld(version, chunk, spaceClass, -segments, -bytes, 0, 0)) {
            enqueue(Change.MADE_THIN, chunk, spaceClass, segments, bytes);
        }
        ledger.changeHeld(version, chunk, thin, segments, bytes, 0, 0);
    }

    void endReposition(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segmentBytes,
            final boolean succeeded) {
        final long gained = succeeded ? 1 : 0;
        if (ledger.changeHeld(version, chunk, spaceClass, gained, gained * segmentBytes, -1, -segmentBytes)) {
            enqueue(succeeded ? Change.RX_DONE : Change.RX_GONE, chunk, spaceClass, 1, segmentBytes);
        }
    }

    /**
     * Sends queued corrections to the last space report until the channel or the in-flight limit allows no more, and
     * returns the number of messages sent. Sends nothing while a full report is in flight.
     */
    int poll(final FrameSink out, final long nowNs) {
        int sent = 0;
        while (!queue.isEmpty() && !ledger.isFrozen() && requests.deltas() < settings.maxDeltasInFlight()) {
            final long correlationId = identity.nextCorrelationId();
            final int rowLimit = DeltaMessage.rowLimit(out.maxFrameLength(), settings.maxRowsPerMessage());
            final int length = message.encode(identity, correlationId, ledger.baseVersion(), queue, rowLimit);
            if (out.offer(message.buffer(), 0, length) < 0) {
                return sent;
            }
            requests.issue(RequestKind.DELTA, correlationId, ledger.baseVersion(), nowNs + settings.requestTimeoutNs());
            queue.drop(message.entries());
            sent++;
        }
        return sent;
    }

    /**
     * Handles the result of a delta (a correction to the space report of {@code version}), which is
     * {@link ResultCode#NULL_VAL} if no reply arrived. A failure is passed to the listener, and forces a full report
     * unless a later report already covers the delta.
     */
    void onEnded(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {
        if (result != ResultCode.OK) {
            if (version == ledger.baseVersion()) {
                markOutOfSync();
            }
            listener.onDeltaFailed(result, reason, expected, found);
        }
    }

    /**
     * Clears the queued corrections and marks the queue as in sync, because a full space report that includes them is
     * about to be sent.
     */
    void onFolded() {
        queue.clear();
        inSync = true;
        needsReport = false;
    }

    /**
     * Drops the queued corrections, stops queueing new ones and requests a full space report, because the server's
     * totals may no longer match this client's.
     */
    void markOutOfSync() {
        queue.clear();
        inSync = false;
        needsReport = true;
    }

    /**
     * Forces a full report if the version of the server's current report differs from the one that this client's
     * corrections (deltas) are based on.
     */
    void onServerReportVersion(final long version) {
        if (inSync && version != ledger.baseVersion()) {
            markOutOfSync();
        }
    }

    /**
     * Returns whether corrections (deltas) are enough to keep the server's copy of the reported totals up to date. True
     * from when a full space report starts to be sent, until a failed report or delta, a queue overflow or a loss of
     * server state requires another.
     */
    boolean isInSync() {
        return inSync;
    }

    boolean needsReport() {
        return needsReport;
    }

    /** Returns whether no correction to the space report is waiting to be sent. Sent ones may still be unanswered. */
    boolean isSent() {
        return queue.isEmpty();
    }

    /**
     * Returns the number of unsent corrections to the last space report, with merged ones counted once, plus the number
     * of sent correction messages that are unanswered.
     */
    int pending() {
        return queue.size() + requests.deltas();
    }

    private void enqueue(
            final Change change, final int chunk, final int spaceClass, final long segments, final long bytes) {
        if (inSync && !queue.add(change, SpaceRows.key(chunk, spaceClass), segments, bytes)) {
            markOutOfSync();
        }
    }
}
