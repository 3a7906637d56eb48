package io.stowage.client.chunk;

import io.stowage.codecs.Tier;
import java.util.Arrays;

/**
 * What a chunk measured of itself: reusable, filled by a {@link ChunkProbe}.
 *
 * <p>It also keeps the fence: the newest that had arrived when the measurement <em>began</em>. Space of a thin segment that
 * became live afterwards is not in the figures, and the server must not think so.
 */
public final class ChunkMeasurement {
    /** The server never sent a fence, or none that counts any more. */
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
    private int[] peers = new int[8];
    private long[] peerRoundTripMicros = new long[8];
    private int[] peerLossPerMille = new int[8];
    private int peerCount;

    /** An empty measurement. */
    public ChunkMeasurement() {}

    /**
     * A tier that the chunk offers; one that is not told is not offered.
     *
     * @param tier                 told.
     * @param total                capacity, bytes.
     * @param failed               of which failed, bytes.
     * @param thinUsedNormal       measured bytes of NORMAL thin segments, a multiple of the thin block.
     * @param thinUsedPrioritized  measured bytes of PRIORITIZED thin segments, a multiple of the thin block.
     * @return this.
     */
    public ChunkMeasurement tier(
            final Tier tier,
            final long total,
            final long failed,
            final long thinUsedNormal,
            final long thinUsedPrioritized) {
        final int index = tier.value();
        offered[index] = true;
        totalBytes[index] = total;
        failedBytes[index] = failed;
        thinUsedNormalBytes[index] = thinUsedNormal;
        thinUsedPrioritizedBytes[index] = thinUsedPrioritized;
        return this;
    }

    /**
     * Sets the I/O load. Without this call the load is shown as not known.
     *
     * @param reads               per second.
     * @param writes              per second.
     * @param readBandwidthBytes  per second.
     * @param writeBandwidthBytes per second.
     * @return this.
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
     * Internal commands that run on it.
     *
     * @param recovers running.
     * @param migrates running.
     * @param sinks    running.
     * @param elevates running.
     * @return this.
     */
    public ChunkMeasurement running(final int recovers, final int migrates, final int sinks, final int elevates) {
        runningRecovers = recovers;
        runningMigrates = migrates;
        runningSinks = sinks;
        runningElevates = elevates;
        return this;
    }

    /**
     * Whether it knows an error of itself.
     *
     * @param isThere true: health WARNING.
     * @return this.
     */
    public ChunkMeasurement warning(final boolean isThere) {
        warning = isThere;
        return this;
    }

    /**
     * Which disk it has, and how fast that answers. A disk that is much slower than its like gets less new data, and in the end loses what it has.
     *
     * @param name          as in {@code nvme3n1}; the first 16 characters are sent.
     * @param model         any number that disks share whose latencies may be compared: the same model, measured the same way.
     * @param latencyMicros median time of a small read past the page cache, microseconds; 0: not measured.
     * @return this.
     */
    public ChunkMeasurement disk(final String name, final int model, final long latencyMicros) {
        disk.name = name;
        disk.model = model;
        disk.latencyMicros = latencyMicros;
        return this;
    }

    /**
     * Whether reads or writes of its disk have failed lately, as with {@code EIO}. The chunk gets the score 0, and its data is moved away. That holds until
     * keepalives have a {@link #disk latency} and no errors again.
     *
     * @param areThere true if they have.
     * @return this.
     */
    public ChunkMeasurement ioErrors(final boolean areThere) {
        disk.hasIoErrors = areThere;
        return this;
    }

    /**
     * What its disk says of itself.
     *
     * @param warnings     NVMe's critical warning: 1 spare low, 2 temperature, 4 reliability degraded (also for an ATA disk that says that it fails), 8 read-only,
     *                     16 power-loss protection failed. With any but 2, its data is moved away; 4 alone, at full wear with full spare and
     *                     no errors, means worn.
     * @param sparePercent that is left; 100 where it is not known.
     * @param wearPercent  of its rated endurance; 0 where it is not known.
     * @param mediaErrors  in its life.
     * @param kelvin       its temperature; 0: not known.
     * @return this.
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
     * How fast the link of its node is. Below half of its best, the chunk gets less new data.
     *
     * @param megabits     a second, now; 0: not known.
     * @param bestMegabits a second, the most that it has had.
     * @return this.
     */
    public ChunkMeasurement link(final long megabits, final long bestMegabits) {
        disk.linkMegabits = megabits;
        disk.linkBestMegabits = bestMegabits;
        return this;
    }

    /**
     * Another chunk whose reachability was measured; call it once for each.
     *
     * @param chunk           id.
     * @param roundTripMicros median round trip, microseconds; the largest unsigned 32-bit value less one: not reachable.
     * @param lossPerMille    packets lost.
     * @return this.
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
     * The newest fence that had arrived when the measurement began.
     *
     * @return a log position, or {@link #NO_FENCE}.
     */
    public long fence() {
        return fence;
    }

    /** Forgets all figures and begins under a fence. */
    void begin(final long newestFence, final int epoch) {
        fence = newestFence;
        fenceEpoch = epoch;
        Arrays.fill(offered, false);
        load(0, 0, 0, 0);
        isLoadMeasured = false;
        running(0, 0, 0, 0);
        disk("", 0, 0).smart(0, DiskFigures.ALL_PERCENT, 0, 0, 0).link(0, 0).ioErrors(false);
        warning = false;
        peerCount = 0;
    }

    DiskFigures diskFigures() {
        return disk;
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
