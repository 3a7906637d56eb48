package io.stowage.client;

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
 * A folder for one media driver, which only its user can enter, and which the next start removes if its process was killed.
 *
 * <p>The process holds a lock on a file in it, and the kernel lets go of that when the process ends, and only then. Neither a heartbeat nor a
 * process id would do: the one stops while a process stands still, the other means nothing in another container.
 */
final class DriverFolder implements AutoCloseable {
    static final String PREFIX = "stowage-driver-";
    static final String LOCK = "lock";

    /** A process must never open its own lock files again: closing any descriptor of a file drops its lock. */
    private static final String OF_THIS_PROCESS = PREFIX
            + ProcessHandle.current().pid()
            + '-'
            + ProcessHandle.current()
                    .info()
                    .startInstant()
                    .map(Instant::toEpochMilli)
                    .orElse(0L)
            + '-';

    /** The garbage collector would close the lock of a driver that runs on after its program has forgotten it. */
    private static final Set<FileChannel> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lock;

    private DriverFolder(final Path path, final FileChannel lock) {
        this.path = path;
        this.lock = lock;
        HELD.add(lock);
    }

    /** Makes one, and removes those beside it that dead processes of this user have left. */
    static DriverFolder claim(final Path parent) throws IOException {
        // Made with mode 0700.
        final Path path = Files.createTempDirectory(parent, OF_THIS_PROCESS);
        // It gets its name once it is locked, so that nobody takes a process that is just starting for dead.
        final Path unnamed = path.resolve(LOCK + ".new");
        FileChannel lock = null;
        try {
            removeDead(parent, Files.getOwner(path));
            lock = FileChannel.open(unnamed, CREATE_NEW, WRITE);
            if (lock.tryLock() == null) {
                throw new IOException(unnamed + " is locked by another process");
            }
            Files.move(unnamed, path.resolve(LOCK), StandardCopyOption.ATOMIC_MOVE);
            return new DriverFolder(path, lock);
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(() -> remove(path), lock);
            throw e;
        }
    }

    /** Where the driver keeps its files; Aeron makes and deletes it. */
    Path aeronDirectory() {
        return path.resolve("aeron");
    }

    private static synchronized void removeDead(final Path parent, final UserPrincipal user) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + '*')) {
            for (final Path folder : folders) {
                if (!folder.getFileName().toString().startsWith(OF_THIS_PROCESS)) {
                    removeIfDead(folder, user);
                }
            }
        } catch (final IOException | DirectoryIteratorException unreadable) {
            // What others have left is no reason not to start.
        }
    }

    private static void removeIfDead(final Path folder, final UserPrincipal user) {
        try {
            if (Files.isDirectory(folder, NOFOLLOW_LINKS)
                    && Files.getOwner(folder, NOFOLLOW_LINKS).equals(user)) {
                try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), WRITE, NOFOLLOW_LINKS)) {
                    if (lock.tryLock() != null) {
                        remove(folder);
                    }
                }
            }
        } catch (final IOException | UncheckedIOException | OverlappingFileLockException notCertainlyDead) {
            // Its process is starting or ending, or somebody else removes it.
        }
    }

    /** Follows no link. The lock goes last, so that the next start finishes what was broken off. */
    private static void remove(final Path folder) throws IOException {
        final Path lock = folder.resolve(LOCK);
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(lock) && !file.equals(folder)) {
                    Files.deleteIfExists(file);
                }
            }
        }
        Files.deleteIfExists(lock);
        Files.deleteIfExists(folder);
    }

    @Override
    public void close() {
        if (HELD.remove(lock)) {
            CloseHelper.quietCloseAll(() -> remove(path), lock);
        }
    }
}
