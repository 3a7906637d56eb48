package io.stowage.client.internal.driver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A private directory for one embedded media driver. If its process is killed, the next driver that the same user
 * starts removes it.
 *
 * <p>The process holds a lock on a file in the directory, which the kernel releases exactly when the process ends. A
 * heartbeat would not work, because it stops while a process is paused; nor would a process id, which means nothing in
 * another container.
 */
@SuppressWarnings("doclint:missing")
public final class EmbeddedDriverDirectory implements AutoCloseable {
    static final String PREFIX = "stowage-driver-";
    static final String LOCK = "lock";

    /**
     * The name prefix of this process's directories, which cleanup skips. A process must never reopen its own lock
     * files, because closing any descriptor of a file releases its lock.
     */
    private static final String PROCESS_PREFIX = PREFIX
            + ProcessHandle.current().pid()
            + '-'
            + ProcessHandle.current()
                    .info()
                    .startInstant()
                    .map(Instant::toEpochMilli)
                    .orElse(0L)
            + '-';

    /**
     * Keeps the locks reachable. Otherwise the garbage collector would release the lock of a running driver that the
     * application no longer references.
     */
    private static final Set<FileChannel> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lock;

    private EmbeddedDriverDirectory(final Path path, final FileChannel lock) {
        this.path = path;
        this.lock = lock;
        HELD.add(lock);
    }

    /**
     * Creates and locks a directory under {@code parent}, and removes those that dead processes of this user left
     * there.
     */
    public static EmbeddedDriverDirectory claim(final Path parent) throws IOException {
        // Created with mode 0700.
        final Path path = Files.createTempDirectory(parent, PROCESS_PREFIX);
        // Give the lock file its final name only after locking it, so that a starting process is not mistaken for a
        // dead one.
        final Path temporaryLock = path.resolve(LOCK + ".new");
        FileChannel lock = null;
        try {
            removeDead(parent, Files.getOwner(path));
            lock = FileChannel.open(temporaryLock, CREATE_NEW, WRITE);
            if (lock.tryLock() == null) {
                throw new IOException(temporaryLock + " is locked by another process");
            }
            Files.move(temporaryLock, path.resolve(LOCK), StandardCopyOption.ATOMIC_MOVE);
            return new EmbeddedDriverDirectory(path, lock);
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(() -> remove(path), lock);
            throw e;
        }
    }

    /** Returns the subdirectory for the driver's files, which Aeron creates and deletes. */
    public Path aeronDirectory() {
        return path.resolve("aeron");
    }

    private static synchronized void removeDead(final Path parent, final UserPrincipal user) {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent, PREFIX + '*')) {
            for (final Path directory : directories) {
                if (!directory.getFileName().toString().startsWith(PROCESS_PREFIX)) {
                    removeIfDead(directory, user);
                }
            }
        } catch (final IOException | DirectoryIteratorException unreadable) {
            // A failure to clean up after other processes must not prevent startup.
        }
    }

    private static void removeIfDead(final Path directory, final UserPrincipal user) {
        try {
            if (Files.isDirectory(directory, NOFOLLOW_LINKS)
                    && Files.getOwner(directory, NOFOLLOW_LINKS).equals(user)) {
                try (FileChannel lock = FileChannel.open(directory.resolve(LOCK), WRITE, NOFOLLOW_LINKS)) {
                    if (lock.tryLock() != null) {
                        remove(directory);
                    }
                }
            }
        } catch (final IOException | UncheckedIOException | OverlappingFileLockException notCertainlyDead) {
            // The owning process is starting or stopping, or another process is removing the directory.
        }
    }

    /**
     * Deletes a directory recursively, without following links. The lock file is deleted last, so that the next start
     * can finish an interrupted removal.
     */
    private static void remove(final Path directory) throws IOException {
        final Path lock = directory.resolve(LOCK);
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(lock) && !file.equals(directory)) {
                    Files.deleteIfExists(file);
                }
            }
        }
        Files.deleteIfExists(lock);
        Files.deleteIfExists(directory);
    }

    @Override
    public void close() {
        if (HELD.remove(lock)) {
            CloseHelper.quietCloseAll(() -> remove(path), lock);
        }
    }
}
