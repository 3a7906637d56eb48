package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.space.internal.KeeperChannel.Claim;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.client.space.internal.Safeguards;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Blank;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Registers an extent manager with the server in each session, and chooses its first space version (the counter that
 * ties reservations to space reports). That version is above both the last report and every reservation left by an
 * earlier incarnation.
 */
final class EmConnector {
    private static final long NONE = 0;

    private final ExtentSettings settings;
    private final ExtentLedger ledger;
    private final CommandIdentity identity;
    private final ExtentListener listener;
    private final SpaceReport report;
    private final DeltaSender deltas;
    private final ChangeNotifier notifier;
    private final RunningRepositions running;
    private final CommandQuotas quotas;
    private final SlotLease lease;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(128);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ConnectEmEncoder connectEm = new ConnectEmEncoder();
    private final ReservationsQueryEncoder reservationsQuery = new ReservationsQueryEncoder();

    private ExtentState state = ExtentState.DISCONNECTED;
    private long awaitedCorrelationId = NONE;
    private long deadlineNs;
    private boolean delayed;
    private long notBeforeNs;
    private long delayNs;
    private boolean wasConnected;
    private boolean raiseBeforeNext;
    private long lastReportedVersion;
    private long connectedPosition;
    private long extentBytes;
    private long thinBlockBytes;
    private @Nullable Refusal refusal;
    private Claim table = Claim.NONE;
    private Safeguards safeguards = Safeguards.NOT_STATED;

    EmConnector(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final ExtentListener listener,
            final SpaceReport report,
            final DeltaSender deltas,
            final ChangeNotifier notifier,
            final RunningRepositions running,
            final CommandQuotas quotas,
            final SlotLease lease) {
        this.deltas = deltas;
        this.notifier = notifier;
        this.running = running;
        this.quotas = quotas;
        this.lease = lease;
        this.settings = settings;
        this.ledger = ledger;
        this.identity = identity;
        this.listener = listener;
        this.report = report;
        delayNs = settings.retryDelayNs();
    }

    ExtentState state() {
        return state;
    }

    /**
     * Returns the server's log position in the reply to the last successful {@code ConnectEm}, or 0 before the first.
     * Replies to later requests have a higher position.
     */
    long connectedPosition() {
        return connectedPosition;
    }

    long extentBytes() {
        return extentBytes;
    }

    long thinBlockBytes() {
        return thinBlockBytes;
    }

    /**
     * Returns the {@link OfferCode} that rejects a request while the client is not ready: STOPPED after a permanent
     * refusal, NOT_CONNECTED without a session, and otherwise NOT_READY.
     */
    long codeWhileNotReady() {
        return switch (state) {
            case DISCONNECTED -> OfferCode.NOT_CONNECTED;
            case STOPPED -> OfferCode.STOPPED;
            default -> OfferCode.NOT_READY;
        };
    }

    void present(final Claim claim) {
        table = claim;
    }

    void safeguards(final Safeguards stated) {
        safeguards = stated;
    }

    void onConnected() {
        if (state != ExtentState.STOPPED) {
            state = ExtentState.CONNECT;
        }
    }

    void onDisconnected(final boolean hadRequestsInFlight) {
        raiseBeforeNext |= hadRequestsInFlight;
        awaitedCorrelationId = NONE;
        delayed = false;
        if (state != ExtentState.STOPPED) {
            state = ExtentState.DISCONNECTED;
        }
    }

    /**
     * Registers again, because the server no longer knows this extent manager or its reservations. New requests use a
     * new space version, so that releasing an old reservation cannot reduce a new one. Does nothing unless the state is
     * READY.
     */
    void onForgotten() {
        if (state == ExtentState.READY) {
            state = ExtentState.CONNECT;
            deltas.markOutOfSync();
            notifyReservationsLost();
            raiseBeforeNext = true;
            report.schedule();
        }
    }

    /**
     * Returns the server's latest refusal of this extent manager: a refused session or registration, or a later reply
     * that stopped the client, such as {@code FENCED}. Returns null if there was none, or a registration has succeeded
     * since.
     */
    @Nullable
    Refusal refusal() {
        return refusal;
    }

    void stop(final ResultCode result, final Reason reason, final long expected, final long found) {
        refusal = new Refusal(result, reason, expected, found, true);
        if (state != ExtentState.STOPPED) {
            state = ExtentState.STOPPED;
            listener.onStopped(result, reason, expected, found);
        }
    }

    int poll(final FrameSink out, final long nowNs) {
        return switch (state) {
            case DISCONNECTED, READY, STOPPED -> 0;
            case CONNECT -> sendConnect(out, nowNs);
            case AWAIT_CONNECT -> retryIfLate(ExtentState.CONNECT, nowNs);
            case QUERY_VERSIONS -> sendVersionsQuery(out, nowNs);
            case AWAIT_VERSIONS -> retryIfLate(ExtentState.QUERY_VERSIONS, nowNs);
        };
    }

    boolean awaits(final long correlationId) {
        return correlationId == awaitedCorrelationId
                && (state == ExtentState.AWAIT_CONNECT || state == ExtentState.AWAIT_VERSIONS);
    }

    void onConnectReply(final ConnectEmReplyDecoder reply, final long nowNs) {
        final ReplyHeaderDecoder header = reply.header();
        if (header.result() != ResultCode.OK) {
            onRefused(header.result(), header.reason(), reply.expected(), reply.found(), nowNs);
            return;
        }
        wasConnected = true;
        connectedPosition = header.position();
        lastReportedVersion = reply.lastVersion();
        extentBytes = reply.extentBytes();
        thinBlockBytes = reply.thinBlockBytes();
        notifier.topology(reply.topologyVersion(), reply.nodeMapVersion());
        notifier.capabilities(reply.enabledCapabilities());
        notifier.chunkCapabilities(reply.enabledChunkCapabilities());
        if (reply.reportWanted() == BooleanType.TRUE) {
            report.schedule();
        }
        running.onConnected(reply.repositions());
        quotas.onConnected();
        lease.onReply(deadlineNs - settings.requestTimeoutNs(), reply.sessionTimeoutMs(), reply.expiredReposition());
        deltas.onServerReportVersion(lastReportedVersion);
        // The server restarted with an older state, so granted reservations may be gone. Raise the version, so that
        // releasing them cannot reduce new reservations.
        raiseBeforeNext |= lastReportedVersion < report.acceptedVersion();
        delayNs = settings.retryDelayNs();
        if (ledger.isStarted()) {
            if (reply.reportWanted() == BooleanType.TRUE || lastReportedVersion < report.acceptedVersion()) {
                notifyReservationsLost();
            }
            becomeReady(lastReportedVersion);
        } else {
            state = ExtentState.QUERY_VERSIONS;
        }
    }

    void onVersionsReply(final ReservationsReplyDecoder reply) {
        long highest = lastReportedVersion;
        for (final ReservationsReplyDecoder.RowsDecoder rows = reply.rows(); rows.hasNext(); ) {
            highest = Math.max(highest, rows.next().version());
        }
        becomeReady(highest);
    }

    /**
     * Handles the refusal of the outstanding {@code ConnectEm} or reservations query. A permanent refusal stops the
     * client, and others are retried after a backoff, with two exceptions. An incarnation that is too old at first
     * contact is raised and tried again; a server that cannot list reservations is used without that list.
     */
    void onRefused(
            final ResultCode result, final Reason reason, final long expected, final long found, final long nowNs) {
        if (reason == Reason.INCARNATION_TOO_OLD && !wasConnected) {
            // An extent manager that has just started is the newest instance, even if its incarnation came from a clock
            // that went backwards.
            identity.incarnation(expected + 1);
            state = ExtentState.CONNECT;
        } else if (isFinal(result)) {
            stop(result, reason, expected, found);
        } else if (state == ExtentState.AWAIT_VERSIONS && reason == Reason.NOT_AVAILABLE) {
            // This server cannot list reservations. Later reports will clear the old ones.
            becomeReady(lastReportedVersion);
        } else {
            refusal = new Refusal(result, reason, expected, found, false);
            delay(nowNs);
            state = ExtentState.CONNECT;
        }
    }

    private int sendConnect(final FrameSink out, final long nowNs) {
        if (isDelayed(nowNs)) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(connectEm, buffer, messageHeader);
        identity.writeTo(connectEm.header(), correlationId);
        connectEm
                .capabilities(settings.capabilities())
                .reconnects(wasConnected ? BooleanType.TRUE : BooleanType.FALSE)
                .tableIdentity(safeguards.tableIdentity())
                .fencing(safeguards.fencing())
                .acceptedVersion(report.acceptedVersion())
                .tableState(table.state())
                .tableSender(Integer.toUnsignedLong(table.sender()))
                .tableId(table.id())
                .tableVersion(table.version());
        return send(out, connectEm.encodedLength(), correlationId, ExtentState.AWAIT_CONNECT, nowNs);
    }

    private int sendVersionsQuery(final FrameSink out, final long nowNs) {
        if (isDelayed(nowNs)) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(reservationsQuery, buffer, messageHeader);
        identity.writeTo(reservationsQuery.header(), correlationId);
        reservationsQuery.em(identity.sender());
        return send(out, reservationsQuery.encodedLength(), correlationId, ExtentState.AWAIT_VERSIONS, nowNs);
    }

    private int send(
            final FrameSink out,
            final int bodyLength,
            final long correlationId,
            final ExtentState next,
            final long nowNs) {
        if (out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength) < 0) {
            return 0;
        }
        awaitedCorrelationId = correlationId;
        deadlineNs = nowNs + settings.requestTimeoutNs();
        state = next;
        return 1;
    }

    private int retryIfLate(final ExtentState retryState, final long nowNs) {
        if (nowNs - deadlineNs < 0) {
            return 0;
        }
        delay(nowNs);
        state = retryState;
        return 1;
    }

    /**
     * Enters state READY and notifies the listener. If necessary, first moves the space version (the counter that ties
     * reservations to space reports) above {@code usedVersion}, and schedules a report.
     *
     * @param usedVersion the highest version that was reported, or used before this extent manager restarted.
     */
    private void becomeReady(final long usedVersion) {
        state = ExtentState.READY;
        refusal = null;
        awaitedCorrelationId = NONE;
        if (!ledger.isStarted()) {
            ledger.start(usedVersion + 1);
            report.schedule();
        } else if (raiseBeforeNext || usedVersion > ledger.version()) {
            report.raiseFloor(usedVersion);
            ledger.raise(report.nextVersion());
            report.schedule();
        }
        raiseBeforeNext = false;
        listener.onReady(ledger.version());
    }

    private boolean isDelayed(final long nowNs) {
        return delayed && nowNs - notBeforeNs < 0;
    }

    private void delay(final long nowNs) {
        delayed = true;
        notBeforeNs = nowNs + delayNs;
        delayNs = Math.min(delayNs * 2, settings.maxRetryDelayNs());
    }

    private static boolean isFinal(final ResultCode result) {
        return result == ResultCode.FENCED
                || result == ResultCode.WRONG_CLUSTER
                || result == ResultCode.NOT_AUTHORISED
                || result == ResultCode.MALFORMED;
    }

    private void notifyReservationsLost() {
        if (listener instanceof ManagerListener manager) {
            manager.onReservationsLost();
        }
    }
}
