package io.stowage.probe;

import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.FileIo;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.OpenFlags;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.List;

/** Reads the first block of an existing file past the page cache. Unlike the JDK's calls, it can tell a disk's errors from other failures. */
public final class TimedRead {
    /** What every file system accepts for direct reads. */
    private static final int BLOCK_BYTES = 64 << 10;

    private static final List<Errno> OF_THE_DISK = List.of(
            Errno.EIO,
            Errno.ENXIO,
            Errno.ENODATA,
            Errno.ENOLINK,
            Errno.EBADMSG,
            Errno.EILSEQ,
            Errno.ETIMEDOUT,
            Errno.EUCLEAN,
            Errno.EREMOTEIO);

    private TimedRead() {}

    /**
     * Reads once, and leaves nothing open.
     *
     * @return how long the read took, nanoseconds
     * @throws IOException if the file cannot be opened or read directly
     */
    public static long nanosOf(final Path file) throws IOException {
        try (Arena arena = Arena.ofConfined();
                OpenFile open = OpenFile.open(file, OpenFlags.READ_ONLY | OpenFlags.DIRECT)) {
            final FileIo io = new FileIo(open, arena);
            final MemorySegment block = arena.allocate(BLOCK_BYTES, BLOCK_BYTES);
            final long startNs = System.nanoTime();
            io.read(block, 0);
            return System.nanoTime() - startNs;
        }
    }

    /** Whether a failure of {@link #nanosOf} is one of the disk or the path to it, unlike a missing file, right or feature. */
    public static boolean isIoError(final IOException failure) {
        return failure instanceof SystemCallException call
                && OF_THE_DISK.stream().anyMatch(call::is);
    }
}
