package io.stowage.agent;

import io.stowage.probe.TimedRead;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * How long a disk takes for a small read, and whether reads fail: a few reads of a file that is there anyway, past the page cache. It writes nothing, and leaves
 * nothing open that would keep the disk from being unmounted. One thread measures, another may ask.
 */
final class ReadTimer {
    /** An I/O error is reported until so many measurements have succeeded: ten minutes. So a disk that fails now and then stays failing. */
    static final int CLEAN_MEASUREMENTS = 120;

    private static final int READS = 5;

    /** A read that is under way for so long counts before it ends. */
    private static final long HANGS_NS = TimeUnit.SECONDS.toNanos(2);

    private final long[] timesNs = new long[READS];
    private final Reader reader;

    private int cleanNeeded;
    private volatile boolean hasIoErrors;
    private volatile long medianNs;
    private volatile long startedNs;
    private volatile boolean isReading;

    /** As {@link TimedRead#nanosOf}. */
    @FunctionalInterface
    interface Reader {
        long nanosOf(Path file) throws IOException;
    }

    ReadTimer(final Reader reader) {
        this.reader = reader;
    }

    /** Takes as long as the disk does. */
    void measure(final Path file) {
        try {
            for (int i = 0; i < READS; i++) {
                startedNs = System.nanoTime();
                isReading = true;
                timesNs[i] = reader.nanosOf(file);
            }
            Arrays.sort(timesNs);
            medianNs = timesNs[READS / 2];
            cleanNeeded = Math.max(0, cleanNeeded - 1);
        } catch (final IOException failure) {
            // No fallback to buffered reads: a figure of the page cache would make all others look slow.
            medianNs = 0;
            cleanNeeded = TimedRead.isIoError(failure) ? CLEAN_MEASUREMENTS : cleanNeeded;
        } finally {
            hasIoErrors = cleanNeeded > 0;
            isReading = false;
        }
    }

    boolean hasIoErrors() {
        return hasIoErrors;
    }

    /** 0: not measured. */
    long micros() {
        final long waitedNs = isReading ? System.nanoTime() - startedNs : 0;
        return Math.ceilDiv(waitedNs > HANGS_NS ? Math.max(waitedNs, medianNs) : medianNs, 1_000);
    }
}
