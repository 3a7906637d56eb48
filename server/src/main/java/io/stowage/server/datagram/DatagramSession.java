package io.stowage.server.datagram;

import io.stowage.codecs.wire.DatagramSeal;
import java.net.SocketAddress;

/** The state of one chunk's datagram session. Confined to the listener thread. */
final class DatagramSession {
    final long id;
    final DatagramSeal seal;
    int sender;

    /** The chunk ID that a registration in this session returned; until then, the sender ID. */
    int registered;

    SocketAddress address;
    long lastReceivedNs;

    DatagramSession(
            final long id, final int sender, final DatagramSeal seal, final SocketAddress address, final long nowNs) {
        this.id = id;
        this.sender = sender;
        this.registered = sender;
        this.seal = seal;
        this.address = address;
        this.lastReceivedNs = nowNs;
    }
}
