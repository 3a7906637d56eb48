package io.stowage.server.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(60)
@EnabledOnOs(OS.LINUX)
class KernelDropsTest {
    @Test
    void shouldCountReceiveBufferOverflows() throws IOException {
        final InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (DatagramChannel full = DatagramChannel.open().bind(loopback);
                DatagramChannel sender = DatagramChannel.open().bind(loopback)) {
            full.setOption(StandardSocketOptions.SO_RCVBUF, 4 << 10);
            final InetSocketAddress address = (InetSocketAddress) full.getLocalAddress();
            assertThat(KernelDrops.of(address)).isZero();

            for (int i = 0; i < 100; i++) {
                sender.send(ByteBuffer.allocate(1_000), address);
            }

            assertThat(KernelDrops.of(address)).isBetween(1L, 99L);
            assertThat(KernelDrops.of((InetSocketAddress) sender.getLocalAddress()))
                    .isZero();
        }
    }
}
