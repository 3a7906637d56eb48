package io.stowage.common.journal;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.explain.Explanation;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A copy of one journal entry.
 *
 * @param position the log position after the entry.
 * @param timestampMs the timestamp of its batch.
 * @param sessionId the sender's session.
 * @param frame the frame, from offset 0 to the buffer's capacity; never modified.
 */
public record JournalEntry(long position, long timestampMs, long sessionId, int flags, DirectBuffer frame) {
    /** Copies an entry, so that it stays valid after the reader's callback returns. */
    public static JournalEntry copy(
            final long position,
            final long timestampMs,
            final long sessionId,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new JournalEntry(position, timestampMs, sessionId, flags, new UnsafeBuffer(bytes));
    }

    public void applyTo(final Engine engine, final ReplySink sink) {
        engine.onEntry(position, timestampMs, sessionId, frame, 0, frame.capacity(), sink);
    }

    /**
     * Applies this reservation request to the engine, and returns a trace of the decision.
     *
     * @param extent the 0-based index of the extent for which runner-up chunks are recorded.
     */
    public Explanation explainBy(final Engine engine, final long extent) {
        return engine.explain(position, timestampMs, sessionId, frame, 0, frame.capacity(), extent);
    }
}
