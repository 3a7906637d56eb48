package io.stowage.probe;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures a disk's latency for small random reads at queue depth 1. It writes a temporary file, reads random blocks of
 * it bypassing the page cache, and deletes it. A run is limited in reads and time, and can be cancelled between reads.
 * If {@code O_DIRECT} is unavailable, it reads through the page cache and reports that in {@link LatencyReport#mode}.
 *
 * <p>Thread-safe. A second run is refused while one is in progress.
 */
public final class DirectReadLatency {
    private final Bounds bounds;
    private final BoundedCalls calls = new BoundedCalls();

    /** The validated parameters from a {@link Context}. */
    record Bounds(
            Path directory,
            long fileBytes,
            int blockBytes,
            long readLimit,
            long durationLimitNs,
            long answerLimitNs,
            long seed) {}

    private DirectReadLatency(final Bounds bounds) {
        this.bounds = bounds;
    }

    /**
     * Measures read latency until the configured read count or time limit is reached, or the calling thread is
     * interrupted. Returns the report, or the reason why there is none.
     */
    public Reading<LatencyReport> run() {
        return run(() -> false);
    }

    /**
     * Runs the measurement. Returns within {@link Context#durationLimitNs} plus {@link Context#answerLimitNs}, even
     * if the disk hangs; the measuring thread then ends once the disk responds.
     *
     * @param cancelled polled between reads on another thread; true ends the run with the samples so far
     * @return the report, or the reason why nothing was measured
     */
    public Reading<LatencyReport> run(final BooleanSupplier cancelled) {
        final AtomicBoolean abandoned = new AtomicBoolean();
        final LatencyMeasurement measurement =
                new LatencyMeasurement(bounds, () -> abandoned.get() || cancelled.getAsBoolean());
        try {
            return calls.call(
                    "read latency of " + bounds.directory(),
                    Math.addExact(bounds.durationLimitNs(), bounds.answerLimitNs()),
                    measurement::measure);
        } finally {
            abandoned.set(true);
        }
    }

    /** A builder for the probe's parameters and limits. Not thread-safe. */
    public static final class Context {
        /** Default length of the file: 8 MiB. */
        public static final long FILE_BYTES_DEFAULT = 8L << 20;
        /** Longest file allowed: 1 GiB. */
        public static final long FILE_BYTES_MAX = 1L << 30;
        /** Default length of a read: 4 KiB. */
        public static final int BLOCK_BYTES_DEFAULT = 4096;
        /** Longest read allowed: 1 MiB. */
        public static final int BLOCK_BYTES_MAX = 1 << 20;
        /** Default count of reads: 1,000. */
        public static final long READ_LIMIT_DEFAULT = 1_000;
        /** Highest count of reads allowed: 10,000,000. */
        public static final long READ_LIMIT_MAX = 10_000_000;
        /** Default time for writing and reading: 2 s. */
        public static final long DURATION_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(2);
        /** Longest time allowed: 10 min. */
        public static final long DURATION_LIMIT_NS_MAX = TimeUnit.MINUTES.toNanos(10);
        /** Default grace period for I/O in progress: 2 s. */
        public static final long ANSWER_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(2);

        private @Nullable Path directory;
        private long fileBytes = FILE_BYTES_DEFAULT;
        private int blockBytes = BLOCK_BYTES_DEFAULT;
        private long readLimit = READ_LIMIT_DEFAULT;
        private long durationLimitNs = DURATION_LIMIT_NS_DEFAULT;
        private long answerLimitNs = ANSWER_LIMIT_NS_DEFAULT;
        private long seed = 1;
        private boolean concluded;

        /** Creates a context with default values. The directory must still be set. */
        public Context() {}

        /** Sets the directory for the temporary file, which must be on the disk to measure. */
        public Context directory(final Path path) {
            directory = path;
            return this;
        }

        /**
         * Sets the length of the temporary file. The smaller it is, the more reads the disk serves from its own cache.
         *
         * @param bytes a multiple of {@link #blockBytes(int)}, at most {@link #FILE_BYTES_MAX}
         */
        public Context fileBytes(final long bytes) {
            fileBytes = bytes;
            return this;
        }

        /**
         * Sets the length of each read. It is raised to the file system's direct I/O alignment if necessary.
         *
         * @param bytes a power of two from 512 to {@link #BLOCK_BYTES_MAX}
         */
        public Context blockBytes(final int bytes) {
            blockBytes = bytes;
            return this;
        }

        /**
         * Sets the maximum number of reads.
         *
         * @param count from 1 to {@link #READ_LIMIT_MAX}
         */
        public Context readLimit(final long count) {
            readLimit = count;
            return this;
        }

        /**
         * Sets the total time limit for writing and reading the file.
         *
         * @param ns from 1 to {@link #DURATION_LIMIT_NS_MAX}
         */
        public Context durationLimitNs(final long ns) {
            durationLimitNs = ns;
            return this;
        }

        /**
         * Sets how long to wait, after the duration limit, for a read or write in progress.
         *
         * @param ns from 1 to {@link #DURATION_LIMIT_NS_MAX}
         */
        public Context answerLimitNs(final long ns) {
            answerLimitNs = ns;
            return this;
        }

        /** Sets the random seed for the read offsets and the file's contents. */
        public Context seed(final long value) {
            seed = value;
            return this;
        }

        /**
         * Validates the parameters and creates the probe.
         *
         * @throws IllegalArgumentException if a parameter is missing or out of range
         * @throws IllegalStateException if this context has already created a probe
         */
        public DirectReadLatency conclude() {
            if (concluded) {
                throw new IllegalStateException("the context was already used; create a new one");
            }
            final Path checkedDirectory = directory;
            if (checkedDirectory == null) {
                throw new IllegalArgumentException("no directory to measure; set one");
            }
            check(Integer.bitCount(blockBytes) == 1, "blockBytes", blockBytes, "a power of two");
            checkRange("blockBytes", blockBytes, 512, BLOCK_BYTES_MAX);
            checkRange("fileBytes", fileBytes, blockBytes, FILE_BYTES_MAX);
            check(fileBytes % blockBytes == 0, "fileBytes", fileBytes, "a multiple of blockBytes");
            checkRange("readLimit", readLimit, 1, READ_LIMIT_MAX);
            checkRange("durationLimitNs", durationLimitNs, 1, DURATION_LIMIT_NS_MAX);
            checkRange("answerLimitNs", answerLimitNs, 1, DURATION_LIMIT_NS_MAX);
            concluded = true;
            return new DirectReadLatency(new Bounds(
                    checkedDirectory, fileBytes, blockBytes, readLimit, durationLimitNs, answerLimitNs, seed));
        }

        private static void checkRange(final String name, final long value, final long min, final long max) {
            check(value >= min && value <= max, name, value, "from " + min + " to " + max);
        }

        private static void check(final boolean ok, final String name, final long value, final String wanted) {
            if (!ok) {
                throw new IllegalArgumentException(name + " is " + value + "; choose " + wanted);
            }
        }

        @Override
        public String toString() {
            return "DirectReadLatency.Context{directory=" + directory + ", fileBytes=" + fileBytes + ", blockBytes="
                    + blockBytes + ", readLimit=" + readLimit + ", durationLimitNs=" + durationLimitNs
                    + ", answerLimitNs=" + answerLimitNs + ", seed=" + seed + "}";
        }
    }
}
