package io.stowage.client.internal.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.scripted.ScriptedNames;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a client starts to open a datagram session. */
@Timeout(30)
class DatagramTransportConnectTest {
    @Test
    void shouldUseARandomCorrelationId() throws IOException {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            final long first = idOfRequest(server);
            final long second = idOfRequest(server);

            assertThat(first).isGreaterThan(1);
            assertThat(second).isGreaterThan(1).isNotEqualTo(first);
        }
    }

    @Test
    void shouldNotStartALookupThreadPerClient() {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        final long before = threads.getTotalStartedThreadCount();

        for (int i = 0; i < 100; i++) {
            try (AsyncConnect connect = new AsyncConnect(new SessionContext()
                    .channel("datagram:" + ScriptedNames.HANGING + ":5708")
                    .role(Role.CHUNK)
                    .incarnation(1))) {
                assertThat(connect.poll()).isNull();
            }
        }

        assertThat(threads.getTotalStartedThreadCount() - before).isLessThan(10);
    }

    private static long idOfRequest(final DatagramSocket server) throws IOException {
        final SessionSettings settings = new SessionSettings();
        settings.channel("datagram:127.0.0.1:" + server.getLocalPort());
        settings.role(Role.CHUNK);
        settings.incarnation(1);
        final DatagramTransportConnect connect = new DatagramTransportConnect(
                settings, settings.newIdentity(), Deadline.after(settings, settings.connectTimeoutNs()));
        try {
            connect.poll();
            final DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
            server.receive(packet);
            return new ConnectRequestDecoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(packet.getData()), 0, new MessageHeaderDecoder())
                    .header()
                    .correlationId();
        } finally {
            connect.close();
        }
    }
}
