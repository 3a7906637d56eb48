package io.stowage.probe;

import io.stowage.probe.linux.IoUring;
import io.stowage.probe.linux.StatVfs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures a disk's latency and bandwidth under each {@link Workload}, on a temporary {@link DirectFile}. It uses
 * io_uring if the kernel allows, and otherwise {@code pread} and {@code pwrite}. It saturates the disk and writes up to
 * three times the file's length, so run it only at an operator's request; {@link DirectReadLatency} is the lightweight
 * probe.
 *
 * <p>Thread-safe. A second measurement of a directory is refused while one is in progress.
 */
public final class DiskSpeedProbe {
    /** The default length of the temporary file: 128 MiB. */
    public static final long FILE_BYTES_DEFAULT = 128L << 20;
    /** The default duration of each workload: half a second. */
    public static final long WORKLOAD_LIMIT_NS_DEFAULT = TimeUnit.MILLISECONDS.toNanos(500);

    /** A disk with less than 1/20 of its space free is not measured, because other users need that space. */
    private static final int MIN_FREE_DIVISOR = 20;

    private final long fileBytes;
    private final long workloadLimitNs;
    private final long answerLimitNs;
    private final ReadingSource<IoUring> rings;
    private final BoundedCalls calls = new BoundedCalls();

    /**
     * Creates a probe.
     *
     * @param fileBytes the maximum length of the temporary file; a multiple of 1 MiB
     * @param workloadLimitNs how long each workload issues requests
     * @param answerLimitNs the extra time, for each workload, to wait for requests in flight
     */
    public DiskSpeedProbe(final long fileBytes, final long workloadLimitNs, final long answerLimitNs) {
        this(fileBytes, workloadLimitNs, answerLimitNs, () -> IoUring.open(Workload.QUEUE_DEPTH_MAX));
    }

    DiskSpeedProbe(
            final long fileBytes,
            final long workloadLimitNs,
            final long answerLimitNs,
            final ReadingSource<IoUring> rings) {
        if (fileBytes <= 0 || fileBytes % Workload.BLOCK_BYTES_MAX != 0) {
            throw new IllegalArgumentException("fileBytes is " + fileBytes + "; choose whole MiB");
        }
        this.fileBytes = fileBytes;
        this.workloadLimitNs = workloadLimitNs;
        this.answerLimitNs = answerLimitNs;
        this.rings = rings;
    }

    /**
     * Measures the disk that holds a directory. Returns within the time limits even if the disk hangs, and immediately
     * if the calling thread is interrupted; the measuring thread then ends once the disk responds.
     */
    public Reading<DiskSpeedReport> measure(final Path directory) {
        final AtomicBoolean abandoned = new AtomicBoolean();
        try {
            return calls.call(
                    "speed of " + directory,
                    Workload.values().length * (workloadLimitNs + answerLimitNs),
                    () -> measure(directory, abandoned::get));
        } finally {
            abandoned.set(true);
        }
    }

    private DiskSpeedReport measure(final Path directory, final BooleanSupplier abandoned) throws IOException {
        checkSpace(directory);
        final Reading<IoUring> opened = ReadingSource.readingOf(rings);
        try (IoUring ring = opened.toOptional().orElse(null);
                DirectFile file = DirectFile.create(directory)) {
            final List<DiskSpeedReport.Result> results = new ArrayList<>();
            long lengthBytes = fileBytes;
            for (final Workload workload : Workload.values()) {
                if (abandoned.getAsBoolean()) {
                    throw new IOException(directory + ": cancelled");
                }
                final int blockBytes = file.blockBytes(workload.blockBytes());
                final DiskSpeedReport.Result result =
                        run(ring, file, new WorkloadRun(workload, blockBytes, lengthBytes, workloadLimitNs, abandoned));
                results.add(result);
                if (workload == Workload.SEQUENTIAL_WRITE) {
                    // Use only the part that was written in time: reads of unwritten ranges would not reach the disk.
                    lengthBytes = result.requestCount() * blockBytes;
                }
            }
            return new DiskSpeedReport(
                    directory,
                    file.mode(),
                    ring == null ? DiskSpeedReport.PREAD : DiskSpeedReport.IO_URING,
                    opened.whyUnavailable().orElse(""),
                    lengthBytes,
                    List.copyOf(results));
        }
    }

    private static DiskSpeedReport.Result run(
            final @Nullable IoUring ring, final DirectFile file, final WorkloadRun run) throws IOException {
        if (ring == null) {
            IoEngines.runWithThreads(file, run);
        } else {
            IoEngines.runWithRing(ring, file, run);
        }
        if (run.workload().writes()) {
            file.sync();
        }
        return run.result();
    }

    private void checkSpace(final Path directory) throws IOException {
        final FileSystemSpace space = FileSystemSpace.of(StatVfs.of(directory));
        final long neededBytes =
                Math.max(space.totalBytes() / MIN_FREE_DIVISOR, DirectFile.FREE_SPACE_DIVISOR * fileBytes);
        if (space.availableBytes() < neededBytes) {
            throw new IOException(directory + ": too full to be measured, with " + (space.availableBytes() >> 20)
                    + " MiB free; it takes " + Math.ceilDiv(neededBytes, 1 << 20) + " MiB");
        }
    }
}
