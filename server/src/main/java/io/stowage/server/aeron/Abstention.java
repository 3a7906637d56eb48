package io.stowage.server.aeron;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets the other members elect a leader although this one has the longest log. The member is no candidate, and sends no
 * vote against one: in Aeron Cluster, a single such vote defeats a majority. Both are safe, because they look like a slow
 * member and a lost message.
 */
public final class Abstention {
    /** An unused SBE template ID, written into a message to make Aeron skip it. */
    private static final short IGNORED = 0;

    /** A module nominates itself only if no other member is appointed. It uses the ID for nothing else. */
    private static final int ANOTHER_MEMBER = Integer.MAX_VALUE;

    private static final int STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int TEMPLATE =
            DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int BODY = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    private volatile boolean isOn;

    public Abstention() {}

    public boolean isOn() {
        return isOn;
    }

    /** Call in each duty cycle of the consensus module. */
    public void set(final ConsensusModule.Context module, final boolean abstains) {
        if (abstains != isOn) {
            isOn = abstains;
        }
        module.appointedLeaderId(abstains ? ANOTHER_MEMBER : Aeron.NULL_VALUE);
    }

    /** Rewrites the data frames of an outgoing datagram in place. Called in the media driver. */
    public void withholdVetoes(final UnsafeBuffer datagram) {
        if (!isOn || datagram.getInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, LITTLE_ENDIAN) != STREAM) {
            return;
        }
        int frame = 0;
        while (frame + BODY + VoteDecoder.BLOCK_LENGTH <= datagram.capacity()) {
            final int frameLength = FrameDescriptor.frameLength(datagram, frame);
            if (frameLength <= 0) {
                return;
            }
            if (isVeto(datagram, frame)) {
                datagram.putShort(frame + TEMPLATE, IGNORED, LITTLE_ENDIAN);
            }
            frame += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private static boolean isVeto(final UnsafeBuffer datagram, final int frame) {
        return FrameDescriptor.frameFlags(datagram, frame) == FrameDescriptor.UNFRAGMENTED
                && datagram.getShort(frame + TEMPLATE, LITTLE_ENDIAN) == VoteDecoder.TEMPLATE_ID
                && datagram.getInt(frame + BODY + VoteDecoder.voteEncodingOffset(), LITTLE_ENDIAN)
                        == BooleanType.FALSE.value();
    }
}
