package io.stowage.server.cluster.leadership;

import io.stowage.codecs.MemberAction;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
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
 * The service's side of a {@link HandOver}: requests a transfer on an operator's command or when this member's node
 * enters maintenance, and replies to the operator. All members see the command in the log, but only the leader acts. It
 * changes no state and is not journaled. Confined to the service thread.
 */
public final class LeadershipControl {
    private static final int LEAST_BLOCK_LENGTH = FirstBlock.length(MemberControlDecoder.class);

    private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipControl.class);
    private static final long NOBODY = -1;

    private final int memberId;
    private final HandOver handOver;
    private final MaintenanceWatch maintenance;
    private final Engine engine;
    private final ClusterSessions sessions;
    private final ClusterReplies replies;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemberControlDecoder control = new MemberControlDecoder();
    /** Cached to avoid an allocation in each duty cycle. */
    private final BooleanSupplier stillWanted = this::isStillWanted;

    private long askingSession = NOBODY;
    private long askingCorrelation;

    public LeadershipControl(
            final int memberId,
            final HandOver handOver,
            final MaintenanceWatch maintenance,
            final Engine engine,
            final ClusterSessions sessions,
            final ClusterReplies replies) {
        this.memberId = memberId;
        this.handOver = handOver;
        this.maintenance = maintenance;
        this.engine = engine;
        this.sessions = sessions;
        this.replies = replies;
        // A member that rejoins has a new service, so cancel any request of the previous one.
        handOver.withdraw();
    }

    /** Handles a validated {@code MemberControl}. Followers ignore it. */
    public void onCommand(final ClusterSession session, final DirectBuffer buffer, final int offset) {
        if (!replies.isLeading()) {
            return;
        }
        final long position = engine.position();
        header.wrap(buffer, offset);
        control.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final long correlationId = control.header().correlationId();
        if (header.blockLength() < LEAST_BLOCK_LENGTH) {
            replies.refuse(
                    session,
                    correlationId,
                    position,
                    ResultCode.MALFORMED,
                    Reason.TRUNCATED,
                    LEAST_BLOCK_LENGTH,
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
        } else if (handOver.ask()) {
            askingSession = session.id();
            askingCorrelation = correlationId;
        } else {
            replies.refuse(session, correlationId, position, ResultCode.BUSY, Reason.NONE, 0, 0);
        }
    }

    /** Schedules a transfer if the entry just applied put the leader's node into maintenance. On the hot path. */
    public void onApplied(final DirectBuffer buffer, final int offset, final int length) {
        if (replies.isLeading() && maintenance.wantsToYield(engine, buffer, offset, length)) {
            want("its node enters maintenance");
        }
    }

    /** Called when this member is elected. Schedules a transfer if its node is in maintenance. */
    public void lead() {
        if (maintenance.wantsToYield(engine)) {
            want("it was elected while its node is in maintenance");
        }
    }

    /** Called when this member loses leadership. Cancels any pending transfer without a reply. */
    public void follow() {
        handOver.withdraw();
    }

    /**
     * Requests a scheduled transfer when due, and replies to the operator once the host has decided. Returns 1 if there
     * was a decision, otherwise 0.
     */
    public int work(final long nowNs) {
        if (handOver.askIfWanted(nowNs, stillWanted)) {
            askingSession = NOBODY;
        }
        final HandOver.Stage stage = handOver.stage();
        if (stage != HandOver.Stage.GRANTED && stage != HandOver.Stage.REFUSED) {
            return 0;
        }
        answer(engine.position());
        handOver.conclude();
        return 1;
    }

    private void want(final String why) {
        LOGGER.info("member {} is the leader and wants to hand over: {}", memberId, why);
        handOver.want();
    }

    private boolean isStillWanted() {
        return replies.isLeading() && maintenance.isOn(engine);
    }

    private void answer(final long position) {
        final ClusterSession session = askingSession == NOBODY ? null : sessions.byId(askingSession);
        if (session == null) {
            return;
        }
        if (handOver.stage() == HandOver.Stage.GRANTED) {
            replies.accept(session, askingCorrelation, position);
        } else {
            replies.refuse(
                    session,
                    askingCorrelation,
                    position,
                    ResultCode.CONFLICT,
                    Reason.NO_SUCCESSOR,
                    handOver.membersNeeded(),
                    handOver.membersHeard());
        }
    }
}
