package io.stowage.server.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Recovers a journal that is not being written: finds the last valid batch, truncates the torn tail of a crash, and
 * refuses a journal that is damaged before its tail. The exception is data written without flushing
 * ({@link UnsyncedRun}), which is truncated at its first hole.
 *
 * <p>It verifies the checksums of the newest journal file that has a batch; the replay verifies earlier files. Recovery
 * can be interrupted and repeated at any point.
 */
final class JournalRecovery {
    private static final int END_MARKER = 0xC000_0000;

    private final Path directory;
    private final long firstPosition;
    private final List<Path> cutFiles = new ArrayList<>();
    private long cutBytes;
    private String cutReason = "";
    private boolean mayHaveLostCommands;

    private JournalRecovery(final Path directory, final long firstPosition) {
        this.directory = directory;
        this.firstPosition = firstPosition;
    }

    /**
     * Recovers the journal of a locked data directory, truncating a torn tail, and unflushed data after a hole.
     *
     * @param firstPosition the position at which the log starts if it is empty.
     * @param durablePosition the position up to which the journal is known to have been flushed.
     * @throws JournalDamagedException if the remaining journal has a valid batch after invalid data, or lacks a file.
     * @throws JournalException if the files cannot be read or written.
     */
    static RecoveryReport recover(
            final JournalDirectoryLock lock, final long firstPosition, final long durablePosition) {
        final Path directory = lock.directory();
        try {
            final JournalRecovery recovery = new JournalRecovery(directory, firstPosition);
            final UnsyncedRun unsynced = UnsyncedRun.read(directory);
            if (unsynced != null) {
                recovery.recoverUnsynced(
                        lock, unsynced, Math.max(durablePosition, lock.mark().closedPosition()));
            }
            return recovery.recover();
        } catch (final IOException ex) {
            throw new JournalException(
                    "journal in " + directory + " cannot be recovered (" + ex
                            + "); make the directory writable and give it free space",
                    ex);
        }
    }

    private RecoveryReport recover() throws IOException {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        checkNoGap(cycles);
        int last = cycles.size() - 1;
        while (last >= 0) {
            final CycleScan scan = CycleScan.scan(cycles.get(last));
            if (scan.validFollows()) {
                final long position = scan.batches() > 0 || last == 0
                        ? scan.endPosition()
                        : CycleScan.endPosition(cycles.get(last - 1));
                throw new JournalDamagedException(position, scan.file().path(), scan.reason());
            }
            if (scan.batches() > 0) {
                checkLink(cycles, last, scan);
                putAside(scan);
                seal(scan);
                return report(scan.endPosition(), scan.file().cycle() + 1);
            }
            if (last == 0 && scan.file().cycle() > firstCycle()) {
                throw new JournalDamagedException(
                        0, scan.file().path(), "no batch is left of a log that had earlier cycles");
            }
            putAside(scan);
            drop(scan.file());
            last--;
        }
        dropEmptyRuns();
        return report(firstPosition, firstCycle());
    }

    private void recoverUnsynced(final JournalDirectoryLock lock, final UnsyncedRun run, final long syncedPosition)
            throws IOException {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        if (cycles.isEmpty()) {
            return;
        }
        final long durablePosition = Math.max(run.position(), syncedPosition);
        final FirstHole hole = FirstHole.find(cycles, durablePosition, firstPosition);
        if (hole.position() < durablePosition) {
            throw new JournalDamagedException(
                    hole.position(), hole.scan().file().path(), "it was synced up to position " + durablePosition);
        }
        final boolean isFollowedByData = hole.isFollowedByData();
        mayHaveLostCommands = isFollowedByData || run.isOfEarlierBoot();
        if (mayHaveLostCommands) {
            lock.markAsCopy();
        }
        if (isFollowedByData) {
            cutAt(hole);
        }
    }

    private void cutAt(final FirstHole hole) throws IOException {
        final Path cut = Files.createDirectories(JournalFiles.cutDirectory(directory));
        for (final CycleFile file : hole.later().reversed()) {
            cutBytes += Files.size(file.path());
            cutFiles.add(Files.move(file.path(), freeName(cut, file, 0)));
        }
        // Otherwise a second power cut could bring the moved files back, next to new files with the same numbers.
        for (final Path run : JournalFiles.runs(directory)) {
            JournalFiles.forceDirectory(run);
        }
        putAside(hole.scan(), hole.remainingBytes());
        seal(hole.scan().file().path(), hole.scan().endOffset());
    }

    /** Returns the sequence number of a new journal's first file: 0 if the log starts at position 0, otherwise 1. */
    private int firstCycle() {
        return firstPosition == 0 ? 0 : 1;
    }

    /** Writes Chronicle's end marker after a journal file's last batch, truncates the file there, and flushes it. */
    static void seal(final Path path, final long endOffset) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            final ByteBuffer word = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            word.putInt(0, END_MARKER);
            channel.write(word, endOffset);
            channel.truncate(endOffset + Integer.BYTES);
            channel.force(true);
        }
    }

    private void seal(final CycleScan scan) throws IOException {
        dropEmptyRuns();
        if (!scan.sealed()) {
            seal(scan.file().path(), scan.endOffset());
        }
    }

    private static void checkNoGap(final List<CycleFile> cycles) {
        for (int i = 1; i < cycles.size(); i++) {
            final CycleFile before = cycles.get(i - 1);
            if (cycles.get(i).cycle() != before.cycle() + 1) {
                throw new JournalDamagedException(
                        CycleScan.endPosition(before),
                        before.path(),
                        "the file of cycle " + (before.cycle() + 1)
                                + ", which should follow, is missing or duplicated");
            }
        }
    }

    private static void checkLink(final List<CycleFile> cycles, final int last, final CycleScan scan) {
        if (last == 0) {
            if (scan.file().cycle() == 0 && scan.startPosition() != 0) {
                throw new JournalDamagedException(0, scan.file().path(), "the log does not start at position 0");
            }
            return;
        }
        final CycleFile before = cycles.get(last - 1);
        final long endBefore = CycleScan.endPosition(before);
        if (endBefore != scan.startPosition()) {
            throw new JournalDamagedException(
                    endBefore, before.path(), "the next cycle continues at position " + scan.startPosition());
        }
    }

    private void putAside(final CycleScan scan) throws IOException {
        putAside(scan, scan.tornBytes());
    }

    private void putAside(final CycleScan scan, final int bytes) throws IOException {
        if (bytes == 0) {
            return;
        }
        final Path cut = JournalFiles.cutDirectory(directory);
        Files.createDirectories(cut);
        final Path target = freeName(cut, scan.file(), scan.endOffset());
        try (FileChannel from = FileChannel.open(scan.file().path(), StandardOpenOption.READ);
                FileChannel to = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long copied = 0;
            while (copied < bytes) {
                final long n = from.transferTo(scan.endOffset() + copied, bytes - copied, to);
                if (n <= 0) {
                    break;
                }
                copied += n;
            }
            to.force(true);
        }
        JournalFiles.forceDirectory(cut);
        cutFiles.add(target);
        cutBytes += bytes;
        cutReason = scan.reason();
    }

    private static Path freeName(final Path cut, final CycleFile file, final int offset) {
        int n = 0;
        while (true) {
            final Path path =
                    cut.resolve(String.format(Locale.ROOT, "cycle-%010d-offset-%d-%d.bin", file.cycle(), offset, n));
            if (!Files.exists(path)) {
                return path;
            }
            n++;
        }
    }

    private static void drop(final CycleFile file) throws IOException {
        Files.delete(file.path());
    }

    private void dropEmptyRuns() throws IOException {
        for (final Path run : JournalFiles.runs(directory)) {
            JournalFiles.dropIfEmpty(run);
        }
    }

    private RecoveryReport report(final long position, final int nextCycle) {
        if (mayHaveLostCommands) {
            final String loss =
                    "the journal was not synced before a power cut or system crash, and is intact only up to position "
                            + position + ": any later entries are lost"
                            + (cutFiles.isEmpty()
                                    ? ""
                                    : ", and what remained of them is in " + JournalFiles.cutDirectory(directory));
            return new RecoveryReport(position, nextCycle, cutBytes, List.copyOf(cutFiles), loss);
        }
        if (cutFiles.isEmpty()) {
            return new RecoveryReport(position, nextCycle, 0, List.of(), null);
        }
        final String message = "journal had a torn tail (" + cutReason + "): cut " + cutBytes + " bytes after position "
                + position + ", kept in " + cutFiles.getLast() + "; everything up to that position is intact";
        return new RecoveryReport(position, nextCycle, cutBytes, List.copyOf(cutFiles), message);
    }
}
