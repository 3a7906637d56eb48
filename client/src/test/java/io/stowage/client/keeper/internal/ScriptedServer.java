package io.stowage.client.keeper.internal;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedEncoder;
import io.stowage.codecs.ChunksQueryDecoder;
import io.stowage.codecs.ChunksReplyEncoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandReplyEncoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.ConnectEmReplyEncoder;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EmHeartbeatReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReservationsQueryDecoder;
import io.stowage.codecs.ReservationsReplyEncoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyEncoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Answers a keeper, in memory. It accepts every command, and grants every copy. Each reply
 * starts as zeros, which mean success.
 */
final class ScriptedServer implements FrameSink {
    static final long SEGMENT_BYTES = 1 << 20;

    /** The extents start on the first three chunks. The copies of chunk n go to chunk n + 3. */
    private static final int CHUNKS = 6;

    private static final int MAX_FRAME_LENGTH = 64 * 1_024;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Queue<MessageEncoderFlyweight> replies = new ArrayDeque<>();
    private long repositions;
    private int lostChunk;
    private int fullChunk;
    private int moves;

    void lose(final int chunk) {
        lostChunk = chunk;
        reply(new ChunkStateChangedEncoder())
                .chunk(chunk)
                .health(Health.LOST)
                .adminState(AdminState.IN_USE)
                .isolation(Isolation.NONE);
    }

    /** Has the next heartbeat's reply ask for moves off a chunk. */
    void balance(final int chunk, final int segments) {
        fullChunk = chunk;
        moves = segments;
    }

    void deliver(final ManagerProtocol protocol, final long nowNs) {
        for (int i = replies.size(); i > 0; i--) {
            final MessageEncoderFlyweight reply = replies.remove();
            protocol.onFrame(reply.buffer(), 0, BODY + reply.encodedLength(), nowNs);
        }
    }

    @Override
    public int maxFrameLength() {
        return MAX_FRAME_LENGTH;
    }

    @Override
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        final long id = new CommandHeaderDecoder().wrap(frame, offset + BODY).correlationId();
        switch (header.wrap(frame, offset).templateId()) {
            case ConnectEmDecoder.TEMPLATE_ID ->
                reply(new ConnectEmReplyEncoder()).header().correlationId(id);
            case ReservationsQueryDecoder.TEMPLATE_ID -> {
                final ReservationsReplyEncoder reply = reply(new ReservationsReplyEncoder());
                reply.header().correlationId(id);
                reply.rowsCount(0);
            }
            case ChunksQueryDecoder.TEMPLATE_ID -> listChunks(id);
            case EmHeartbeatDecoder.TEMPLATE_ID -> answerHeartbeat(id);
            case ReserveForRepositionDecoder.TEMPLATE_ID ->
                grant(id, new ReserveForRepositionDecoder().wrapAndApplyHeader(frame, offset, header));
            default -> reply(new CommandReplyEncoder()).header().correlationId(id);
        }
        return length;
    }

    private void listChunks(final long id) {
        final ChunksReplyEncoder reply = reply(new ChunksReplyEncoder()).safetyVersion(1);
        reply.header().correlationId(id);
        final ChunksReplyEncoder.RowsEncoder rows = reply.rowsCount(CHUNKS);
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            rows.next()
                    .chunk(chunk)
                    .node(chunk)
                    .rack(chunk)
                    .zone(1)
                    .pool(1)
                    .capacityBytes(2_048 * SEGMENT_BYTES)
                    .health(chunk == lostChunk ? Health.LOST : Health.HEALTHY);
        }
    }

    private void answerHeartbeat(final long id) {
        final EmHeartbeatReplyEncoder reply =
                reply(new EmHeartbeatReplyEncoder()).plan(fullChunk == 0 ? 0 : 1);
        reply.header().correlationId(id);
        reply.quotasCount(0);
        final EmHeartbeatReplyEncoder.MovesEncoder wanted = reply.movesCount(moves == 0 ? 0 : 1);
        if (moves > 0) {
            wanted.next().source(fullChunk).tier(Tier.CAPACITY).bytes(moves * SEGMENT_BYTES);
            moves = 0;
        }
    }

    private void grant(final long id, final ReserveForRepositionDecoder request) {
        final ReserveForRepositionReplyEncoder reply = reply(new ReserveForRepositionReplyEncoder());
        reply.header().correlationId(id);
        final ReserveForRepositionDecoder.ItemsDecoder items = request.items();
        final ReserveForRepositionReplyEncoder.ItemsEncoder granted = reply.itemsCount(items.count());
        for (final ReserveForRepositionDecoder.ItemsDecoder item : items) {
            granted.next()
                    .segmentBytes(SEGMENT_BYTES)
                    .destination(item.replace() + CHUNKS / 2)
                    .reposition(++repositions)
                    .rankedCount(1)
                    .next()
                    .chunk(CHUNKS / 2);
            item.sbeSkip();
        }
    }

    /** Queues a message, which the caller then fills in. */
    private <E extends MessageEncoderFlyweight> E reply(final E encoder) {
        replies.add(Blank.message(encoder, new ExpandableArrayBuffer(), new MessageHeaderEncoder()));
        return encoder;
    }
}
