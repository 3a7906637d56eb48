package io.stowage.server.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.server.encryption.MemberStreams;
import java.nio.ByteBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Suppresses most heartbeats of a socket's idle streams. Aeron sends ten per second, so that a receiver soon detects
 * the loss of the last frame. From one second after that frame, every tenth is enough to keep the stream alive.
 * Confined to the driver's sender thread.
 */
public final class HeartbeatThrottle {
    private static final int EVERY = 10;

    private final Int2ObjectHashMap<Stream> streams = new Int2ObjectHashMap<>();
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();

    private static final class Stream {
        private long position;
        private int heartbeats;
    }

    /**
     * Counts an outgoing Aeron heartbeat, and returns whether to drop it. Once a stream is idle, its first ten
     * heartbeats are sent (of the status stream, only the first), then every tenth.
     * Returns false for any other datagram.
     */
    public boolean isSuppressed(final ByteBuffer datagram) {
        if (datagram.remaining() != DataHeaderFlyweight.HEADER_LENGTH) {
            return false;
        }
        header.wrap(datagram);
        if (header.frameLength() != 0 || header.flags() != DataHeaderFlyweight.BEGIN_AND_END_FLAGS) {
            return false;
        }
        final Stream stream = streams.computeIfAbsent(header.sessionId(), first -> new Stream());
        final long position = (long) header.termId() << Integer.SIZE | header.termOffset();
        if (position != stream.position) {
            stream.position = position;
            stream.heartbeats = 0;
        }
        stream.heartbeats++;
        // The next status report soon reveals the loss of the last, and no client waits for either.
        final int unthrottled = header.streamId() == MemberStreams.STATUS ? 1 : EVERY;
        return stream.heartbeats > unthrottled && stream.heartbeats % EVERY != 0;
    }

    void forget(final int sessionId) {
        streams.remove(sessionId);
    }
}
