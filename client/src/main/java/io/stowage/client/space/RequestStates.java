package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.ItemizedRequest;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationEncoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of an extent manager's requests, from sending to completion. The {@link RequestTable} stores the
 * states. Only this class changes them, except that {@link DeltaSender} adds its own messages. A HELD request waits for
 * the application to decide about its reply; a LOST one waits to be resent to a new leader.
 *
 * <pre>
 *  From             Event                                 Method           To         Listener callback
 *  (new)            the session accepts the frame         send             IN_FLIGHT
 *  IN_FLIGHT        a reply that grants nothing           onReply          ended      onRefused or onFreed
 *  IN_FLIGHT        a grant; the listener returns DEFER   onGranted        HELD       (1)
 *  IN_FLIGHT        a grant; the listener returns RETRY   onGranted        IN_FLIGHT  (1)
 *  IN_FLIGHT        a grant; any other action             onGranted        ended      (1)
 *  HELD             the application decides on a segment  commit, abandon  HELD
 *  HELD             it has decided on all segments        settle           ended
 *  IN_FLIGHT, LOST  leader change, for a reservation      onLeaderChange   LOST
 *  IN_FLIGHT        leader change, for other requests     onLeaderChange   ended      onUnknown
 *  LOST             resent to the new leader              repeat           IN_FLIGHT
 *  IN_FLIGHT, LOST  timeout                               endExpired       ended      onUnknown
 *  IN_FLIGHT, LOST  the session is lost                   onDisconnected   ended      onUnknown
 *
 *  (1) onReserved or onRepositionReserved
 * </pre>
 *
 * The listener is called only for the application's own requests. {@link DeltaSender} and the {@link RepositionQueue}
 * receive the results of theirs, and the result of a {@link RequestKind#SILENT_FREE} is not passed on. A reply in any
 * state but IN_FLIGHT is dropped; see {@link #awaits}.
 */
final class RequestStates {
    private final ExtentSettings settings;
    private final ExtentLedger ledger;
    private final CommandIdentity identity;
    private final ExtentListener listener;
    private final RequestTable requests;
    private final SpaceReport report;
    private final EmConnector connector;
    private final DeltaSender deltas;
    private final RunningRepositions running;
    private final SlotLease lease;
    private final FreeRequests frees;
    private final GrantedSpace granted;
    private final RepositionQueue queue;
    private final UnsafeBuffer repeated = new UnsafeBuffer(0, 0);
    private @Nullable FrameSink sink;

    RequestStates(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final ExtentListener listener,
            final RequestTable requests,
            final SpaceReport report,
            final EmConnector connector,
            final DeltaSender deltas,
            final RunningRepositions running,
            final SlotLease lease) {
        this.settings = settings;
        this.ledger = ledger;
        this.identity = identity;
        this.listener = listener;
        this.requests = requests;
        this.report = report;
        this.connector = connector;
        this.deltas = deltas;
        this.running = running;
        this.lease = lease;
        frees = new FreeRequests(ledger, identity, this, report);
        granted = new GrantedSpace(ledger, requests, frees, running);
        queue = new RepositionQueue(listener, this, running, requests.maxItems());
    }

    FreeRequests frees() {
        return frees;
    }

    RepositionQueue queue() {
        return queue;
    }

    /** Sets the destination of outgoing frames; null while there is no session. */
    void sink(final @Nullable FrameSink newSink) {
        sink = newSink;
    }

    // Sending
    // ----------------------------------------------------------------------------------------------------

    /**
     * Sends a request to reserve space for new extents or for copies, under the current space version. Returns its
     * correlation id, or a negative {@link OfferCode} if it was not sent.
     */
    long reserve(final RequestKind kind, final ItemizedRequest request, final long nowNs) {
        final long refusal = refusal(request.itemCount());
        if (refusal < 0) {
            return refusal;
        }
        final long correlationId = identity.nextCorrelationId();
        final long version = ledger.version();
        final int length = request.finish(identity, correlationId, version);
        final long code = send(kind, correlationId, version, request.buffer(), length, nowNs);
        if (code > 0) {
            final int slot = requests.find(correlationId);
            for (int item = 0; item < request.itemCount(); item++) {
                requests.addItem(slot, request.spaceClass(item));
            }
        }
        return code;
    }

    /**
     * Returns 0 if a request with this many items can be sent now, and otherwise the {@link OfferCode} that explains
     * why not.
     */
    long refusal(final int items) {
        if (sink == null || connector.state() != ExtentState.READY) {
            return connector.codeWhileNotReady();
        }
        if (requests.oldestLost() != RequestTable.NONE) {
            return OfferCode.BACK_PRESSURED;
        }
        if (items == 0) {
            return OfferCode.EMPTY_REQUEST;
        }
        if (items > requests.maxItems()) {
            return OfferCode.TOO_MANY_ITEMS;
        }
        return requests.isFull() ? OfferCode.TOO_MANY_IN_FLIGHT : 0;
    }

    /** Returns the session's maximum frame length in bytes, or 0 without a session. */
    int maxFrameLength() {
        final FrameSink out = sink;
        return out == null ? 0 : out.maxFrameLength();
    }

    /**
     * Sends an encoded request and tracks it until its reply or timeout. Returns its correlation id, or a negative
     * {@link OfferCode} if it was not sent.
     *
     * @param version the space version in the request; reports of higher versions wait for it to end.
     */
    long send(
            final RequestKind kind,
            final long correlationId,
            final long version,
            final DirectBuffer buffer,
            final int length,
            final long nowNs) {
        final FrameSink out = sink;
        if (out == null) {
            return connector.codeWhileNotReady();
        }
        if (length > out.maxFrameLength()) {
            return OfferCode.FRAME_TOO_LONG;
        }
        final long code = out.offer(buffer, 0, length);
        if (code < 0) {
            return code;
        }
        report.onRequestSent();
        final int slot = requests.issue(kind, correlationId, version, nowNs + settings.requestTimeoutNs());
        if (kind.isRepeatable()) {
            requests.keep(slot, buffer, length);
        }
        return correlationId;
    }

    /**
     * Resends the reservations that were lost in a leader change, under the current space version, until one cannot be
     * sent now. Returns the number sent.
     */
    int repeat(final FrameSink out, final long nowNs) {
        final long version = ledger.version();
        int sent = 0;
        for (int slot = requests.oldestLost(); slot != RequestTable.NONE; slot = requests.oldestLost()) {
            repeated.wrap(requests.frame(slot));
            repeated.putLong(versionOffset(requests.kind(slot)), version, ByteOrder.LITTLE_ENDIAN);
            if (out.offer(repeated, 0, requests.frameLength(slot)) < 0) {
                break;
            }
            report.onRequestSent();
            requests.reissue(slot, version, nowNs + settings.requestTimeoutNs(), connector.connectedPosition());
            sent++;
        }
        return sent;
    }

    private static int versionOffset(final RequestKind kind) {
        return MessageHeaderEncoder.ENCODED_LENGTH
                + (kind == RequestKind.ALLOCATION
                        ? ReserveForAllocationEncoder.versionEncodingOffset()
                        : ReserveForRepositionEncoder.versionEncodingOffset());
    }

    // Replies
    // ----------------------------------------------------------------------------------------------------

    /**
     * Returns whether the request with this correlation id is waiting for this reply; false if it has ended, was
     * already answered, or is still to be resent. {@code position}, the reply's log position, rules out a late reply to
     * an attempt from before a leader change.
     */
    boolean awaits(final long correlationId, final long position) {
        final int slot = requests.find(correlationId);
        return slot != RequestTable.NONE
                && !requests.isHeld(slot)
                && !requests.isLost(slot)
                && position >= requests.leastPosition(slot);
    }

    /**
     * Returns whether a request of the given kind is in flight and waiting for this reply. {@code position}, the
     * reply's log position, rules out a late reply from a former leader.
     */
    boolean awaits(final long correlationId, final long position, final RequestKind kind) {
        return awaits(correlationId, position) && requests.kind(requests.find(correlationId)) == kind;
    }

    /**
     * Ends a request whose reply grants nothing: a refusal, or the confirmation of a release or a report correction.
     * The result goes to the listener or the component that made the request; that of an automatic release of unused
     * space is dropped.
     */
    void onReply(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        final int slot = requests.find(correlationId);
        final RequestKind kind = requests.kind(slot);
        final long version = requests.version(slot);
        requests.end(slot);
        if (kind == RequestKind.DELTA) {
            deltas.onEnded(version, result, reason, expected, found);
        } else if (queue.owns(correlationId)) {
            queue.onEnded(correlationId);
        } else if (result == ResultCode.OK && kind == RequestKind.FREE) {
            listener.onFreed(correlationId);
        } else if (kind != RequestKind.SILENT_FREE) {
            listener.onRefused(correlationId, result, reason, expected, found);
        }
    }

    /**
     * Passes an allocation reply to the listener and applies its decision. Returns false if the listener wants the
     * reply delivered again later.
     */
    boolean onGranted(final long correlationId, final ReserveForAllocationReplyDecoder reply, final long nowNs) {
        final int slot = requests.find(correlationId);
        final ReserveAction action = listener.onReserved(correlationId, requests.version(slot), reply.sbeRewind());
        if (action == ReserveAction.RETRY) {
            return false;
        }
        granted.takeLocations(action, slot, reply.sbeRewind(), nowNs);
        holdOrEnd(action, slot);
        return true;
    }

    /**
     * Handles the reply to a request for rebuilds or moves. If the {@link RepositionQueue} sent the request, accepts
     * the destinations and passes the reply to it. Otherwise asks the listener and applies its decision. Returns false
     * if the listener wants the reply delivered again later.
     */
    boolean onGranted(final long correlationId, final ReserveForRepositionReplyDecoder reply, final long nowNs) {
        final int slot = requests.find(correlationId);
        final long version = requests.version(slot);
        lease.renew(requests.deadlineNs(slot) - settings.requestTimeoutNs());
        final boolean isQueued = queue.owns(correlationId);
        final ReserveAction action = isQueued
                ? ReserveAction.ACCEPT
                : listener instanceof ManagerListener manager
                        ? manager.onRepositionReserved(correlationId, version, reply.sbeRewind())
                        : ReserveAction.ABANDON;
        if (action == ReserveAction.RETRY) {
            return false;
        }
        granted.takeDestinations(action, slot, reply.sbeRewind(), nowNs);
        holdOrEnd(action, slot);
        if (isQueued) {
            queue.onReply(correlationId, version, reply.sbeRewind());
        }
        return true;
    }

    private void holdOrEnd(final ReserveAction action, final int slot) {
        if (action == ReserveAction.DEFER) {
            requests.hold(slot);
        } else {
            requests.end(slot);
        }
    }

    // Held replies
    // ----------------------------------------------------------------------------------------------------

    boolean commit(final long correlationId, final int spaceClass, final long segmentBytes, final int chunk) {
        final int slot = heldSlot(correlationId);
        if (slot == RequestTable.NONE) {
            return false;
        }
        final long version = requests.version(slot);
        if (requests.kind(slot) == RequestKind.REPOSITION) {
            ledger.addRx(version, chunk, spaceClass, 1, segmentBytes);
        } else {
            ledger.add(version, chunk, spaceClass, 1, segmentBytes);
        }
        return true;
    }

    boolean abandon(
            final long correlationId,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        final int slot = heldSlot(correlationId);
        if (slot == RequestTable.NONE) {
            return false;
        }
        final boolean rx = requests.kind(slot) == RequestKind.REPOSITION;
        for (int i = from; rx && i < from + count; i++) {
            running.endMatching(requests.version(slot), chunks[i], spaceClass, segmentBytes);
        }
        frees.releaseUnused(rx, requests.version(slot), spaceClass, segmentBytes, chunks, from, count, nowNs);
        return true;
    }

    boolean settle(final long correlationId) {
        final int slot = heldSlot(correlationId);
        if (slot == RequestTable.NONE) {
            return false;
        }
        requests.end(slot);
        return true;
    }

    private int heldSlot(final long correlationId) {
        final int slot = requests.find(correlationId);
        return slot != RequestTable.NONE && requests.isHeld(slot) ? slot : RequestTable.NONE;
    }

    // No reply
    // ----------------------------------------------------------------------------------------------------

    /** Ends the requests that have timed out with an unknown outcome, and returns their number. */
    int endExpired(final long nowNs) {
        int ended = 0;
        for (int slot = requests.oldestInFlight();
                slot != RequestTable.NONE && requests.isExpired(slot, nowNs);
                slot = requests.oldestInFlight()) {
            endUnknown(slot);
            ended++;
        }
        return ended;
    }

    /**
     * Ends all unanswered requests with an unknown outcome, because the session is lost. Returns whether any of them
     * was a reservation or a release, rather than a correction to a space report.
     */
    boolean onDisconnected() {
        boolean any = false;
        for (int slot = requests.oldestInFlight(); slot != RequestTable.NONE; slot = requests.oldestInFlight()) {
            any |= requests.kind(slot) != RequestKind.DELTA;
            endUnknown(slot);
        }
        return any;
    }

    /**
     * Handles a leader change. Reservations in flight wait to be resent, with a new deadline; other requests end with
     * an unknown outcome. Returns whether any reservation or release was in flight.
     */
    boolean onLeaderChange(final long nowNs) {
        final long deadlineNs = nowNs + settings.requestTimeoutNs();
        boolean any = false;
        int slot = requests.oldestInFlight();
        while (slot != RequestTable.NONE) {
            final int next = requests.nextInFlight(slot);
            any |= requests.kind(slot) != RequestKind.DELTA;
            if (requests.kind(slot).isRepeatable()) {
                loseGrants(requests.kind(slot));
                requests.lose(slot, deadlineNs);
            } else {
                endUnknown(slot);
            }
            slot = next;
        }
        return any;
    }

    private void endUnknown(final int slot) {
        final long correlationId = requests.correlationId(slot);
        final RequestKind kind = requests.kind(slot);
        final long version = requests.version(slot);
        requests.end(slot);
        loseGrants(kind);
        if (kind == RequestKind.DELTA) {
            deltas.onEnded(version, ResultCode.NULL_VAL, Reason.NONE, 0, 0);
        } else if (queue.owns(correlationId)) {
            queue.onEnded(correlationId);
        } else if (kind != RequestKind.SILENT_FREE) {
            listener.onUnknown(correlationId);
        }
    }

    /**
     * Handles a lost reply to a request of the given kind. For rebuilds or moves, schedules a cleanup, because the
     * server may hold concurrency permits for copies that will never run. Does nothing for other kinds.
     */
    private void loseGrants(final RequestKind kind) {
        if (kind == RequestKind.REPOSITION) {
            running.scheduleOrphanCleanup();
        }
    }
}
