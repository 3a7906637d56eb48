package io.stowage.server.cluster.datagram;

import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.session.SessionIdentity;
import org.agrona.DirectBuffer;

/**
 * Unpacks and applies the chunk datagrams in the replicated log. Every member does this identically, whether or not it
 * has a datagram listener. The leader has already validated each frame; one that fails validation here is dropped.
 * Confined to the service thread.
 */
public final class ChunkEntries implements ChunkFrames.Handler, SessionIdentity {
    /** The consumer of valid frames. */
    @FunctionalInterface
    public interface Log {
        /** Journals and applies one frame as a separate entry. */
        void apply(long timestamp, long sessionId, DirectBuffer buffer, int offset, int length);
    }

    private final RequestValidator validator;
    private final Log log;
    private long timestamp;
    private int sender;

    public ChunkEntries(final RequestValidator validator, final Log log) {
        this.validator = validator;
        this.log = log;
    }

    /**
     * Journals and applies the chunk commands packed into a {@code ChunkFrames} message, skipping any that fail
     * validation. Returns false, and applies none, if the message itself is malformed.
     */
    public boolean take(final long entryTimestamp, final DirectBuffer buffer, final int offset, final int length) {
        timestamp = entryTimestamp;
        return ChunkFrames.forEach(buffer, offset, length, this);
    }

    @Override
    public void onFrame(
            final long sessionId, final int senderId, final DirectBuffer buffer, final int offset, final int length) {
        sender = senderId;
        final boolean isValid = sessionId == HostEntryFrames.HOST_SESSION
                ? Engine.templateId(buffer, offset, length) == ChunksHeardDecoder.TEMPLATE_ID
                : validator.check(this, buffer, offset, length) == RequestValidator.Verdict.COMMAND;
        if (isValid) {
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
