package io.stowage.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * Echoes the packets of other nodes' {@link PathProbe}s. It has no thread: the caller polls it, and a poll never
 * blocks. To prevent traffic amplification, a reply is as long as its request and goes only to the sender, and all
 * other packets, including replies, are ignored. Not thread-safe.
 */
public final class EchoResponder implements AutoCloseable {
    private static final int PACKETS_PER_POLL_MAX = 256;

    private final DatagramChannel channel;
    private final ByteBuffer packet = EchoLayout.newBuffer();

    private EchoResponder(final DatagramChannel channel) {
        this.channel = channel;
    }

    /**
     * Binds a responder to a UDP address.
     *
     * @param address the address that the peers probe, so that replies come from it; port 0 for any free port
     * @throws IOException if the address is in use or not local
     */
    public static EchoResponder listen(final InetSocketAddress address) throws IOException {
        return new EchoResponder(EchoChannel.open(address));
    }

    /**
     * Returns the bound address.
     *
     * @throws IOException if the responder is closed
     */
    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /**
     * Reads up to 256 pending packets without blocking, and echoes the valid requests. Returns the number read,
     * including ignored ones.
     */
    public int poll() {
        int packetCount = 0;
        while (packetCount < PACKETS_PER_POLL_MAX) {
            final SocketAddress sender = EchoChannel.receive(channel, packet);
            if (sender == null) {
                break;
            }
            packetCount++;
            if (EchoLayout.isA(EchoLayout.REQUEST, packet)) {
                packet.put(EchoLayout.KIND_OFFSET, EchoLayout.REPLY);
                EchoChannel.send(channel, packet, sender);
            }
        }
        return packetCount;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
