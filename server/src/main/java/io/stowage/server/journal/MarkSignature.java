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
 * Tells a directory from its copy. Behind the {@link MarkFile}, in 8 bytes, stands the change time (ctime) of an empty file, the stamp. The kernel alone sets that time, so
 * no copy brings it along. The stamp is made anew at each start and stop, so an older mark does not fit it even where a restore leaves the stamp alone. Released versions
 * leave both as they are.
 */
final class MarkSignature {
    /** Fits no stamp. */
    private static final long OF_A_COPY = -1;

    /** A file is made a moment before its first mark is written. */
    private static final long MOMENT_MS = 2_000;

    private static final long LONGEST_TICK_NS = TimeUnit.MILLISECONDS.toNanos(11);

    private MarkSignature() {}

    /** Whether the mark was written elsewhere, or has replaced a later one. */
    static boolean isOfAnother(final Path directory, final MarkFile mark) throws IOException {
        final Path file = directory.resolve(JournalFiles.MARK_FILE);
        final Path stamp = directory.resolve(JournalFiles.STAMP_FILE);
        final byte[] bytes = Files.readAllBytes(file);
        if (bytes.length >= MarkFile.LENGTH + Long.BYTES) {
            final long signature =
                    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(MarkFile.LENGTH);
            return !Files.exists(stamp) || signature != changed(stamp).to(TimeUnit.NANOSECONDS);
        }
        return Files.exists(stamp) || isCopyOfReleased(file, mark);
    }

    /** Released versions sign nothing: their mark is a copy if the file is younger than what it says, or was given an older time of writing. */
    private static boolean isCopyOfReleased(final Path file, final MarkFile mark) throws IOException {
        final BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
        // Where a file system keeps no birth time, Java gives the time of the last write in its place.
        final boolean isYounger = !times.creationTime().equals(times.lastModifiedTime())
                && times.creationTime().toMillis() > mark.startTimeMs() + MOMENT_MS;
        return isYounger || changed(file).toMillis() > times.lastModifiedTime().toMillis() + MOMENT_MS;
    }

    /** From now on this directory is the original. */
    static void sign(final Path directory) throws IOException {
        final Path stamp = directory.resolve(JournalFiles.STAMP_FILE);
        Files.deleteIfExists(stamp);
        Files.createFile(stamp);
        JournalFiles.forceDirectory(directory);
        write(directory, changed(stamp).to(TimeUnit.NANOSECONDS));
        // The kernel's time for files moves in ticks, and a copy that is made within this one would get the same.
        final long endNs = System.nanoTime() + LONGEST_TICK_NS;
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    /** It stays a copy until it is signed, whatever is written in between. */
    static void keepAsCopy(final Path directory) throws IOException {
        write(directory, OF_A_COPY);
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

    private static FileTime changed(final Path file) throws IOException {
        return (FileTime) Files.getAttribute(file, "unix:ctime");
    }
}
