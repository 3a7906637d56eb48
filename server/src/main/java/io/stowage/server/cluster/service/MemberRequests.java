package io.stowage.server.cluster.service;

import io.stowage.codecs.ChunkFramesDecoder;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MemberListQueryDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RaiseMembersDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionCloseDecoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.datagram.ChunkEntries;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.members.MemberMoves;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.EngineSessionIds;
import io.stowage.server.ingress.RequestValidator;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the requests in the replicated log, and routes each to the engine or to the part of the member that handles
 * it. An invalid request reaches neither the journal nor the engine. Confined to the service thread.
 */
final class MemberRequests {
    private final Engine engine;
    private final ClusterRules rules;
    private final RequestValidator validator;
    private final EntryApplier entries;
    private final ClusterReplies replies;
    private final MemberCoordinator coordinator;
    private final @Nullable ChunkFeed chunkFeed;
    private final MemberAudit audit;
    private final ChunkEntries chunkEntries;
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final RaiseMembersDecoder raise = new RaiseMembersDecoder();
    private long droppedCount;
    private long refusedCount;
    private long queryCount;

    MemberRequests(
            final Engine engine,
            final ClusterRules rules,
            final EntryApplier entries,
            final ClusterReplies replies,
            final MemberCoordinator coordinator,
            final @Nullable ChunkFeed chunkFeed) {
        this.engine = engine;
        this.rules = rules;
        this.validator = rules.validator();
        this.entries = entries;
        this.replies = replies;
        this.coordinator = coordinator;
        this.chunkFeed = chunkFeed;
        this.audit = new MemberAudit(engine, entries::apply);
        this.chunkEntries = new ChunkEntries(validator, entries::apply);
    }

    long droppedCount() {
        return droppedCount;
    }

    long refusedCount() {
        return refusedCount;
    }

    long queryCount() {
        return queryCount;
    }

    /** Counts a log entry that has no session, or is a malformed batch. */
    void onUnusableEntry() {
        droppedCount++;
    }

    /** Handles a log entry of an Aeron session. */
    void onFrame(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        switch (Engine.templateId(buffer, offset, length)) {
            case ConnectRequestDecoder.TEMPLATE_ID -> {
                if (!rules.handshake()
                        .onConnect(session, timestamp, engine.position(), engine.level(), buffer, offset, length)) {
                    droppedCount++;
                }
            }
            // Aeron Cluster has keepalives of its own, which are not in the log.
            case SessionKeepAliveDecoder.TEMPLATE_ID -> {}
            case SessionCloseDecoder.TEMPLATE_ID -> replies.endLater(session);
            default -> onRequest(session, timestamp, buffer, offset, length);
        }
        // Any frame will do, because a snapshot keeps neither the version nor the connect request.
        if (session.lacksSchemaVersion() && length >= MessageHeaderDecoder.ENCODED_LENGTH) {
            session.schemaVersion(messageHeader.wrap(buffer, offset).version());
        }
    }

    /** Handles a command or query, which may be part of a batch. */
    void onRequest(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        switch (validator.check(session, buffer, offset, length)) {
            case DROP -> droppedCount++;
            case REFUSE -> {
                audit.onRefusal(session, timestamp, validator.result(), validator.reason(), buffer, offset, length);
                refuse(session, validator.result(), validator.reason(), validator.expected(), validator.found());
            }
            case COMMAND -> {
                if (session.isOpen()) {
                    onCommand(session, timestamp, buffer, offset, length);
                } else {
                    refuse(session, ResultCode.NOT_READY, Reason.NONE, 0, 0);
                }
            }
            case QUERY -> {
                if (!session.isOpen()) {
                    refuse(session, ResultCode.NOT_READY, Reason.NONE, 0, 0);
                } else if (replies.isLeading()) {
                    queryCount++;
                    onQuery(session, buffer, offset, length);
                }
            }
        }
        if (chunkFeed != null) {
            chunkFeed.workIfOverdue(entries.appliedAtNs());
        }
    }

    private void onQuery(final ClusterSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (Engine.templateId(buffer, offset, length) == MemberListQueryDecoder.TEMPLATE_ID) {
            coordinator.moves().answer(session.id(), validator.correlationId());
        } else {
            engine.onQuery(session.id(), buffer, offset, length, replies);
        }
    }

    private void onCommand(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final int templateId = Engine.templateId(buffer, offset, length);
        audit.beforeCommand(session, timestamp, buffer, offset, length);
        if (coordinator.handles(templateId)) {
            coordinator.onMessage(session, templateId, buffer, offset);
        } else if (templateId == SetMemberListDecoder.TEMPLATE_ID) {
            onMemberList(session, timestamp, buffer, offset, length);
        } else if (templateId == RaiseMembersDecoder.TEMPLATE_ID) {
            onRaise(session, timestamp, buffer, offset);
        } else if (templateId == ChunkFramesDecoder.TEMPLATE_ID) {
            if (!chunkEntries.take(timestamp, buffer, offset, length)) {
                droppedCount++;
            }
        } else {
            entries.apply(timestamp, EngineSessionIds.ofStream(session, engine.level()), buffer, offset, length);
        }
    }

    /**
     * Raises the feature level or the limits as a {@code RaiseMembers} message requests, or refuses a truncated one. It
     * is sent once all members accept the change, and each member applies it.
     */
    private void onRaise(
            final ClusterSession session, final long timestamp, final DirectBuffer buffer, final int offset) {
        raise.wrapAndApplyHeader(buffer, offset, messageHeader);
        if (messageHeader.blockLength() < RaiseMembersDecoder.limitsEncodingOffset()) {
            refuse(
                    session,
                    ResultCode.MALFORMED,
                    Reason.TRUNCATED,
                    RaiseMembersDecoder.limitsEncodingOffset(),
                    messageHeader.blockLength());
            return;
        }
        final int level = raise.level();
        final LoggedLimits proposed =
                level < FeatureLevel.V0_6 ? null : LoggedLimits.decode(raise.limits(), raise.limit());
        rules.onAgreement(level, (int) raise.release(), proposed, timestamp);
        coordinator.proposeRaise();

        if (replies.isLeading()) {
            replies.accept(session, validator.correlationId(), engine.position());
        }
    }

    private void onMemberList(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final MemberMoves moves = coordinator.moves();
        final Reason fault = moves.validate(buffer, offset, length);
        if (fault == Reason.NONE) {
            entries.apply(timestamp, EngineSessionIds.ofStream(session, engine.level()), buffer, offset, length);
            moves.onList();
        } else {
            audit.onRefusal(session, timestamp, ResultCode.CONFLICT, fault, buffer, offset, length);
            refuse(
                    session,
                    ResultCode.CONFLICT,
                    fault,
                    moves.rules().expected(),
                    moves.rules().found());
        }
    }

    private void refuse(
            final ClusterSession session,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        refusedCount++;
        replies.refuse(session, validator.correlationId(), engine.position(), result, reason, expected, found);
    }
}
