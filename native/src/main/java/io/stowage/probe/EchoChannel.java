package io.stowage.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/** Non-blocking UDP operations for the echo probe. Send and receive errors are treated as packet loss. */
final class EchoChannel {
    private EchoChannel() {}

    /**
     * Opens and binds a non-blocking channel.
     *
     * @throws IOException if the address is in use or not local
     */
    static DatagramChannel open(final InetSocketAddress address) throws IOException {
        final DatagramChannel channel = DatagramChannel.open();
        try {
            channel.configureBlocking(false);
            return channel.bind(address);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Receives the next datagram, if any.
     *
     * @param packet receives the datagram, from 0 to its limit; a longer one is truncated
     * @return the sender, or null if nothing was received
     */
    static @Nullable SocketAddress receive(final DatagramChannel channel, final ByteBuffer packet) {
        try {
            final SocketAddress sender = channel.receive(packet.clear());
            packet.flip();
            return sender;
        } catch (final IOException e) {
            return null;
        }
    }

    /**
     * Sends a datagram. Returns false if the socket's send buffer is full, and true if it was sent or dropped because
     * of an error.
     */
    static boolean send(final DatagramChannel channel, final ByteBuffer packet, final SocketAddress receiver) {
        try {
            return channel.send(packet.rewind(), receiver) > 0;
        } catch (final IOException | UnsupportedAddressTypeException e) {
            // For example no route, a firewall, or an unreachable spoofed sender.
            return true;
        }
    }
}
