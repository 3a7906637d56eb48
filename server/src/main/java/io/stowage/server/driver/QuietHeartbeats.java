package io.stowage.server.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Which heartbeats of a socket's streams need not be sent. Aeron sends ten a second, so that a receiver soon sees that the last frame is missing; a second
 * after that frame one in ten says well enough that the stream is there. Belongs to the driver's sender.
 */
public final class QuietHeartbeats {
    private static final int EVERY = 10;

    private final Int2ObjectHashMap<Stream> streams = new Int2ObjectHashMap<>();
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();

    private static final class Stream {
        private long position;
        private int heartbeats;
    }

    /** Whether a datagram is a heartbeat that nobody misses. */
    public boolean isSpared(final ByteBuffer datagram) {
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
        return stream.heartbeats > EVERY && stream.heartbeats % EVERY != 0;
    }

    void forget(final int sessionId) {
        streams.remove(sessionId);
    }
}
