package io.stowage.server.events;

import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies entries to an engine, and copies their events into a history. Followers do so too, so a failover loses none.
 * Confined to the engine thread.
 */
public final class EventRecorder implements ReplySink {
    private final Engine engine;
    private final @Nullable EventHistory history;
    private ReplySink sessions = ReplySink.NONE;

    /** Creates a recorder. If the history is null, it only applies entries. */
    public EventRecorder(final Engine engine, final @Nullable EventHistory history) {
        this.engine = engine;
        this.history = history;
    }

    /** Applies an entry with {@link Engine#onEntry}, and records its events. */
    public void apply(
            final long position,
            final long timestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReplySink sink) {
        if (history == null) {
            engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, sink);
            return;
        }
        sessions = sink;
        history.beginEntry(engine.position(), engine.timestampMs(), position, timestampMs);
        engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, this);
        history.endEntry(position, timestampMs);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        sessions.onReply(sessionId, buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (history != null) {
            history.add(engine.position(), engine.timestampMs(), role, id, buffer, offset, length);
        }
        sessions.onEvent(role, id, buffer, offset, length);
    }
}
