package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.stowage.codecs.wire.HostPort;
import io.stowage.server.driver.CrowdedDriver;
import io.stowage.server.driver.HeartbeatThrottle;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CrowdedDriverTest {
    private static final int DATAGRAMS = 100;

    @Test
    void shouldDrainAllQueuedDatagramsInOneDutyCycle() throws IOException {
        try (CrowdedDriver driver = CrowdedDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(CommonContext.generateRandomDirName())
                        .dirDeleteOnShutdown(true)
                        .threadingMode(ThreadingMode.INVOKER));
                Aeron aeron = connect(driver);
                Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1)) {
            final AgentInvoker invoker = Objects.requireNonNull(driver.driver().sharedAgentInvoker());
            String endpoint = subscription.resolvedEndpoint();
            while (endpoint == null) {
                invoker.invoke();
                aeron.conductorAgentInvoker().invoke();
                endpoint = subscription.resolvedEndpoint();
            }

            // given: a heartbeat of an unknown stream, followed by invalid packets
            final int port = HostPort.parse(endpoint).port();
            try (DatagramSocket socket = new DatagramSocket()) {
                send(socket, heartbeat(), port);
                final byte[] garbage = new byte[64];
                Arrays.fill(garbage, (byte) -1);
                for (int i = 0; i < DATAGRAMS; i++) {
                    send(socket, garbage, port);
                }
            }

            // when
            invoker.invoke();

            // then
            assertThat(driver.driver()
                            .context()
                            .systemCounters()
                            .get(SystemCounterDescriptor.INVALID_PACKETS)
                            .get())
                    .isEqualTo(DATAGRAMS);
        }
    }

    @Test
    void shouldThrottleHeartbeatsOfIdleStream() {
        final HeartbeatThrottle heartbeats = new HeartbeatThrottle();
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        final ByteBuffer datagram = ByteBuffer.wrap(heartbeat());
        header.wrap(datagram);

        // after one idle second, only one heartbeat in ten is sent
        assertThat(sent(heartbeats, datagram, 10)).isEqualTo(10);
        assertThat(sent(heartbeats, datagram, 100)).isEqualTo(10);

        // after a new data frame, all heartbeats are sent again
        header.termOffset(64);
        assertThat(sent(heartbeats, datagram, 10)).isEqualTo(10);

        // end-of-stream heartbeats are always sent
        assertThat(sent(heartbeats, datagram, 5)).isZero();
        header.flags(DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS);
        assertThat(sent(heartbeats, datagram, 5)).isEqualTo(5);
    }

    private static int sent(final HeartbeatThrottle heartbeats, final ByteBuffer datagram, final int count) {
        int sent = 0;
        for (int i = 0; i < count; i++) {
            sent += heartbeats.isSuppressed(datagram) ? 0 : 1;
        }
        return sent;
    }

    private static Aeron connect(final CrowdedDriver driver) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.driver().aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.driver().sharedAgentInvoker()));
    }

    private static byte[] heartbeat() {
        final byte[] bytes = new byte[DataHeaderFlyweight.HEADER_LENGTH];
        final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(bytes));
        header.version(HeaderFlyweight.CURRENT_VERSION)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(0);
        header.sessionId(7).streamId(1).termId(3).termOffset(32);
        return bytes;
    }

    private static void send(final DatagramSocket socket, final byte[] bytes, final int port) throws IOException {
        socket.send(new DatagramPacket(bytes, bytes.length, InetAddress.getLoopbackAddress(), port));
    }
}
