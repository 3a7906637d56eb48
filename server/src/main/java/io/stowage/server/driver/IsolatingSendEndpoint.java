package io.stowage.server.driver;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.stowage.server.encryption.Initiator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/**
 * A send endpoint for which a failed send is packet loss for that peer alone. Aeron's own advances a stream only when
 * the sends to all destinations have succeeded. Confined to the driver's sender thread.
 */
class IsolatingSendEndpoint extends SendChannelEndpoint {
    final List<Destination> destinations = new ArrayList<>();
    private final SocketWriter writer;

    record Destination(String endpoint, long registrationId, Peer peer) {}

    /** Shared by the destinations with the same address, because replies are matched by their source. */
    static final class Peer {
        final InetSocketAddress address;

        @Nullable
        Initiator initiator;

        private long lastReplyNs = System.nanoTime();

        Peer(final InetSocketAddress address) {
            this.address = address;
        }
    }

    IsolatingSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        writer = new SocketWriter(context);
        if (connectAddress != null) {
            destinations.add(destination(endpointOf(channel.channelUri()), Aeron.NULL_VALUE, connectAddress));
        }
    }

    /** Leaves connecting to the first send, because it fails while there is no route. */
    @Override
    public void openDatagramChannel(final AtomicCounter status) {
        final InetSocketAddress address = connectAddress;
        connectAddress = isMulticast() ? address : null;
        super.openDatagramChannel(status);
        connectAddress = address;
        writer.sizeBuffer(sendDatagramChannel);
    }

    @Override
    public void updateEndpoint(final InetSocketAddress address, final AtomicCounter status) {
        connectAddress = address;
        try {
            sendDatagramChannel.disconnect();
        } catch (final IOException e) {
            errorHandler.onError(e);
        }
    }

    /** Sends a datagram to all destinations. Returns its length, or 0 if it should be retried. */
    int transmit(final ByteBuffer datagram) {
        if (destinations.isEmpty()) {
            return super.send(datagram);
        }
        boolean isSent = true;
        for (int i = 0; i < destinations.size(); i++) {
            final Peer peer = destinations.get(i).peer();
            isSent &= peer.address.isUnresolved() || transmit(datagram, peer);
        }
        return isSent ? datagram.remaining() : 0;
    }

    boolean transmit(final ByteBuffer datagram, final Peer peer) {
        try {
            if (connectAddress != null && !sendDatagramChannel.isConnected()) {
                sendDatagramChannel.connect(connectAddress);
            }
        } catch (final IOException e) {
            writer.onFailure(e, peer.address);
            return true;
        }
        if (writer.send(sendDatagramChannel, datagram, peer.address, false)) {
            return true;
        }
        // While all peers reply, a full buffer is ordinary back pressure.
        for (int i = 0; connectAddress == null && i < destinations.size(); i++) {
            if (isUnresponsive(destinations.get(i).peer())) {
                return isUnresponsive(peer) || writer.send(sendDatagramChannel, datagram, peer.address, true);
            }
        }
        return false;
    }

    private boolean isUnresponsive(final Peer peer) {
        return System.nanoTime() - peer.lastReplyNs > context.statusMessageTimeoutNs() * 5 / 4;
    }

    /** A connected socket reports the ICMP errors of earlier sends here. */
    @Override
    public @Nullable InetSocketAddress receive(final ByteBuffer buffer) {
        try {
            final InetSocketAddress source = (InetSocketAddress) receiveDatagramChannel.receive(buffer.clear());
            final Peer peer = source == null ? null : peerAt(source);
            if (peer != null) {
                peer.lastReplyNs = System.nanoTime();
            }
            return source;
        } catch (final IOException e) {
            if (!(e instanceof PortUnreachableException) && receiveDatagramChannel.isOpen()) {
                writer.onFailure(e, connectAddress);
            }
            return null;
        }
    }

    final @Nullable Peer peerAt(final InetSocketAddress address) {
        for (int i = 0; i < destinations.size(); i++) {
            if (destinations.get(i).peer().address.equals(address)) {
                return destinations.get(i).peer();
            }
        }
        return null;
    }

    @Override
    public void addDestination(final ChannelUri uri, final InetSocketAddress address, final long registrationId) {
        super.addDestination(uri, address, registrationId);
        destinations.add(destination(endpointOf(uri), registrationId, address));
    }

    @Override
    public void removeDestination(final ChannelUri uri, final InetSocketAddress address) {
        super.removeDestination(uri, address);
        destinations.stream()
                .filter(each -> each.peer().address.equals(address))
                .findFirst()
                .ifPresent(destinations::remove);
    }

    @Override
    public void removeDestination(final long registrationId) {
        super.removeDestination(registrationId);
        destinations.removeIf(each -> each.registrationId() == registrationId);
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        super.resolutionChange(endpoint, address);
        destinations.replaceAll(each ->
                each.endpoint().equals(endpoint) ? destination(endpoint, each.registrationId(), address) : each);
    }

    private Destination destination(final String endpoint, final long registrationId, final InetSocketAddress address) {
        final Peer known = peerAt(address);
        return new Destination(endpoint, registrationId, known == null ? new Peer(address) : known);
    }

    static String endpointOf(final ChannelUri uri) {
        return uri.get(CommonContext.ENDPOINT_PARAM_NAME, "");
    }
}
