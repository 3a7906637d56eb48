package io.stowage.client.chunk;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import java.util.Arrays;

/**
 * The space usage, load and disk health that a chunk reports in a keepalive. Instances are reusable, and are usually
 * filled in by a {@link ChunkProbe}.
 *
 * <p>A measurement also records its <em>fence</em>: the latest log position that the server had sent when the
 * measurement began. Thin segments that became live after that may be missing from the measured usage, so the server
 * keeps counting them separately.
 */
public final class ChunkMeasurement {
    /**
     * The value of a fence (the log position that dates a measurement) if the server has sent none, or if earlier ones
     * are no longer valid.
     */
    public static final long NO_FENCE = -1;

    private static final int TIERS = 2;

    private final boolean[] offered = new boolean[TIERS];
    private final long[] totalBytes = new long[TIERS];
    private final long[] failedBytes = new long[TIERS];
    private final long[] thinUsedNormalBytes = new long[TIERS];
    private final long[] thinUsedPrioritizedBytes = new long[TIERS];
    private long fence = NO_FENCE;
    private int fenceEpoch;
    private long readIops;
    private long writeIops;
    private long readBytesPerSecond;
    private long writeBytesPerSecond;
    private boolean isLoadMeasured;
    private int runningRecovers;
    private int runningMigrates;
    private int runningSinks;
    private int runningElevates;
    private boolean warning;
    private final DiskFigures disk = new DiskFigures();
    private final FileSystemFigures fileSystem = new FileSystemFigures();
    private int[] peers = new int[8];
    private long[] peerRoundTripMicros = new long[8];
    private int[] peerLossPerMille = new int[8];
    private int peerCount;

    /** Creates an empty measurement. */
    public ChunkMeasurement() {}

    /**
     * Sets the capacity of a tier. The chunk offers only the tiers whose capacity is set.
     *
     * @param tier the tier that was measured.
     * @param bytes its total capacity.
     * @return this measurement.
     */
    public ChunkMeasurement capacity(final Tier tier, final long bytes) {
        offered[tier.value()] = true;
        totalBytes[tier.value()] = bytes;
        return this;
    }

    /**
     * Sets how much of a tier's capacity has failed. The default is 0.
     *
     * @param tier the tier that was measured.
     * @param bytes the failed part of its {@link #capacity}.
     * @return this measurement.
     */
    public ChunkMeasurement failed(final Tier tier, final long bytes) {
        failedBytes[tier.value()] = bytes;
        return this;
    }

    /**
     * Sets the space that thin segments use. The default is 0, so a chunk with thin segments must call this.
     *
     * @param tier the tier that was measured.
     * @param priority the priority of the segments.
     * @param bytes the space that they use, a multiple of the thin block size.
     * @return this measurement.
     */
    public ChunkMeasurement thinUsed(final Tier tier, final Priority priority, final long bytes) {
        final long[] used = priority == Priority.PRIORITIZED ? thinUsedPrioritizedBytes : thinUsedNormalBytes;
        used[tier.value()] = bytes;
        return this;
    }

    /**
     * Sets {@link #capacity}, {@link #failed} and {@link #thinUsed} in one call.
     *
     * @param tier the tier that was measured.
     * @param total its total capacity, in bytes.
     * @param failed the part of that capacity that has failed, in bytes.
     * @param thinUsedNormal the bytes used by NORMAL thin segments, a multiple of the thin block size.
     * @param thinUsedPrioritized the bytes used by PRIORITIZED thin segments, a multiple of the thin block size.
     * @return this measurement.
     */
    public ChunkMeasurement tier(
            final Tier tier,
            final long total,
            final long failed,
            final long thinUsedNormal,
            final long thinUsedPrioritized) {
        return capacity(tier, total)
                .failed(tier, failed)
                .thinUsed(tier, Priority.NORMAL, thinUsedNormal)
                .thinUsed(tier, Priority.PRIORITIZED, thinUsedPrioritized);
    }

    /**
     * States which file system holds the segments, so that the server counts its space once. Without this call, a client
     * with a directory reports that directory's file system and its size. {@code ChunkDirectory} calls it for you.
     *
     * @param id an arbitrary number shared by the chunks on that file system, and by no others; 0 if the chunk shares no
     *     space, as on a raw device.
     * @param availableBytes how much these chunks may still write together.
     * @param writtenBytes how much this chunk's files have taken.
     * @param dividedBy an arbitrary number shared by chunks whose daemon has already divided the space among them; 0 if it
     *     has not.
     * @return this measurement.
     */
    public ChunkMeasurement fileSystem(
            final long id, final long availableBytes, final long writtenBytes, final int dividedBy) {
        fileSystem.isStated = true;
        fileSystem.id = id;
        fileSystem.availableBytes = availableBytes;
        fileSystem.writtenBytes = writtenBytes;
        fileSystem.dividedBy = dividedBy;
        return this;
    }

    /**
     * States that a reboot erases the segments, and that this is no trial. The server refuses a new chunk, and reports one
     * in service in {@code stowage health}. A client with a directory detects tmpfs itself.
     *
     * @param isInMemory false by default.
     * @return this measurement.
     */
    public ChunkMeasurement inMemory(final boolean isInMemory) {
        fileSystem.isInMemory = isInMemory;
        return this;
    }

    /**
     * Sets the I/O load. Without this call, the load is shown as unknown.
     *
     * @param reads the read operations per second.
     * @param writes the write operations per second.
     * @param readBandwidthBytes the bytes read per second.
     * @param writeBandwidthBytes the bytes written per second.
     * @return this measurement.
     */
    public ChunkMeasurement load(
            final long reads, final long writes, final long readBandwidthBytes, final long writeBandwidthBytes) {
        readIops = reads;
        writeIops = writes;
        readBytesPerSecond = readBandwidthBytes;
        writeBytesPerSecond = writeBandwidthBytes;
        isLoadMeasured = true;
        return this;
    }

    /**
     * Sets the number of background copies that are running on the chunk.
     *
     * @param recovers the number of rebuilds.
     * @param migrates the number of moves.
     * @param sinks the number of copies down to the CAPACITY tier.
     * @param elevates the number of copies up to the PERFORMANCE tier.
     * @return this measurement.
     */
    public ChunkMeasurement running(final int recovers, final int migrates, final int sinks, final int elevates) {
        runningRecovers = recovers;
        runningMigrates = migrates;
        runningSinks = sinks;
        runningElevates = elevates;
        return this;
    }

    /**
     * Sets whether the chunk reports an error of its own.
     *
     * @param hasWarning true to put the chunk into health state {@code WARNING}, in which it receives no new segments.
     * @return this measurement.
     */
    public ChunkMeasurement warning(final boolean hasWarning) {
        warning = hasWarning;
        return this;
    }

    /**
     * Sets the disk's name, model and latency. A disk that is much slower than comparable disks receives less new data,
     * and eventually its data is moved away.
     *
     * @param name the device name, such as {@code nvme3n1}; only the first 16 characters are sent.
     * @param model an arbitrary number that is equal for disks with comparable latencies: the same model, measured the
     *     same way.
     * @param latencyMicros the median latency of a small read that bypasses the page cache, in microseconds; 0 if not
     *     measured.
     * @return this measurement.
     */
    public ChunkMeasurement disk(final String name, final int model, final long latencyMicros) {
        disk.name = name;
        disk.model = model;
        disk.latencyMicros = latencyMicros;
        return this;
    }

    /**
     * Sets whether disk reads or writes have failed recently, for example with {@code EIO}. If so, the chunk's health
     * score drops to 0 and its data is moved away, until its keepalives again report a {@link #disk latency} and no
     * errors.
     *
     * @param hasErrors true if there were I/O errors.
     * @return this measurement.
     */
    public ChunkMeasurement ioErrors(final boolean hasErrors) {
        disk.hasIoErrors = hasErrors;
        return this;
    }

    /**
     * Sets the disk's SMART health data.
     *
     * @param warnings the NVMe critical warning bits: 1 spare low, 2 temperature, 4 reliability degraded (also for an
     *     ATA disk that predicts its failure), 8 read-only, 16 power-loss protection failed. Any of these but 2 causes
     *     the data to be moved away, except that 4 alone, with full wear, full spare and no errors, only marks the disk
     *     as worn. 64 means that 4 comes from an ATA disk, so pass only the six lowest bits of an NVMe disk here, and
     *     the others to {@link #extendedWarnings}.
     * @param sparePercent the remaining spare capacity; 100 if unknown.
     * @param wearPercent the used share of the rated endurance; 0 if unknown.
     * @param mediaErrors the number of media errors in the disk's lifetime.
     * @param kelvin the disk's temperature; 0 if unknown.
     * @return this measurement.
     */
    public ChunkMeasurement smart(
            final int warnings,
            final int sparePercent,
            final int wearPercent,
            final long mediaErrors,
            final int kelvin) {
        disk.warnings = warnings;
        disk.sparePercent = sparePercent;
        disk.wearPercent = wearPercent;
        disk.mediaErrors = mediaErrors;
        disk.kelvin = kelvin;
        return this;
    }

    /**
     * Sets the NVMe critical warning bits that {@link #smart} cannot take: 64 indeterminate personality state, and 128,
     * which NVMe reserves. Either causes the data to be moved away.
     *
     * @param criticalWarning NVMe's critical warning; its six lowest bits are ignored.
     * @return this measurement.
     */
    public ChunkMeasurement extendedWarnings(final int criticalWarning) {
        disk.extendedWarnings = criticalWarning;
        return this;
    }

    /**
     * Sets the speed of the node's network link. Below half of its highest speed, the chunk receives less new data.
     *
     * @param megabits the current speed in Mb/s; 0 if unknown.
     * @param bestMegabits the highest speed that the link has had, in Mb/s.
     * @return this measurement.
     */
    public ChunkMeasurement link(final long megabits, final long bestMegabits) {
        disk.linkMegabits = megabits;
        disk.linkBestMegabits = bestMegabits;
        return this;
    }

    /**
     * Reports a degraded network path to a peer. Call it once for each such peer. Only the first 80 are sent.
     *
     * @param chunk the peer's chunk id.
     * @param roundTripMicros the median round-trip time in microseconds, or {@code 0xFFFF_FFFEL} if the peer is
     *     unreachable.
     * @param lossPerMille the packet loss, in thousandths.
     * @return this measurement.
     */
    public ChunkMeasurement peer(final int chunk, final long roundTripMicros, final int lossPerMille) {
        if (peerCount == peers.length) {
            peers = Arrays.copyOf(peers, peerCount * 2);
            peerRoundTripMicros = Arrays.copyOf(peerRoundTripMicros, peerCount * 2);
            peerLossPerMille = Arrays.copyOf(peerLossPerMille, peerCount * 2);
        }
        peers[peerCount] = chunk;
        peerRoundTripMicros[peerCount] = roundTripMicros;
        peerLossPerMille[peerCount++] = lossPerMille;
        return this;
    }

    /**
     * Returns the latest log position that the server had sent when this measurement began. It shows the server how
     * recent the measurement is.
     *
     * @return a log position, or {@link #NO_FENCE}.
     */
    public long fence() {
        return fence;
    }

    /**
     * Resets all values for a new measurement. {@code newestFence} is the latest log position received from the server,
     * which dates the measurement; {@code epoch} is saved with it to detect later whether that position is still valid.
     */
    void begin(final long newestFence, final int epoch) {
        fence = newestFence;
        fenceEpoch = epoch;
        Arrays.fill(offered, false);
        Arrays.fill(failedBytes, 0);
        Arrays.fill(thinUsedNormalBytes, 0);
        Arrays.fill(thinUsedPrioritizedBytes, 0);
        load(0, 0, 0, 0);
        isLoadMeasured = false;
        running(0, 0, 0, 0);
        disk("", 0, 0)
                .smart(0, DiskFigures.ALL_PERCENT, 0, 0, 0)
                .extendedWarnings(0)
                .link(0, 0)
                .ioErrors(false);
        fileSystem.isStated = false;
        fileSystem.isInMemory = false;
        warning = false;
        peerCount = 0;
    }

    DiskFigures diskFigures() {
        return disk;
    }

    FileSystemFigures fileSystemFigures() {
        return fileSystem;
    }

    long offeredBytes() {
        return (offers(Tier.CAPACITY) ? totalBytes(Tier.CAPACITY) : 0)
                + (offers(Tier.PERFORMANCE) ? totalBytes(Tier.PERFORMANCE) : 0);
    }

    int fenceEpoch() {
        return fenceEpoch;
    }

    void dropFence() {
        fence = NO_FENCE;
    }

    boolean offers(final Tier tier) {
        return offered[tier.value()];
    }

    long totalBytes(final Tier tier) {
        return totalBytes[tier.value()];
    }

    long failedBytes(final Tier tier) {
        return failedBytes[tier.value()];
    }

    long thinUsedNormalBytes(final Tier tier) {
        return thinUsedNormalBytes[tier.value()];
    }

    long thinUsedPrioritizedBytes(final Tier tier) {
        return thinUsedPrioritizedBytes[tier.value()];
    }

    boolean isLoadMeasured() {
        return isLoadMeasured;
    }

    long readIops() {
        return readIops;
    }

    long writeIops() {
        return writeIops;
    }

    long readBytesPerSecond() {
        return readBytesPerSecond;
    }

    long writeBytesPerSecond() {
        return writeBytesPerSecond;
    }

    int runningRecovers() {
        return runningRecovers;
    }

    int runningMigrates() {
        return runningMigrates;
    }

    int runningSinks() {
        return runningSinks;
    }

    int runningElevates() {
        return runningElevates;
    }

    boolean hasWarning() {
        return warning;
    }

    int peerCount() {
        return peerCount;
    }

    int peer(final int index) {
        return peers[index];
    }

    long peerRoundTripMicros(final int index) {
        return peerRoundTripMicros[index];
    }

    int peerLossPerMille(final int index) {
        return peerLossPerMille[index];
    }
}
