package io.stowage.agent;

import io.stowage.agent.SmartHistory.Smart;
import io.stowage.client.chunk.ChunkMeasurement;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the health of the disk behind one file system, on a thread of its own: a disk that hangs holds up no keepalive. The thread ends when nobody has asked for a
 * while, as after the disk was pulled.
 */
final class DiskMeter {
    private static final Logger LOGGER = LoggerFactory.getLogger(DiskMeter.class);

    private static final long READ_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SMART_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SMART_LIMIT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long UNASKED_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int KELVIN_AT_0_CELSIUS = 273;
    private static final int ALL_PERCENT = 100;

    /** With the bit for degraded reliability: it is an ATA disk's verdict, which wear does not explain away. */
    private static final int ATA_VERDICT = 1 << 6;

    private final DiskHealthProbe probe = new DiskHealthProbe(KernelRoots.live(), SMART_LIMIT_NS);
    private final ReadTimer timer = new ReadTimer(TimedRead::nanosOf);
    private final SmartHistory history = new SmartHistory();
    private final FileSystemReport fileSystem;
    private final Thread thread;

    private volatile Path file;
    private volatile long askedNs = System.nanoTime();
    private volatile @Nullable Disk disk;
    private volatile boolean isClosed;

    /** The model is a number that stands for the models of all disks behind the file system, and its type. */
    record Disk(String name, int model, @Nullable Smart smart) {
        void tell(final ChunkMeasurement measurement, final long latencyMicros) {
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
            }
        }
    }

    /** Begins to measure by a file that lies there. */
    DiskMeter(final FileSystemReport fileSystem, final Path file) {
        this.fileSystem = fileSystem;
        this.file = file;
        thread = Thread.ofPlatform().daemon().name("stowage-disk").unstarted(this::run);
        thread.start();
    }

    /** Tells what was measured last; the file is read from now on. */
    void tell(final ChunkMeasurement measurement, final Path fileThere, final int sharers) {
        file = fileThere;
        askedNs = System.nanoTime();
        measurement.ioErrors(timer.hasIoErrors());
        final Disk known = disk;
        if (known != null) {
            // The server compares latencies at a similar load, and chunks that share a disk report only a part of its
            // load.
            new Disk(known.name(), known.model() + sharers - 1, known.smart()).tell(measurement, timer.micros());
        }
    }

    /** An ATA disk has a verdict, and no bits. */
    static int warnings(final DiskHealthReport smart) {
        final int bits = smart.criticalWarning().orElse(0);
        final boolean isUnexplained = smart.failing() && (bits & ~DiskHealthReport.TEMPERATURE) == 0;
        final boolean isWorn = smart.percentageUsed().orElse(0) >= DiskHealthReport.WORN_PERCENT;
        return isUnexplained ? bits | DiskHealthReport.RELIABILITY_DEGRADED | (isWorn ? ATA_VERDICT : 0) : bits;
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        long smartAtNs = System.nanoTime();
        while (!isClosed && System.nanoTime() - askedNs < UNASKED_NS) {
            if (System.nanoTime() - smartAtNs >= 0) {
                smartAtNs = System.nanoTime() + SMART_INTERVAL_NS;
                disk = identify(probe.behind(fileSystem.mountPoint()).orElse(List.of()));
            }
            timer.measure(file);
            LockSupport.parkNanos(READ_INTERVAL_NS);
        }
    }

    /** Disks that cannot be found this time are no better than they were. */
    private Disk identify(final List<DiskHealth> behind) {
        final Disk before = disk;
        final Smart worst = history.worst(behind, System.nanoTime()).orElse(null);
        if (before != null && behind.isEmpty()) {
            return before;
        }
        if (before == null && worst == null) {
            behind.forEach(each -> {
                if (each.report() instanceof Reading.Unavailable<DiskHealthReport>(String reason)) {
                    LOGGER.info("no SMART values for {}: {}", fileSystem.mountPoint(), reason);
                }
            });
        }
        final String device = fileSystem.device();
        final String name = worst != null
                ? worst.report().device()
                : behind.size() == 1 ? behind.getFirst().device() : device.substring(device.lastIndexOf('/') + 1);
        final List<String> models =
                behind.stream().map(each -> modelOf(each.device())).sorted().toList();
        // Without a disk of this machine behind it, only the same source is alike.
        return new Disk(name, (fileSystem.type() + (models.isEmpty() ? device : models)).hashCode(), worst);
    }

    /** With its size. A virtual disk has no model, and goes by its driver, as in {@code vd} or {@code loop}. */
    private static String modelOf(final String name) {
        final Path folder = Path.of("/sys/block", name);
        final String model = text(folder.resolve("device/model"));
        return (model.isEmpty() ? name.replaceAll("^(x?vd).*|[0-9]+$", "$1") : model) + text(folder.resolve("size"));
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file).strip();
        } catch (final IOException none) {
            return "";
        }
    }
}
