package io.stowage.server.driver;

import static io.aeron.protocol.DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
import static io.aeron.protocol.DataHeaderFlyweight.HDR_TYPE_DATA;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.codecs.wire.Protocol;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * Joins a leader's consecutive commit positions for one follower into one datagram. No client waits for them, but each
 * datagram costs the leader a system call and wakes the follower. To the follower, a batch looks like a short delay in the
 * network. Confined to the driver's sender thread.
 */
final class CommitBatch {
    /** What a follower has not applied counts against its receive window, so it must soon learn of this much. */
    static final long MAX_LOG_BYTES = 16 << 10;

    /**
     * A position that comes this long after the last is sent at once. A batch would save little. But if the leader ended
     * meanwhile, its followers would not know that the entry is committed. Such failovers took 80 ms longer.
     */
    static final long MAX_GAP_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int MESSAGE_LENGTH =
            HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH + CommitPositionDecoder.BLOCK_LENGTH;
    private static final int FRAME_LENGTH = BitUtil.align(MESSAGE_LENGTH, FrameDescriptor.FRAME_ALIGNMENT);

    private final DataHeaderFlyweight frame = new DataHeaderFlyweight();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();

    /** Created on first use, because most endpoints carry no commit positions. */
    private @Nullable ByteBuffer held;

    // The last commit position that was offered, and where the frame after it begins.
    private long leadershipTermId = -1;
    private long position;
    private int sessionId;
    private int termId;
    private int nextTermOffset;
    private long offeredNs;

    private long sentPosition;

    /**
     * Copies a datagram into the batch, if it is just the next commit position. Otherwise the caller must send the batch,
     * and then the datagram. That includes a heartbeat, which repeats the position, and a retransmission.
     */
    boolean add(final ByteBuffer datagram, final long nowNs) {
        if (!wrapsCommit(datagram)) {
            return false;
        }
        final boolean isNext = frame.sessionId() == sessionId
                && frame.termId() == termId
                && frame.termOffset() == nextTermOffset
                && commit.leadershipTermId() == leadershipTermId
                && commit.logPosition() > position
                && nowNs - offeredNs < MAX_GAP_NS;
        offeredNs = nowNs;
        sessionId = frame.sessionId();
        termId = frame.termId();
        nextTermOffset = frame.termOffset() + FRAME_LENGTH;
        leadershipTermId = commit.leadershipTermId();
        if (isEmpty()) {
            sentPosition = position;
        }
        position = commit.logPosition();
        if (held == null) {
            held = ByteBuffer.allocateDirect(Protocol.MTU_LENGTH);
        }
        if (!isNext || position - sentPosition >= MAX_LOG_BYTES || held.remaining() < FRAME_LENGTH) {
            return false;
        }
        held.put(held.position(), datagram, datagram.position(), FRAME_LENGTH).position(held.position() + FRAME_LENGTH);
        return true;
    }

    private boolean wrapsCommit(final ByteBuffer datagram) {
        if (datagram.remaining() != FRAME_LENGTH) {
            return false;
        }
        frame.wrap(datagram, datagram.position(), FRAME_LENGTH);
        header.wrap(frame, HEADER_LENGTH);
        commit.wrap(
                frame,
                HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH,
                CommitPositionDecoder.BLOCK_LENGTH,
                CommitPositionDecoder.SCHEMA_VERSION);
        return frame.headerType() == HDR_TYPE_DATA
                && frame.streamId() == CONSENSUS_STREAM
                && frame.flags() == BEGIN_AND_END_FLAGS
                && frame.frameLength() == MESSAGE_LENGTH
                && header.schemaId() == CommitPositionDecoder.SCHEMA_ID
                && header.templateId() == CommitPositionDecoder.TEMPLATE_ID;
    }

    boolean isEmpty() {
        return held == null || held.position() == 0;
    }

    /** Returns the batch as a datagram, or null if it is empty. Call {@link #clear} after it was sent. */
    @Nullable
    ByteBuffer datagram() {
        return held == null || held.position() == 0 ? null : held.flip();
    }

    void clear() {
        if (held != null) {
            held.clear();
        }
    }
}
