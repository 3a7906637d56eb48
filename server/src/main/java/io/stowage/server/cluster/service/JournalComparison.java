package io.stowage.server.cluster.service;

import io.stowage.server.journal.JournalEntryHandler;
import io.stowage.server.journal.JournalReader;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Compares a member's existing journal with the entries replayed from the replicated log, one by one. The journal
 * reader delivers whole batches, so entries not yet compared are buffered. Not thread-safe.
 */
final class JournalComparison implements JournalEntryHandler, AutoCloseable {
    private static final int POSITION_OFFSET = 0;
    private static final int TIMESTAMP_OFFSET = POSITION_OFFSET + Long.BYTES;
    private static final int SESSION_OFFSET = TIMESTAMP_OFFSET + Long.BYTES;
    private static final int LENGTH_OFFSET = SESSION_OFFSET + Long.BYTES;
    private static final int FRAME_OFFSET = LENGTH_OFFSET + Long.BYTES;

    private final JournalReader reader;
    private final long endPosition;
    private final ExpandableArrayBuffer ahead = new ExpandableArrayBuffer(1 << 12);
    private final UnsafeBuffer journaled = new UnsafeBuffer();
    private final UnsafeBuffer replayed = new UnsafeBuffer();
    private int next;
    private int end;
    private long position;

    /**
     * Creates a comparison that runs up to the given journal position.
     *
     * @param reader a reader positioned at the start of the replay; it is closed with this object.
     */
    JournalComparison(final JournalReader reader, final long endPosition) {
        this.reader = reader;
        this.endPosition = endPosition;
    }

    /**
     * Compares an entry with the journal's next one. Returns a description of the difference, or null if they are
     * equal.
     */
    @Nullable
    String difference(
            final long entryPosition,
            final long timestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (next == end) {
            next = 0;
            end = 0;
            reader.poll(this);
        }
        if (next == end) {
            return "the journal ends before position " + endPosition;
        }
        position = ahead.getLong(next + POSITION_OFFSET);
        final int journaledLength = ahead.getInt(next + LENGTH_OFFSET);
        if (journaledLength != length || position != entryPosition) {
            return "lengths " + journaledLength + " and " + length;
        }
        if (ahead.getLong(next + SESSION_OFFSET) != sessionId) {
            return "sessions " + ahead.getLong(next + SESSION_OFFSET) + " and " + sessionId;
        }
        if (ahead.getLong(next + TIMESTAMP_OFFSET) != timestampMs) {
            return "times " + ahead.getLong(next + TIMESTAMP_OFFSET) + " and " + timestampMs + " ms";
        }
        journaled.wrap(ahead, next + FRAME_OFFSET, length);
        replayed.wrap(buffer, offset, length);
        next += FRAME_OFFSET + length;
        return journaled.equals(replayed) ? null : "other bytes";
    }

    /** Returns whether the whole journal has been compared. */
    boolean isAtEnd() {
        return position == endPosition;
    }

    @Override
    public void onEntry(
            final long entryPosition,
            final long timestampMs,
            final long sessionId,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        ahead.putLong(end + POSITION_OFFSET, entryPosition);
        ahead.putLong(end + TIMESTAMP_OFFSET, timestampMs);
        ahead.putLong(end + SESSION_OFFSET, sessionId);
        ahead.putInt(end + LENGTH_OFFSET, length);
        ahead.putBytes(end + FRAME_OFFSET, buffer, offset, length);
        end += FRAME_OFFSET + length;
    }

    @Override
    public void close() {
        reader.close();
    }
}
