package io.stowage.server.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.LivenessProbe;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.lifecycle.LeaderSuspicion;
import io.stowage.server.cluster.lifecycle.LeaderSuspicion.Verdict;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which states of a leader's two sockets count as the end of its process. */
@Timeout(60)
class LeaderConnectionTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final long BEYOND_THE_TEST_NS = TimeUnit.HOURS.toNanos(1);

    private final int port = FreePorts.inARow(2) + 1;
    private final InetSocketAddress address = new InetSocketAddress(HOST, port);
    private final ServerSocket listener = new ServerSocket(port, 10, HOST);
    private final DatagramSocket consensus = new DatagramSocket(address);
    private final LeaderSuspicion suspicion = new LeaderSuspicion(0);
    private final LeaderConnection connection = new LeaderConnection(address, probe(), BEYOND_THE_TEST_NS);
    private final Thread driver = Thread.ofPlatform().daemon().unstarted(this::answerProbes);

    LeaderConnectionTest() throws IOException {}

    @AfterEach
    void close() {
        CloseHelper.closeAll(connection, listener, consensus);
    }

    @Test
    void shouldReportTheEndWithoutATimeoutEvenIfTheListenerClosesLast() throws IOException, InterruptedException {
        driver.start();
        assertThat(connect()).isEqualTo(Verdict.WATCHED);

        stopDriver();
        listener.accept().close();
        connection.awaitEnd();
        assertThat(connect()).isEqualTo(Verdict.WATCHED);

        listener.close();
        connection.awaitEnd();
        assertThat(connect()).isEqualTo(Verdict.ENDED);
    }

    @Test
    void shouldNotSuspectALeaderThatRefusesOnlyTcp() throws IOException, InterruptedException {
        driver.start();
        assertThat(connect()).isEqualTo(Verdict.WATCHED);

        listener.close();
        assertThat(connect()).isEqualTo(Verdict.UNWATCHED);

        stopDriver();
        assertThat(connect()).as("a port that refused before is no evidence").isEqualTo(Verdict.UNWATCHED);
    }

    @Test
    void shouldNotSuspectALeaderThatHasNeverAnsweredAProbe() throws IOException {
        consensus.close();
        assertThat(connect()).isEqualTo(Verdict.UNWATCHED);

        listener.close();
        assertThat(connect()).isEqualTo(Verdict.UNWATCHED);
    }

    @Test
    void shouldTakeSilenceForAFailureDespiteALateAnswerToAnEarlierProbe() throws IOException {
        try (LivenessProbe probe = probe()) {
            assertThat(probe.isAnswered(1)).isFalse();
            answerProbe();
            assertThat(probe.isAnswered(1)).isFalse();
        }
    }

    @Test
    void shouldSlowDownIfEveryConnectionIsClosedAtOnce() {
        final long secondNs = TimeUnit.SECONDS.toNanos(1);
        assertThat(LongStream.of(0, 1, 2, 3, 4, secondNs + 4)
                        .map(suspicion::nextDelayNs)
                        .toArray())
                .containsExactly(0, 0, 0, 0, secondNs, 0);
    }

    private Verdict connect() {
        connection.connect(suspicion);
        return suspicion.verdict();
    }

    private LivenessProbe probe() throws IOException {
        final MemberEndpoints members = MemberEndpoints.parse("0=localhost:" + (port - 1));
        final PeerState own = new PeerState(
                1,
                new ClusterIdentity(new UUID(1, 2), 0, 0),
                LogState.Condition.INTACT,
                PeerState.Activity.FOLLOWING,
                0,
                0,
                0,
                0,
                0);
        return new LivenessProbe(
                HOST,
                address,
                MemberEncryption.ofMember(EncryptionMode.OFF, () -> Secrets.NONE, members, 0),
                () -> own);
    }

    private void stopDriver() throws InterruptedException {
        consensus.close();
        driver.join();
    }

    private void answerProbes() {
        try {
            while (true) {
                answerProbe();
            }
        } catch (final IOException closed) {
            // The test has stopped the driver.
        }
    }

    private void answerProbe() throws IOException {
        final DatagramPacket packet = new DatagramPacket(new byte[1], 1);
        consensus.receive(packet);
        consensus.send(packet);
    }
}
