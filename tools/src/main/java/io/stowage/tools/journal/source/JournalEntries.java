package io.stowage.tools.journal.source;

import io.stowage.common.journal.JournalEntry;
import io.stowage.server.journal.JournalReader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Iterates over a journal's entries one at a time, across batch boundaries. */
public final class JournalEntries implements AutoCloseable {
    private final JournalReader reader;
    private final Queue<JournalEntry> batch = new ArrayDeque<>();

    /**
     * Opens the journal.
     *
     * @param fromPosition the position of the entry after which to start, or 0 to read all entries.
     */
    public JournalEntries(final Path directory, final long fromPosition) {
        reader = JournalReader.open(directory, fromPosition);
    }

    /** Returns the next entry, or null at the end. */
    public @Nullable JournalEntry next() {
        if (batch.isEmpty()) {
            reader.poll((position, timestampMs, sessionId, flags, buffer, offset, length) ->
                    batch.add(JournalEntry.copy(position, timestampMs, sessionId, flags, buffer, offset, length)));
        }
        return batch.poll();
    }

    @Override
    public void close() {
        reader.close();
    }
}
