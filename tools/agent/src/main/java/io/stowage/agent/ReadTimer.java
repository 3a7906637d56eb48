package io.stowage.agent;

import io.stowage.probe.TimedRead;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Measures a disk's read latency and detects I/O errors, with a few direct reads of an existing file. It writes
 * nothing, and keeps no file open that would prevent unmounting. One thread measures; another may read the results.
 */
final class ReadTimer {
    /**
     * An I/O error is reported until this many measurements have succeeded (ten minutes), so that a disk with
     * intermittent errors stays failing.
     */
    static final int CLEAN_MEASUREMENTS = 120;

    private static final int READS = 5;

    /** A read that has been in progress for this long is reported as the latency before it completes. */
    private static final long HANGS_NS = TimeUnit.SECONDS.toNanos(2);

    private final long[] timesNs = new long[READS];
    private final Reader reader;

    private int cleanNeeded;
    private volatile boolean hasIoErrors;
    private volatile boolean isFailing;
    private volatile long medianNs;
    private volatile long startedNs;
    private volatile boolean isReading;

    /** Times one read, like {@link TimedRead#nanosOf}. Tests replace it. */
    @FunctionalInterface
    interface Reader {
        long nanosOf(Path file) throws IOException;
    }

    ReadTimer(final Reader reader) {
        this.reader = reader;
    }

    /** Times several reads of the file and records their median. Blocks if the disk hangs. */
    void measure(final Path file) {
        try {
            for (int i = 0; i < READS; i++) {
                startedNs = System.nanoTime();
                isReading = true;
                timesNs[i] = reader.nanosOf(file);
            }
            isFailing = false;
            Arrays.sort(timesNs);
            medianNs = timesNs[READS / 2];
            cleanNeeded = Math.max(0, cleanNeeded - 1);
        } catch (final IOException failure) {
            // Do not fall back to buffered reads: a page cache latency would make all other disks look slow.
            medianNs = 0;
            isFailing = TimedRead.isIoError(failure);
            cleanNeeded = isFailing ? CLEAN_MEASUREMENTS : cleanNeeded;
        } finally {
            hasIoErrors = cleanNeeded > 0;
            isReading = false;
        }
    }

    /** Returns whether the latest read ended with an I/O error. */
    boolean isFailing() {
        return isFailing;
    }

    /** Returns for how long the current read has been in progress; 0 if there is none. */
    long ageNs() {
        return isReading ? System.nanoTime() - startedNs : 0;
    }

    boolean hasIoErrors() {
        return hasIoErrors;
    }

    /**
     * Returns the median read latency in microseconds, or the age of a hung read if that is greater; 0 if there is no
     * measurement.
     */
    long micros() {
        final long waitedNs = ageNs();
        return Math.ceilDiv(waitedNs > HANGS_NS ? Math.max(waitedNs, medianNs) : medianNs, 1_000);
    }
}
