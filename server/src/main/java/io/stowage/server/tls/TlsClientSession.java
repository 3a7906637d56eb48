package io.stowage.server.tls;

import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ClientIdentity;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client session on one stream of a TLS connection, from its connect request to its end. Confined to the listener
 * thread.
 */
final class TlsClientSession {
    /** Carries a session's frames to the engine, and returns the replies through {@link FrameConnection#send}. */
    interface Upstream {
        /**
         * Forwards a frame. Returns false under back pressure, in which case it must be offered again before any later
         * frame.
         */
        boolean offer(DirectBuffer buffer, int offset, int length);

        void close();
    }

    final FrameConnection connection;
    final int stream;
    final long id;
    final ClientClaim claim;

    /** When the session began. It is valid only while the host has been the leader continuously since then. */
    final long beganNs = System.nanoTime();

    /** Whether the client only wants to learn when this member leads. Such a session never opens. */
    boolean isStandby;

    /** The credentials of an accepted standby request. It has no {@link #client}, because only sessions are listed. */
    ClientIdentity standbyIdentity = ClientIdentity.NONE;

    /** The nonce of the outstanding challenge, or null. */
    byte @Nullable [] nonce;

    /** Forwards this session's frames to the engine; null until the session is authenticated. */
    @Nullable
    Upstream upstream;

    /** Who opened the session; null until it is authenticated. */
    @Nullable
    AuthenticatedClient client;

    /** The maximum command length, or 0 until the session is open. */
    int maxFrameLength;

    long lastReceivedNs;

    TlsClientSession(
            final FrameConnection connection,
            final int stream,
            final long id,
            final ClientClaim claim,
            final long nowNs) {
        this.connection = connection;
        this.stream = stream;
        this.id = id;
        this.claim = claim;
        this.lastReceivedNs = nowNs;
    }

    /** Returns whether this is a standby request that was accepted. */
    boolean isStandingBy() {
        return isStandby && upstream != null;
    }

    boolean isOpen() {
        return maxFrameLength > 0;
    }
}
