package io.stowage.agent;

import io.stowage.agent.ChunkDisks.Presence;
import io.stowage.client.ChunkClient;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkProbe;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.MountedFileSystem;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures a chunk's directory for a {@link ChunkClient}, as {@code stowage agent} does: its space, its load, the health of its
 * disk, and whether it can be written. Every file system call runs on a worker, so a hung disk never blocks {@link #poll}.
 *
 * <pre>{@code
 * try (ChunkDirectory disk = new ChunkDirectory(path).awaitDisk();
 *         ChunkClient client = ChunkClient.connect(context.directory(path))) { // a context without a probe
 *     while (client.state() != ChunkState.STOPPED) {
 *         idle.idle(disk.poll(client) + client.poll());
 *     }
 * }
 * }</pre>
 *
 * <p>A chunk that cannot be written receives no new data, and one that cannot be read sends no keepalives. Both return
 * automatically. A missing disk is reported with {@link ChunkClient#diskGone}, and needs a new client once it
 * {@linkplain #isPresent is present} again. The directories of one process divide the space that they share, as on one
 * file system or ZFS pool. The server divides it among separate processes.
 *
 * <p>Its checks are periodic, so also pass each request through {@link ChunkClient#withOwnDisk}.
 *
 * <p>Configure it before the first poll. It needs Java 25 and {@code --enable-native-access}. Not thread-safe.
 */
public final class ChunkDirectory implements AutoCloseable {
    /** Keepalives stop when the disk has been unreadable for this long. */
    private static final long UNREADABLE_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a starting directory waits for the first checks of the others, which may share its disk. */
    private static final long OTHERS_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    /** The offers of other processes are read once in this many measurements. */
    private static final int MEASUREMENTS_PER_COMPARISON = 2;

    private static final long AWAIT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The cluster of a client that has not had a session yet. */
    private static final UUID NO_CLUSTER = new UUID(0, 0);

    /** The directories of this process. They read only each other's final and volatile fields. */
    private static final List<ChunkDirectory> OPEN = new CopyOnWriteArrayList<>();

    private final Path path;
    private final ChunkDisks disks;
    private final BackgroundCall<Checked> check;
    private final BackgroundCall<Long> mountLookup = new BackgroundCall<>(_ -> 0L);
    private final Map<Tier, Offer> offers = new EnumMap<>(Tier.class);
    private long intervalNs = ChunkSettings.DEFAULTS.keepAliveIntervalNs();
    private boolean probesWrites = true;
    private ChunkProbe additions = _ -> {};
    private Consumer<String> log = _ -> {};
    private SpaceStatements statements = SpaceStatements.NONE;
    private String spaceNote = "";
    private SpaceWarnings warnings = new SpaceWarnings("ChunkDirectory.offer", this::logToSystem);

    /** What the last measurement offered; null while the chunk offers nothing. */
    private @Nullable SpaceOffer offered;

    private volatile ChunkSite site;
    private volatile DirectoryCheck last = DirectoryCheck.PENDING;
    private volatile boolean isChecked;
    private Map<Tier, Long> suppliedThinBytes = Map.of();
    private @Nullable Mounted mounted;
    private Fault fault = Fault.NONE;
    private boolean isUnreadable;
    private long stuckMountId;

    /** The time since the first poll, without the periods in which the process was paused. */
    private long nowNs;

    private long polledAtNs = System.nanoTime();
    private long readableNs = -UNREADABLE_NS;
    private @Nullable ChunkClient client;

    /** The measurement that was stamped with the client's fence before the latest check began. */
    private @Nullable ChunkMeasurement started;

    private @Nullable ChunkMeasurement submitted;

    private record Offer(long maxBytes, @Nullable LongSupplier thinBytes) {}

    private record Checked(DirectoryCheck result, Map<Tier, Long> thinBytes) {}

    /** The state that is discarded when the disk leaves the directory. */
    private record Mounted(DirectoryCheck.Disk disk, long sinceNs, SiteMeter space, DiskWatchdog watchdog) {}

    /**
     * Prepares to measure a directory, which by default offers all its space in the CAPACITY tier.
     *
     * @param directory the chunk's directory. It is created if necessary, unless fstab or a systemd mount unit names
     *     an unmounted disk for it.
     */
    public ChunkDirectory(final Path directory) {
        this(new ChunkSite(0, directory.toAbsolutePath().normalize(), 0), new ChunkDisks(ExpectedMounts.DEFAULT, ""));
    }

    ChunkDirectory(final ChunkSite site, final ChunkDisks disks) {
        this.site = site;
        this.disks = disks;
        path = site.directory();
        check = new BackgroundCall<>(failure ->
                new Checked(DirectoryCheck.failed(Fault.of(failure, "reading " + site.directory())), Map.of()));
        OPEN.add(this);
    }

    /**
     * Offers space in a tier. If both tiers are offered and the disk is too small, CAPACITY is served first.
     *
     * @param tier the tier.
     * @param maxBytes the most to offer; {@link Long#MAX_VALUE} for all that the file system has.
     * @param thinBytes returns the space that the tier's thin segments use; called on a worker for each measurement. If
     *     null, the files below the subdirectory {@code thin} are counted.
     * @return this directory.
     */
    public ChunkDirectory offer(final Tier tier, final long maxBytes, final @Nullable LongSupplier thinBytes) {
        if (maxBytes <= 0) {
            throw new IllegalArgumentException("the size of a tier must be positive, found " + maxBytes);
        }
        offers.put(tier, new Offer(maxBytes, thinBytes));
        return this;
    }

    /**
     * Sets whether 4 KiB are written and flushed every 5 s, to prove that the directory is writable.
     *
     * @param isEnabled true by default.
     * @return this directory.
     */
    public ChunkDirectory writeProbe(final boolean isEnabled) {
        probesWrites = isEnabled;
        return this;
    }

    /**
     * Sets the time between measurements.
     *
     * @param keepAliveIntervalNs the client's keepalive interval; 2 s by default.
     * @return this directory.
     */
    public ChunkDirectory intervalNs(final long keepAliveIntervalNs) {
        intervalNs = keepAliveIntervalNs;
        return this;
    }

    /**
     * Adds the daemon's own values, such as its running copies, to each measurement.
     *
     * @param probe called last, from {@link #poll}; it must not block.
     * @return this directory.
     */
    public ChunkDirectory probe(final ChunkProbe probe) {
        additions = probe;
        return this;
    }

    /**
     * Waits for the first check, for at most 30 s. A daemon with several disks polls until {@link #isPresent} instead.
     *
     * @return this directory.
     * @throws IOException if the directory cannot be used; it is then closed.
     */
    public ChunkDirectory awaitDisk() throws IOException {
        while (!isChecked && nowNs < UNREADABLE_NS) {
            poll(null);
            LockSupport.parkNanos(AWAIT_PAUSE_NS);
        }
        if (!isPresent()) {
            close();
            throw new IOException(problem());
        }
        return this;
    }

    /**
     * Starts the checks that are due, and passes their results to the client. Call it at least once a second, on the
     * client's thread.
     *
     * @param chunkClient the chunk's client; null while there is none.
     * @return the amount of work done; 0 if idle.
     */
    public int poll(final @Nullable ChunkClient chunkClient) {
        final int work = measure(chunkClient);
        final ChunkIdentity identity = last.identity();
        // The client rewrites the identity file if the server assigns another ID.
        final boolean isOwnDisk = identity != null
                && (site.chunk() == 0 || (chunkClient != null && chunkClient.chunk() == identity.chunk()));
        if (identity != null && isOwnDisk && site.chunk() != identity.chunk()) {
            identify(identity.chunk());
        }
        if (chunkClient != null && isMissing() && !isOwnDisk) {
            chunkClient.diskGone(fault.text());
        } else if (chunkClient != null) {
            chunkClient.suspend(isUnreadable);
            chunkClient.diskFault(fault.kind(), fault.text());
        }
        return work;
    }

    /** {@return whether the chunk's disk is in the directory, and can be read} */
    public boolean isPresent() {
        return last.presence() == Presence.PRESENT && !isUnreadable;
    }

    /** {@return a one-line description of the directory's fault, or an empty string if none is known} */
    public String problem() {
        return fault.text();
    }

    /**
     * Explains a capacity that is lower than the directory's file system suggests, as in "shares ZFS pool tank with 2 other chunks".
     *
     * @return the reason at the last measurement, or an empty string if there is none.
     */
    public String spaceNote() {
        return spaceNote;
    }

    /**
     * Warns of space that this process cannot vouch for: space in tmpfs, and space that a process on this machine
     * also offers to another cluster. Each change is logged too, by the {@link System.Logger} with this class's name.
     *
     * @return the causes and their remedies in one line, or an empty string if there are none.
     */
    public String spaceWarning() {
        return warnings.text();
    }

    /** Stops measuring, without waiting for a hung call. The client stays open. */
    @Override
    public void close() {
        OPEN.remove(this);
        forgetDisk();
    }

    /** Like {@link #poll}, but leaves the reporting of faults to the caller. */
    int measure(final @Nullable ChunkClient current) {
        final long clockNs = System.nanoTime();
        nowNs += Math.min(clockNs - polledAtNs, OTHERS_WAIT_NS);
        polledAtNs = clockNs;
        if (current != client) {
            client = current;
            started = null;
            submitted = null;
        }
        final Checked checked = awaitsOlderDirectory() ? null : check.take();
        if (checked != null) {
            suppliedThinBytes = checked.thinBytes();
            accept(refuseOtherCluster(refuseAlias(checked.result())));
        }
        if (mounted != null) {
            mounted.space().poll();
            mounted.watchdog().poll(nowNs);
        }
        assess();
        submit();
        pollWarnings();
        final boolean isFirst = current != null && started == null && submitted == null;
        if (check.isDue(nowNs, isFirst ? 0 : intervalNs)) {
            startCheck();
        }
        retryIfRemounted();
        return checked == null ? 0 : 1;
    }

    private void startCheck() {
        if (client != null) {
            started = new ChunkMeasurement();
            client.startMeasurement(started);
        }
        final DirectoryCheck before = last;
        final ChunkSite expected = site;
        stuckMountId = 0;
        check.start(nowNs, () -> {
            final Map<Tier, Long> thinBytes = new EnumMap<>(Tier.class);
            final DirectoryCheck result = before.next(disks, expected);
            offers.forEach((tier, offer) -> {
                if (offer.thinBytes() != null && result.presence() == Presence.PRESENT) {
                    thinBytes.put(tier, offer.thinBytes().getAsLong());
                }
            });
            return new Checked(result, thinBytes);
        });
        if (!check.isPending()) {
            started = null;
        }
    }

    /** Abandons a hung check once its disk has been detached, so that the next disk at this path is noticed. */
    private void retryIfRemounted() {
        final Long mountId = mountLookup.take();
        if (mountId != null && mountId != 0) {
            if (stuckMountId != 0 && stuckMountId != mountId) {
                started = null;
                check.reset();
            }
            stuckMountId = mountId;
        }
        if (check.ageNs(nowNs) > intervalNs && mountLookup.isDue(nowNs, intervalNs)) {
            mountLookup.start(nowNs, () -> ChunkDisks.FILE_SYSTEMS.mountIdAbove(path));
        }
    }

    /** If two paths lead to one directory, it belongs to the one that has been in service, or else to the first. */
    private boolean awaitsOlderDirectory() {
        return nowNs < OTHERS_WAIT_NS
                && site.isNew()
                && OPEN.stream()
                        .anyMatch(other ->
                                !other.isChecked && (!other.site.isNew() || OPEN.indexOf(other) < OPEN.indexOf(this)));
    }

    private DirectoryCheck refuseAlias(final DirectoryCheck result) {
        final DirectoryCheck.Disk disk = result.disk();
        if (disk != null && (site.isNew() || result.presence() != Presence.PRESENT)) {
            for (final ChunkDirectory other : OPEN) {
                final DirectoryCheck its = other.last;
                if (!other.path.equals(path)
                        && its.presence() == Presence.PRESENT
                        && its.disk() != null
                        && its.disk().root().isSameFile(disk.root())) {
                    return DirectoryCheck.refused(
                            "one directory has two paths, so empty neither: " + path + " and " + other.path);
                }
            }
        }
        return result;
    }

    /** Every cluster counts its chunks from 1, so a disk of another cluster can have this chunk's ID. */
    private DirectoryCheck refuseOtherCluster(final DirectoryCheck result) {
        final ChunkIdentity found = result.identity();
        final UUID cluster = client == null ? NO_CLUSTER : client.clusterId();
        if (found == null || cluster.equals(NO_CLUSTER) || found.clusterId().equals(cluster)) {
            return result;
        }
        // An agent registers an empty disk of another cluster first, and rewrites its identity file afterwards.
        final boolean wasThereBefore = found.equals(last.identity());
        return wasThereBefore
                ? result
                : DirectoryCheck.refused(path + " is on a disk of another cluster, " + found.clusterId());
    }

    private void accept(final DirectoryCheck result) {
        final boolean wasFailing = last.presence() == Presence.UNKNOWN && isUnreadable;
        last = result;
        final DirectoryCheck.Disk disk = result.disk();
        if (isMissing()
                || (disk != null
                        && mounted != null
                        && (wasFailing || !mounted.disk().isAt(disk.root())))) {
            forgetDisk();
        }
        if (result.presence() == Presence.PRESENT && disk != null) {
            if (mounted == null) {
                mounted = new Mounted(
                        disk,
                        nowNs,
                        new SiteMeter(path, disk, statements),
                        new DiskWatchdog(path, disk.mount(), probesWrites, log, nowNs));
                site = site.withIdentity(site.chunk(), disk.mount().mountPoint().toString());
            }
            final long thinBytes = suppliedThinBytes.values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            mounted.space().update(disk, thinBytes, nowNs);
        }
        isChecked = true;
    }

    private void assess() {
        final Mounted disk = mounted;
        final long stallNs = disk == null ? check.ageNs(nowNs) : disk.watchdog().readStallNs(check.ageNs(nowNs), nowNs);
        if (last.presence() != Presence.UNKNOWN
                && (disk == null || !disk.watchdog().isDead())) {
            readableNs = nowNs;
        }
        // A disk that already hangs must not come back to life because the process restarts.
        final boolean hangsFromStart = disk == null
                ? stallNs >= DiskWatchdog.FIRST_DEADLINE_NS
                : !disk.watchdog().hasResult() && disk.watchdog().fault(nowNs).exists() && stallNs >= OTHERS_WAIT_NS;
        isUnreadable = hangsFromStart || stallNs >= UNREADABLE_NS || (isChecked && nowNs - readableNs >= UNREADABLE_NS);
        if (!isMissing() && (hangsFromStart || stallNs >= DiskWatchdog.DEADLINE_NS)) {
            fault = new Fault(DiskFault.UNRESPONSIVE, "reads do not complete in " + path);
        } else {
            fault = disk == null
                    ? last.fault()
                    : last.fault()
                            .or(disk.watchdog().fault(nowNs))
                            .or(disk.space().fault());
        }
    }

    /** Submits a finished measurement. Until the next one, keepalives repeat it with its own fence, and with any new fault. */
    private void submit() {
        final Mounted disk = mounted;
        final ChunkMeasurement next = started;
        final ChunkClient target = client;
        if (disk != null && next != null && target != null && !check.isPending() && isPresent() && isMeasurable(disk)) {
            fill(next, disk);
            target.completeMeasurement(next);
            submitted = next;
            started = null;
        }
        if (submitted != null && (fault.blocksWrites() || !isPresent())) {
            submitted.warning(true);
            if (fault.kind() == DiskFault.IO_ERROR) {
                submitted.ioErrors(true);
            }
        }
    }

    private void pollWarnings() {
        if (offered == null || mounted == null || client == null || client.state() == ChunkState.STOPPED) {
            withdrawOffer();
        } else {
            warnings.poll(
                    offered,
                    client.clusterId(),
                    mounted.disk().mount(),
                    nowNs,
                    MEASUREMENTS_PER_COMPARISON * intervalNs);
        }
    }

    private void withdrawOffer() {
        offered = null;
        warnings.close();
    }

    private void logToSystem(final Level level, final String text) {
        System.getLogger(ChunkDirectory.class.getName()).log(level, "chunk directory " + path + ": " + text);
    }

    private boolean isMeasurable(final Mounted disk) {
        // A short wait spares the server a figure that is too low. It ends well before the next check begins.
        if (disk.space().awaitsCorrection() && !check.isDue(nowNs, intervalNs / 2)) {
            return false;
        }
        final long waitedNs = nowNs - disk.sinceNs();
        return waitedNs >= DiskWatchdog.FIRST_DEADLINE_NS
                || (disk.watchdog().hasResult()
                        && disk.space().isScanned()
                        && (waitedNs >= OTHERS_WAIT_NS || OPEN.stream().allMatch(other -> other.isChecked)));
    }

    private void fill(final ChunkMeasurement measurement, final Mounted disk) {
        final SiteMeter.Measured space = disk.space()
                .measure(site.capacityBytes(), suppliedThinBytes.isEmpty() || suppliedThinBytes.size() < offers.size());
        site = site.withCapacity(space.capacityBytes());
        spaceNote = space.note();
        long leftBytes = space.capacityBytes();
        for (final Tier tier : offers.isEmpty() ? Set.of(site.tier()) : offers.keySet()) {
            final Offer offer = offers.get(tier);
            final long bytes = offer == null ? leftBytes : Math.min(leftBytes, offer.maxBytes());
            leftBytes -= bytes;
            // The server refuses a keepalive whose thin use exceeds its capacity.
            measurement.tier(
                    tier,
                    bytes,
                    0,
                    Math.clamp(suppliedThinBytes.getOrDefault(tier, space.thinUsedBytes()), 0, bytes),
                    0);
        }
        final boolean isLimited =
                !offers.isEmpty() && offers.values().stream().allMatch(offer -> offer.maxBytes() < Long.MAX_VALUE);
        offered = disk.space().offer(space.capacityBytes() - leftBytes, isLimited);
        space.share().addTo(measurement);
        disk.watchdog().addTo(measurement, space.sharers());
        additions.measure(measurement.ioErrors(disk.watchdog().hasIoErrors()));
    }

    private void forgetDisk() {
        withdrawOffer();
        if (mounted != null) {
            mounted.space().close();
            mounted.watchdog().close();
            mounted = null;
        }
    }

    /** Sets the receiver of informational messages, which any thread may call. */
    ChunkDirectory log(final Consumer<String> receiver) {
        log = receiver;
        return this;
    }

    /** Replaces the warnings that are worded and logged for a daemon. */
    ChunkDirectory warnings(final SpaceWarnings own) {
        warnings = own;
        return this;
    }

    /** Sets what the operator states about shared space. It may change at any time. */
    ChunkDirectory statements(final SpaceStatements stated) {
        statements = stated;
        if (mounted != null) {
            mounted.space().statements(stated);
        }
        return this;
    }

    /** Records that the disk has an identity file with this chunk ID. */
    void identify(final int chunk) {
        site = site.withIdentity(chunk, site.mountPoint());
    }

    ChunkSite site() {
        return site;
    }

    DirectoryCheck lastCheck() {
        return last;
    }

    Fault fault() {
        return fault;
    }

    /** Returns whether the directory holds no disk, or another one. */
    boolean isMissing() {
        return last.presence() == Presence.MISSING || last.presence() == Presence.EMPTY;
    }

    /** Returns whether a reboot erases the directory. */
    boolean isInMemory() {
        final DirectoryCheck.Disk disk = last.disk();
        return disk != null && MountedFileSystem.isMemory(disk.mount().type());
    }

    boolean isUnreadable() {
        return isUnreadable;
    }
}
