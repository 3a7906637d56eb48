package io.stowage.engine.state;

import io.stowage.engine.Limits;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * The one row of what there is once per cluster.
 *
 * <pre>
 *    0 clusterHigh        8 clusterLow         16 topologyVersion   24 nodeMapVersion
 *   32 topologyChangedAt 40 pausedMs           48 choiceState       56 reports owed | started
 *   64 nextChunkId | nextNodeId               72 nextPoolId | nextDomainId
 *   80 enabledCapabilities                    88 firstNewChunk | level of the rules - 1
 *   96 licence: maxNodes | maxChunks         104 maxRawBytes        112 expiry      120 usedRawBytes
 *  128 capacity[tier]                        144 allocated[tier]
 *  160 eligible | healthy                    168 disconnected | lost
 *  176 isolated | removing                   184 lastTickAt
 *  from level 2 of the rules on: 192 number of the last reposition that took slots
 *                                200 number of the last change of a quota
 *                                208 nodes with a poor network that are too many to be isolated | behind a poor uplink
 *                                216 held capabilities    224 enabled ones of extent managers    232 held ones of these
 *                                240 how long a reposition takes, ms, times 16
 *  from level 3 on:              248 chunks removed so far    256 ids of the last 256 of them
 *                               1280 when the state was last restored from a copy; 0: never
 *  from level 4 on:             1288 topology version that was announced as stable; 0: none
 *  from level 5 on:             1296 start of the wait for reports after a restore; see RestoreWait
 * </pre>
 *
 * All times are milliseconds of the log's clock, all sums bytes.
 */
public final class ClusterTable extends RowTable {
    /** By which the state of the generator grows with each draw. */
    private static final long STEP = 0xA0761D6478BD642FL;

    /** By what a state differs from the other factor of its number. */
    private static final long OTHER_FACTOR = 0xE7037ED1A0B428DBL;

    private static final int CLUSTER_HIGH = 0;
    private static final int CLUSTER_LOW = 8;
    private static final int TOPOLOGY_VERSION = 16;
    private static final int NODE_MAP_VERSION = 24;
    private static final int TOPOLOGY_CHANGED_AT = 32;
    private static final int PAUSED_MS = 40;
    private static final int CHOICE_STATE = 48;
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
    private static final int POOR_NODES = QUOTA_CHANGES + Long.BYTES;
    private static final int HELD_CAPABILITIES = POOR_NODES + Long.BYTES;
    private static final int EM_CAPABILITIES = HELD_CAPABILITIES + Long.BYTES;
    private static final int HELD_EM_CAPABILITIES = EM_CAPABILITIES + Long.BYTES;
    private static final int REPOSITION_MS = HELD_EM_CAPABILITIES + Long.BYTES;
    private static final int REMOVALS = REPOSITION_MS + Long.BYTES;
    private static final int REMOVED_IDS = REMOVALS + Long.BYTES;
    private static final int KEPT_REMOVED_IDS = 256;
    private static final int RESTORED_AT = REMOVED_IDS + KEPT_REMOVED_IDS * Integer.BYTES;
    private static final int STABLE_VERSION = RESTORED_AT + Long.BYTES;
    private static final int RESTORE_WAIT = STABLE_VERSION + Long.BYTES;

    /** A reposition counts as one of so many in the mean. */
    private static final int MEAN_OF = 16;

    private static final int[] ROW_LENGTHS = {
        REPOSITIONS, REMOVALS, STABLE_VERSION, RESTORE_WAIT, RESTORE_WAIT + Long.BYTES
    };

    private final int row;

    /** Takes the memory. */
    public ClusterTable(final TableMemory memory) {
        super(memory, "cluster", ROW_LENGTHS, 1);
        row = offset(take());
        buffer.putInt(row + NEXT_CHUNK_ID, 1);
        buffer.putInt(row + NEXT_NODE_ID, 1);
        buffer.putInt(row + NEXT_POOL_ID, 1);
        buffer.putInt(row + NEXT_DOMAIN_ID, 1);
    }

    /** Numbers of chunks that are kept as they change. */
    public enum Count {
        /** Ready for new segments. */
        ELIGIBLE,
        /** HEALTHY or WARNING. */
        HEALTHY,
        /** DISCONNECTED. */
        DISCONNECTED,
        /** LOST. */
        LOST,
        /** Isolated for whatever reason. */
        ISOLATED,
        /** REMOVING. */
        REMOVING
    }

    /**
     * By which rules the log is decided now; see {@link RulesLevel}.
     *
     * @return level, from 1.
     */
    public int level() {
        return buffer.getInt(row + LEVEL) + 1;
    }

    /**
     * Changes the level.
     *
     * @param level of {@link RulesLevel}.
     */
    public void level(final int level) {
        buffer.putInt(row + LEVEL, level - 1);
    }

    /**
     * Numbers a reposition that takes slots. No number is given twice, even where the state is lost, or taken from a backup: none is below the time.
     */
    public long nextReposition(final long timestampMs) {
        final long next = Math.max(buffer.getLong(row + REPOSITIONS) + 1, timestampMs);
        buffer.putLong(row + REPOSITIONS, next);
        return next;
    }

    /** {@return number of the next change of a quota: above every one before} */
    public long nextQuotaChange() {
        final long next = buffer.getLong(row + QUOTA_CHANGES) + 1;
        buffer.putLong(row + QUOTA_CHANGES, next);
        return next;
    }

    /** Notes how many nodes have a poor network, and are not isolated: for they are too many, or behind the uplinks of their racks. */
    public void poorNetwork(final int tooMany, final int behindUplinks) {
        buffer.putInt(row + POOR_NODES, tooMany);
        buffer.putInt(row + POOR_NODES + Integer.BYTES, behindUplinks);
    }

    /** {@return nodes with a poor network that are too many to be isolated} */
    public int nodesOfPoorNetwork() {
        return buffer.getInt(row + POOR_NODES);
    }

    /** {@return nodes behind poor uplinks} */
    public int nodesBehindUplinks() {
        return buffer.getInt(row + POOR_NODES + Integer.BYTES);
    }

    /** Gives the cluster its identity. */
    public void start(final long clusterHigh, final long clusterLow, final long seed) {
        buffer.putLong(row + CLUSTER_HIGH, clusterHigh);
        buffer.putLong(row + CLUSTER_LOW, clusterLow);
        buffer.putLong(row + CHOICE_STATE, seed);
        buffer.putInt(row + STARTED, 1);
    }

    /** Whether it has an identity: true after {@link #start}. */
    public boolean isStarted() {
        return buffer.getInt(row + STARTED) != 0;
    }

    /**
     * The state starts afresh: ids below the given one belong to chunks that the cluster had.
     *
     * @param chunkId id of the first chunk that is new.
     */
    public void newChunkIdsFrom(final int chunkId) {
        buffer.putInt(row + FIRST_NEW_CHUNK, chunkId);
        buffer.putInt(row + NEXT_CHUNK_ID, chunkId);
    }

    /**
     * The state is an older copy: the ids that it would give next may have been given since.
     *
     * @param chunkId from which on none was given, by the host's clock. Where this state is beyond it, that clock is behind, and as many ids are left out as there can be chunks.
     */
    public void raiseChunkIds(final int chunkId) {
        final int next = buffer.getInt(row + NEXT_CHUNK_ID);
        newChunkIdsFrom(Integer.compareUnsigned(chunkId, next) > 0 ? chunkId : next + Limits.MAX_CHUNKS);
    }

    /** What was last heard at this time or before is from a copy of the state; 0: it was never restored. */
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

    /** Moves the time of the restore along with the log's clock. */
    public void moveRestore(final long byMs) {
        moveTime(RESTORED_AT, byMs);
    }

    /** Whether an id may be that of a chunk from before the state was started afresh: true if this state has never given it. */
    public boolean isFromBefore(final int chunkId) {
        return chunkId != 0 && Integer.compareUnsigned(chunkId, buffer.getInt(row + FIRST_NEW_CHUNK)) < 0;
    }

    /** Extent managers that owe a report since the state was started afresh: how many; 0: space may be promised. */
    public int reportsOwed() {
        return buffer.getInt(row + REPORTS_OWED);
    }

    /** One more or one fewer extent manager owes a report. */
    public void addReportsOwed(final int delta) {
        buffer.putInt(row + REPORTS_OWED, reportsOwed() + delta);
    }

    /** High half of the cluster's UUID: 64 bits. */
    public long clusterHigh() {
        return buffer.getLong(row + CLUSTER_HIGH);
    }

    /** Low half of the cluster's UUID: 64 bits. */
    public long clusterLow() {
        return buffer.getLong(row + CLUSTER_LOW);
    }

    /** Raised at every change of the topology. */
    public long topologyVersion() {
        return buffer.getLong(row + TOPOLOGY_VERSION);
    }

    /** Raised at every change of the set of nodes. */
    public long nodeMapVersion() {
        return buffer.getLong(row + NODE_MAP_VERSION);
    }

    /** Raises the topology version. */
    public void raiseTopologyVersion(final long timestampMs) {
        buffer.putLong(row + TOPOLOGY_VERSION, topologyVersion() + 1);
        buffer.putLong(row + TOPOLOGY_CHANGED_AT, timestampMs);
    }

    /** Raises the node map version. */
    public void raiseNodeMapVersion() {
        buffer.putLong(row + NODE_MAP_VERSION, nodeMapVersion() + 1);
    }

    /** When the topology changed last, milliseconds. */
    public long topologyChangedAtMs() {
        return buffer.getLong(row + TOPOLOGY_CHANGED_AT);
    }

    /** Whether the topology has been unchanged for {@code TOPOLOGY_STABLE_MS}. */
    public boolean isTopologyStable(final long timestampMs, final ConfigTable config) {
        return timestampMs - topologyChangedAtMs() >= config.value(Setting.TOPOLOGY_STABLE_MS);
    }

    /** The topology version that was announced as stable; 0: none. */
    public long announcedStableVersion() {
        return buffer.getLong(row + STABLE_VERSION);
    }

    public void announcedStableVersion(final long version) {
        buffer.putLong(row + STABLE_VERSION, version);
    }

    /**
     * How long Stowage itself was paused, over all pauses: nobody is blamed for that time.
     *
     * @return milliseconds.
     */
    public long pausedMs() {
        return buffer.getLong(row + PAUSED_MS);
    }

    /** Adds a pause. */
    public void addPause(final long durationMs) {
        buffer.putLong(row + PAUSED_MS, pausedMs() + durationMs);
    }

    /** Time of the last tick: milliseconds; 0: none yet. */
    public long lastTickAtMs() {
        return buffer.getLong(row + LAST_TICK_AT);
    }

    /** Notes a tick. */
    public void lastTickAtMs(final long timestampMs) {
        buffer.putLong(row + LAST_TICK_AT, timestampMs);
    }

    /**
     * Moves the time of the last tick along with the log's clock.
     *
     * @param byMs what that was set forward, or back.
     */
    public void moveLastTick(final long byMs) {
        moveTime(LAST_TICK_AT, byMs);
    }

    /**
     * Moves the time of the topology's last change along with the log's clock.
     *
     * @param byMs what that was set forward, or back.
     */
    public void moveTopologyChange(final long byMs) {
        moveTime(TOPOLOGY_CHANGED_AT, byMs);
    }

    private void moveTime(final int field, final long byMs) {
        final long timeMs = buffer.getLong(row + field);
        if (timeMs != 0) {
            buffer.putLong(row + field, timeMs + byMs);
        }
    }

    /** Where the generator stands, to take draws back that came to nothing. */
    public long drawn() {
        return buffer.getLong(row + CHOICE_STATE);
    }

    /**
     * Takes draws back.
     *
     * @param state of {@link #drawn()} before them.
     */
    public void undraw(final long state) {
        buffer.putLong(row + CHOICE_STATE, state);
    }

    /**
     * Draws a number from the generator that is part of the state: wyrand (Wang Yi, of wyhash, 2019), the halves of one
     * product. It passes BigCrush and PractRand, and takes half as long as what multiplies twice in a row.
     *
     * @return 64 well mixed bits.
     */
    public long draw() {
        return drawn(drawMany(1), 0);
    }

    /** Draws several numbers, so that the state is written once for all of them: what {@link #drawn} gives them by. */
    public long drawMany(final int count) {
        final long state = buffer.getLong(row + CHOICE_STATE);
        buffer.putLong(row + CHOICE_STATE, state + count * STEP);
        return state;
    }

    /**
     * One of several numbers: the same as {@link #draw} would have given in its place.
     *
     * @param state of {@link #drawMany}.
     * @param i     from 0 to the count, exclusive.
     * @return 64 well mixed bits.
     */
    public static long drawn(final long state, final int i) {
        final long own = state + (i + 1) * STEP;
        final long other = own ^ OTHER_FACTOR;
        return own * other ^ Math.unsignedMultiplyHigh(own, other);
    }

    /** Takes the next chunk id: id, never given before. */
    public int nextChunkId() {
        return next(NEXT_CHUNK_ID);
    }

    /**
     * Whether this state has given an id to a chunk.
     *
     * @return false for one that it was given by a later state, or by one from before this began afresh.
     */
    public boolean hasGivenChunkId(final int chunkId) {
        return !isFromBefore(chunkId) && Integer.compareUnsigned(chunkId, buffer.getInt(row + NEXT_CHUNK_ID)) < 0;
    }

    /** Notes the id of a chunk that is removed: after a restore or a start afresh, nothing else tells it from that of a chunk which is yet to come back. */
    public void chunkRemoved(final int chunkId) {
        if (level() >= RulesLevel.V0_3) {
            final long removals = buffer.getLong(row + REMOVALS);
            buffer.putInt(row + REMOVED_IDS + (int) (removals % KEPT_REMOVED_IDS) * Integer.BYTES, chunkId);
            buffer.putLong(row + REMOVALS, removals + 1);
        }
    }

    /**
     * Whether an id that no chunk has is that of a removed one.
     *
     * @param chunkId not 0.
     * @return true if this state has given it, or has removed it not long ago.
     */
    public boolean isRemovedChunkId(final int chunkId) {
        for (int i = 0; i < KEPT_REMOVED_IDS; i++) {
            if (buffer.getInt(row + REMOVED_IDS + i * Integer.BYTES) == chunkId) {
                return true;
            }
        }
        return hasGivenChunkId(chunkId);
    }

    /** {@return the next chunk id, which is not taken by this} */
    public int peekChunkId() {
        return buffer.getInt(row + NEXT_CHUNK_ID);
    }

    /** Takes the next node id: id, never given before. */
    public int nextNodeId() {
        return next(NEXT_NODE_ID);
    }

    /** Takes the next pool id: id, never given before. */
    public int nextPoolId() {
        return next(NEXT_POOL_ID);
    }

    /** Takes the next domain id: id, never given before. */
    public int nextDomainId() {
        return next(NEXT_DOMAIN_ID);
    }

    /** Capabilities that every registered chunk has and nobody holds back: bits. */
    public long enabledCapabilities() {
        return buffer.getLong(row + ENABLED_CAPABILITIES);
    }

    /** Enables capabilities, of chunks or of extent managers. */
    public void enable(final long bits, final boolean ofExtentManagers) {
        buffer.putLong(row + (ofExtentManagers ? EM_CAPABILITIES : ENABLED_CAPABILITIES), bits);
    }

    /** {@return capabilities of extent managers that are enabled} */
    public long enabledEmCapabilities() {
        return buffer.getLong(row + EM_CAPABILITIES);
    }

    /** Capabilities that an operator holds back: bits. */
    public long heldCapabilities(final boolean ofExtentManagers) {
        return buffer.getLong(row + (ofExtentManagers ? HELD_EM_CAPABILITIES : HELD_CAPABILITIES));
    }

    public void hold(final long bits, final boolean ofExtentManagers) {
        buffer.putLong(row + (ofExtentManagers ? HELD_EM_CAPABILITIES : HELD_CAPABILITIES), bits);
    }

    /** A reposition ended that took so long. */
    public void repositionTook(final long ms) {
        final long mean = buffer.getLong(row + REPOSITION_MS);
        buffer.putLong(row + REPOSITION_MS, mean == 0 ? ms * MEAN_OF : mean - mean / MEAN_OF + ms);
    }

    /** {@return how long a reposition takes, milliseconds; 0: none has ended yet} */
    public long repositionMs() {
        return buffer.getLong(row + REPOSITION_MS) / MEAN_OF;
    }

    /** Nodes that the licence allows: count; 0: without limit. */
    public int licensedNodes() {
        return buffer.getInt(row + LICENCE_NODES);
    }

    /** Chunks that the licence allows: count; 0: without limit. */
    public int licensedChunks() {
        return buffer.getInt(row + LICENCE_CHUNKS);
    }

    /** Raw capacity that the licence allows: bytes; 0: without limit. */
    public long licensedRawBytes() {
        return buffer.getLong(row + LICENCE_RAW_BYTES);
    }

    /** When the licence ends: milliseconds; 0: never. */
    public long licenceExpiryMs() {
        return buffer.getLong(row + LICENCE_EXPIRY);
    }

    /** Whether the licence has ended: true after its expiry. */
    public boolean isLicenceExpired(final long timestampMs) {
        final long expiryMs = licenceExpiryMs();
        return expiryMs != 0 && timestampMs > expiryMs;
    }

    /**
     * Takes over a licence.
     *
     * @param maxNodes    nodes; 0: without limit.
     * @param maxChunks   chunks; 0: without limit.
     * @param maxRawBytes bytes; 0: without limit.
     * @param expiryMs    milliseconds; 0: never.
     */
    public void licence(final int maxNodes, final int maxChunks, final long maxRawBytes, final long expiryMs) {
        buffer.putInt(row + LICENCE_NODES, maxNodes);
        buffer.putInt(row + LICENCE_CHUNKS, maxChunks);
        buffer.putLong(row + LICENCE_RAW_BYTES, maxRawBytes);
        buffer.putLong(row + LICENCE_EXPIRY, expiryMs);
    }

    /** Raw capacity registered, bytes. */
    public long usedRawBytes() {
        return buffer.getLong(row + USED_RAW_BYTES);
    }

    /**
     * Changes the raw capacity registered.
     *
     * @param delta bytes.
     */
    public void addUsedRawBytes(final long delta) {
        buffer.putLong(row + USED_RAW_BYTES, usedRawBytes() + delta);
    }

    /** Valid capacity of a tier over all chunks, bytes. */
    public long capacity(final int tier) {
        return buffer.getLong(row + CAPACITY + tier * Long.BYTES);
    }

    /**
     * Changes the sum of capacities.
     *
     * @param delta bytes.
     */
    public void addCapacity(final int tier, final long delta) {
        buffer.putLong(row + CAPACITY + tier * Long.BYTES, capacity(tier) + delta);
    }

    /** Allocated bytes of a tier over all chunks, bytes. */
    public long allocated(final int tier) {
        return buffer.getLong(row + ALLOCATED + tier * Long.BYTES);
    }

    /**
     * Changes the sum of allocated bytes.
     *
     * @param delta bytes.
     */
    public void addAllocated(final int tier, final long delta) {
        buffer.putLong(row + ALLOCATED + tier * Long.BYTES, allocated(tier) + delta);
    }

    /** A number of chunks. */
    public int count(final Count count) {
        return buffer.getInt(row + COUNTS + count.ordinal() * Integer.BYTES);
    }

    /**
     * Changes a number of chunks.
     *
     * @param delta 1 or -1.
     */
    public void add(final Count count, final int delta) {
        buffer.putInt(row + COUNTS + count.ordinal() * Integer.BYTES, count(count) + delta);
    }

    private int next(final int field) {
        final int id = buffer.getInt(row + field);
        buffer.putInt(row + field, id + 1);
        return id;
    }
}
