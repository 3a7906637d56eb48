package io.stowage.store;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.client.chunk.WrongDiskException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Admits one storage to a directory, and notices if another directory has taken its path. */
final class DirectoryLock implements Closeable {
    /**
     * This process's locks, by their files. A second attempt must not even open the file, because closing any of its
     * descriptors releases the lock.
     */
    private static final Map<Object, FileLock> HELD = new HashMap<>();

    private final Path file;
    private final FileChannel channel;
    private final Object key;

    DirectoryLock(final Path file) throws IOException {
        this.file = file;
        synchronized (HELD) {
            HELD.values().removeIf(lock -> !lock.isValid());
            if (HELD.containsKey(currentKey())) {
                throw new IOException(file.getParent() + " is already open in this process");
            }
            channel = FileChannel.open(file, CREATE, WRITE);
            try {
                final FileLock lock = channel.tryLock();
                if (lock == null) {
                    throw new IOException(file.getParent() + " is already open in another process");
                }
                key = Objects.requireNonNull(currentKey());
                HELD.put(key, lock);
            } catch (final IOException | RuntimeException failure) {
                channel.close();
                throw failure;
            }
        }
    }

    /** Throws if the disk was unmounted or swapped. */
    void verify() throws IOException {
        if (!key.equals(currentKey())) {
            throw new WrongDiskException(
                    file.getParent() + " is no longer the directory that this storage opened; is its disk mounted?");
        }
    }

    private @Nullable Object currentKey() throws IOException {
        try {
            final Object inode =
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return inode != null ? inode : file.toRealPath();
        } catch (final NoSuchFileException _) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (HELD) {
            channel.close();
        }
    }
}
