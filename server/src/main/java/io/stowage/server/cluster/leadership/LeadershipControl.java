package io.stowage.server.cluster.leadership;

import io.stowage.codecs.MemberAction;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.Engine;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service's side of a {@link LeadershipTransfer}: requests a transfer on an operator's command or when this member's node
 * enters maintenance, and replies to the operator. All members see the command in the log, but only the leader acts. It
 * changes no state and is not journaled. Confined to the service thread.
 */
public final class LeadershipControl {
    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(MemberControlDecoder.class);

    private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipControl.class);
    private static final long NO_SESSION = -1;

    private final int memberId;
    private final LeadershipTransfer transfer;
    private final MaintenanceWatch maintenance;
    private final Engine engine;
    private final ClusterSessions sessions;
    private final ClusterReplies replies;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemberControlDecoder control = new MemberControlDecoder();
    /**
     * Tests whether a scheduled leadership transfer is still needed. Cached to avoid an allocation in each duty cycle.
     */
    private final BooleanSupplier stillWanted = this::isStillWanted;

    private long requestSessionId = NO_SESSION;
    private long requestCorrelationId;

    public LeadershipControl(
            final int memberId,
            final LeadershipTransfer transfer,
            final MaintenanceWatch maintenance,
            final Engine engine,
            final ClusterSessions sessions,
            final ClusterReplies replies) {
        this.memberId = memberId;
        this.transfer = transfer;
        this.maintenance = maintenance;
        this.engine = engine;
        this.sessions = sessions;
        this.replies = replies;
        // A member that rejoins has a new service, so cancel any request of the previous one.
        transfer.withdraw();
    }

    /**
     * Requests a leadership transfer on an operator's command, or refuses the command if it is malformed, names another
     * member, or a transfer is in progress. Followers ignore it.
     */
    public void onCommand(final ClusterSession session, final DirectBuffer buffer, final int offset) {
        if (!replies.isLeading()) {
            return;
        }
        final long position = engine.position();
        header.wrap(buffer, offset);
        control.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final long correlationId = control.header().correlationId();
        if (header.blockLength() < MIN_BLOCK_LENGTH) {
            replies.refuse(
                    session,
                    correlationId,
                    position,
                    ResultCode.MALFORMED,
                    Reason.TRUNCATED,
                    MIN_BLOCK_LENGTH,
                    header.blockLength());
        } else if (control.action() != MemberAction.HAND_OVER) {
            replies.refuse(
                    session,
                    correlationId,
                    position,
                    ResultCode.MALFORMED,
                    Reason.BAD_ENUM,
                    MemberAction.HAND_OVER.value(),
                    control.actionRaw());
        } else if (control.member() != memberId) {
            replies.refuse(
                    session,
                    correlationId,
                    position,
                    ResultCode.CONFLICT,
                    Reason.NOT_LEADING,
                    memberId,
                    control.member());
        } else if (transfer.request()) {
            requestSessionId = session.id();
            requestCorrelationId = correlationId;
        } else {
            replies.refuse(session, correlationId, position, ResultCode.BUSY, Reason.NONE, 0, 0);
        }
    }

    /** Schedules a transfer if the entry just applied put the leader's node into maintenance. On the hot path. */
    public void onApplied(final DirectBuffer buffer, final int offset, final int length) {
        if (replies.isLeading() && maintenance.shouldTransfer(engine, buffer, offset, length)) {
            scheduleTransfer("its node enters maintenance");
        }
    }

    /**
     * Called when this member is elected. Schedules a leadership transfer if its node is in maintenance, unless it also
     * was when this member last became the leader.
     */
    public void lead() {
        endMemberSessions();
        if (maintenance.shouldTransfer(engine)) {
            scheduleTransfer("it was elected while its node is in maintenance");
        }
    }

    /**
     * Called when this member loses leadership. Cancels a leadership transfer that has not begun yet, without replying
     * to the operator who requested it.
     */
    public void follow() {
        transfer.withdraw();
    }

    /**
     * Requests a scheduled leadership transfer when due. Once a transfer is granted or refused, replies to any operator
     * who requested it, lets it proceed or clears it, and returns 1. Otherwise returns 0.
     */
    public int work(final long nowNs) {
        if (transfer.requestIfDue(nowNs, stillWanted)) {
            requestSessionId = NO_SESSION;
        }
        final LeadershipTransfer.Stage stage = transfer.stage();
        if (stage != LeadershipTransfer.Stage.GRANTED && stage != LeadershipTransfer.Stage.REFUSED) {
            return 0;
        }
        answer(engine.position());
        transfer.conclude();
        return 1;
    }

    /**
     * A former leader cannot close the session that carried its chunks' commands. Each election restarts all session
     * timeouts, so those would pile up while leaders change. A member that is just reporting a state hash retries.
     */
    private void endMemberSessions() {
        for (int i = 0; i < sessions.size(); i++) {
            if (sessions.at(i).role() == Role.MEMBER) {
                replies.endLater(sessions.at(i));
            }
        }
    }

    private void scheduleTransfer(final String why) {
        LOGGER.info("member {} is the leader and wants to hand over: {}", memberId, why);
        transfer.schedule();
    }

    private boolean isStillWanted() {
        return replies.isLeading() && maintenance.isInMaintenance(engine);
    }

    private void answer(final long position) {
        final ClusterSession session = requestSessionId == NO_SESSION ? null : sessions.byId(requestSessionId);
        if (session == null) {
            return;
        }
        if (transfer.stage() == LeadershipTransfer.Stage.GRANTED) {
            replies.accept(session, requestCorrelationId, position);
        } else {
            replies.refuse(
                    session,
                    requestCorrelationId,
                    position,
                    ResultCode.CONFLICT,
                    Reason.NO_SUCCESSOR,
                    transfer.membersNeeded(),
                    transfer.membersReachable());
        }
    }
}
