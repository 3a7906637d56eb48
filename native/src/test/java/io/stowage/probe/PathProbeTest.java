package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the path probe over loopback, with a simulated clock. */
@Timeout(300)
final class PathProbeTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long INTERVAL_NS = 100 * MS;
    private static final long REPLY_TIMEOUT_NS = 1_000 * MS;
    private static final int WINDOW_COUNT = 50;

    private final InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private final List<AutoCloseable> open = new ArrayList<>();
    private final PathProbe probe = new PathProbe.Context()
            .localAddress(loopback)
            .intervalNs(INTERVAL_NS)
            .answerLimitNs(REPLY_TIMEOUT_NS)
            .windowCount(WINDOW_COUNT)
            .conclude();

    private long nowNs = -3_000 * MS;

    PathProbeTest() throws IOException {
        open.add(probe);
    }

    @AfterEach
    void close() throws Exception {
        for (final AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void shouldReportMedianRoundTripTime() throws Exception {
        // given
        final EchoResponder peer = responder();
        probe.peers(List.of(peer.address()));

        // when
        for (final int roundTripMs : new int[] {3, 90, 2, 4, 1}) {
            exchange(peer, roundTripMs);
        }

        // then
        assertThat(probe.reports())
                .containsExactly(new PathReport(peer.address(), 5, Reading.measured(0), Reading.measured(3 * MS)));
    }

    @Test
    void shouldReportPacketLossRate() throws Exception {
        // given
        final DatagramChannel peer = channel();
        probe.peers(List.of(address(peer)));

        // when: the peer drops every fourth packet
        for (int i = 0; i < 40; i++) {
            assertThat(probe.poll(nowNs)).isOne();
            final ByteBuffer packet = ByteBuffer.allocate(EchoLayout.SIZE_BYTES);
            final SocketAddress sender = read(peer, packet);
            if (i % 4 != 0) {
                peer.send(packet.put(EchoLayout.KIND_OFFSET, EchoLayout.REPLY).flip(), sender);
                readReply();
            }
            nowNs += INTERVAL_NS;
        }
        nowNs += REPLY_TIMEOUT_NS;
        probe.poll(nowNs);

        // then
        assertThat(only().packetCount()).isEqualTo(40);
        assertThat(only().lossPerMille()).isEqualTo(Reading.measured(250));
    }

    @Test
    void shouldForgetALossThatLeftTheWindow() throws Exception {
        // given: the peer is not listening
        final EchoResponder gone = responder();
        final InetSocketAddress address = gone.address();
        gone.close();
        probe.peers(List.of(address));
        for (int i = 0; i < 20; i++) {
            probe.poll(nowNs);
            nowNs += INTERVAL_NS;
        }
        assertThat(only().lossPerMille()).isEqualTo(Reading.measured(1000));
        assertThat(only().medianNs()).isEqualTo(Reading.unavailable("no answer came of late"));

        // when
        final EchoResponder back = EchoResponder.listen(address);
        open.add(back);
        for (int i = 0; i < WINDOW_COUNT; i++) {
            exchange(back, 1);
        }

        // then
        assertThat(only()).isEqualTo(new PathReport(address, WINDOW_COUNT, Reading.measured(0), Reading.measured(MS)));
    }

    /** Packets that go unanswered while a peer restarts do not indicate a lossy path. */
    @Test
    void shouldIgnorePacketsLostDuringPeerRestart() throws Exception {
        // given
        final EchoResponder gone = responder();
        final InetSocketAddress address = gone.address();
        probe.peers(List.of(address));
        exchange(gone, 1);
        gone.close();
        for (int i = 0; i < 20; i++) {
            probe.poll(nowNs);
            nowNs += INTERVAL_NS;
        }

        // when
        final EchoResponder back = EchoResponder.listen(address);
        open.add(back);
        for (int i = 0; i < 3; i++) {
            exchange(back, 1);
        }

        // then
        assertThat(only()).isEqualTo(new PathReport(address, 3, Reading.measured(0), Reading.measured(MS)));
    }

    @Test
    void shouldNotCountItsOwnPauseAsLoss() throws Exception {
        // given
        final EchoResponder peer = responder();
        probe.peers(List.of(peer.address()));
        probe.poll(nowNs);
        respond(peer);

        // when
        nowNs += 10 * REPLY_TIMEOUT_NS;
        readReply();

        // then
        assertThat(only().packetCount()).isOne();
        assertThat(only().lossPerMille()).isEqualTo(Reading.measured(0));
    }

    @Test
    void shouldCountLateReplyAsLatencyNotLoss() throws Exception {
        // given
        final EchoResponder peer = responder();
        probe.peers(List.of(peer.address()));
        assertThat(probe.poll(nowNs)).isOne();
        assertThat(only().lossPerMille()).isEqualTo(Reading.unavailable("no answer is due yet"));
        nowNs += REPLY_TIMEOUT_NS;
        probe.poll(nowNs);
        assertThat(only().lossPerMille()).isEqualTo(Reading.measured(1000));

        // when
        respond(peer);
        nowNs += MS;
        readReply();

        // then
        assertThat(only().lossPerMille()).isEqualTo(Reading.measured(0));
        assertThat(only().medianNs()).isEqualTo(Reading.measured(REPLY_TIMEOUT_NS + MS));
    }

    @Test
    void shouldAcceptOnlyRepliesToItsOwnRequests() throws Exception {
        // given
        final DatagramChannel peer = channel();
        final DatagramChannel otherSender = channel();
        probe.peers(List.of(address(peer)));
        probe.poll(nowNs);
        final ByteBuffer request = ByteBuffer.allocate(EchoLayout.SIZE_BYTES);
        final SocketAddress sender = read(peer, request);

        // when
        final ByteBuffer reply = request.put(EchoLayout.KIND_OFFSET, EchoLayout.REPLY);
        otherSender.send(reply.flip(), sender);
        readReply();
        final long sequence = reply.getLong(EchoLayout.SEQUENCE_OFFSET);
        for (final long wrong : new long[] {sequence - 1, sequence + 1, Long.MIN_VALUE, Long.MAX_VALUE}) {
            peer.send(reply.putLong(EchoLayout.SEQUENCE_OFFSET, wrong).rewind(), sender);
            readReply();
        }
        reply.putLong(EchoLayout.SEQUENCE_OFFSET, sequence);
        peer.send(reply.putLong(EchoLayout.SENT_NS_OFFSET, nowNs - 1).rewind(), sender);
        readReply();

        // then
        assertThat(only().packetCount()).isZero();
        peer.send(reply.putLong(EchoLayout.SENT_NS_OFFSET, nowNs).rewind(), sender);
        readReply();
        assertThat(only().packetCount()).isOne();
    }

    @Test
    void shouldKeepStatisticsOfRetainedPeers() throws Exception {
        // given
        final EchoResponder stays = responder();
        final EchoResponder goes = responder();
        probe.peers(List.of(goes.address(), stays.address()));
        for (final EchoResponder peer : List.of(goes, stays)) {
            assertThat(probe.poll(nowNs)).isOne();
            respond(peer);
            readReply();
            nowNs += INTERVAL_NS / 2;
        }

        // when
        probe.peers(List.of(stays.address()));
        probe.peers(List.of(stays.address(), goes.address()));

        // then
        assertThat(probe.reports()).extracting(PathReport::packetCount).containsExactly(1, 0);
    }

    @Test
    void shouldSpreadItsPacketsOverTheInterval() throws Exception {
        // given
        final List<DatagramChannel> peers = List.of(channel(), channel(), channel(), channel());
        probe.peers(
                List.of(address(peers.get(0)), address(peers.get(1)), address(peers.get(2)), address(peers.get(3))));

        // when
        int packetCount = 0;
        for (int ms = 0; ms < 1_000; ms++) {
            final int sentCount = probe.poll(nowNs);
            assertThat(sentCount).isLessThanOrEqualTo(1);
            packetCount += sentCount;
            nowNs += MS;
        }

        // then
        assertThat(packetCount).isEqualTo(40);
        nowNs += 100 * INTERVAL_NS;
        assertThat(probe.poll(nowNs)).as("after a pause").isOne();
        for (final DatagramChannel peer : peers) {
            for (int i = 0; i < 10; i++) {
                read(peer, ByteBuffer.allocate(EchoLayout.SIZE_BYTES));
            }
        }
    }

    @Test
    void shouldRejectInvalidSettingsAndUnresolvedPeers() {
        assertThatThrownBy(() -> new PathProbe.Context().intervalNs(1).conclude())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("intervalNs is 1; choose from 10000000 to 600000000000");
        assertThatThrownBy(() -> new PathProbe.Context().windowCount(2).conclude())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("windowCount is 2, so that packets are forgotten before they count as lost;"
                        + " choose more than 2");
        assertThatThrownBy(() -> probe.peers(List.of(InetSocketAddress.createUnresolved("node-7", 1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("node-7/<unresolved>:1 has no IP address; look it up first");
    }

    /** Completes one round trip, then advances the clock to when the next packet is due. */
    private void exchange(final EchoResponder peer, final int roundTripMs) throws Exception {
        assertThat(probe.poll(nowNs)).isOne();
        respond(peer);
        nowNs += roundTripMs * MS;
        readReply();
        nowNs += INTERVAL_NS - roundTripMs * MS;
    }

    private PathReport only() {
        assertThat(probe.reports()).hasSize(1);
        return probe.reports().getFirst();
    }

    private EchoResponder responder() throws IOException {
        final EchoResponder responder = EchoResponder.listen(loopback);
        open.add(responder);
        return responder;
    }

    private DatagramChannel channel() throws IOException {
        final DatagramChannel channel = EchoChannel.open(loopback);
        open.add(channel);
        return channel;
    }

    private static InetSocketAddress address(final DatagramChannel channel) throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    private static void respond(final EchoResponder peer) throws Exception {
        Waiting.until(count -> count > 0, peer::poll);
    }

    private void readReply() throws Exception {
        Waiting.until(count -> count > 0, () -> probe.poll(nowNs));
    }

    private static SocketAddress read(final DatagramChannel channel, final ByteBuffer packet) throws Exception {
        return Waiting.until(Optional::isPresent, () -> Optional.ofNullable(channel.receive(packet)))
                .orElseThrow();
    }
}
