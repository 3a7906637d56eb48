package io.stowage.probe;

import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.Statx;
import io.stowage.probe.linux.Statx.Inode;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the inodes of files. Without {@code statx}, a file's length stands for its allocated space. Blocks if the disk hangs. Confined to one thread. */
public final class FileStatus implements AutoCloseable {
    private final Arena arena = Arena.ofConfined();
    private final Statx.@Nullable InodeReader reader =
            Platform.current().isSupported() ? new Statx.InodeReader(arena) : null;

    /** Allocates the buffers that all reads share. */
    public FileStatus() {}

    /** Reads one inode, following symbolic links. */
    public static Inode of(final Path path) throws IOException {
        try (FileStatus status = new FileStatus()) {
            final Inode inode = status.read(path);
            return inode.directory() ? inode : status.read(path.toRealPath());
        }
    }

    /** Reads an inode, without following a symbolic link. Reports a missing file or permission with the JDK's exceptions. */
    public Inode read(final Path path) throws IOException {
        if (reader == null) {
            final BasicFileAttributes file =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return new Inode(
                    0,
                    Objects.requireNonNullElse(file.fileKey(), path).hashCode(),
                    0,
                    file.size(),
                    1,
                    file.isDirectory(),
                    false);
        }
        try {
            return reader.read(path);
        } catch (final SystemCallException e) {
            if (e.is(Errno.ENOENT) || e.is(Errno.ENOTDIR)) {
                throw new NoSuchFileException(path.toString());
            }
            throw e.is(Errno.EACCES) ? new AccessDeniedException(path.toString()) : e;
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
