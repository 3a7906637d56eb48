package io.stowage.tools.settings;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that a server holds in its data directory until it is ready, so that commands know to wait for it. The
 * operating system releases it if the server dies. It is only a hint: a server starts even if it cannot take it.
 */
public final class StartupLock implements AutoCloseable {
    static final String FILE = "startup.lock";
    /** A command that tests the lock holds it for a moment. */
    private static final int ATTEMPTS = 20;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Path file;
    private @Nullable FileChannel channel;

    private StartupLock(final Path file, final @Nullable FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Marks the server of a directory as starting. */
    public static StartupLock acquire(final Path directory) {
        final Path file = directory.resolve(FILE);
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (channel.tryLock() != null) {
                    return new StartupLock(file, channel);
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        } catch (final IOException | OverlappingFileLockException unavailable) {
            // The server itself reports a directory that is unusable or in use.
        }
        CloseHelper.quietClose(channel);
        return new StartupLock(file, null);
    }

    /** Returns whether the server of a directory is starting; false if the directory is unreadable. */
    public static boolean isHeld(final Path directory) {
        try (FileChannel channel = FileChannel.open(directory.resolve(FILE))) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (final OverlappingFileLockException heldByThisProcess) {
            return true;
        } catch (final IOException absent) {
            return false;
        }
    }

    /** Ends the startup. Further calls do nothing. */
    public void release() {
        if (channel != null) {
            IoUtil.delete(file.toFile(), true);
            CloseHelper.quietClose(channel);
            channel = null;
        }
    }

    @Override
    public void close() {
        release();
    }
}
