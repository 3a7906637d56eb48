package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.codecs.Role;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.encryption.TestLink.Datagram;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedLinkTest {
    private final TestLink link = new TestLink();

    @Test
    void shouldAcceptNoRecordingBeforeOrAfterARestart() {
        assertThat(link.works()).isTrue();
        link.reply("reply");
        link.flush();
        final List<Datagram> recording = List.copyOf(link.recorded);

        recording.forEach(link::deliver);
        link.flush();
        assertThat(link.receiver.handshakeCount()).isOne();
        assertThat(link.receiver.rejectedCount(Rejection.REPLAY)).isOne();
        assertThat(link.sender.rejectedCount(Rejection.REPLAY)).isOne();
        assertThat(link.works())
                .as("a repeated response does not reset the counter")
                .isTrue();

        link.responder = link.newResponder(TestLink.DESTINATION);
        recording.forEach(link::deliver);
        link.inFlight.clear();
        assertThat(link.receiver.rejectedCount(Rejection.UNKNOWN_SESSION)).isEqualTo(2);
        assertThat(link.delivered).hasSize(3).doesNotHaveDuplicates();
        assertThat(link.works()).as("the first datagram after the restart").isTrue();
    }

    @Test
    void shouldRejectEveryAlteredByteAndAReflection() {
        link.works();
        link.delivered.clear();
        link.send("vote");
        final Datagram original = link.inFlight.remove();
        IntStream.range(0, original.bytes().capacity()).forEach(index -> link.deliver(original.withBitFlipped(index)));
        link.deliver(new Datagram(true, original.bytes()));
        assertThat(link.delivered).isEmpty();

        link.deliver(original);
        assertThat(link.delivered).containsExactly("vote");
    }

    @Test
    void shouldNotConnectToAnotherAddressOrPort() {
        for (final InetSocketAddress other : List.of(TestLink.address(3, 5_711), TestLink.address(2, 5_712))) {
            link.responder = link.newResponder(other);
            assertThat(link.works()).isFalse();
        }
        assertThat(link.receiver.rejectedCount(Rejection.AUTHENTICATION)).isEqualTo(2);
    }

    @Test
    void shouldSurviveARotationAndEndSessionsOfARemovedSecret(@TempDir final Path directory) throws IOException {
        final Secrets old = link.senderSecrets;
        final Secrets next = TestLink.newSecrets();
        SecretsFile.write(directory.resolve("old"), old);
        SecretsFile.write(directory.resolve("both"), next);
        Files.writeString(
                directory.resolve("both"), Files.readString(directory.resolve("old")), StandardOpenOption.APPEND);

        link.senderSecrets = SecretsFile.read(directory.resolve("both"));
        assertThat(link.works()).isTrue();
        link.receiverSecrets = next;
        assertThat(link.works()).isTrue();
        assertThat(link.receiver.handshakeCount()).isEqualTo(2);
        assertThat(link.receiver.rejectedCount(Rejection.AUTHENTICATION)).isZero();
        assertThat(link.sender.unansweredCount()).isZero();
        link.senderSecrets = old;
        assertThat(link.works()).isFalse();
        assertThat(link.sender.unansweredCount()).isOne();
    }

    @Test
    void shouldRekeyAfterAnHourAndAbandonTheOldKeys() {
        link.works();
        link.send("withheld");
        final Datagram withheld = link.inFlight.remove();
        while (link.nowNs < RecordSession.REKEY_NS + TimeUnit.SECONDS.toNanos(1)) {
            link.nowNs += TimeUnit.SECONDS.toNanos(20);
            assertThat(link.works()).isTrue();
        }
        assertThat(link.sender.handshakeCount()).isEqualTo(2);
        assertThat(link.receiver.rejectedCount(Rejection.UNKNOWN_SESSION)).isZero();
        link.deliver(withheld);
        assertThat(link.delivered).doesNotContain("withheld");
    }

    @Test
    @Tag("long")
    void shouldRekeyBeforeTheRecordLimitAndNeverExceedIt() {
        link.works();
        link.nowNs += Initiator.RETRY_INTERVAL_NS;
        long highest = 0;
        long highestAtHello = 0;
        for (long i = 0; i < RecordSession.MAX_RECORDS + 9; i++) {
            link.send("x");
            for (final Datagram each : link.inFlight) {
                highest = Math.max(highest, EnvelopeLayout.number(each.bytes()));
                highestAtHello = each.type() == EnvelopeLayout.HELLO ? highest : highestAtHello;
            }
            link.inFlight.clear();
            link.recorded.clear();
        }
        assertThat(highestAtHello).isEqualTo((1L << 21) - 1);
        assertThat(highest).isEqualTo((1L << 22) - 1);
        assertThat(link.works()).isTrue();
    }

    @Test
    void shouldConnectOverASlowAndLossyPath() {
        final Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            link.nowNs += 5 * Initiator.RETRY_INTERVAL_NS;
            final List<Datagram> arriving = List.copyOf(link.inFlight);
            link.inFlight.clear();
            link.send("setup");
            arriving.stream().filter(_ -> random.nextInt(4) > 0).forEach(link::deliver);
        }
        assertThat(link.delivered).isNotEmpty();
        assertThat(link.receiver.handshakeCount()).isOne();
    }

    @Test
    void shouldReportNoAuthenticationFailureWhenTheCookieChangesDuringAHandshake() {
        for (int cookie = 0; cookie < 2; cookie++) {
            link.nowNs += Responder.COOKIE_PERIOD_NS;
            link.send("setup");
            // The hello and the retry arrive. The initiation is delayed.
            link.deliver(link.inFlight.removeLast());
            link.deliver(link.inFlight.removeLast());
        }
        link.flush();

        assertThat(link.delivered).contains("setup");
        assertThat(link.sender.rejectedCount(Rejection.AUTHENTICATION)).isZero();
    }

    @Test
    void shouldLimitHandshakesFromForgedRetriesAndNeverReuseAnEphemeralKey() {
        link.send("setup");
        link.deliver(link.inFlight.remove());
        final Datagram retry = link.inFlight.remove();
        for (int index = EnvelopeLayout.HEADER_LENGTH; index < EnvelopeLayout.RETRY_LENGTH; index++) {
            link.nowNs += Initiator.RETRY_INTERVAL_NS;
            link.deliver(retry.withBitFlipped(index));
            // The forger copies the token of the latest initiation.
            retry.bytes().putBytes(0, link.inFlight.getLast().bytes(), 0, Integer.BYTES);
        }
        assertThat(link.inFlight)
                .map(each -> each.bytes().getLong(EnvelopeLayout.RETRY_LENGTH))
                .hasSize(Initiator.HANDSHAKE_BURST + 1)
                .doesNotHaveDuplicates();
        assertThat(link.works()).isTrue();
    }

    @Test
    void shouldNotTakeABackupForAMember() {
        final TestLink backup = new TestLink(EncryptionMode.OPTIONAL, EncryptionMode.REQUIRED, true);
        backup.receiverSecrets = backup.senderSecrets.only(Role.OPERATOR);
        assertThat(backup.works()).isTrue();
        assertThat(backup.responder.lastPeer()).isEqualTo(PeerKind.BACKUP);
        assertThat(backup.sender.isRequired()).isFalse();
        backup.initiator.requireMember();
        assertThat(backup.works()).isFalse();

        link.receiverSecrets = link.senderSecrets.only(Role.OPERATOR);
        assertThat(link.works()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFallBackToPlaintextOnlyIfNoMemberRequiresEncryption(final boolean isRequired) {
        final TestLink rolling = new TestLink(
                EncryptionMode.OPTIONAL, isRequired ? EncryptionMode.REQUIRED : EncryptionMode.OPTIONAL, false);
        assertThat(rolling.works()).isTrue();
        rolling.nowNs += 2 * Initiator.FALLBACK_NS;
        rolling.send("text");
        assertThat(rolling.inFlight.getLast().bytes().capacity()).isEqualTo(isRequired ? 36 : 4);
    }

    @Test
    void shouldAdmitEachKindOfPeerOnlyToItsPortsAndItsOwnStreams() {
        final List<String> admitted = new ArrayList<>();
        int session = 0;
        for (final PeerKind peer : List.of(PeerKind.PLAINTEXT, PeerKind.BACKUP)) {
            for (final int port : List.of(0, 5_710, 5_711, 5_712, 5_713, 5_714)) {
                for (int stream = 0; stream < 6_000; stream++) {
                    if (admits(peer, port, stream, ++session)) {
                        admitted.add(peer + " " + port + " " + stream);
                        assertThat(admits(PeerKind.MEMBER, port, stream, session))
                                .isFalse();
                        assertThat(admits(PeerKind.MEMBER, port, stream, ++session))
                                .isTrue();
                        assertThat(admits(peer, port, stream, session)).isFalse();
                    }
                }
            }
        }
        assertThat(admitted).containsExactly("PLAINTEXT 5710 101", "BACKUP 5711 108", "BACKUP 5714 10");
    }

    @Test
    void shouldKeepAReplayWindowLikeASetOfCounters() {
        final Random random = new Random(1);
        final ReplayWindow window = new ReplayWindow();
        final Set<Long> seen = new HashSet<>();
        long highest = -1;
        for (int i = 0; i < 100_000; i++) {
            final long counter = highest + random.nextInt(-1_100, i % 500 == 499 ? 3_000 : 20);
            final boolean isNew = counter >= 0 && counter > highest - ReplayWindow.SIZE && seen.add(counter);
            assertThat(window.isNew(counter)).isEqualTo(isNew);
            if (isNew) {
                window.add(counter);
                highest = Math.max(highest, counter);
            }
        }
    }

    private boolean admits(final PeerKind peer, final int port, final int stream, final int session) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(new byte[32]))
                .sessionId(session)
                .streamId(stream);
        return link.receiver.admits(peer, port, frame, frame.capacity(), TestLink.SOURCE);
    }
}
