package io.stowage.server.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

/**
 * Sends an endpoint's datagrams so that one peer cannot hold up the others. A send that the kernel refuses counts as
 * packet loss. Datagrams that wait for an ARP reply occupy the socket's send buffer for seconds, so a quarter of it is
 * reserved for responsive peers. Not thread-safe.
 */
final class SocketWriter {
    private static final int SHARED_BUFFER_BYTES = 4 << 20;
    private static final long REPORT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final MediaDriver.Context context;
    private long nextReportNs = System.nanoTime();
    private int bufferBytes;

    SocketWriter(final MediaDriver.Context context) {
        this.context = context;
    }

    /** Enlarges a socket's send buffer as far as the system allows, less the reserve. */
    void sizeBuffer(final DatagramChannel socket) {
        try {
            socket.setOption(
                    StandardSocketOptions.SO_SNDBUF,
                    context.socketSndbufLength() > 0 ? context.socketSndbufLength() : SHARED_BUFFER_BYTES);
            bufferBytes = socket.getOption(StandardSocketOptions.SO_SNDBUF);
            socket.setOption(StandardSocketOptions.SO_SNDBUF, bufferBytes / 4 * 3);
        } catch (final IOException e) {
            context.countedErrorHandler().onError(e);
        }
    }

    /** Returns true if the datagram was sent or lost, and false if it should be retried. Leaves its position unchanged. */
    boolean send(
            final DatagramChannel socket,
            final ByteBuffer datagram,
            final InetSocketAddress peer,
            final boolean usesReserve) {
        final int position = datagram.position();
        try {
            return !socket.isOpen()
                    || socket.send(datagram, peer) > 0
                    || (usesReserve && bufferBytes > 0 && sendFromReserve(socket, datagram, peer));
        } catch (final PortUnreachableException causedByEarlierDatagram) {
            return false;
        } catch (final IOException e) {
            onFailure(e, peer);
            return true;
        } finally {
            datagram.position(position);
        }
    }

    private boolean sendFromReserve(
            final DatagramChannel socket, final ByteBuffer datagram, final InetSocketAddress peer) throws IOException {
        socket.setOption(StandardSocketOptions.SO_SNDBUF, bufferBytes);
        try {
            return socket.send(datagram, peer) > 0;
        } finally {
            socket.setOption(StandardSocketOptions.SO_SNDBUF, bufferBytes / 4 * 3);
        }
    }

    /** Counts a failed send, and reports one per minute. */
    void onFailure(final IOException error, final InetSocketAddress peer) {
        context.systemCounters().get(SystemCounterDescriptor.SHORT_SENDS).increment();
        if (System.nanoTime() - nextReportNs >= 0) {
            nextReportNs = System.nanoTime() + REPORT_INTERVAL_NS;
            UdpChannelTransport.onSendError(error, peer, context.countedErrorHandler());
        }
    }
}
