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
 * Measures latency and bandwidth of a disk with each {@link Workload}, on a {@link DirectFile} of its own: by io_uring
 * where the kernel allows it, else by {@code pread} and {@code pwrite}. It keeps the disk busy and writes up to three
 * times the file's length, so it is for an operator who asks; {@link DirectReadLatency} is the light one. Thread-safe;
 * asked about a directory that it still measures, it refuses.
 */
public final class DiskSpeedProbe {
    /** The usual length of the file: 128 MiB. */
    public static final long FILE_BYTES_DEFAULT = 128L << 20;
    /** The usual time for each workload: half a second. */
    public static final long WORKLOAD_LIMIT_NS_DEFAULT = TimeUnit.MILLISECONDS.toNanos(500);

    /** A disk with less than this part free is nearly full: others need what is left. */
    private static final int NEARLY_FULL_PART = 20;

    private final long fileBytes;
    private final long workloadLimitNs;
    private final long answerLimitNs;
    private final ReadingSource<IoUring> rings;
    private final BoundedCalls calls = new BoundedCalls();

    /**
     * A probe within bounds.
     *
     * @param fileBytes the most that the file may take: whole MiB
     * @param workloadLimitNs how long each workload makes requests
     * @param answerLimitNs how long to wait, for each workload, for the requests that are then under way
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
     * Measures the disk of a directory. Returns within its bounds even if the disk hangs, and at once if the calling
     * thread is interrupted; the measuring thread then ends as soon as the disk answers.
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
                    // A slow disk gets a shorter file. What was never written would be read without the disk.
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
            IoEngines.byThreads(file, run);
        } else {
            IoEngines.byRing(ring, file, run);
        }
        if (run.workload().writes()) {
            file.sync();
        }
        return run.result();
    }

    private void checkSpace(final Path directory) throws IOException {
        final FileSystemSpace space = FileSystemSpace.of(StatVfs.of(directory));
        final long neededBytes =
                Math.max(space.totalBytes() / NEARLY_FULL_PART, DirectFile.FREE_SPACE_PART * fileBytes);
        if (space.availableBytes() < neededBytes) {
            throw new IOException(directory + ": too full to be measured, with " + (space.availableBytes() >> 20)
                    + " MiB free; it takes " + Math.ceilDiv(neededBytes, 1 << 20) + " MiB");
        }
    }
}
