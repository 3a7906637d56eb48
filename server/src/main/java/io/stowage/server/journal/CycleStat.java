package io.stowage.server.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Statistics of one journal file, from its batch headers up to the first invalid one.
 *
 * @param path the file's path.
 * @param bytes the file's length.
 * @param entries the number of entries.
 * @param logBytes the total length of the entries.
 * @param firstPosition the log position of the first batch, or 0 if there is none.
 * @param lastPosition the log position after the last entry, or 0 if there is none.
 * @param firstTimestampMs the time of the first batch in epoch milliseconds, or 0 if there is none.
 * @param lastTimestampMs the time of the last batch.
 */
public record CycleStat(
        Path path,
        long bytes,
        long batches,
        long entries,
        long logBytes,
        long firstPosition,
        long lastPosition,
        long firstTimestampMs,
        long lastTimestampMs) {

    static CycleStat of(final CycleFile file) {
        return walk(file, Long.MAX_VALUE);
    }

    /** Returns statistics that cover only the file's first batch. */
    static CycleStat ofFirstBatch(final CycleFile file) {
        return walk(file, 1);
    }

    private static CycleStat walk(final CycleFile file, final long most) {
        long batches = 0;
        long entries = 0;
        long logBytes = 0;
        long firstPosition = 0;
        long lastPosition = 0;
        long firstTimestampMs = 0;
        long lastTimestampMs = 0;
        try (MappedCycle mapped = new MappedCycle(file)) {
            final ExcerptCursor cursor = new ExcerptCursor(mapped);
            while (batches < most && cursor.peek(false) == ExcerptState.VALID) {
                if (batches == 0) {
                    firstPosition = cursor.startPosition();
                    firstTimestampMs = cursor.timestampMs();
                }
                batches++;
                entries += cursor.entryCount();
                logBytes += cursor.byteLength();
                lastPosition = cursor.endPosition();
                lastTimestampMs = cursor.timestampMs();
                cursor.advance();
            }
        }
        return new CycleStat(
                file.path(),
                size(file.path()),
                batches,
                entries,
                logBytes,
                firstPosition,
                lastPosition,
                firstTimestampMs,
                lastTimestampMs);
    }

    private static long size(final Path file) {
        try {
            return Files.size(file);
        } catch (final IOException ex) {
            throw new JournalException(file + " cannot be read (" + ex + "); check its permissions", ex);
        }
    }
}
