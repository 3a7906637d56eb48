package io.stowage.agent;

import io.stowage.agent.DiskActivity.Progress;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.DiskFault;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.WriteProbe;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one mounted disk completes reads and writes. Never blocks. Not thread-safe.
 */
final class DiskWatchdog {
    /** With the probes' and the keepalives' intervals, this keeps new data off a hung disk within 30 s. */
    static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(20);

    /** The deadline for a disk that has not responded yet, and may have hung before this process started. */
    static final long FIRST_DEADLINE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long WRITE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(4);

    private final Path directory;
    private final Path counters;
    private final boolean probesWrites;
    private final DiskMeter meter;
    private final DiskActivity activity = new DiskActivity();
    private final BackgroundCall<Progress> sample = new BackgroundCall<>(_ -> Progress.UNKNOWN);
    private final BackgroundCall<Fault> write;
    private final Stall readStall;
    private final Stall writeStall;
    private Progress progress = Progress.UNKNOWN;
    private @Nullable Fault writeFault;
    private volatile boolean wasWritable;
    private int sharers = 1;
    private long unstuckNs;

    DiskWatchdog(
            final Path directory,
            final FileSystemReport mount,
            final boolean probesWrites,
            final Consumer<String> log,
            final long nowNs) {
        this.directory = directory;
        this.probesWrites = probesWrites;
        counters = DiskActivity.countersOf(mount.deviceNumber());
        meter = new DiskMeter(mount, directory.resolve(ChunkIdentity.FILE), log);
        write = new BackgroundCall<>(failure -> Fault.of(failure, "writing to " + directory));
        writeFault = probesWrites ? null : Fault.NONE;
        readStall = new Stall(nowNs);
        writeStall = new Stall(nowNs);
        unstuckNs = nowNs;
    }

    /** Collects results and starts the probes that are due. */
    void poll(final long nowNs) {
        final Progress sampled = sample.take();
        if (sampled != null) {
            progress = sampled;
            if (sampled.hasWritten()) {
                writeStall.onProgress(nowNs);
            }
            if (sampled.hasWritten() || sampled.hasRead()) {
                readStall.onProgress(nowNs);
            }
        }
        unstuckNs = progress.isStuck() ? unstuckNs : nowNs;
        if (sample.isDue(nowNs, SAMPLE_INTERVAL_NS)) {
            final int chunkCount = sharers;
            sample.start(nowNs, () -> activity.progress(counters, chunkCount, System.nanoTime()));
        }
        final Fault written = write.take();
        if (written != null) {
            writeFault = written;
        }
        if (probesWrites && write.isDue(nowNs, WRITE_INTERVAL_NS)) {
            write.start(nowNs, this::probeWrite);
        }
    }

    private Fault probeWrite() throws IOException {
        try {
            WriteProbe.run(directory.resolve(ChunkIdentity.FILE + ".probe"));
            wasWritable = true;
            return Fault.NONE;
        } catch (final SystemCallException e) {
            if (wasWritable || !e.is(Errno.EROFS)) {
                throw e;
            }
            // A container or a systemd unit may see a read-only mount of a disk to which the daemon writes.
            return new Fault(DiskFault.NO_PERMISSION, "this process has a read-only mount of " + directory);
        }
    }

    /** Returns whether the first write has returned. */
    boolean hasResult() {
        return writeFault != null;
    }

    /** Returns for how long the timed read, or another read of the given age, has made no progress. */
    long readStallNs(final long otherAgeNs, final long nowNs) {
        return readStall.measureNs(Math.max(otherAgeNs, meter.reads().ageNs()), nowNs);
    }

    /** Returns whether both direct reads and writes fail, so that only the page cache still answers. */
    boolean isDead() {
        return meter.reads().isFailing() && writeFault != null && writeFault.blocksWrites();
    }

    Fault fault(final long nowNs) {
        final Fault last = Objects.requireNonNullElse(writeFault, Fault.NONE);
        final boolean isUnprobed = !probesWrites || last.kind() == DiskFault.NO_PERMISSION;
        if (writeStall.measureNs(write.ageNs(nowNs), nowNs) >= (hasResult() ? DEADLINE_NS : FIRST_DEADLINE_NS)) {
            return new Fault(DiskFault.UNRESPONSIVE, "writes do not complete in " + directory);
        } else if (isUnprobed && nowNs - unstuckNs >= DEADLINE_NS - SAMPLE_INTERVAL_NS) {
            return new Fault(DiskFault.UNRESPONSIVE, "no request completes on the device of " + directory);
        }
        return isDead() ? new Fault(DiskFault.IO_ERROR, "reads and writes fail in " + directory) : last;
    }

    boolean hasIoErrors() {
        return meter.reads().hasIoErrors();
    }

    /** Adds the load and the disk's health to a measurement of one of {@code chunkCount} chunks on this disk. */
    void addTo(final ChunkMeasurement measurement, final int chunkCount) {
        sharers = chunkCount;
        progress.load()
                .ifPresent(
                        load -> measurement.load(load.reads(), load.writes(), load.readBytes(), load.writtenBytes()));
        meter.addTo(measurement, chunkCount);
    }

    void close() {
        meter.close();
    }
}
