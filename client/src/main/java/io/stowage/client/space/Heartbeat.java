package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.DiskFinding;
import io.stowage.client.space.internal.ReportState;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Blank;
import org.agrona.ExpandableArrayBuffer;

/**
 * Sends an extent manager's periodic heartbeats, with at most one outstanding. A heartbeat reports recovery needs and
 * slot usage; its reply carries modes, versions, quotas, balance moves and any request for a report. An unanswered
 * heartbeat is not resent, because the next one carries the same information.
 */
final class Heartbeat {
    private static final long NONE = 0;
    private static final int OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + EmHeartbeatEncoder.BLOCK_LENGTH
            + EmHeartbeatEncoder.QuotasEncoder.sbeHeaderSize()
            + EmHeartbeatEncoder.UnusableEncoder.sbeHeaderSize();
    private static final int QUOTA_LENGTH = EmHeartbeatEncoder.QuotasEncoder.sbeBlockLength();

    private final ExtentSettings settings;
    private final CommandIdentity identity;
    private final SpaceReport report;
    private final ChangeNotifier notifier;
    private final CommandQuotas quotas;
    private final RunningRepositions running;
    private final RepositionQueue repositions;
    private final SlotLease lease;
    private final MoveQuotas moves;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(128);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EmHeartbeatEncoder heartbeat = new EmHeartbeatEncoder();
    private boolean needsRecover;
    private long recoverChanges;
    private boolean reportsSpread;
    private DiskFinding stale = DiskFinding.NONE;
    private DiskFinding gone = DiskFinding.NONE;
    private DiskFinding unknown = DiskFinding.NONE;
    private DiskFinding failing = DiskFinding.NONE;
    private ApplicationCall failingCall = ApplicationCall.NONE;
    private long failingCallSubject;
    private PolicyObstacle policyObstacle = PolicyObstacle.NONE;
    private int policyExtents;
    private long topologyVersion;
    private long awaitedCorrelationId = NONE;
    private long sentNs;
    private long deadlineNs;
    private boolean isScheduled;
    private long dueNs;

    Heartbeat(
            final ExtentSettings settings,
            final CommandIdentity identity,
            final SpaceReport report,
            final ChangeNotifier notifier,
            final CommandQuotas quotas,
            final RunningRepositions running,
            final RepositionQueue repositions,
            final SlotLease lease,
            final MoveQuotas moves) {
        this.settings = settings;
        this.identity = identity;
        this.report = report;
        this.notifier = notifier;
        this.quotas = quotas;
        this.running = running;
        this.repositions = repositions;
        this.lease = lease;
        this.moves = moves;
    }

    /** Sets whether any extent is missing a segment. A change makes the next heartbeat due immediately. */
    void needsRecover(final boolean needed) {
        if (needsRecover != needed) {
            needsRecover = needed;
            recoverChanges++;
            isScheduled = false;
        }
    }

    boolean needsRecover() {
        return needsRecover;
    }

    long recoverChanges() {
        return recoverChanges;
    }

    /** Makes the next heartbeat due immediately. */
    void request() {
        isScheduled = false;
    }

    void reportsSpread() {
        reportsSpread = true;
    }

    void diskFindings(
            final DiskFinding newStale,
            final DiskFinding newGone,
            final DiskFinding newUnknown,
            final DiskFinding newFailing) {
        stale = newStale;
        gone = newGone;
        unknown = newUnknown;
        failing = newFailing;
    }

    void failingCall(final ApplicationCall call, final long subject) {
        failingCall = call;
        failingCallSubject = subject;
    }

    void policyObstacle(final PolicyObstacle obstacle, final int extents) {
        policyObstacle = obstacle;
        policyExtents = extents;
    }

    void topologyVersion(final long version) {
        topologyVersion = version;
    }

    /** Discards the outstanding heartbeat, and makes one due as soon as the next session is ready. */
    void onDisconnected() {
        awaitedCorrelationId = NONE;
        isScheduled = false;
    }

    int poll(final FrameSink out, final long nowNs) {
        final boolean isAwaiting = awaitedCorrelationId != NONE && nowNs - deadlineNs < 0;
        final boolean isDue =
                settings.heartbeatIntervalNs() != 0 && (!isScheduled || quotas.isUrgent() || nowNs - dueNs >= 0);
        final boolean keepsSlots =
                lease.needsRenewal(nowNs) && (!isScheduled || nowNs - sentNs >= lease.renewalIntervalNs());
        if (isAwaiting || !(isDue || keepsSlots)) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        Blank.message(heartbeat, buffer, messageHeader);
        identity.writeTo(heartbeat.header(), correlationId);
        final boolean isAnyMissing = needsRecover || repositions.isAnyMissing();
        heartbeat.topologyVersion(topologyVersion).needsRecover(isAnyMissing ? BooleanType.TRUE : BooleanType.FALSE);
        heartbeat.takesMoves(moves.takesMoves() ? BooleanType.TRUE : BooleanType.FALSE);
        heartbeat.reportsSpread(reportsSpread ? BooleanType.TRUE : BooleanType.FALSE);
        repositions.encode(heartbeat);
        heartbeat
                .staleSegments(stale.segments())
                .staleChunk(stale.chunk())
                .goneSegments(gone.segments())
                .goneChunk(gone.chunk())
                .unknownSegments(unknown.segments())
                .unknownChunk(unknown.chunk())
                .failingSegments(failing.segments())
                .failingChunk(failing.chunk())
                .failingCall(failingCall)
                .failingCallSubject(failingCallSubject)
                .policyObstacle(policyObstacle)
                .policyExtents(policyExtents);
        quotas.encode(heartbeat, (out.maxFrameLength() - OVERHEAD) / QUOTA_LENGTH);
        heartbeat.unusableCount(0);
        if (out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + heartbeat.encodedLength()) < 0) {
            return 0;
        }
        quotas.onSent();
        running.onHeartbeatSent();
        awaitedCorrelationId = correlationId;
        deadlineNs = nowNs + settings.requestTimeoutNs();
        sentNs = nowNs;
        isScheduled = true;
        dueNs = nowNs + settings.heartbeatIntervalNs();
        return 1;
    }

    boolean awaits(final long correlationId) {
        return awaitedCorrelationId != NONE && awaitedCorrelationId == correlationId;
    }

    void onReply(final EmHeartbeatReplyDecoder reply) {
        awaitedCorrelationId = NONE;
        if (reply.header().result() != ResultCode.OK) {
            return;
        }
        notifier.topology(reply.topologyVersion(), reply.nodeMapVersion());
        notifier.modes(reply.migrate(), reply.drain(), reply.elevate() == BooleanType.TRUE);
        notifier.performanceLoad(reply.performanceLoadPpm());
        notifier.chunkCapabilities(reply.enabledChunkCapabilities());
        // A report in progress may already satisfy the request; if not, the next reply repeats it.
        if (reply.reportWanted() == BooleanType.TRUE && report.state() == ReportState.IDLE) {
            report.schedule();
        }
        lease.onReply(sentNs, reply.sessionTimeoutMs(), reply.expiredReposition());
        running.onHeartbeatReply(reply.repositions());
        quotas.onAcknowledged();
        for (final EmHeartbeatReplyDecoder.QuotasDecoder each = reply.quotas(); each.hasNext(); ) {
            final long grantNumber = each.next().grant();
            quotas.onAllowed(each.kind(), (int) each.chunk(), grantNumber, each.allowed());
        }
        moves.onReply(reply);
    }

    void onRefused() {
        awaitedCorrelationId = NONE;
    }
}
