package io.stowage.scenario;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.LogEntry;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Replays a log to track each chunk's fence: the log position in its latest keepalive reply, which its next keepalive
 * echoes. A scenario writes that value as {@code "last"}.
 */
final class FenceTracker implements ReplySink, AutoCloseable {
    private final Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
    private final Map<Long, Long> fences = new HashMap<>();
    private long chunk;
    private boolean isBroken;

    /**
     * Returns the log position to echo from the reply to the chunk's latest accepted keepalive, or {@code NO_FENCE} if
     * there is none.
     */
    long fence(final long id) {
        return fences.getOrDefault(id, ScenarioState.NO_FENCE);
    }

    void apply(final LogEntry entry) {
        if (isBroken) {
            return;
        }
        if (entry.templateId() == KeepAliveDecoder.TEMPLATE_ID) {
            chunk = new KeepAliveDecoder()
                    .wrapAndApplyHeader(entry.frame(), 0, new MessageHeaderDecoder())
                    .chunk();
        }
        try {
            entry.applyTo(engine, this);
        } catch (final RuntimeException failure) {
            // A log that reproduces a failure may end with an entry that makes the engine throw. No replies follow it.
            isBroken = true;
        }
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == KeepAliveReplyDecoder.TEMPLATE_ID) {
            fences.put(
                    chunk,
                    new KeepAliveReplyDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .fence());
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        // Only replies carry fences.
    }

    @Override
    public void close() {
        engine.close();
    }
}
