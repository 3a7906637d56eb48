package io.stowage.probe;

import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.FileIo;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.OpenFlags;
import io.stowage.probe.linux.Statx;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * A temporary file for disk probes, opened with {@code O_DIRECT} if the file system allows it. It is unlinked, so no
 * other process opens it, and its space is freed on close even if the JVM is killed. Confined to one thread.
 */
final class DirectFile implements AutoCloseable {
    /** An alignment that every file system accepts, used if the kernel reports none. */
    static final int FALLBACK_ALIGNMENT_BYTES = 4096;

    /** The file may use at most the free space divided by this number, so that a probe does not fill a disk. */
    static final int FREE_SPACE_DIVISOR = 4;

    private static final String NAME_PREFIX = ".stowage-probe-";

    private final Arena arena = Arena.ofConfined();
    private final OpenFile file;
    private final FileIo io;
    private final ReadMode mode;

    private DirectFile(final OpenFile file, final ReadMode mode) {
        this.file = file;
        this.mode = mode;
        io = new FileIo(file, arena);
    }

    /**
     * Creates and opens an empty, unlinked file in a writable directory. It uses {@code O_DIRECT} if the file system
     * supports that, and buffered I/O otherwise.
     *
     * @throws IOException if the file cannot be created or the platform is not supported
     */
    static DirectFile create(final Path directory) throws IOException {
        try {
            final OpenFile file = createNameless(directory, OpenFlags.DIRECT);
            try {
                final ReadMode mode = modeOf(file, directory);
                if (mode instanceof ReadMode.Direct) {
                    return new DirectFile(file, mode);
                }
                file.close();
                return new DirectFile(createNameless(directory, 0), mode);
            } catch (final IOException e) {
                file.close();
                throw e;
            }
        } catch (final SystemCallException e) {
            if (!e.is(Errno.EINVAL) && !e.is(Errno.EOPNOTSUPP)) {
                throw e;
            }
            return new DirectFile(
                    createNameless(directory, 0), new ReadMode.Buffered("O_DIRECT refused: " + e.getMessage()));
        }
    }

    private static OpenFile createNameless(final Path directory, final int flags) throws IOException {
        try {
            return OpenFile.createNameless(directory, flags);
        } catch (final SystemCallException refused) {
            // Some file systems lack O_TMPFILE. Any other error will recur in the fallback.
            return createAndUnlink(directory, flags);
        }
    }

    private static OpenFile createAndUnlink(final Path directory, final int flags) throws IOException {
        final Path path = directory.resolve(NAME_PREFIX + UUID.randomUUID());
        final OpenFile file;
        try {
            file = OpenFile.create(path, flags);
        } catch (final IOException e) {
            // The kernel creates the file before it rejects O_DIRECT.
            try {
                Files.deleteIfExists(path);
            } catch (final IOException notThere) {
                e.addSuppressed(notThere);
            }
            throw e;
        }
        try {
            Files.delete(path);
        } catch (final IOException e) {
            file.close();
            throw e;
        }
        return file;
    }

    private static ReadMode modeOf(final OpenFile file, final Path directory) throws IOException {
        final Optional<Statx.DirectAlignment> known = Statx.directAlignmentOf(file);
        if (known.isEmpty()) {
            return new ReadMode.Direct(FALLBACK_ALIGNMENT_BYTES, FALLBACK_ALIGNMENT_BYTES, true);
        }
        final Statx.DirectAlignment alignment = known.get();
        return alignment.offsetBytes() == 0 || alignment.memoryBytes() == 0
                ? new ReadMode.Buffered("O_DIRECT refused: the file system of " + directory
                        + " says that it cannot read or write directly")
                : new ReadMode.Direct(alignment.memoryBytes(), alignment.offsetBytes(), false);
    }

    /** Returns whether I/O is direct, with its alignment, or buffered, with the reason. */
    ReadMode mode() {
        return mode;
    }

    /** Returns the I/O size to use: {@code wantedBytes}, raised to the direct I/O alignment if necessary. */
    int blockBytes(final int wantedBytes) {
        return switch (mode) {
            case ReadMode.Direct direct -> Math.max(wantedBytes, direct.offsetAlignmentBytes());
            case ReadMode.Buffered buffered -> wantedBytes;
        };
    }

    /**
     * Allocates an aligned I/O buffer that is valid until this file is closed.
     *
     * @param lengthBytes a multiple of {@link #blockBytes}
     */
    MemorySegment buffer(final int lengthBytes) {
        return arena.allocate(lengthBytes, alignmentBytes());
    }

    /** Returns the memory alignment that I/O buffers need. */
    int alignmentBytes() {
        return switch (mode) {
            case ReadMode.Direct direct -> direct.memoryAlignmentBytes();
            case ReadMode.Buffered buffered -> FALLBACK_ALIGNMENT_BYTES;
        };
    }

    /** Returns the underlying open file, for I/O with the caller's own buffers. */
    OpenFile openFile() {
        return file;
    }

    /**
     * Reads a whole buffer from the file with one {@code pread}.
     *
     * @param buffer allocated by {@link #buffer}
     * @param offsetBytes a multiple of {@link #blockBytes}
     * @throws IOException on an I/O error or a short read
     */
    void read(final MemorySegment buffer, final long offsetBytes) throws IOException {
        final long count = io.read(buffer, offsetBytes);
        if (count != buffer.byteSize()) {
            throw new IOException("pread " + file + ": " + count + " of " + buffer.byteSize() + " bytes at offset "
                    + offsetBytes + "; the device lost what was written");
        }
    }

    /**
     * Writes a buffer to the file.
     *
     * @param buffer allocated by {@link #buffer}
     * @param offsetBytes a multiple of {@link #blockBytes}
     * @throws IOException on an I/O error or a short write
     */
    void write(final MemorySegment buffer, final long offsetBytes) throws IOException {
        final long count = io.write(buffer, offsetBytes);
        if (count != buffer.byteSize()) {
            throw new IOException("pwrite " + file + ": " + count + " of " + buffer.byteSize()
                    + " bytes; free space on the file system");
        }
    }

    /** Flushes written data to the device. */
    void sync() throws IOException {
        io.syncData();
    }

    /** Closes the file, and frees its disk space and buffers. */
    @Override
    public void close() throws IOException {
        try (arena) {
            file.close();
        }
    }
}
