package io.stowage.agent;

import io.stowage.agent.SmartHistory.Smart;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.wire.Protocol;
import io.stowage.probe.DiskHealth;
import io.stowage.probe.DiskHealthProbe;
import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.KernelRoots;
import io.stowage.probe.Reading;
import io.stowage.probe.TimedRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Measures the health of the disk behind one file system. It has its own thread, so that a hung disk does not delay
 * keepalives.
 */
final class DiskMeter {
    private static final long READ_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SMART_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SMART_LIMIT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int KELVIN_AT_0_CELSIUS = 273;
    private static final int ALL_PERCENT = 100;

    /**
     * A flag that marks the degraded-reliability bit as an ATA disk's failed SMART status, so that it is not attributed
     * to wear.
     */
    private static final int ATA_VERDICT = 1 << 6;

    private final DiskHealthProbe probe = new DiskHealthProbe(KernelRoots.live(), SMART_LIMIT_NS);
    private final ReadTimer timer = new ReadTimer(TimedRead::nanosOf);
    private final SmartHistory history = new SmartHistory();
    private final FileSystemReport fileSystem;
    private final Thread thread;
    private final Path file;
    private final Consumer<String> log;

    private volatile @Nullable Disk disk;
    private volatile boolean isClosed;

    /**
     * The disk to report for a file system. {@code model} is a hash of the file system's type and the models of all its
     * disks.
     */
    record Disk(String name, int model, @Nullable Smart smart) {
        void addTo(final ChunkMeasurement measurement, final long latencyMicros) {
            measurement.disk(name, model, latencyMicros);
            if (smart != null) {
                measurement.smart(
                        warnings(smart.report()),
                        smart.report().sparePercent().orElse(ALL_PERCENT),
                        smart.report().percentageUsed().orElse(0),
                        smart.mediaErrors(),
                        smart.celsius()
                                .map(celsius -> celsius + KELVIN_AT_0_CELSIUS)
                                .orElse(0));
                measurement.extendedWarnings(smart.report().criticalWarning().orElse(0));
            }
        }
    }

    /** Starts the measuring thread, which times reads of {@code file} on the file system. */
    DiskMeter(final FileSystemReport fileSystem, final Path file, final Consumer<String> log) {
        this.log = log;
        this.fileSystem = fileSystem;
        this.file = file;
        thread = Thread.ofPlatform().daemon().name("stowage-disk").unstarted(this::run);
        thread.start();
    }

    /**
     * Adds the disk's latest health results to a keepalive's measurement.
     *
     * @param sharers the number of chunks on the disk.
     */
    void addTo(final ChunkMeasurement measurement, final int sharers) {
        final Disk known = disk;
        if (known != null) {
            // Offset the model hash by the number of chunks on the disk. The server compares the latencies of equal
            // models at a similar load, and chunks that share a disk each report only part of its load.
            new Disk(known.name(), known.model() + sharers - 1, known.smart()).addTo(measurement, timer.micros());
        }
    }

    /**
     * Returns a disk's NVMe critical warning bits, without the extended ones. Adds the degraded-reliability bit if the
     * disk is failing and no bit other than temperature is set, as for ATA disks, which have no such bits.
     */
    static int warnings(final DiskHealthReport smart) {
        final int bits = smart.criticalWarning().orElse(0);
        final boolean isUnexplained = smart.failing() && (bits & ~DiskHealthReport.TEMPERATURE) == 0;
        final boolean isWorn = smart.percentageUsed().orElse(0) >= DiskHealthReport.WORN_PERCENT;
        return isUnexplained
                ? bits | DiskHealthReport.RELIABILITY_DEGRADED | (isWorn ? ATA_VERDICT : 0)
                : bits & ~Protocol.EXTENDED_DISK_WARNINGS;
    }

    ReadTimer reads() {
        return timer;
    }

    void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        long smartAtNs = System.nanoTime();
        while (!isClosed) {
            timer.measure(file);
            if (System.nanoTime() - smartAtNs >= 0) {
                smartAtNs = System.nanoTime() + SMART_INTERVAL_NS;
                disk = identify(probe.behind(fileSystem.mountPoint()).orElse(List.of()));
            }
            LockSupport.parkNanos(READ_INTERVAL_NS);
        }
    }

    /**
     * Builds the disk description from new SMART readings. If no disks were found, keeps the previous one, so that a
     * bad disk does not appear to recover.
     */
    private Disk identify(final List<DiskHealth> behind) {
        final Disk before = disk;
        final Smart worst = history.worst(behind, System.nanoTime()).orElse(null);
        if (before != null && behind.isEmpty()) {
            return before;
        }
        if (before == null && worst == null) {
            behind.forEach(each -> {
                if (each.report() instanceof Reading.Unavailable<DiskHealthReport>(String reason)) {
                    log.accept("no SMART values for " + fileSystem.mountPoint() + ": " + reason);
                }
            });
        }
        final String device = fileSystem.device();
        final String name = worst != null
                ? worst.report().device()
                : behind.size() == 1 ? behind.getFirst().device() : device.substring(device.lastIndexOf('/') + 1);
        final List<String> models =
                behind.stream().map(each -> modelOf(each.device())).sorted().toList();
        // Without a local disk, only file systems with the same mount source are comparable.
        return new Disk(name, (fileSystem.type() + (models.isEmpty() ? device : models)).hashCode(), worst);
    }

    /**
     * Returns a disk's model followed by its size. For a virtual disk without a model, uses the driver's name prefix,
     * such as {@code vd} or {@code loop}.
     */
    private static String modelOf(final String name) {
        final Path directory = Path.of("/sys/block", name);
        final String model = text(directory.resolve("device/model"));
        return (model.isEmpty() ? name.replaceAll("^(x?vd).*|[0-9]+$", "$1") : model) + text(directory.resolve("size"));
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file).strip();
        } catch (final IOException none) {
            return "";
        }
    }
}
