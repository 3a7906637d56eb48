package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class AbstentionTest {
    private static final int FRAME_BYTES = 96;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final Abstention abstention = new Abstention();
    private final ConsensusModule.Context module = new ConsensusModule.Context().clusterMemberId(0);

    @Test
    void shouldWithholdOnlyVetoesAndOnlyWhileAbstaining() {
        abstention.set(module, true);
        assertThat(module.appointedLeaderId()).isNotIn(0, Aeron.NULL_VALUE);
        assertThat(areSent(BooleanType.TRUE, BooleanType.FALSE)).containsExactly(true, false);

        abstention.set(module, false);
        assertThat(module.appointedLeaderId()).isEqualTo(Aeron.NULL_VALUE);
        assertThat(areSent(BooleanType.TRUE, BooleanType.FALSE)).containsExactly(true, true);
    }

    private List<Boolean> areSent(final BooleanType... votes) {
        final UnsafeBuffer datagram = new UnsafeBuffer(new byte[votes.length * FRAME_BYTES]);
        for (int i = 0; i < votes.length; i++) {
            final int frame = i * FRAME_BYTES;
            datagram.putBytes(
                    frame, DataHeaderFlyweight.createDefaultHeader(1, module.consensusStreamId(), 1), 0, HEADER);
            datagram.putInt(frame, HEADER + MessageHeaderEncoder.ENCODED_LENGTH + VoteEncoder.BLOCK_LENGTH);
            new VoteEncoder()
                    .wrapAndApplyHeader(datagram, frame + HEADER, new MessageHeaderEncoder())
                    .vote(votes[i]);
        }
        abstention.withholdVetoes(datagram);
        return IntStream.range(0, votes.length)
                .mapToObj(i -> new MessageHeaderDecoder()
                                .wrap(datagram, i * FRAME_BYTES + HEADER)
                                .templateId()
                        == VoteEncoder.TEMPLATE_ID)
                .toList();
    }
}
