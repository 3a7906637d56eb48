package io.stowage.probe;

import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.FileIo;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Proves that a directory accepts new data, by creating a temporary file, writing one block and flushing it. */
public final class WriteProbe {
    private static final int BLOCK_BYTES = 4_096;

    private WriteProbe() {}

    /**
     * Runs the probe, and blocks if the disk hangs. Does nothing on platforms other than Linux.
     *
     * @param file a path in the directory, which is created and deleted only if the file system has no unnamed files
     */
    public static void run(final Path file) throws IOException {
        if (!Platform.current().isSupported()) {
            return;
        }
        try (OpenFile unnamed = OpenFile.createNameless(Objects.requireNonNull(file.getParent()), 0)) {
            write(unnamed);
        } catch (final SystemCallException e) {
            if (!e.is(Errno.EOPNOTSUPP) && !e.is(Errno.EISDIR) && !e.is(Errno.EINVAL)) {
                throw e;
            }
            Files.deleteIfExists(file);
            try (OpenFile named = OpenFile.create(file, 0)) {
                write(named);
            }
            Files.deleteIfExists(file);
        }
    }

    private static void write(final OpenFile file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final FileIo io = new FileIo(file, arena);
            // A compressing file system would store zeros as a hole.
            io.write(arena.allocate(BLOCK_BYTES).fill((byte) 1), 0);
            io.syncData();
        }
    }
}
