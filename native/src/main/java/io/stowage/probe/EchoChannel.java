package io.stowage.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/** Datagrams without waiting and without exceptions: what the network refuses is as good as lost. */
final class EchoChannel {
    private EchoChannel() {}

    /**
     * Opens a channel that never waits.
     *
     * @throws IOException if the address is taken, or none of this machine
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
     * Takes the next datagram.
     *
     * @param packet gets the datagram, from 0 to its limit; what does not fit is cut off
     * @return the sender, null if there is none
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

    /** Sends a datagram: false if this machine has no room for it now; true if it left, or is lost already. */
    static boolean send(final DatagramChannel channel, final ByteBuffer packet, final SocketAddress receiver) {
        try {
            return channel.send(packet.rewind(), receiver) > 0;
        } catch (final IOException | UnsupportedAddressTypeException e) {
            // No route, a firewall, a forged sender that nobody can reach.
            return true;
        }
    }
}
