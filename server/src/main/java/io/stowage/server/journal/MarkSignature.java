package io.stowage.server.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Detects whether a data directory is a copy. The 8 bytes after the {@link MarkFile} content hold the change time
 * (ctime) of an empty stamp file. Only the kernel sets that time, so no copy preserves it. The stamp is recreated at
 * each start and stop, so a restored mark file does not match even if the restore leaves the stamp alone. Older
 * releases change neither the signature nor the stamp.
 */
final class MarkSignature {
    /** The value stored in the mark file to flag a directory as a copy. It matches no real file change time. */
    private static final long COPY_SIGNATURE = -1;

    /** The tolerance for comparing file times, since a mark file is created shortly before it is written. */
    private static final long TOLERANCE_MS = 2_000;

    private static final long LONGEST_TICK_NS = TimeUnit.MILLISECONDS.toNanos(11);

    private MarkSignature() {}

    /**
     * Returns whether a data directory is a copy or was restored, because its mark file does not hold the change time
     * of its stamp file. For a directory of an older release, which has neither, it guesses from file times.
     */
    static boolean isCopy(final Path directory, final MarkFile mark) throws IOException {
        final Path file = directory.resolve(JournalFiles.MARK_FILE);
        final Path stamp = directory.resolve(JournalFiles.STAMP_FILE);
        final byte[] bytes = Files.readAllBytes(file);
        if (bytes.length >= MarkFile.LENGTH + Long.BYTES) {
            final long signature =
                    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(MarkFile.LENGTH);
            return !Files.exists(stamp) || signature != changeTime(stamp).to(TimeUnit.NANOSECONDS);
        }
        return Files.exists(stamp) || isUnsignedCopy(file, mark);
    }

    /**
     * Guesses from file times whether a mark file of an older release, which has no copy detection, is a copy: it was
     * created after the start time that it records, or its modification time was set back.
     */
    private static boolean isUnsignedCopy(final Path file, final MarkFile mark) throws IOException {
        final BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
        // Where a file system keeps no birth time, Java gives the time of the last write in its place.
        final boolean isYounger = !times.creationTime().equals(times.lastModifiedTime())
                && times.creationTime().toMillis() > mark.startTimeMs() + TOLERANCE_MS;
        return isYounger
                || changeTime(file).toMillis() > times.lastModifiedTime().toMillis() + TOLERANCE_MS;
    }

    /** Marks the directory as the original, by recreating the stamp file and recording its change time. */
    static void sign(final Path directory) throws IOException {
        final Path stamp = directory.resolve(JournalFiles.STAMP_FILE);
        Files.deleteIfExists(stamp);
        Files.createFile(stamp);
        JournalFiles.forceDirectory(directory);
        write(directory, changeTime(stamp).to(TimeUnit.NANOSECONDS));
        // File times advance in kernel ticks. Wait for the next, or an immediate copy would get the same time.
        final long endNs = System.nanoTime() + LONGEST_TICK_NS;
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    /**
     * Marks the directory as a copy until {@link #sign} marks it as the original, even if the mark file is rewritten.
     */
    static void markAsCopy(final Path directory) throws IOException {
        write(directory, COPY_SIGNATURE);
    }

    private static void write(final Path directory, final long signature) throws IOException {
        final ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, signature);
        try (FileChannel channel =
                FileChannel.open(directory.resolve(JournalFiles.MARK_FILE), StandardOpenOption.WRITE)) {
            channel.write(bytes, MarkFile.LENGTH);
            channel.force(true);
        }
    }

    private static FileTime changeTime(final Path file) throws IOException {
        return (FileTime) Files.getAttribute(file, "unix:ctime");
    }
}
