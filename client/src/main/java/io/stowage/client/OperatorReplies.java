package io.stowage.client;

import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.LicenceReplyDecoder;
import io.stowage.codecs.MaintenanceChangedDecoder;
import io.stowage.codecs.MemberListReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.codecs.PoolReplyDecoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TopologyChangedDecoder;
import io.stowage.codecs.TopologyStableDecoder;
import io.stowage.codecs.wire.Templates;
import org.agrona.DirectBuffer;

/**
 * Decodes the replies and events that an operator receives, and dispatches them to the listener. Reuses its decoders
 * and does not allocate.
 */
final class OperatorReplies {
    /** Returned instead of a correlation id for a frame that is not a reply. */
    static final long EVENT = 0;

    private final OperatorListener listener;
    private final FrameReader reader = new FrameReader();
    private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();
    private final CommandReplyDecoder command = new CommandReplyDecoder();
    private final RegisterNodeReplyDecoder registerNode = new RegisterNodeReplyDecoder();
    private final RegisterChunkReplyDecoder registerChunk = new RegisterChunkReplyDecoder();
    private final PoolReplyDecoder pool = new PoolReplyDecoder();
    private final ReserveForAllocationReplyDecoder reserved = new ReserveForAllocationReplyDecoder();
    private final ChunksReplyDecoder chunks = new ChunksReplyDecoder();
    private final NodesReplyDecoder nodes = new NodesReplyDecoder();
    private final PoolsReplyDecoder pools = new PoolsReplyDecoder();
    private final StatusReplyDecoder status = new StatusReplyDecoder();
    private final ConfigReplyDecoder config = new ConfigReplyDecoder();
    private final PoolConfigReplyDecoder poolConfig = new PoolConfigReplyDecoder();
    private final LicenceReplyDecoder licence = new LicenceReplyDecoder();
    private final MemberListReplyDecoder memberList = new MemberListReplyDecoder();
    private final ReservationsReplyDecoder reservations = new ReservationsReplyDecoder();
    private final TopologyChangedDecoder changed = new TopologyChangedDecoder();
    private final TopologyStableDecoder stable = new TopologyStableDecoder();
    private final MaintenanceChangedDecoder maintenance = new MaintenanceChangedDecoder();

    OperatorReplies(final OperatorListener listener) {
        this.listener = listener;
    }

    /** Returns the correlation id from a frame's reply header, or {@link #EVENT} if the frame is not a reply. */
    long correlationId(final DirectBuffer frame, final int offset, final int length) {
        if (!reader.wrap(frame, offset, length)
                || !Templates.isReply(reader.templateId())
                || length < MessageHeaderDecoder.ENCODED_LENGTH + ReplyHeaderDecoder.ENCODED_LENGTH) {
            return EVENT;
        }
        return header.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH).correlationId();
    }

    void onEvent(final DirectBuffer frame, final int offset, final int length) {
        if (!reader.wrap(frame, offset, length)) {
            return;
        }
        final int templateId = reader.templateId();
        switch (templateId) {
            case TopologyChangedDecoder.TEMPLATE_ID -> {
                changed.wrapAndApplyHeader(frame, offset, reader.header());
                listener.onTopologyChanged(changed.topologyVersion(), changed.nodeMapVersion());
            }
            case TopologyStableDecoder.TEMPLATE_ID -> {
                stable.wrapAndApplyHeader(frame, offset, reader.header());
                listener.onTopologyStable(stable.topologyVersion(), stable.nodeMapVersion());
            }
            case MaintenanceChangedDecoder.TEMPLATE_ID -> {
                maintenance.wrapAndApplyHeader(frame, offset, reader.header());
                listener.onMaintenanceChanged(
                        (int) maintenance.node(), maintenance.on() == BooleanType.TRUE, maintenance.until());
            }
            default -> {}
        }
        listener.onEvent(templateId, frame, offset, length);
    }

    void onReply(final long correlationId, final DirectBuffer frame, final int offset, final int length) {
        reader.wrap(frame, offset, length);
        final MessageHeaderDecoder head = reader.header();
        final int templateId = reader.templateId();
        if (listener.onReplyFrame(correlationId, templateId, frame, offset, length)) {
            return;
        }
        switch (templateId) {
            case CommandReplyDecoder.TEMPLATE_ID -> {
                command.wrapAndApplyHeader(frame, offset, head);
                notifyReply(correlationId, command.header(), command.expected(), command.found(), 0);
            }
            case RegisterNodeReplyDecoder.TEMPLATE_ID -> {
                registerNode.wrapAndApplyHeader(frame, offset, head);
                final ReplyHeaderDecoder replyHeader = registerNode.header();
                notifyReply(correlationId, replyHeader, registerNode.expected(), registerNode.found(), (int)
                        registerNode.node());
            }
            case RegisterChunkReplyDecoder.TEMPLATE_ID -> {
                registerChunk.wrapAndApplyHeader(frame, offset, head);
                final ReplyHeaderDecoder replyHeader = registerChunk.header();
                notifyReply(correlationId, replyHeader, registerChunk.expected(), registerChunk.found(), (int)
                        registerChunk.chunk());
            }
            case PoolReplyDecoder.TEMPLATE_ID -> {
                pool.wrapAndApplyHeader(frame, offset, head);
                notifyReply(correlationId, pool.header(), pool.expected(), pool.found(), (int) pool.pool());
            }
            case ReserveForAllocationReplyDecoder.TEMPLATE_ID ->
                listener.onReserved(correlationId, reserved.wrapAndApplyHeader(frame, offset, head));
            case ChunksReplyDecoder.TEMPLATE_ID ->
                listener.onChunks(correlationId, chunks.wrapAndApplyHeader(frame, offset, head));
            case NodesReplyDecoder.TEMPLATE_ID ->
                listener.onNodes(correlationId, nodes.wrapAndApplyHeader(frame, offset, head));
            case PoolsReplyDecoder.TEMPLATE_ID ->
                listener.onPools(correlationId, pools.wrapAndApplyHeader(frame, offset, head));
            case StatusReplyDecoder.TEMPLATE_ID ->
                listener.onStatus(correlationId, status.wrapAndApplyHeader(frame, offset, head));
            case ConfigReplyDecoder.TEMPLATE_ID ->
                listener.onConfig(correlationId, config.wrapAndApplyHeader(frame, offset, head));
            case PoolConfigReplyDecoder.TEMPLATE_ID ->
                listener.onPoolConfig(correlationId, poolConfig.wrapAndApplyHeader(frame, offset, head));
            case LicenceReplyDecoder.TEMPLATE_ID ->
                listener.onLicence(correlationId, licence.wrapAndApplyHeader(frame, offset, head));
            case MemberListReplyDecoder.TEMPLATE_ID ->
                listener.onMemberList(correlationId, memberList.wrapAndApplyHeader(frame, offset, head));
            case ReservationsReplyDecoder.TEMPLATE_ID ->
                listener.onReservations(correlationId, reservations.wrapAndApplyHeader(frame, offset, head));
            default -> {
                header.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH);
                notifyReply(correlationId, header, 0, 0, 0);
            }
        }
    }

    private void notifyReply(
            final long correlationId,
            final ReplyHeaderDecoder replyHeader,
            final long expected,
            final long found,
            final int id) {
        listener.onReply(
                correlationId, replyHeader.result(), replyHeader.reason(), expected, found, replyHeader.position(), id);
    }
}
