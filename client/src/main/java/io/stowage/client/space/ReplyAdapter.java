package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CapabilityEnabledDecoder;
import io.stowage.codecs.ChunkCapabilitiesEnabledDecoder;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.LeaseOwnerHintDecoder;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.ModeChangedDecoder;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.PrefetchReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReportSpaceReplyDecoder;
import io.stowage.codecs.ReportWantedDecoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SafetyChangedDecoder;
import io.stowage.codecs.SlotsFreedDecoder;
import io.stowage.codecs.TopologyChangedDecoder;
import org.agrona.DirectBuffer;

/**
 * Decodes the server's frames and dispatches them to the parts of the extent protocol. It also handles results that
 * affect more than their own request, such as fencing or a stale version.
 */
final class ReplyAdapter {
    private final CommandIdentity identity;
    private final ExtentListener listener;
    private final EmConnector connector;
    private final Heartbeat heartbeat;
    private final ChangeNotifier notifier;
    private final SpaceReport report;
    private final RequestStates requests;
    private final RunningRepositions running;
    private final CommandQuotas quotas;
    private final SpreadReporting spread;
    private final PoolModeListing poolModes;
    private final KeeperExchange keeper;
    private final FrameReader reader = new FrameReader();
    private final CommandReplyDecoder commandReply = new CommandReplyDecoder();
    private final ConnectEmReplyDecoder connectReply = new ConnectEmReplyDecoder();
    private final ReservationsReplyDecoder reservationsReply = new ReservationsReplyDecoder();
    private final ReserveForAllocationReplyDecoder allocationReply = new ReserveForAllocationReplyDecoder();
    private final ReserveForRepositionReplyDecoder repositionReply = new ReserveForRepositionReplyDecoder();
    private final ReportSpaceReplyDecoder reportReply = new ReportSpaceReplyDecoder();
    private final EmHeartbeatReplyDecoder heartbeatReply = new EmHeartbeatReplyDecoder();
    private final ReportWantedDecoder reportWanted = new ReportWantedDecoder();
    private final ModeChangedDecoder modeChanged = new ModeChangedDecoder();
    private final LeaseOwnerReplyDecoder leaseOwners = new LeaseOwnerReplyDecoder();
    private final LeaseOwnerHintDecoder leaseHint = new LeaseOwnerHintDecoder();
    private final CapabilityEnabledDecoder capabilityEnabled = new CapabilityEnabledDecoder();
    private final ChunkCapabilitiesEnabledDecoder chunkCapabilities = new ChunkCapabilitiesEnabledDecoder();
    private final SlotsFreedDecoder slotsFreed = new SlotsFreedDecoder();
    private final TopologyChangedDecoder topologyChanged = new TopologyChangedDecoder();
    private final ChunkStateChangedDecoder chunkChanged = new ChunkStateChangedDecoder();
    private final SafetyChangedDecoder safetyChanged = new SafetyChangedDecoder();
    private final PoolsReplyDecoder pools = new PoolsReplyDecoder();
    private final PrefetchReplyDecoder prefetch = new PrefetchReplyDecoder();
    private final PlacementCheckReplyDecoder checked = new PlacementCheckReplyDecoder();
    private long unmatched;

    ReplyAdapter(
            final CommandIdentity identity,
            final ExtentListener listener,
            final EmConnector connector,
            final Heartbeat heartbeat,
            final ChangeNotifier notifier,
            final SpaceReport report,
            final RequestStates requests,
            final RunningRepositions running,
            final CommandQuotas quotas,
            final SpreadReporting spread,
            final PoolModeListing poolModes,
            final KeeperExchange keeper) {
        this.keeper = keeper;
        this.spread = spread;
        this.poolModes = poolModes;
        this.identity = identity;
        this.listener = listener;
        this.connector = connector;
        this.heartbeat = heartbeat;
        this.notifier = notifier;
        this.report = report;
        this.requests = requests;
        this.running = running;
        this.quotas = quotas;
    }

    /**
     * Returns the total number of late or duplicate replies, which were dropped because no request was waiting for
     * them.
     */
    long unmatched() {
        return unmatched;
    }

    /** Handles a frame. Returns false if it must be delivered again later. */
    boolean onFrame(final DirectBuffer frame, final int offset, final int length, final long nowNs) {
        if (!reader.wrap(frame, offset, length)) {
            return true;
        }
        switch (reader.templateId()) {
            case ReserveForAllocationReplyDecoder.TEMPLATE_ID:
                allocationReply.wrapAndApplyHeader(frame, offset, reader.header());
                return onReservationReply(
                        RequestKind.ALLOCATION,
                        allocationReply.header(),
                        allocationReply.expected(),
                        allocationReply.found(),
                        nowNs);
            case ReserveForRepositionReplyDecoder.TEMPLATE_ID:
                repositionReply.wrapAndApplyHeader(frame, offset, reader.header());
                return onReservationReply(
                        RequestKind.REPOSITION,
                        repositionReply.header(),
                        repositionReply.expected(),
                        repositionReply.found(),
                        nowNs);
            case CommandReplyDecoder.TEMPLATE_ID:
                commandReply.wrapAndApplyHeader(frame, offset, reader.header());
                onReply(commandReply.header(), commandReply.expected(), commandReply.found(), nowNs);
                return true;
            case ReportSpaceReplyDecoder.TEMPLATE_ID:
                reportReply.wrapAndApplyHeader(frame, offset, reader.header());
                onReply(reportReply.header(), reportReply.expected(), reportReply.found(), nowNs);
                return true;
            case ConnectEmReplyDecoder.TEMPLATE_ID:
                connectReply.wrapAndApplyHeader(frame, offset, reader.header());
                if (isAwaitedIn(ExtentState.AWAIT_CONNECT, connectReply.header())) {
                    keeper.onConnectReply(connectReply);
                    connector.onConnectReply(connectReply, nowNs);
                }
                return true;
            case ReservationsReplyDecoder.TEMPLATE_ID:
                reservationsReply.wrapAndApplyHeader(frame, offset, reader.header());
                if (isAwaitedIn(ExtentState.AWAIT_VERSIONS, reservationsReply.header())) {
                    connector.onVersionsReply(reservationsReply);
                }
                return true;
            case EmHeartbeatReplyDecoder.TEMPLATE_ID:
                onHeartbeatReply(heartbeatReply.wrapAndApplyHeader(frame, offset, reader.header()));
                return true;
            case LeaseOwnerReplyDecoder.TEMPLATE_ID:
                leaseOwners.wrapAndApplyHeader(frame, offset, reader.header());
                listener.onLeaseOwners(leaseOwners.header().correlationId(), leaseOwners.ranked());
                return true;
            case PrefetchReplyDecoder.TEMPLATE_ID:
                prefetch.wrapAndApplyHeader(frame, offset, reader.header());
                if (listener instanceof ManagerListener manager) {
                    manager.onPrefetchAllowance(
                            prefetch.header().correlationId(), prefetch.extents(), prefetch.fingerprint());
                }
                return true;
            case PlacementCheckReplyDecoder.TEMPLATE_ID:
                checked.wrapAndApplyHeader(frame, offset, reader.header());
                if (listener instanceof ManagerListener manager) {
                    manager.onPlacementsChecked(checked.header().correlationId(), checked.rejected());
                }
                return true;
            default:
                onEvent(frame, offset, length);
                return true;
        }
    }

    private void onEvent(final DirectBuffer frame, final int offset, final int length) {
        switch (reader.templateId()) {
            case ReportWantedDecoder.TEMPLATE_ID -> {
                reportWanted.wrapAndApplyHeader(frame, offset, reader.header());
                if (reportWanted.em() == identity.sender()) {
                    report.schedule();
                }
            }
            case ModeChangedDecoder.TEMPLATE_ID -> {
                modeChanged.wrapAndApplyHeader(frame, offset, reader.header());
                poolModes.onVersion(modeChanged.modesVersion());
                notifier.modes(modeChanged.migrate(), modeChanged.drain(), modeChanged.elevate() == BooleanType.TRUE);
                notifier.performanceLoad(modeChanged.performanceLoadPpm());
                listener.onModeCause(modeChanged.capacityLoadPpm(), modeChanged.performanceLoadPpm());
            }
            case TopologyChangedDecoder.TEMPLATE_ID -> {
                topologyChanged.wrapAndApplyHeader(frame, offset, reader.header());
                notifier.topology(topologyChanged.topologyVersion(), topologyChanged.nodeMapVersion());
            }
            case LeaseOwnerHintDecoder.TEMPLATE_ID -> {
                leaseHint.wrapAndApplyHeader(frame, offset, reader.header());
                listener.onLeaseHint((int) leaseHint.chunk(), leaseHint.preferred() == leaseHint.chunk());
                listener.onEvent(reader.templateId(), frame, offset, length);
            }
            case CapabilityEnabledDecoder.TEMPLATE_ID -> {
                capabilityEnabled.wrapAndApplyHeader(frame, offset, reader.header());
                notifier.capabilities(capabilityEnabled.capabilities());
                listener.onEvent(reader.templateId(), frame, offset, length);
            }
            case ChunkCapabilitiesEnabledDecoder.TEMPLATE_ID -> {
                chunkCapabilities.wrapAndApplyHeader(frame, offset, reader.header());
                notifier.chunkCapabilities(chunkCapabilities.capabilities());
                listener.onEvent(reader.templateId(), frame, offset, length);
            }
            case SlotsFreedDecoder.TEMPLATE_ID -> {
                slotsFreed.wrapAndApplyHeader(frame, offset, reader.header());
                onSlotsFreed();
                listener.onEvent(reader.templateId(), frame, offset, length);
            }
            case ChunkStateChangedDecoder.TEMPLATE_ID -> {
                chunkChanged.wrapAndApplyHeader(frame, offset, reader.header());
                requests.queue().onChunkChanged((int) chunkChanged.chunk());
                spread.listing().onStateChanged(chunkChanged);
                listener.onEvent(reader.templateId(), frame, offset, length);
            }
            case SafetyChangedDecoder.TEMPLATE_ID ->
                spread.listing()
                        .onSafetyVersion(safetyChanged
                                .wrapAndApplyHeader(frame, offset, reader.header())
                                .safetyVersion());
            case PoolsReplyDecoder.TEMPLATE_ID ->
                poolModes.onReply(pools.wrapAndApplyHeader(frame, offset, reader.header()));
            case ChunksReplyDecoder.TEMPLATE_ID -> {
                if (!spread.listing().onReply(frame, offset, reader.header())) {
                    listener.onEvent(reader.templateId(), frame, offset, length);
                }
            }
            default -> listener.onEvent(reader.templateId(), frame, offset, length);
        }
    }

    /**
     * Passes the server's announcement of free slots (concurrency permits) to the queue of rebuilds and moves, or to
     * the quotas for moves between tiers.
     */
    private void onSlotsFreed() {
        final int chunk = (int) slotsFreed.chunk();
        switch (slotsFreed.kind()) {
            case RECOVER, MIGRATE -> requests.queue().onSlotsFreed(chunk, slotsFreed.allowed());
            case SINK, ELEVATE -> quotas.onAllowed(slotsFreed.kind(), chunk, slotsFreed.grant(), slotsFreed.allowed());
            default -> {}
        }
    }

    private void onHeartbeatReply(final EmHeartbeatReplyDecoder reply) {
        if (heartbeat.awaits(reply.header().correlationId())) {
            spread.listing().onSafetyVersion(reply.safetyVersion());
            poolModes.onVersion(reply.modesVersion());
            keeper.onHeartbeatReply(reply);
            heartbeat.onReply(reply);
        } else {
            unmatched++;
        }
    }

    private boolean isAwaitedIn(final ExtentState awaiting, final ReplyHeaderDecoder header) {
        final boolean awaited = connector.state() == awaiting && connector.awaits(header.correlationId());
        if (!awaited) {
            unmatched++;
        }
        return awaited;
    }

    /**
     * Handles a reservation reply, which the decoder for {@code kind} must already wrap. Returns false if the listener
     * wants it delivered again later.
     */
    private boolean onReservationReply(
            final RequestKind kind,
            final ReplyHeaderDecoder header,
            final long expected,
            final long found,
            final long nowNs) {
        final long correlationId = header.correlationId();
        if (!requests.awaits(correlationId, header.position(), kind)) {
            unmatched++;
            return true;
        }
        final ResultCode result = header.result();
        final Reason reason = header.reason();
        final boolean isAllocation = kind == RequestKind.ALLOCATION;
        final int items = isAllocation
                ? allocationReply.items().count()
                : repositionReply.items().count();
        boolean isTaken = true;
        if (items == 0) {
            requests.onReply(correlationId, result, reason, expected, found);
        } else if (isAllocation) {
            isTaken = requests.onGranted(correlationId, allocationReply, nowNs);
        } else {
            isTaken = requests.onGranted(correlationId, repositionReply, nowNs);
        }
        if (isTaken) {
            onResult(result, reason, expected, found);
        }
        return isTaken;
    }

    private void onReply(final ReplyHeaderDecoder header, final long expected, final long found, final long nowNs) {
        final long correlationId = header.correlationId();
        final ResultCode result = header.result();
        final Reason reason = header.reason();
        if (connector.awaits(correlationId)) {
            connector.onRefused(result, reason, expected, found, nowNs);
            return;
        }
        if (heartbeat.awaits(correlationId)) {
            heartbeat.onRefused();
        } else if (keeper.awaits(correlationId)) {
            keeper.onReply(correlationId, result, reason);
        } else if (running.awaits(correlationId)) {
            running.onReply();
        } else if (requests.awaits(correlationId, header.position())) {
            requests.onReply(correlationId, result, reason, expected, found);
        } else if (spread.awaits(correlationId)) {
            // Check this before the space report, which claims every correlation id between its first and last
            // fragment.
            spread.onReply(result);
        } else if (report.owns(correlationId)) {
            report.onReply(correlationId, result, reason, expected, found, header.position(), nowNs);
        } else {
            unmatched++;
            return;
        }
        onResult(result, reason, expected, found);
    }

    /**
     * Reacts to result codes that affect more than their own request. Schedules a space report if the server needs one,
     * registers again after {@code UNKNOWN_EM}, and stops the client after {@code FENCED} or {@code WRONG_CLUSTER}.
     * Ignores all others.
     */
    private void onResult(final ResultCode result, final Reason reason, final long expected, final long found) {
        switch (result) {
            case STALE_VERSION -> {
                if (reason == Reason.VERSION_BELOW_REPORT) {
                    report.raiseFloor(expected);
                }
                report.schedule();
            }
            case LEDGER_MISMATCH -> report.schedule();
            case NOT_READY -> {
                // The reply does not identify whose report is missing. Sending ours helps only if the server has no
                // current one from us.
                if (!report.isInForce()) {
                    report.schedule();
                }
            }
            case BUSY -> {
                if (reason == Reason.VERSIONS_IN_FLIGHT) {
                    report.schedule();
                }
            }
            case UNKNOWN_EM -> connector.onForgotten();
            case FENCED, WRONG_CLUSTER -> connector.stop(result, reason, expected, found);
            default -> {}
        }
    }
}
