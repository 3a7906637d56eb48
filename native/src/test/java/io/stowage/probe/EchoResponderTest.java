package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
final class EchoResponderTest {
    private static final String REQUEST = "53545745" + "01" + "01" + "0000" + "0000000000000007" + "00000000000003e8";
    private static final String REPLY = "53545745" + "01" + "02" + "0000" + "0000000000000007" + "00000000000003e8";

    private final InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private final EchoResponder responder = EchoResponder.listen(loopback);
    private final DatagramChannel client = EchoChannel.open(loopback);

    EchoResponderTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        client.close();
        responder.close();
    }

    @Test
    void shouldEchoRequestAsReply() throws Exception {
        send(REQUEST);

        assertThat(nextReply()).isEqualTo(REPLY);
        assertThat(responder.poll()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "an answer,         " + REPLY,
        "too long,          " + REQUEST + "00",
        "much too long,     " + REQUEST + REQUEST,
        "too short,         " + "5354574501010000000000000000000700000000000003",
        "empty,             ''",
        "another magic,     " + "5354574401010000000000000000000700000000000003e8",
        "another version,   " + "5354574502010000000000000000000700000000000003e8",
        "an unknown kind,   " + "5354574501030000000000000000000700000000000003e8",
    })
    void shouldIgnoreInvalidPackets(final String what, final String packet) throws Exception {
        // given
        send(packet);
        send(REQUEST.replace("07", "08"));

        // when
        final String first = nextReply();

        // then
        assertThat(first).as(what).isEqualTo(REPLY.replace("07", "08"));
    }

    private void send(final String packet) throws Exception {
        client.send(ByteBuffer.wrap(HexFormat.of().parseHex(packet)), responder.address());
        Waiting.until(count -> count == 1, responder::poll);
    }

    private String nextReply() throws Exception {
        final ByteBuffer reply = ByteBuffer.allocate(100);
        assertThat(Waiting.until(Optional::isPresent, () -> Optional.ofNullable(client.receive(reply))))
                .contains(responder.address());
        return HexFormat.of().formatHex(reply.array(), 0, reply.position());
    }
}
