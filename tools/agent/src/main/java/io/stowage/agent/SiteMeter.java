package io.stowage.agent;

import io.stowage.agent.DirectoryScanner.Usage;
import io.stowage.probe.SpaceProbe;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Estimates a chunk's capacity and thin use from occasional scans and the current free space, without blocking. The chunks of
 * one process {@linkplain SharedSpace divide} the space that they share, so that together they never offer more than exists.
 */
final class SiteMeter {
    /** A file system whose size changes by more than one part in this many is scanned again. */
    private static final int RESIZE_DIVISOR = 32;

    /** The time between scans for each file and each directory of this process, which bounds their total cost. */
    private static final long SCAN_INTERVAL_PER_FILE_NS = TimeUnit.MILLISECONDS.toNanos(3);

    /** The same, while more than one part in {@link #DOUBT_DIVISOR} of the free space depends on a scan. */
    private static final long EARLY_SCAN_INTERVAL_PER_FILE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final int DOUBT_DIVISOR = 32;

    private static final long FAILED_SCAN_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** The meters of this process. They may belong to different threads, which read only each other's views. */
    private static final List<SiteMeter> OPEN = new CopyOnWriteArrayList<>();

    private final Path directory;
    private final DirectoryScanner scanner;
    private final BackgroundCall<Optional<Usage>> scan = new BackgroundCall<>(_ -> Optional.empty());
    private @Nullable Usage usage;
    private DirectoryCheck.Disk disk;
    private FreeSpaceTrace trace;
    private SpaceStatements statements;
    private Totals current = new Totals(0, 0, 0, 0);
    private Totals beforeRunningScan = current;
    private Totals beforeLastScan = current;
    private volatile SpaceView view;

    /**
     * The figures of one check.
     *
     * @param growthBytes the most that thin segments can have grown since the meter began.
     * @param deletedBytes the most that was deleted outside {@code thin} since then.
     */
    private record Totals(long growthBytes, long deletedBytes, long suppliedThinBytes, long availableBytes) {}

    /**
     * What a chunk may offer, and how much of that its thin segments use at most.
     *
     * @param sharers the number of chunks on its device.
     * @param note why it offers less than its part of its own file system; empty if it does not.
     */
    record Measured(long capacityBytes, long thinUsedBytes, int sharers, String note, FileSystemShare share) {}

    SiteMeter(final Path directory, final DirectoryCheck.Disk disk, final SpaceStatements statements) {
        this.directory = directory;
        this.disk = disk;
        this.statements = statements;
        scanner = new DirectoryScanner(directory);
        trace = FreeSpaceTrace.of(disk);
        view = new SpaceView(directory, disk, null, 0, 0, trace, statements);
        OPEN.add(this);
    }

    /**
     * Records what a check found, and starts a scan if one is due.
     *
     * @param suppliedThinBytes the daemon's own measurement of its thin segments; 0 if it has none.
     */
    void update(final DirectoryCheck.Disk now, final long suppliedThinBytes, final long nowNs) {
        final long deletedBytes = scanner.takeDeletedBytes();
        current = new Totals(
                current.growthBytes() + Math.max(0, now.usedBytes() - disk.usedBytes() + deletedBytes),
                current.deletedBytes() + deletedBytes,
                suppliedThinBytes,
                now.space().availableBytes());
        final boolean isResized =
                Math.abs(now.space().totalBytes() - disk.space().totalBytes())
                        > disk.space().totalBytes() / RESIZE_DIVISOR;
        disk = now;
        trace = trace.with(now, others().stream().map(SpaceView::trace).toList());
        publish();
        if (scan.isDue(nowNs, isResized ? 0 : scanIntervalNs())) {
            beforeRunningScan = current;
            scan.start(nowNs, () -> scanner.scan(now));
        }
    }

    private long scanIntervalNs() {
        final Usage last = usage;
        if (last == null) {
            return 0;
        }
        final long intervalNs = last.fileCount()
                * OPEN.size()
                * (isInDoubt() ? EARLY_SCAN_INTERVAL_PER_FILE_NS : SCAN_INTERVAL_PER_FILE_NS);
        // A scan of a faulty or full disk must not keep the chunk out of service for long after the repair.
        final boolean isOutdated = fault().blocksWrites() || view.availableBytes() / 2 > last.availableBytes();
        return isOutdated ? Math.min(intervalNs, FAILED_SCAN_INTERVAL_NS) : intervalNs;
    }

    private boolean isInDoubt() {
        return view.doubtfulBytes() > view.availableBytes() / DOUBT_DIVISOR;
    }

    /** Returns whether a running scan may raise the chunk's free space noticeably. */
    boolean awaitsCorrection() {
        return scan.isPending() && isInDoubt();
    }

    void poll() {
        final Optional<Usage> scanned = Objects.requireNonNullElse(scan.take(), Optional.empty());
        if (scanned.isPresent()) {
            usage = scanned.get();
            beforeLastScan = beforeRunningScan;
            publish();
        }
    }

    void statements(final SpaceStatements stated) {
        statements = stated;
        publish();
    }

    private void publish() {
        final long growthBytes = current.growthBytes() - beforeLastScan.growthBytes();
        view = new SpaceView(directory, disk, usage, growthBytes, suppliedGrowthBytes(), trace, statements);
    }

    /**
     * Returns the growth that the daemon has measured, less what the last scan may have counted already. Deleted files are
     * subtracted too, because the scan still counts them.
     */
    private long suppliedGrowthBytes() {
        final Usage last = usage;
        if (last == null) {
            return 0;
        }
        final long growthBytes = current.suppliedThinBytes() - beforeLastScan.suppliedThinBytes();
        final long duringScanBytes = beforeLastScan.availableBytes() - last.availableBytes();
        final long deletedBytes = current.deletedBytes() - beforeLastScan.deletedBytes();
        return growthBytes < 0 ? growthBytes : Math.max(0, growthBytes - duringScanBytes - deletedBytes);
    }

    private List<SpaceView> others() {
        return OPEN.stream()
                .filter(other -> other != this)
                .map(other -> other.view)
                .toList();
    }

    /** Returns whether this chunk, and every chunk with which it shares space, has been scanned. */
    boolean isScanned() {
        return usage != null
                && (OPEN.stream().allMatch(other -> other.view.usage() != null)
                        || new SharedSpace(view, others()).isScanned());
    }

    Fault fault() {
        final Usage last = usage;
        return last == null ? Fault.NONE : last.fault();
    }

    /**
     * Returns the chunk's space. Whatever was allocated since the last scan counts as thin use. It lowers the capacity instead if
     * neither this estimate nor the daemon's own measurement includes it.
     *
     * @param countsThin whether the caller reports the thin use that this returns.
     */
    Measured measure(final long formerBytes, final boolean countsThin) {
        final boolean hasThin = countsThin && disk.hasThin();
        final List<SpaceView> others = others();
        final SharedSpace.Offer offer = new SharedSpace(view, others).offer(formerBytes, hasThin);
        final String device = SpaceProbe.keyOf(disk.mount());
        final long otherCount = others.stream()
                .filter(other -> SpaceProbe.keyOf(other.disk().mount()).equals(device))
                .count();
        return new Measured(
                offer.capacityBytes(),
                hasThin ? thinUsedBytes() : 0,
                (int) otherCount + 1,
                offer.note(),
                FileSystemShare.of(view, hasThin));
    }

    /** Describes an offer of the given size, which the daemon may have limited. */
    SpaceOffer offer(final long capacityBytes, final boolean isLimited) {
        return new SpaceOffer(
                capacityBytes, view.ownBytes(false), isLimited || statements.isSized(directory), view.limits(0, 0));
    }

    private long thinUsedBytes() {
        final Usage last = usage;
        return last == null
                ? DirectoryScanner.roundedToThinBlocks(disk.usedBytes())
                : last.thinBytes() + DirectoryScanner.roundedToThinBlocks(view.thinGrowthBytes());
    }

    void close() {
        OPEN.remove(this);
        scanner.close();
    }
}
