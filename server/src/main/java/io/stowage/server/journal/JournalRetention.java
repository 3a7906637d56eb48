package io.stowage.server.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lets go of the oldest cycle files. */
public final class JournalRetention {
    /** The newest files stay: the one that is written to, and the one that proves where it begins. */
    private static final int NEWEST = 2;

    private JournalRetention() {}

    /**
     * Removes the files that lie before a position and beyond the log that is to be kept, the oldest first. Age is told by the
     * log's own clock, from its newest entry back, so that a server that stood still for a week removes nothing for it.
     *
     * @param covered   position before which no snapshot that is kept needs the journal; 0: nothing is removed.
     * @param keepBytes of log that stay in any case.
     * @param keepMs    of log that stay in any case, milliseconds.
     * @throws JournalException if one cannot be removed.
     */
    public static synchronized int remove(
            final Path directory, final long covered, final long keepBytes, final long keepMs) {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        if (covered == 0 || cycles.size() <= NEWEST) {
            return 0;
        }
        final CycleStat newest = CycleStat.of(cycles.getLast());
        int removed = 0;
        try {
            for (int i = 0; i < cycles.size() - NEWEST; i++) {
                final CycleStat next = CycleStat.ofFirstBatch(cycles.get(i + 1));
                if (next.batches() == 0
                        || next.firstPosition() > covered
                        || newest.lastPosition() - next.firstPosition() < keepBytes
                        || newest.lastTimestampMs() - next.firstTimestampMs() < keepMs) {
                    break;
                }
                Files.delete(cycles.get(i).path());
                removed++;
            }
            if (removed > 0) {
                dropRunsWithoutCycles(directory);
            }
            return removed;
        } catch (final IOException ex) {
            throw new JournalException(
                    "old files of the journal in " + directory + " cannot be removed (" + ex + ")", ex);
        }
    }

    /**
     * Removes the oldest file if a snapshot covers it, whatever the retention settings. The snapshot must reach into the next file, whose first batch is
     * then durable and marks the start of the journal.
     *
     * @return false if no file can be removed.
     */
    public static synchronized boolean removeOldest(final Path directory, final long covered) throws IOException {
        if (secondFilePosition(directory) >= covered) {
            return false;
        }
        Files.delete(JournalFiles.cycles(directory).getFirst().path());
        dropRunsWithoutCycles(directory);
        return true;
    }

    /** The position that a snapshot must pass for the oldest file to be removed; {@link Long#MAX_VALUE} if that is the only file with entries. */
    public static synchronized long secondFilePosition(final Path directory) {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        if (cycles.size() < 2) {
            return Long.MAX_VALUE;
        }
        final CycleStat second = CycleStat.ofFirstBatch(cycles.get(1));
        return second.batches() == 0 ? Long.MAX_VALUE : second.firstPosition();
    }

    /** Whether the directory has a journal that is not set aside. */
    public static boolean hasJournal(final Path directory) {
        return Files.exists(JournalFiles.journalDirectory(directory));
    }

    /** All but the newest, which a server may just have made. */
    private static void dropRunsWithoutCycles(final Path directory) throws IOException {
        final List<Path> runs = JournalFiles.runs(directory);
        for (final Path run : runs.subList(0, runs.size() - 1)) {
            JournalFiles.dropIfEmpty(run);
        }
    }
}
