package io.stowage.server.cluster.datagram;

import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.ingress.RequestScreen;
import io.stowage.server.session.Speaker;
import org.agrona.DirectBuffer;

/**
 * Takes what chunks said in datagrams out of the replicated log, alike on every member, whether it has a door or not. The leader has screened each frame before; what
 * passes no longer is dropped. Belongs to the service's thread.
 */
public final class ChunkEntries implements ChunkFrames.Handler, Speaker {
    /** Where frames go. */
    @FunctionalInterface
    public interface Log {
        /** To be journaled and applied, each an entry of its own. */
        void apply(long timestamp, long sessionId, DirectBuffer buffer, int offset, int length);
    }

    private final RequestScreen screen;
    private final Log log;
    private long timestamp;
    private int sender;

    public ChunkEntries(final RequestScreen screen, final Log log) {
        this.screen = screen;
        this.log = log;
    }

    /** Takes all frames of a {@code ChunkFrames}; false where it is malformed, and none was taken. */
    public boolean take(final long entryTimestamp, final DirectBuffer buffer, final int offset, final int length) {
        timestamp = entryTimestamp;
        return ChunkFrames.forEach(buffer, offset, length, this);
    }

    @Override
    public void onFrame(
            final long sessionId, final int speaker, final DirectBuffer buffer, final int offset, final int length) {
        sender = speaker;
        final boolean isTaken = sessionId == HostEntryFrames.HOST_SESSION
                ? Engine.templateId(buffer, offset, length) == ChunksHeardDecoder.TEMPLATE_ID
                : screen.check(this, buffer, offset, length) == RequestScreen.Verdict.COMMAND;
        if (isTaken) {
            log.apply(timestamp, sessionId, buffer, offset, length);
        }
    }

    @Override
    public Role role() {
        return Role.CHUNK;
    }

    @Override
    public int sender() {
        return sender;
    }
}
