package io.stowage.server.driver;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes and reads the message with which a leader announces its commit position. */
final class CommitFrames {
    static final int STREAM = ConsensusModule.Configuration.consensusStreamId();

    private CommitFrames() {}

    static UnsafeBuffer message(final long leadershipTermId, final long position) {
        final UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CommitPositionEncoder.BLOCK_LENGTH]);
        new CommitPositionEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .leadershipTermId(leadershipTermId)
                .logPosition(position);
        return buffer;
    }

    static long position(final DirectBuffer buffer, final int offset) {
        return new CommitPositionDecoder()
                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                .logPosition();
    }
}
