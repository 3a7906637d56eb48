package io.stowage.agent;

import io.stowage.agent.DirectoryScanner.Usage;
import io.stowage.probe.FileSystemReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Estimates a chunk's capacity and thin use from occasional scans and the current free space, without blocking. Chunks on one file system share equally the sum of its free space and
 * their combined usage, less a reserve, so that together they never offer more than exists.
 *
 * <p>The capacity is rounded down, and left unchanged while it is still available and close to the measured value,
 * because the free space of a shared disk changes constantly.
 */
final class SiteMeter {
    /** The free space divided by this number is left for the journal, logs and other users. */
    private static final int RESERVE_DIVISOR = 20;

    private static final long MAX_RESERVE_BYTES = 4L << 30;
    private static final int GRAIN_DIVISOR = 32;
    private static final long GRAIN_MAX = 1L << 30;

    /** The time between scans for each file and each directory of this process, which bounds their total cost. */
    private static final long SCAN_INTERVAL_PER_FILE_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private static final long FAILED_SCAN_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** The meters of this process. They may belong to different threads, which read only each other's volatile fields. */
    private static final List<SiteMeter> OPEN = new CopyOnWriteArrayList<>();

    private final String fileSystem;
    private final DirectoryScanner scanner;
    private final BackgroundCall<Optional<Usage>> scan = new BackgroundCall<>(_ -> Optional.empty());
    private volatile @Nullable Usage usage;
    private DirectoryCheck.Disk disk;

    /** The most that thin segments can have grown since the last finished scan began. */
    private long growthBytes;

    private long growthBeforeScanBytes;

    /** What a chunk may offer, how much of that its thin segments use at most, and how many chunks share its file system. */
    record Measured(long capacityBytes, long thinUsedBytes, int sharers) {}

    SiteMeter(final Path directory, final DirectoryCheck.Disk disk) {
        this.disk = disk;
        fileSystem = identity(disk.mount());
        scanner = new DirectoryScanner(directory);
        OPEN.add(this);
    }

    /** Returns a key that identifies a file system: its device number, or else its mount point. */
    static String identity(final FileSystemReport report) {
        return report.deviceNumber().isBlank() ? report.mountPoint().toString() : report.deviceNumber();
    }

    /** Records the free space that a check found, and starts a scan if one is due. */
    void update(final DirectoryCheck.Disk now, final long nowNs) {
        growthBytes += Math.max(0, usedBytes(now) - usedBytes(disk) + scanner.takeDeletedBytes());
        final boolean isResized =
                Math.abs(now.space().totalBytes() - disk.space().totalBytes())
                        > disk.space().totalBytes() / GRAIN_DIVISOR;
        disk = now;
        final Usage last = usage;
        final long intervalNs =
                last == null || isResized ? 0 : last.fileCount() * OPEN.size() * SCAN_INTERVAL_PER_FILE_NS;
        // A scan of a faulty or full disk must not keep the chunk out of service for long after the repair.
        final boolean isOutdated =
                fault().blocksWrites() || (last != null && now.space().availableBytes() / 2 > last.availableBytes());
        if (scan.isDue(nowNs, isOutdated ? Math.min(intervalNs, FAILED_SCAN_INTERVAL_NS) : intervalNs)) {
            growthBeforeScanBytes = growthBytes;
            scan.start(nowNs, () -> scanner.scan(now));
        }
    }

    void poll() {
        final Optional<Usage> scanned = Objects.requireNonNullElse(scan.take(), Optional.empty());
        if (scanned.isPresent()) {
            usage = scanned.get();
            growthBytes -= growthBeforeScanBytes;
        }
    }

    /** Returns whether every chunk on this file system has been scanned. */
    boolean isScanned() {
        return OPEN.stream().noneMatch(other -> other.fileSystem.equals(fileSystem) && other.usage == null);
    }

    Fault fault() {
        final Usage last = usage;
        return last == null ? Fault.NONE : last.fault();
    }

    /**
     * Returns the chunk's space. Whatever was allocated since the last scan counts as thin use, or else lowers the capacity.
     *
     * @param countsThin whether the caller reports the thin use that this returns.
     */
    Measured measure(final long formerBytes, final boolean countsThin) {
        final boolean hasThin = countsThin && disk.hasThin();
        final long availableBytes = disk.space().availableBytes();
        long scannedAvailableBytes = hasThin ? Long.MAX_VALUE : availableBytes;
        long ownBytes = 0;
        int sharers = 0;
        for (final SiteMeter other : OPEN) {
            if (other.fileSystem.equals(fileSystem)) {
                final Usage scanned = other.usage;
                sharers++;
                ownBytes += scanned == null ? 0 : scanned.ownBytes();
                scannedAvailableBytes =
                        Math.min(scannedAvailableBytes, scanned == null ? availableBytes : scanned.availableBytes());
            }
        }
        // Reflinked files share blocks, so their sum can exceed what the file system holds.
        final long mostBytes = availableBytes + usedBytes(disk);
        final Usage last = usage;
        if (last == null) {
            final long capacityBytes = formerBytes > 0
                    ? Math.min(formerBytes, mostBytes / sharers)
                    : offeredCapacity(availableBytes, 0, sharers, 0);
            return new Measured(
                    capacityBytes, hasThin ? DirectoryScanner.roundedToThinBlocks(usedBytes(disk)) : 0, sharers);
        }
        final long freeBytes = Math.min(scannedAvailableBytes, mostBytes);
        return new Measured(
                offeredCapacity(freeBytes, Math.min(ownBytes, mostBytes - freeBytes), sharers, formerBytes),
                hasThin
                        ? last.thinBytes()
                                + DirectoryScanner.roundedToThinBlocks(Math.min(growthBytes, usedBytes(disk)))
                        : 0,
                sharers);
    }

    void close() {
        OPEN.remove(this);
        scanner.close();
    }

    private static long usedBytes(final DirectoryCheck.Disk disk) {
        return Math.max(0, disk.space().totalBytes() - disk.space().freeBytes());
    }

    /**
     * Returns the capacity of each of the {@code sharers} chunks on a file system: an equal share of its free space
     * plus {@code ownBytes}, their combined usage, less a reserve. Keeps the previous capacity, {@code formerBytes}, if
     * it still fits and is close to that.
     */
    static long offeredCapacity(
            final long availableBytes, final long ownBytes, final int sharers, final long formerBytes) {
        final long mostBytes = (availableBytes + ownBytes) / sharers;
        final long reserveBytes = Math.min(availableBytes / RESERVE_DIVISOR, MAX_RESERVE_BYTES);
        final long targetBytes = Math.max(0, (availableBytes + ownBytes - reserveBytes) / sharers);
        final long grain = Math.clamp(Long.highestOneBit(Math.max(1, targetBytes / GRAIN_DIVISOR)), 1, GRAIN_MAX);
        final long roundedBytes = targetBytes / grain * grain;
        final boolean stillHolds =
                formerBytes > 0 && formerBytes <= mostBytes && Math.abs(formerBytes - roundedBytes) <= 2 * grain;
        return stillHolds ? formerBytes : roundedBytes;
    }
}
