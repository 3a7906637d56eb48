package io.stowage.server.aeron;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.function.IntPredicate;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hides from the consensus module every message by which a certain member votes, leads or acknowledges entries. That is
 * safe, because it looks like a link that loses them.
 */
public final class ConsensusSenders {
    /** An unused SBE template ID, written into a message to make Aeron skip it. */
    private static final short IGNORED = 0;

    private static final int NO_SENDER = -1;
    private static final int TEMPLATE =
            DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int BODY = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    private ConsensusSenders() {}

    /** Blanks the messages of an incoming datagram whose sender's member ID is refused. Does not allocate. */
    public static void ignore(final UnsafeBuffer datagram, final int length, final IntPredicate isRefused) {
        int frame = 0;
        while (frame + BODY < length) {
            final int frameLength = FrameDescriptor.frameLength(datagram, frame);
            if (frameLength <= 0 || frameLength > length - frame) {
                return;
            }
            final int sender = senderOffset(datagram.getShort(frame + TEMPLATE, LITTLE_ENDIAN));
            if (sender != NO_SENDER
                    && BODY + sender + Integer.BYTES <= frameLength
                    && FrameDescriptor.frameFlags(datagram, frame) == FrameDescriptor.UNFRAGMENTED
                    && isRefused.test(datagram.getInt(frame + BODY + sender, LITTLE_ENDIAN))) {
                datagram.putShort(frame + TEMPLATE, IGNORED, LITTLE_ENDIAN);
            }
            frame += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private static int senderOffset(final int template) {
        return switch (template) {
            case CanvassPositionDecoder.TEMPLATE_ID -> CanvassPositionDecoder.followerMemberIdEncodingOffset();
            case RequestVoteDecoder.TEMPLATE_ID -> RequestVoteDecoder.candidateMemberIdEncodingOffset();
            case VoteDecoder.TEMPLATE_ID -> VoteDecoder.followerMemberIdEncodingOffset();
            case NewLeadershipTermDecoder.TEMPLATE_ID -> NewLeadershipTermDecoder.leaderMemberIdEncodingOffset();
            case AppendPositionDecoder.TEMPLATE_ID -> AppendPositionDecoder.followerMemberIdEncodingOffset();
            case CommitPositionDecoder.TEMPLATE_ID -> CommitPositionDecoder.leaderMemberIdEncodingOffset();
            case CatchupPositionDecoder.TEMPLATE_ID -> CatchupPositionDecoder.followerMemberIdEncodingOffset();
            default -> NO_SENDER;
        };
    }
}
