package io.stowage.server.lifecycle;

import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.errors.DistinctErrorLog;
import org.agrona.concurrent.errors.ErrorConsumer;
import org.agrona.concurrent.errors.ErrorLogReader;
import org.agrona.concurrent.errors.LoggingErrorHandler;

/**
 * The error log in the data directory, which stores each distinct error once, with a count. The log of the previous run
 * is kept next to it. Recording is thread-safe.
 */
public final class ServerErrorLog implements AutoCloseable {
    /** The name of the error log in the data directory. */
    public static final String FILE = "errors.dat";

    /** The name of the previous run's error log. */
    public static final String PREVIOUS_FILE = "errors.previous.dat";

    /** Length of the file, bytes. */
    public static final int LENGTH = 1 << 20;

    private static final int MAX_KINDS = 1_000;
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private final Map<String, Throwable> firstOfKind = new ConcurrentHashMap<>();
    private final MappedByteBuffer mapped;
    private final LoggingErrorHandler handler;
    private final AtomicLong count = new AtomicLong();

    private ServerErrorLog(final MappedByteBuffer mapped, final LoggingErrorHandler handler) {
        this.mapped = mapped;
        this.handler = handler;
    }

    /**
     * Opens a new error log, after renaming that of the previous run.
     *
     * @param directory the data directory, which the caller must have locked.
     * @return the log, to be closed by the caller.
     * @throws ServerException if the old log cannot be renamed.
     */
    public static ServerErrorLog open(final Path directory, final EpochClock clock) {
        final Path file = directory.resolve(FILE);
        try {
            if (Files.exists(file)) {
                Files.move(file, directory.resolve(PREVIOUS_FILE), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (final IOException e) {
            throw new ServerException("cannot move aside " + file + ": " + FileErrors.describe(e), e);
        }
        final MappedByteBuffer mapped = IoUtil.mapNewFile(file.toFile(), LENGTH);
        return new ServerErrorLog(
                mapped, new LoggingErrorHandler(new DistinctErrorLog(new UnsafeBuffer(mapped), clock)));
    }

    /**
     * Passes each distinct error in the current error log of a running or stopped server to the consumer. Returns their
     * number, or 0 if there is no log.
     */
    public static int read(final Path directory, final ErrorConsumer consumer) {
        return read(directory, FILE, consumer);
    }

    /**
     * Passes each distinct error in an error log of a running or stopped server to the consumer. Returns their number,
     * or 0 if the log does not exist.
     *
     * @param name {@link #FILE} or {@link #PREVIOUS_FILE}.
     */
    public static int read(final Path directory, final String name, final ErrorConsumer consumer) {
        final Path file = directory.resolve(name);
        if (!Files.exists(file)) {
            return 0;
        }
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file.toFile(), name);
        try {
            return ErrorLogReader.read(new UnsafeBuffer(mapped), consumer);
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    synchronized void record(final Throwable error) {
        count.incrementAndGet();
        handler.onError(firstOfKind(error));
    }

    /**
     * Returns the first recorded error that differs from this one only in numbers, such as a port or session ID, or
     * else the error itself. A dying client process causes hundreds of such errors, which would fill the log.
     */
    private Throwable firstOfKind(final Throwable error) {
        final StackTraceElement[] stack = error.getStackTrace();
        final String kind = error.getClass().getName()
                + (stack.length == 0 ? "" : stack[0])
                + DIGITS.matcher(String.valueOf(error.getMessage())).replaceAll("#");
        final Throwable first = firstOfKind.get(kind);
        if (first != null) {
            return first;
        }
        if (firstOfKind.size() < MAX_KINDS) {
            firstOfKind.put(kind, error);
        }
        return error;
    }

    /** Returns the number of errors since the start, including repeats. */
    long count() {
        return count.get();
    }

    @Override
    public synchronized void close() {
        handler.close();
        IoUtil.unmap(mapped);
    }
}
