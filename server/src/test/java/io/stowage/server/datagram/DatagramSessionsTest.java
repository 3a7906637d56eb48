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
    private static final InetSocketAddress HERE = DoorFixture.address(1);
    private static final InetSocketAddress ELSEWHERE = DoorFixture.address(2);

    private final DoorFixture door = new DoorFixture();

    @Test
    void shouldPassASealedFrameOnce() {
        final byte[] datagram = DoorFixture.sealed(door.open(HERE, 0), door.frames.keepAlive(DoorFixture.CHUNK));

        assertThat(door.hears(HERE, datagram, 1)).isTrue();
        assertThat(door.hears(HERE, datagram, 2)).isFalse();
        assertThat(door.passed()).isEqualTo(1);
    }

    @Test
    void shouldLetASessionGoOnUnderTheIdThatItWasGivenAndNoOther() {
        final DatagramSeal seal = door.open(HERE, 0);
        door.answerRegistration(ResultCode.CONFLICT, 8);
        assertThat(speakerOfAFrameThatNames(8, seal)).isEqualTo(DoorFixture.CHUNK);

        door.answerRegistration(ResultCode.OK, 8);
        door.answerRegistration(ResultCode.OK, 8);

        assertThat(speakerOfAFrameThatNames(9, seal)).isEqualTo(DoorFixture.CHUNK);
        assertThat(speakerOfAFrameThatNames(DoorFixture.CHUNK, seal))
                .as("as one that has not heard the answer")
                .isEqualTo(DoorFixture.CHUNK);
        assertThat(speakerOfAFrameThatNames(8, seal)).isEqualTo(8);
        assertThat(speakerOfAFrameThatNames(DoorFixture.CHUNK, seal))
                .as("there is no way back")
                .isEqualTo(8);
    }

    @Test
    void shouldDropAFrameOfASessionFromAnEarlierLeadership() {
        final byte[] delayed = DoorFixture.sealed(door.open(HERE, 0), door.frames.keepAlive(DoorFixture.CHUNK));

        door.firstSessionId = door.sessionCount + 1;

        assertThat(door.hears(HERE, delayed, 1)).isFalse();
        assertThat(door.passed()).isZero();
        assertThat(door.sent.getLast()).as("the sign to reconnect").hasSize(DatagramSeal.FRAME_OFFSET);
    }

    @Test
    void shouldEndASessionThatWasGivenTwoIds() {
        door.open(HERE, 0);

        door.answerRegistration(ResultCode.OK, 8);
        door.answerRegistration(ResultCode.OK, 9);

        assertThat(door.sessions.size()).isZero();
    }

    private int speakerOfAFrameThatNames(final int chunk, final DatagramSeal seal) {
        door.hears(
                HERE,
                DoorFixture.sealed(
                        seal,
                        door.frames.as(DoorFixture.CLUSTER, Role.CHUNK, chunk).keepAlive(chunk)),
                1);
        return door.speaker();
    }

    @Test
    void shouldOpenOneSessionForOneProof() {
        // given: a proof that an eavesdropper could have recorded
        final byte[] request = door.connectRequest();
        door.hears(HERE, request, 0);
        final byte[] proof = door.proof(request);
        assertThat(door.hears(HERE, proof, 0)).isTrue();
        final DatagramSeal newer = door.open(HERE, 1);

        // when
        assertThat(door.hears(HERE, proof, 2)).isFalse();

        // then: the chunk's newer session is unaffected
        assertThat(door.hears(HERE, DoorFixture.sealed(newer, door.frames.keepAlive(DoorFixture.CHUNK)), 3))
                .isTrue();
        assertThat(door.sessions.size()).isEqualTo(1);
    }

    @Test
    void shouldTakeNoProofFromAnotherAddress() {
        final byte[] request = door.connectRequest();
        door.hears(HERE, request, 0);
        door.hears(ELSEWHERE, door.proof(request), 0);

        assertThat(door.event().result()).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(door.sessions.size()).isZero();
    }

    @Test
    void shouldDropWhatOneAddressSendsTooManyOfAndServeTheOthers() {
        // given
        final DatagramSeal seal = door.open(HERE, 0);
        final byte[] request = door.connectRequest();

        // when
        int taken = 0;
        for (int i = 0; i < 2 * SourceRates.MAX_PER_SECOND; i++) {
            taken += door.hears(ELSEWHERE, request, 0) ? 1 : 0;
        }

        // then
        assertThat(taken).isEqualTo(SourceRates.MAX_PER_SECOND);
        assertThat(door.hears(ELSEWHERE, request, TimeUnit.SECONDS.toNanos(1))).isTrue();
        assertThat(door.hears(HERE, DoorFixture.sealed(seal, door.frames.keepAlive(DoorFixture.CHUNK)), 1))
                .isTrue();
    }

    @Test
    void shouldNotAnswerWhatAnotherServerSendsBack() {
        final byte[] keepAlive = DoorFixture.sealed(door.open(HERE, 0), door.frames.keepAlive(DoorFixture.CHUNK));
        final DoorFixture other = new DoorFixture();
        other.hears(HERE, keepAlive, 1);
        final byte[] returned = other.sent.removeLast();
        door.isServing = false;

        assertThat(door.hears(ELSEWHERE, returned, 2)).isFalse();
        assertThat(other.hears(ELSEWHERE, returned, 2)).isFalse();

        assertThat(door.sent).isEmpty();
        assertThat(other.sent).isEmpty();
    }

    @Test
    void shouldRefuseInNoMoreBytesThanItWasAskedIn() {
        // A request that is shorter than the smallest refusal gets no reply.
        door.hears(HERE, DoorFixture.bytes(door.frames.connect(99 << 16, 0, "")), 0);
        assertThat(door.sent).isEmpty();

        // A refusal includes its detail text only if the proof datagram was at least as long.
        door.frames.as(new UUID(3, 4), Role.CHUNK, DoorFixture.CHUNK);
        final byte[] request = door.connectRequest();
        door.hears(HERE, request, 0);
        final byte[] proof = door.proof(request);
        door.hears(HERE, proof, 0);
        assertThat(door.sent.getLast()).hasSizeLessThanOrEqualTo(proof.length);
        assertThat(door.event().result()).isEqualTo(ResultCode.WRONG_CLUSTER);
        door.hears(HERE, Arrays.copyOf(proof, 256), 0);
        assertThat(door.event().detail()).contains(DoorFixture.CLUSTER.toString());
    }

    @Test
    void shouldTellAStrangerNothingOfTheCluster() {
        door.isServing = false;
        door.hears(HERE, door.connectRequest(), 0);

        final SessionEventDecoder refusal = door.event();
        assertThat(new UUID(refusal.clusterHigh(), refusal.clusterLow())).isEqualTo(new UUID(0, 0));
    }

    @Test
    void shouldNotCallTheSecretWrongWhereTheChallengeWasAFormerServers() {
        final byte[] request = door.connectRequest();
        door.hears(HERE, request, 0);
        final DoorFixture restarted = new DoorFixture();

        assertThat(restarted.hears(HERE, door.proof(request), 1)).isFalse();

        assertThat(restarted.sent).isEmpty();
    }

    @Test
    void shouldSendChunksOnWhereItDoesNotLead() {
        // given
        final DatagramSeal seal = door.open(HERE, 0);
        door.isServing = false;

        // when
        final byte[] request = door.connectRequest();
        door.hears(HERE, request, 1);

        // then: the refusal is no longer than the request
        assertThat(door.sent.getLast()).hasSizeLessThanOrEqualTo(request.length);
        assertThat(door.event().result()).isEqualTo(ResultCode.NOT_LEADER);

        // when
        final byte[] keepAlive = DoorFixture.sealed(seal, door.frames.keepAlive(DoorFixture.CHUNK));
        door.hears(HERE, keepAlive, 2);

        // then
        final byte[] returned = door.sent.getLast();
        assertThat(DatagramSeal.isReturned(returned, returned.length, keepAlive))
                .isTrue();
        assertThat(door.passed()).isZero();
    }
}
