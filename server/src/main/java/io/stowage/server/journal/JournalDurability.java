package io.stowage.server.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Flushes a journal from the page cache to the disk. The directory lock is not needed. */
public final class JournalDurability {
    private JournalDurability() {}

    /**
     * Flushes everything written after a position, including the directories. Concurrent writes may or may not be
     * covered.
     *
     * @param position the position up to which the journal is already durable.
     * @throws JournalFailedException if the flush fails. Do not retry: a second flush may succeed without writing
     *     anything.
     * @throws JournalException if a file cannot be opened.
     */
    public static void force(final Path directory, final long position) {
        force(directory, position, CycleForce.SYSTEM);
    }

    static void force(final Path directory, final long position, final CycleForce cycleForce) {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        try {
            for (int i = firstFileAfter(cycles, position); i < cycles.size(); i++) {
                force(cycles.get(i).path(), cycleForce);
            }
            for (final Path run : JournalFiles.runs(directory)) {
                cycleForce.directory(run);
            }
            cycleForce.directory(JournalFiles.journalDirectory(directory));
            cycleForce.directory(directory);
        } catch (final NoSuchFileException ex) {
            throw new JournalException(
                    "journal files in " + directory + " were removed while the journal was being synced to disk (" + ex
                            + "); try again",
                    ex);
        } catch (final IOException ex) {
            throw new JournalFailedException(
                    "the journal in " + directory + " cannot be synced to disk (" + ex
                            + "): commands acknowledged since the last snapshot may be lost; check the disk, then restart",
                    ex);
        }
    }

    /**
     * Returns the index of the first file that may hold entries after a position. Files without a batch, which the
     * writer has just created or never wrote to, are passed over.
     */
    static int firstFileAfter(final List<CycleFile> cycles, final long position) {
        int first = cycles.size() - 1;
        while (first > 0) {
            final long start = CycleScan.startPosition(cycles.get(first));
            if (start > 0 && start <= position) {
                return first;
            }
            first--;
        }
        return Math.max(0, first);
    }

    private static void force(final Path file, final CycleForce cycleForce) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            cycleForce.file(channel);
        }
    }
}
