package io.stowage.server.datagram;

import io.stowage.codecs.wire.DatagramSeal;
import java.net.SocketAddress;

/** One chunk that speaks in datagrams: all that is kept of it. Belongs to the socket's thread. */
final class DatagramSession {
    final long id;
    final DatagramSeal seal;
    int sender;

    /** The id that a registration in this session was answered with; the sender until then. */
    int registered;

    SocketAddress address;
    long lastHeardNs;

    DatagramSession(
            final long id, final int sender, final DatagramSeal seal, final SocketAddress address, final long nowNs) {
        this.id = id;
        this.sender = sender;
        this.registered = sender;
        this.seal = seal;
        this.address = address;
        this.lastHeardNs = nowNs;
    }
}
