package io.stowage.scenario.log;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import org.agrona.DirectBuffer;

/**
 * One log entry, as passed to the engine.
 *
 * @param position the log position after the entry.
 * @param timestampMs the entry's time, in epoch milliseconds.
 * @param sessionId the sender's session; 0 for the server itself.
 * @param frame the encoded message, from offset 0 to the buffer's capacity; never modified.
 */
public record LogEntry(long position, long timestampMs, long sessionId, DirectBuffer frame) {
    public int templateId() {
        return Engine.templateId(frame, 0, frame.capacity());
    }

    public void applyTo(final Engine engine, final ReplySink sink) {
        engine.onEntry(position, timestampMs, sessionId, frame, 0, frame.capacity(), sink);
    }
}
