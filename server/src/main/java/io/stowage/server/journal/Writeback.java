package io.stowage.server.journal;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the kernel write an unflushed journal to the disk in small steps, with {@code sync_file_range(2)}. Otherwise the
 * flush before a snapshot writes hundreds of megabytes at once, and the replicated log on the same disk waits behind it.
 *
 * <p>This makes nothing durable. It does not wait for the result either, so a write error is left for the next flush to
 * report. Only the journal's writer may call the methods, which neither block nor allocate.
 */
final class Writeback implements AutoCloseable {
    /** A multiple of the largest page, so that a step never write-protects the page that the writer is filling. */
    static final long STEP_BYTES = 4 << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(Writeback.class);
    private static final int SYNC_FILE_RANGE_WRITE = 2;

    /** Starts to write a range of a file. */
    @FunctionalInterface
    interface Starter {
        void start(Path file, long offset, long length) throws IOException;
    }

    /** Linked on first use, because that takes milliseconds and most journals never need it. */
    private static final class Library {
        static final @Nullable MethodHandle SYNC_FILE_RANGE = NativeFile.find(
                "sync_file_range", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
    }

    private final Starter starter;

    /** Not the journal's helper, for which the writer waits at times: a step blocks while the disk's queue is full. */
    private final JournalWorker worker = new JournalWorker("stowage-journal-writeback");

    private final JournalWorker.Job step = this::step;

    // The current or last step. The writer changes it only while the worker is idle.
    private @Nullable Path file;
    private long from;
    private long to;

    Writeback(final Starter starter) {
        this.starter = starter;
    }

    /** Starts a step if one is due. While the disk is busy, the next one grows instead. */
    void onWritten(final Path current, final long offset) {
        if (worker.isBusy()) {
            return;
        }
        if (!current.equals(file)) {
            file = current;
            to = 0;
        }
        if (offset - to >= STEP_BYTES) {
            from = to;
            to = offset & -STEP_BYTES;
            worker.begin(step);
        }
    }

    private void step() {
        final Path written = file;
        try {
            if (written != null) {
                starter.start(written, from, to - from);
            }
        } catch (final IOException e) {
            // Retention may have deleted the file. Otherwise the next flush writes the range.
            LOGGER.debug("the writeback of {} did not start", written, e);
        }
    }

    /** The {@link Starter} of the operating system. */
    static void startInKernel(final Path file, final long offset, final long length) throws IOException {
        final MethodHandle function = Library.SYNC_FILE_RANGE;
        final int errno = function == null
                ? NativeFile.ENOSYS
                : NativeFile.call(file, (state, fd) ->
                        (int) function.invokeExact(state, fd, offset, length, SYNC_FILE_RANGE_WRITE));
        if (errno != 0) {
            throw new IOException("sync_file_range of " + file + " failed with errno " + errno);
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
