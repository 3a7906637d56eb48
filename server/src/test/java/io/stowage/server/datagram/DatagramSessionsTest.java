package io.stowage.server.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.DatagramSeal;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the datagram listener's authentication, replay protection, rate limits and limits on reply size. */
class DatagramSessionsTest {
    private static final InetSocketAddress CHUNK_ADDRESS = DatagramListenerFixture.address(1);
    private static final InetSocketAddress OTHER_ADDRESS = DatagramListenerFixture.address(2);

    private final DatagramListenerFixture listener = new DatagramListenerFixture();

    @Test
    void shouldAcceptAuthenticatedFrameOnlyOnce() {
        final byte[] datagram = DatagramListenerFixture.sealed(
                listener.open(CHUNK_ADDRESS, 0), listener.frames.keepAlive(DatagramListenerFixture.CHUNK));

        assertThat(listener.receive(CHUNK_ADDRESS, datagram, 1)).isTrue();
        assertThat(listener.receive(CHUNK_ADDRESS, datagram, 2)).isFalse();
        assertThat(listener.drainForwarded()).isEqualTo(1);
    }

    @Test
    void shouldLetSessionSwitchOnlyToItsAssignedChunkId() {
        final DatagramSeal seal = listener.open(CHUNK_ADDRESS, 0);
        listener.replyToRegistration(ResultCode.CONFLICT, 8);
        assertThat(senderOfFrameClaiming(8, seal)).isEqualTo(DatagramListenerFixture.CHUNK);

        listener.replyToRegistration(ResultCode.OK, 8);
        listener.replyToRegistration(ResultCode.OK, 8);

        assertThat(senderOfFrameClaiming(9, seal)).isEqualTo(DatagramListenerFixture.CHUNK);
        assertThat(senderOfFrameClaiming(DatagramListenerFixture.CHUNK, seal))
                .as("a retry after a lost reply")
                .isEqualTo(DatagramListenerFixture.CHUNK);
        assertThat(senderOfFrameClaiming(8, seal)).isEqualTo(8);
        assertThat(senderOfFrameClaiming(DatagramListenerFixture.CHUNK, seal))
                .as("there is no way back")
                .isEqualTo(8);
    }

    @Test
    void shouldDropAFrameOfASessionFromAnEarlierLeadership() {
        final byte[] delayed = DatagramListenerFixture.sealed(
                listener.open(CHUNK_ADDRESS, 0), listener.frames.keepAlive(DatagramListenerFixture.CHUNK));

        listener.firstSessionId = listener.sessionCount + 1;

        assertThat(listener.receive(CHUNK_ADDRESS, delayed, 1)).isFalse();
        assertThat(listener.drainForwarded()).isZero();
        assertThat(listener.sent.getLast()).as("the signal to reconnect").hasSize(DatagramSeal.FRAME_OFFSET);
    }

    @Test
    void shouldEndASessionThatWasGivenTwoIds() {
        listener.open(CHUNK_ADDRESS, 0);

        listener.replyToRegistration(ResultCode.OK, 8);
        listener.replyToRegistration(ResultCode.OK, 9);

        assertThat(listener.sessions.size()).isZero();
    }

    private int senderOfFrameClaiming(final int chunk, final DatagramSeal seal) {
        listener.receive(
                CHUNK_ADDRESS,
                DatagramListenerFixture.sealed(
                        seal,
                        listener.frames
                                .as(DatagramListenerFixture.CLUSTER, Role.CHUNK, chunk)
                                .keepAlive(chunk)),
                1);
        return listener.nextForwardedSender();
    }

    @Test
    void shouldIgnoreReplayedProof() {
        // given: a proof that an eavesdropper could have recorded
        final byte[] request = listener.connectRequest();
        listener.receive(CHUNK_ADDRESS, request, 0);
        final byte[] proof = listener.proof(request);
        assertThat(listener.receive(CHUNK_ADDRESS, proof, 0)).isTrue();
        final DatagramSeal newer = listener.open(CHUNK_ADDRESS, 1);

        // when
        assertThat(listener.receive(CHUNK_ADDRESS, proof, 2)).isFalse();

        // then: the chunk's newer session is unaffected
        assertThat(listener.receive(
                        CHUNK_ADDRESS,
                        DatagramListenerFixture.sealed(newer, listener.frames.keepAlive(DatagramListenerFixture.CHUNK)),
                        3))
                .isTrue();
        assertThat(listener.sessions.size()).isEqualTo(1);
    }

    @Test
    void shouldRefuseProofFromAnotherAddress() {
        final byte[] request = listener.connectRequest();
        listener.receive(CHUNK_ADDRESS, request, 0);
        listener.receive(OTHER_ADDRESS, listener.proof(request), 0);

        assertThat(listener.event().result()).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(listener.sessions.size()).isZero();
    }

    @Test
    void shouldRateLimitEachSourceAddress() {
        // given
        final DatagramSeal seal = listener.open(CHUNK_ADDRESS, 0);
        final byte[] request = listener.connectRequest();

        // when
        int accepted = 0;
        for (int i = 0; i < 2 * SourceRateLimiter.MAX_PER_SECOND; i++) {
            accepted += listener.receive(OTHER_ADDRESS, request, 0) ? 1 : 0;
        }

        // then
        assertThat(accepted).isEqualTo(SourceRateLimiter.MAX_PER_SECOND);
        assertThat(listener.receive(OTHER_ADDRESS, request, TimeUnit.SECONDS.toNanos(1)))
                .isTrue();
        assertThat(listener.receive(
                        CHUNK_ADDRESS,
                        DatagramListenerFixture.sealed(seal, listener.frames.keepAlive(DatagramListenerFixture.CHUNK)),
                        1))
                .isTrue();
    }

    @Test
    void shouldNotReplyToDatagramReturnedByAnotherServer() {
        final byte[] keepAlive = DatagramListenerFixture.sealed(
                listener.open(CHUNK_ADDRESS, 0), listener.frames.keepAlive(DatagramListenerFixture.CHUNK));
        final DatagramListenerFixture other = new DatagramListenerFixture();
        other.receive(CHUNK_ADDRESS, keepAlive, 1);
        final byte[] returned = other.sent.removeLast();
        listener.isServing = false;

        assertThat(listener.receive(OTHER_ADDRESS, returned, 2)).isFalse();
        assertThat(other.receive(OTHER_ADDRESS, returned, 2)).isFalse();

        assertThat(listener.sent).isEmpty();
        assertThat(other.sent).isEmpty();
    }

    @Test
    void shouldNeverSendRefusalLargerThanRequest() {
        // A request that is shorter than the smallest refusal gets no reply.
        listener.receive(CHUNK_ADDRESS, DatagramListenerFixture.bytes(listener.frames.connect(99 << 16, 0, "")), 0);
        assertThat(listener.sent).isEmpty();

        // A refusal includes its detail text only if the proof datagram was at least as long.
        listener.frames.as(new UUID(3, 4), Role.CHUNK, DatagramListenerFixture.CHUNK);
        final byte[] request = listener.connectRequest();
        listener.receive(CHUNK_ADDRESS, request, 0);
        final byte[] proof = listener.proof(request);
        listener.receive(CHUNK_ADDRESS, proof, 0);
        assertThat(listener.sent.getLast()).hasSizeLessThanOrEqualTo(proof.length);
        assertThat(listener.event().result()).isEqualTo(ResultCode.WRONG_CLUSTER);
        listener.receive(CHUNK_ADDRESS, Arrays.copyOf(proof, 256), 0);
        assertThat(listener.event().detail()).contains(DatagramListenerFixture.CLUSTER.toString());
    }

    @Test
    void shouldHideClusterIdFromUnauthenticatedClient() {
        listener.isServing = false;
        listener.receive(CHUNK_ADDRESS, listener.connectRequest(), 0);

        final SessionEventDecoder refusal = listener.event();
        assertThat(new UUID(refusal.clusterHigh(), refusal.clusterLow())).isEqualTo(new UUID(0, 0));
    }

    @Test
    void shouldIgnoreProofForChallengeFromBeforeRestart() {
        final byte[] request = listener.connectRequest();
        listener.receive(CHUNK_ADDRESS, request, 0);
        final DatagramListenerFixture restarted = new DatagramListenerFixture();

        assertThat(restarted.receive(CHUNK_ADDRESS, listener.proof(request), 1)).isFalse();

        assertThat(restarted.sent).isEmpty();
    }

    @Test
    void shouldRefuseChunksWhenNotLeader() {
        // given
        final DatagramSeal seal = listener.open(CHUNK_ADDRESS, 0);
        listener.isServing = false;

        // when
        final byte[] request = listener.connectRequest();
        listener.receive(CHUNK_ADDRESS, request, 1);

        // then: the refusal is no longer than the request
        assertThat(listener.sent.getLast()).hasSizeLessThanOrEqualTo(request.length);
        assertThat(listener.event().result()).isEqualTo(ResultCode.NOT_LEADER);

        // when
        final byte[] keepAlive =
                DatagramListenerFixture.sealed(seal, listener.frames.keepAlive(DatagramListenerFixture.CHUNK));
        listener.receive(CHUNK_ADDRESS, keepAlive, 2);

        // then
        final byte[] returned = listener.sent.getLast();
        assertThat(DatagramSeal.isReturned(returned, returned.length, keepAlive))
                .isTrue();
        assertThat(listener.drainForwarded()).isZero();
    }
}
