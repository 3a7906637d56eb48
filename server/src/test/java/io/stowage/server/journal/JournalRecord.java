package io.stowage.server.journal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A heap copy of a journal entry, for comparisons in tests.
 *
 * @param position the log position at the end of the entry.
 * @param timestampMs the timestamp of the entry's batch.
 * @param command the command's bytes.
 */
record JournalRecord(long position, long timestampMs, long sessionId, int flags, List<Byte> command) {
    static JournalRecord of(
            final long position,
            final long timestampMs,
            final long sessionId,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Byte[] bytes = new Byte[length];
        Arrays.setAll(bytes, i -> buffer.getByte(offset + i));
        return new JournalRecord(position, timestampMs, sessionId, flags, List.of(bytes));
    }

    /** Returns all entries from the reader's current position to the end of the journal. */
    static List<JournalRecord> readAll(final JournalReader reader) {
        final List<JournalRecord> records = new ArrayList<>();
        final JournalEntryHandler collect = (position, timestampMs, sessionId, flags, buffer, offset, length) ->
                records.add(of(position, timestampMs, sessionId, flags, buffer, offset, length));
        int delivered;
        do {
            delivered = reader.poll(collect);
        } while (delivered > 0);
        return records;
    }
}
