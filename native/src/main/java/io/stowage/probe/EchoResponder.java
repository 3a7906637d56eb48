package io.stowage.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * Sends the packets of other nodes' {@link PathProbe}s back. Has no thread: whoever polls it drives it, and a poll never
 * waits. An answer is as long as its question and goes nowhere else, answers are never answered, and everything else is
 * ignored, so that nobody can use it to flood others. Not thread-safe.
 */
public final class EchoResponder implements AutoCloseable {
    private static final int PACKETS_PER_POLL_MAX = 256;

    private final DatagramChannel channel;
    private final ByteBuffer packet = EchoLayout.newBuffer();

    private EchoResponder(final DatagramChannel channel) {
        this.channel = channel;
    }

    /**
     * Begins to listen.
     *
     * @param address the address that the peers ask, so that answers come from there; port 0 for any free one
     * @throws IOException if the address is taken, or none of this machine
     */
    public static EchoResponder listen(final InetSocketAddress address) throws IOException {
        return new EchoResponder(EchoChannel.open(address));
    }

    /**
     * Where it listens.
     *
     * @throws IOException if it is closed
     */
    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /** Answers what has come: packets read, also those without an answer; 0 if there is nothing to do. */
    public int poll() {
        int packetCount = 0;
        while (packetCount < PACKETS_PER_POLL_MAX) {
            final SocketAddress asker = EchoChannel.receive(channel, packet);
            if (asker == null) {
                break;
            }
            packetCount++;
            if (EchoLayout.isA(EchoLayout.QUESTION, packet)) {
                packet.put(EchoLayout.KIND_OFFSET, EchoLayout.ANSWER);
                EchoChannel.send(channel, packet, asker);
            }
        }
        return packetCount;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
