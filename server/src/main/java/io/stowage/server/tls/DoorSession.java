package io.stowage.server.tls;

import io.stowage.server.session.ClientClaim;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** One stream of a connection, from its connect request to its end. Belongs to the door's thread. */
final class DoorSession {
    /** What carries its frames to the engine, and the answers back by {@link FrameConnection#send}. */
    interface Way {
        /** Whether the frame is dealt with; false: it has to be offered again, and nothing behind it before. */
        boolean offer(DirectBuffer buffer, int offset, int length);

        void close();
    }

    final FrameConnection connection;
    final int stream;
    final long id;
    final ClientClaim claim;

    /** It lasts only as long as the host has led since this time. */
    final long beganNs = System.nanoTime();

    /** Of the challenge that it has to answer; null: none. */
    byte @Nullable [] nonce;

    /** Null until it has proved its role. */
    @Nullable
    Way way;

    /** Of its commands; 0 until it is open. */
    int maxFrameLength;

    long heardNs;

    DoorSession(
            final FrameConnection connection,
            final int stream,
            final long id,
            final ClientClaim claim,
            final long nowNs) {
        this.connection = connection;
        this.stream = stream;
        this.id = id;
        this.claim = claim;
        this.heardNs = nowNs;
    }

    boolean isOpen() {
        return maxFrameLength > 0;
    }
}
