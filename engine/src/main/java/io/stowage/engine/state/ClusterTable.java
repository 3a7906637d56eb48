package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the cluster-wide values in a single row. Layout, by byte offset:
 *
 * <pre>
 *     0 cluster UUID, high half                 8 cluster UUID, low half
 *    16 topology version                       24 node map version
 *    32 time of the last topology change       40 total length of Stowage's own pauses
 *    48 random generator state                 56 extent managers that must still report
 *    60 1 if the cluster has started           64 next chunk ID
 *    68 next node ID                           72 next pool ID
 *    76 next domain ID                         80 enabled chunk capabilities
 *    88 first chunk ID after reset or restore  92 feature level - 1
 *    96 licensed nodes                        100 licensed chunks
 *   104 licensed raw capacity                 112 licence expiry time
 *   120 raw capacity in use                   128 capacity of each tier
 *   144 allocated space of each tier          160 chunks in each {@link Count} state, 4 bytes each
 *   184 time of the last tick
 *  from feature level 2 on:
 *   192 last number given to a segment copy   200 last number given to a quota change
 *   208 degraded nodes, too many to isolate   212 nodes behind a degraded uplink
 *   216 operator-blocked chunk capabilities   224 enabled extent manager capabilities
 *   232 operator-blocked extent manager capabilities
 *   240 mean duration of a segment copy, times 16
 *  from level 3 on:
 *   248 number of chunks removed so far       256 IDs of the last 256 of them
 *  1280 time of the last restore from a backup, or 0
 *  from level 4 on:
 *  1288 topology version that was announced as stable, or 0
 *  from level 5 on:
 *  1296 start of the wait for reports after a restore; see RestoreWait
 *  from level 9 on:
 *  1304 {@link Provenance}                   1308 chunk ID that showed the state to be lost
 *  1312 chunk ID to skip to, or 0            1316 number of skips since the last restore
 *  1320 first ID and end of the ranges of chunk IDs before the last 64 skips
 * </pre>
 *
 * Times are in milliseconds of the log's clock, and sizes in bytes.
 */
public final class ClusterTable extends RowTable {
    /** The increment of the random generator's state per draw. */
    private static final long STEP = 0xA0761D6478BD642FL;

    /** The wyrand constant that is XORed with the state to get the second factor. */
    private static final long OTHER_FACTOR = 0xE7037ED1A0B428DBL;

    private static final int CLUSTER_HIGH = 0;
    private static final int CLUSTER_LOW = 8;
    private static final int TOPOLOGY_VERSION = 16;
    private static final int NODE_MAP_VERSION = 24;
    private static final int TOPOLOGY_CHANGED_AT = 32;
    private static final int PAUSED_MS = 40;
    private static final int RANDOM_STATE = 48;
    private static final int REPORTS_OWED = 56;
    private static final int STARTED = 60;
    private static final int NEXT_CHUNK_ID = 64;
    private static final int NEXT_NODE_ID = 68;
    private static final int NEXT_POOL_ID = 72;
    private static final int NEXT_DOMAIN_ID = 76;
    private static final int ENABLED_CAPABILITIES = 80;
    private static final int FIRST_NEW_CHUNK = 88;
    private static final int LEVEL = 92;
    private static final int LICENCE_NODES = 96;
    private static final int LICENCE_CHUNKS = 100;
    private static final int LICENCE_RAW_BYTES = 104;
    private static final int LICENCE_EXPIRY = 112;
    private static final int USED_RAW_BYTES = 120;
    private static final int CAPACITY = 128;
    private static final int ALLOCATED = 144;
    private static final int COUNTS = 160;
    private static final int LAST_TICK_AT = 184;
    private static final int REPOSITIONS = 192;
    private static final int QUOTA_CHANGES = REPOSITIONS + Long.BYTES;
    private static final int DEGRADED_NODES = QUOTA_CHANGES + Long.BYTES;
    private static final int HELD_CAPABILITIES = DEGRADED_NODES + Long.BYTES;
    private static final int EM_CAPABILITIES = HELD_CAPABILITIES + Long.BYTES;
    private static final int HELD_EM_CAPABILITIES = EM_CAPABILITIES + Long.BYTES;
    private static final int REPOSITION_MS = HELD_EM_CAPABILITIES + Long.BYTES;
    private static final int REMOVALS = REPOSITION_MS + Long.BYTES;
    private static final int REMOVED_IDS = REMOVALS + Long.BYTES;
    private static final int KEPT_REMOVED_IDS = 256;
    private static final int RESTORED_AT = REMOVED_IDS + KEPT_REMOVED_IDS * Integer.BYTES;
    private static final int STABLE_VERSION = RESTORED_AT + Long.BYTES;
    private static final int RESTORE_WAIT = STABLE_VERSION + Long.BYTES;
    private static final int PROVENANCE = RESTORE_WAIT + Long.BYTES;
    private static final int FORGOTTEN_CHUNK = PROVENANCE + Integer.BYTES;
    private static final int SKIP_TO = FORGOTTEN_CHUNK + Integer.BYTES;
    private static final int SKIPS = SKIP_TO + Integer.BYTES;
    private static final int ID_RANGES = SKIPS + Integer.BYTES;
    private static final int KEPT_ID_RANGES = 64;
    private static final int END = ID_RANGES + KEPT_ID_RANGES * Long.BYTES;
    private static final Provenance[] PROVENANCES = Provenance.values();

    /** The smoothing factor of the moving average of copy durations: each new copy has a weight of one over this. */
    private static final int MEAN_OF = 16;

    private static final int[] ROW_LENGTHS = {
        REPOSITIONS, REMOVALS, STABLE_VERSION, RESTORE_WAIT, PROVENANCE, PROVENANCE, PROVENANCE, PROVENANCE, END
    };

    private final int row;

    public ClusterTable(final TableMemory memory) {
        super(memory, "cluster", ROW_LENGTHS, 1);
        row = offset(allocateRow());
        buffer.putInt(row + NEXT_CHUNK_ID, 1);
        buffer.putInt(row + NEXT_NODE_ID, 1);
        buffer.putInt(row + NEXT_POOL_ID, 1);
        buffer.putInt(row + NEXT_DOMAIN_ID, 1);
    }

    /** Whether this state is the cluster's own, or an empty one that has taken its place. Stored by ordinal. */
    public enum Provenance {
        /** It has granted space, or it comes from a restore, a start afresh or an older feature level. */
        ESTABLISHED,
        /** It began empty and has granted nothing. A first start and a start on an empty volume look alike so far. */
        UNPROVEN,
        /** A disk has shown that the cluster had another state. This is final. */
        LOST
    }

    /** The incrementally maintained counts of chunks by state. */
    public enum Count {
        /** Chunks whose state allows new segments. */
        ELIGIBLE,
        /** HEALTHY or WARNING. */
        HEALTHY,
        DISCONNECTED,
        LOST,
        /** Isolated for whatever reason. */
        ISOLATED,
        REMOVING
    }

    /** Returns the current feature level, from 1; see {@link FeatureLevel}. */
    public int level() {
        return buffer.getInt(row + LEVEL) + 1;
    }

    /** Sets the feature level to a {@link FeatureLevel} constant. */
    public void level(final int level) {
        buffer.putInt(row + LEVEL, level - 1);
    }

    /**
     * Assigns the number that identifies the next segment copy. It is at least the timestamp, so that numbers are not
     * reused even after the state is lost or restored.
     */
    public long nextReposition(final long timestampMs) {
        final long next = Math.max(buffer.getLong(row + REPOSITIONS) + 1, timestampMs);
        buffer.putLong(row + REPOSITIONS, next);
        return next;
    }

    /** Increments and returns the sequence number that orders changes to extent managers' concurrency limits. */
    public long nextQuotaChange() {
        final long next = buffer.getLong(row + QUOTA_CHANGES) + 1;
        buffer.putLong(row + QUOTA_CHANGES, next);
        return next;
    }

    /**
     * Stores the numbers of nodes with a degraded network that are not isolated, either because there are too many or
     * because their rack's uplink is at fault.
     */
    public void degradedNetwork(final int tooMany, final int behindUplinks) {
        buffer.putInt(row + DEGRADED_NODES, tooMany);
        buffer.putInt(row + DEGRADED_NODES + Integer.BYTES, behindUplinks);
    }

    /**
     * {@return the number of nodes with a degraded network that the last evaluation did not isolate, because that would
     * have exceeded the cluster-wide limit on isolated nodes}
     */
    public int nodesWithDegradedNetwork() {
        return buffer.getInt(row + DEGRADED_NODES);
    }

    /**
     * {@return the number of nodes with a degraded network that the last evaluation did not isolate, because it
     * attributed the fault to their rack's uplink}
     */
    public int nodesBehindUplinks() {
        return buffer.getInt(row + DEGRADED_NODES + Integer.BYTES);
    }

    /** Sets the cluster's UUID and random seed, and marks it as started. */
    public void start(final long clusterHigh, final long clusterLow, final long seed) {
        buffer.putLong(row + CLUSTER_HIGH, clusterHigh);
        buffer.putLong(row + CLUSTER_LOW, clusterLow);
        buffer.putLong(row + RANDOM_STATE, seed);
        buffer.putInt(row + STARTED, 1);
    }

    /** Returns whether {@link #start} has set the cluster's ID. */
    public boolean isStarted() {
        return buffer.getInt(row + STARTED) != 0;
    }

    /** Sets the first ID for new chunks. Lower IDs belong to chunks from before the state was reset or restored. */
    public void newChunkIdsFrom(final int chunkId) {
        buffer.putInt(row + FIRST_NEW_CHUNK, chunkId);
        buffer.putInt(row + NEXT_CHUNK_ID, chunkId);
    }

    /**
     * Skips chunk IDs that may have been assigned since the restored backup was taken.
     *
     * @param chunkId the first ID that is certainly unused, derived from the server's clock. If the state is already
     *     past it, that clock is behind, and the maximum number of chunks is skipped instead.
     */
    public void raiseChunkIds(final int chunkId) {
        final int next = buffer.getInt(row + NEXT_CHUNK_ID);
        newChunkIdsFrom(Integer.compareUnsigned(chunkId, next) > 0 ? chunkId : next + Limits.MAX_CHUNKS);
        buffer.setMemory(row + SKIP_TO, END - SKIP_TO, (byte) 0);
    }

    /**
     * Makes {@code chunkId} the next ID, in case the state was rolled back. The skip happens only when a chunk joins,
     * so that restarts use up no IDs.
     */
    public void skipChunkIdsTo(final int chunkId) {
        buffer.putInt(row + SKIP_TO, chunkId);
    }

    public Provenance provenance() {
        return PROVENANCES[buffer.getInt(row + PROVENANCE)];
    }

    /** Records that the state is empty, although the cluster may not be new. A lost state stays lost. */
    public void markUnproven() {
        if (provenance() == Provenance.ESTABLISHED) {
            buffer.putInt(row + PROVENANCE, Provenance.UNPROVEN.ordinal());
        }
    }

    /** Ends the time in which a disk can show the state to be lost. A lost state stays lost. */
    public void markEstablished() {
        if (provenance() == Provenance.UNPROVEN) {
            buffer.putInt(row + PROVENANCE, Provenance.ESTABLISHED.ordinal());
        }
    }

    /** Records that a disk has an ID that this state has not assigned, so that the cluster had another state. */
    public void markLost(final int chunkId) {
        buffer.putInt(row + PROVENANCE, Provenance.LOST.ordinal());
        buffer.putInt(row + FORGOTTEN_CHUNK, chunkId);
    }

    /** Returns the ID that was given to {@link #markLost}, or 0. */
    public long forgottenChunkId() {
        return Integer.toUnsignedLong(buffer.getInt(row + FORGOTTEN_CHUNK));
    }

    /**
     * Returns the log time of the last restore from a backup, or 0 if there was none. A client last seen at or before
     * this time is known only from the backup.
     */
    public long restoredAtMs() {
        return buffer.getLong(row + RESTORED_AT);
    }

    public void restoredAtMs(final long timestampMs) {
        buffer.putLong(row + RESTORED_AT, timestampMs);
    }

    long restoreWait() {
        return buffer.getLong(row + RESTORE_WAIT);
    }

    void restoreWait(final long value) {
        buffer.putLong(row + RESTORE_WAIT, value);
    }

    /** Shifts the restore time after the log's clock was stepped. */
    public void shiftRestoreTime(final long byMs) {
        shiftTime(RESTORED_AT, byMs);
    }

    /** Returns whether the ID may belong to a chunk from before the state was reset or restored. */
    public boolean isInheritedChunkId(final int chunkId) {
        return chunkId != 0 && Integer.compareUnsigned(chunkId, buffer.getInt(row + FIRST_NEW_CHUNK)) < 0;
    }

    /**
     * Returns how many extent managers must still report their space after a restart from an empty state. Reservations
     * are refused until this is 0.
     */
    public int reportsOwed() {
        return buffer.getInt(row + REPORTS_OWED);
    }

    public void addReportsOwed(final int delta) {
        buffer.putInt(row + REPORTS_OWED, reportsOwed() + delta);
    }

    /** Returns the high 64 bits of the cluster's UUID. */
    public long clusterHigh() {
        return buffer.getLong(row + CLUSTER_HIGH);
    }

    /** Returns the low 64 bits of the cluster's UUID. */
    public long clusterLow() {
        return buffer.getLong(row + CLUSTER_LOW);
    }

    /** Returns a counter that increases when a node or chunk is added, removed, moved or given a new address. */
    public long topologyVersion() {
        return buffer.getLong(row + TOPOLOGY_VERSION);
    }

    /** Returns a counter that increases when a node is added, removed, renamed or given a new address. */
    public long nodeMapVersion() {
        return buffer.getLong(row + NODE_MAP_VERSION);
    }

    /** Increments the topology version and records the time of the change. */
    public void raiseTopologyVersion(final long timestampMs) {
        buffer.putLong(row + TOPOLOGY_VERSION, topologyVersion() + 1);
        buffer.putLong(row + TOPOLOGY_CHANGED_AT, timestampMs);
    }

    public void raiseNodeMapVersion() {
        buffer.putLong(row + NODE_MAP_VERSION, nodeMapVersion() + 1);
    }

    /** Returns the log time of the last topology change. */
    public long topologyChangedAtMs() {
        return buffer.getLong(row + TOPOLOGY_CHANGED_AT);
    }

    /** Returns whether the topology has been unchanged for {@code TOPOLOGY_STABLE_MS}. */
    public boolean isTopologyStable(final long timestampMs, final ConfigTable config) {
        return timestampMs - topologyChangedAtMs() >= config.value(Setting.TOPOLOGY_STABLE_MS);
    }

    /**
     * Returns the topology version that was announced to operators and the service manager as stable, or 0 if none. A
     * tick that finds a recent topology change resets it to 0.
     */
    public long announcedStableVersion() {
        return buffer.getLong(row + STABLE_VERSION);
    }

    public void announcedStableVersion(final long version) {
        buffer.putLong(row + STABLE_VERSION, version);
    }

    /**
     * Returns the total of Stowage's own pauses and clock steps. Log time minus this is <i>active time</i>, which
     * timeouts use.
     */
    public long pausedMs() {
        return buffer.getLong(row + PAUSED_MS);
    }

    public void addPause(final long durationMs) {
        buffer.putLong(row + PAUSED_MS, pausedMs() + durationMs);
    }

    /**
     * Returns the log time of the last tick, the periodic log entry that drives timeouts, or 0 if there has been none.
     */
    public long lastTickAtMs() {
        return buffer.getLong(row + LAST_TICK_AT);
    }

    public void lastTickAtMs(final long timestampMs) {
        buffer.putLong(row + LAST_TICK_AT, timestampMs);
    }

    /** Shifts the time of the last tick after the log's clock was stepped by {@code byMs}. */
    public void shiftLastTickTime(final long byMs) {
        shiftTime(LAST_TICK_AT, byMs);
    }

    /** Shifts the time of the last topology change after the log's clock was stepped by {@code byMs}. */
    public void shiftTopologyChangeTime(final long byMs) {
        shiftTime(TOPOLOGY_CHANGED_AT, byMs);
    }

    private void shiftTime(final int field, final long byMs) {
        final long timeMs = buffer.getLong(row + field);
        if (timeMs != 0) {
            buffer.putLong(row + field, timeMs + byMs);
        }
    }

    /** Returns the random generator's state, so that {@link #restoreRandomState} can restore it if the draws go unused. */
    public long random() {
        return buffer.getLong(row + RANDOM_STATE);
    }

    /** Sets the random generator to a state returned by {@link #random()}. */
    public void restoreRandomState(final long state) {
        buffer.putLong(row + RANDOM_STATE, state);
    }

    /**
     * Returns 64 random bits from the generator stored in the state. The algorithm is wyrand (Wang Yi, 2019), which
     * passes BigCrush and PractRand, and takes half as long as generators with two successive multiplications.
     */
    public long draw() {
        return random(drawMany(1), 0);
    }

    /**
     * Advances the generator by {@code count} draws with one write. Returns its previous state, from which
     * {@link #random(long, int)} computes the values.
     */
    public long drawMany(final int count) {
        final long state = buffer.getLong(row + RANDOM_STATE);
        buffer.putLong(row + RANDOM_STATE, state + count * STEP);
        return state;
    }

    /**
     * Returns one value of a batch of 64-bit random numbers, without advancing the generator. The batch equals
     * successive results of {@link #draw}.
     *
     * @param state the generator's state before the batch, from {@link #drawMany}.
     * @param i the index in the batch, from 0.
     */
    public static long random(final long state, final int i) {
        final long own = state + (i + 1) * STEP;
        final long other = own ^ OTHER_FACTOR;
        return own * other ^ Math.unsignedMultiplyHigh(own, other);
    }

    /** Assigns the next chunk ID. IDs are not reused. */
    public int nextChunkId() {
        final int skipTo = buffer.getInt(row + SKIP_TO);
        if (Integer.compareUnsigned(skipTo, peekChunkId()) > 0) {
            final int skips = buffer.getInt(row + SKIPS);
            final int range = row + ID_RANGES + skips % KEPT_ID_RANGES * Long.BYTES;
            buffer.putInt(range, buffer.getInt(row + FIRST_NEW_CHUNK));
            buffer.putInt(range + Integer.BYTES, peekChunkId());
            buffer.putInt(row + SKIPS, skips + 1);
            newChunkIdsFrom(skipTo);
        }
        return next(NEXT_CHUNK_ID);
    }

    /**
     * Returns whether the chunk ID is in a range handed out since the last reset or restore, or ever if there was
     * none. The chunk need not still exist.
     */
    public boolean hasAssignedChunkId(final int chunkId) {
        for (int range = row + ID_RANGES; range < row + END; range += Long.BYTES) {
            if (Integer.compareUnsigned(chunkId, buffer.getInt(range)) >= 0
                    && Integer.compareUnsigned(chunkId, buffer.getInt(range + Integer.BYTES)) < 0) {
                return true;
            }
        }
        return !isInheritedChunkId(chunkId) && Integer.compareUnsigned(chunkId, buffer.getInt(row + NEXT_CHUNK_ID)) < 0;
    }

    /**
     * Remembers a removed chunk's ID among the latest 256, so that its disk is refused if it registers again. Does
     * nothing below feature level 3. After a reset or restore, nothing else distinguishes it from a chunk that has yet
     * to return.
     */
    public void chunkRemoved(final int chunkId) {
        if (level() >= FeatureLevel.V0_3) {
            final long removals = buffer.getLong(row + REMOVALS);
            buffer.putInt(row + REMOVED_IDS + (int) (removals % KEPT_REMOVED_IDS) * Integer.BYTES, chunkId);
            buffer.putLong(row + REMOVALS, removals + 1);
        }
    }

    /**
     * Returns whether an ID belongs to a removed chunk: it is among the latest removals, or was handed out since the
     * last reset or restore. The caller must have checked that it is neither 0 nor registered.
     */
    public boolean isRemovedChunkId(final int chunkId) {
        for (int i = 0; i < KEPT_REMOVED_IDS; i++) {
            if (buffer.getInt(row + REMOVED_IDS + i * Integer.BYTES) == chunkId) {
                return true;
            }
        }
        return hasAssignedChunkId(chunkId);
    }

    /** {@return the end of the assigned chunk IDs, which is the next ID unless a skip is due} */
    public int peekChunkId() {
        return buffer.getInt(row + NEXT_CHUNK_ID);
    }

    /** Assigns the next node ID. IDs are not reused. */
    public int nextNodeId() {
        return next(NEXT_NODE_ID);
    }

    /** Assigns the next pool ID. IDs are not reused. */
    public int nextPoolId() {
        return next(NEXT_POOL_ID);
    }

    /** Assigns the next domain ID. IDs are not reused. */
    public int nextDomainId() {
        return next(NEXT_DOMAIN_ID);
    }

    /** Returns the bits of the optional features that are enabled cluster-wide for chunk daemons. */
    public long enabledCapabilities() {
        return buffer.getLong(row + ENABLED_CAPABILITIES);
    }

    /**
     * Replaces the bits of the optional features that are enabled cluster-wide: for extent managers if
     * {@code ofExtentManagers}, otherwise for chunk daemons.
     */
    public void enable(final long bits, final boolean ofExtentManagers) {
        buffer.putLong(row + (ofExtentManagers ? EM_CAPABILITIES : ENABLED_CAPABILITIES), bits);
    }

    /** {@return the bits of the optional features that are enabled cluster-wide for extent managers} */
    public long enabledEmCapabilities() {
        return buffer.getLong(row + EM_CAPABILITIES);
    }

    /**
     * Returns the bits of the optional features that an operator has blocked from being enabled: for extent managers if
     * {@code ofExtentManagers}, otherwise for chunk daemons.
     */
    public long heldCapabilities(final boolean ofExtentManagers) {
        return buffer.getLong(row + (ofExtentManagers ? HELD_EM_CAPABILITIES : HELD_CAPABILITIES));
    }

    public void hold(final long bits, final boolean ofExtentManagers) {
        buffer.putLong(row + (ofExtentManagers ? HELD_EM_CAPABILITIES : HELD_CAPABILITIES), bits);
    }

    /** Adds a segment copy's time from grant to reported end to the moving average. */
    public void recordRepositionMs(final long ms) {
        final long mean = buffer.getLong(row + REPOSITION_MS);
        buffer.putLong(row + REPOSITION_MS, mean == 0 ? ms * MEAN_OF : mean - mean / MEAN_OF + ms);
    }

    /**
     * {@return the moving average of the milliseconds from the grant of a segment copy to its reported end, successful
     * or not; 0 if none has been recorded}
     */
    public long repositionMs() {
        return buffer.getLong(row + REPOSITION_MS) / MEAN_OF;
    }

    /** Returns the licence's node limit, or 0 if unlimited. */
    public int licensedNodes() {
        return buffer.getInt(row + LICENCE_NODES);
    }

    /** Returns the licence's chunk limit, or 0 if unlimited. */
    public int licensedChunks() {
        return buffer.getInt(row + LICENCE_CHUNKS);
    }

    /** Returns the licence's raw capacity limit, or 0 if unlimited. */
    public long licensedRawBytes() {
        return buffer.getLong(row + LICENCE_RAW_BYTES);
    }

    /** Returns the licence's expiry time, or 0 if it never expires. */
    public long licenceExpiryMs() {
        return buffer.getLong(row + LICENCE_EXPIRY);
    }

    public boolean isLicenceExpired(final long timestampMs) {
        final long expiryMs = licenceExpiryMs();
        return expiryMs != 0 && timestampMs > expiryMs;
    }

    /** Stores the licence. For each value, 0 means no limit. */
    public void licence(final int maxNodes, final int maxChunks, final long maxRawBytes, final long expiryMs) {
        buffer.putInt(row + LICENCE_NODES, maxNodes);
        buffer.putInt(row + LICENCE_CHUNKS, maxChunks);
        buffer.putLong(row + LICENCE_RAW_BYTES, maxRawBytes);
        buffer.putLong(row + LICENCE_EXPIRY, expiryMs);
    }

    /** Returns the total raw capacity of the registered chunks, full or empty, which counts against the licence. */
    public long usedRawBytes() {
        return buffer.getLong(row + USED_RAW_BYTES);
    }

    public void addUsedRawBytes(final long delta) {
        buffer.putLong(row + USED_RAW_BYTES, usedRawBytes() + delta);
    }

    /** Returns a tier's capacity in bytes, without failed space, summed over all chunks. */
    public long capacity(final int tier) {
        return buffer.getLong(row + CAPACITY + tier * Long.BYTES);
    }

    public void addCapacity(final int tier, final long delta) {
        buffer.putLong(row + CAPACITY + tier * Long.BYTES, capacity(tier) + delta);
    }

    /** Returns a tier's allocated bytes, summed over all chunks. */
    public long allocated(final int tier) {
        return buffer.getLong(row + ALLOCATED + tier * Long.BYTES);
    }

    public void addAllocated(final int tier, final long delta) {
        buffer.putLong(row + ALLOCATED + tier * Long.BYTES, allocated(tier) + delta);
    }

    /** Returns the number of chunks that are currently in the state {@code count}. A chunk can be in several. */
    public int count(final Count count) {
        return buffer.getInt(row + COUNTS + count.ordinal() * Integer.BYTES);
    }

    /** Adds {@code delta} to the number of chunks in a state. */
    public void add(final Count count, final int delta) {
        buffer.putInt(row + COUNTS + count.ordinal() * Integer.BYTES, count(count) + delta);
    }

    private int next(final int field) {
        final int id = buffer.getInt(row + field);
        buffer.putInt(row + field, id + 1);
        return id;
    }
}
