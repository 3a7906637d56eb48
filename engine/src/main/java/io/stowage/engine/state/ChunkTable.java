package io.stowage.engine.state;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each chunk's identity, location, state and last keepalive, in two cache lines per row. Space is in a separate
 * table with the same row numbers. <i>Active time</i> is log time without Stowage's own pauses. Row layout, by byte
 * offset:
 *
 * <pre>
 *    0 ID                    4 node row + 1          8 pool row + 1         12 port
 *   14 admin state          15 health               16 isolation bits       17 tier bits and two flags
 *   18 claim: which process may send keepalives     20 when LOST was last postponed, s of active time
 *   24 incarnation                                  32 last keepalive, ms of log time
 *   40 last keepalive, ms of active time            48 log position of the last logged keepalive
 *   56 capability bits      64 raw capacity
 *   72 read IOPS            76 write IOPS           80 read bytes/s         88 write bytes/s
 *   96 running rebuilds     98 running moves       100 running sinks       102 running elevates
 *  104 segment count       112 node's next chunk, row + 1                  116 its previous chunk, row + 1
 *  120 space row count     124 copies assigned since the last keepalive
 * </pre>
 */
public final class ChunkTable extends RowTable {
    /** Isolation bit: the chunk's node is in maintenance. */
    public static final int MAINTENANCE_BIT = 1;

    /** Isolation bit: the chunk was isolated manually, with the {@code Isolate} command. */
    public static final int SUBHEALTH_BIT = 2;

    /** Isolation bit: probes show that the node's network is degraded. */
    public static final int NETWORK_BIT = 4;

    /** The flag for {@link #isLoadMeasured}, stored in the tiers byte. */
    private static final int LOAD_MEASURED_BIT = 0x40;

    /** The flag for {@link #isIdSettled}, stored in the tiers byte. */
    private static final int ID_SETTLED_BIT = 0x20;

    private static final int FLAG_BITS = LOAD_MEASURED_BIT | ID_SETTLED_BIT;

    private static final int ID = 0;
    private static final int NODE = ID + Integer.BYTES;
    private static final int POOL = NODE + Integer.BYTES;
    private static final int PORT = POOL + Integer.BYTES;
    private static final int ADMIN_STATE = PORT + Short.BYTES;
    private static final int HEALTH = ADMIN_STATE + Byte.BYTES;
    private static final int ISOLATION = HEALTH + Byte.BYTES;
    private static final int TIERS = ISOLATION + Byte.BYTES;
    private static final int CLAIM = TIERS + Byte.BYTES;
    private static final int LOSS_POSTPONED_AT = CLAIM + Short.BYTES;
    private static final int INCARNATION = 24;
    private static final int LAST_KEEPALIVE = INCARNATION + Long.BYTES;
    private static final int ALIVE_AT = LAST_KEEPALIVE + Long.BYTES;
    private static final int ACKED_POSITION = ALIVE_AT + Long.BYTES;
    private static final int CAPABILITIES = ACKED_POSITION + Long.BYTES;
    private static final int RAW_CAPACITY = CAPABILITIES + Long.BYTES;
    private static final int READ_IOPS = RAW_CAPACITY + Long.BYTES;
    private static final int WRITE_IOPS = READ_IOPS + Integer.BYTES;
    private static final int READ_BANDWIDTH = WRITE_IOPS + Integer.BYTES;
    private static final int WRITE_BANDWIDTH = READ_BANDWIDTH + Long.BYTES;
    private static final int RUNNING = WRITE_BANDWIDTH + Long.BYTES;
    private static final int SEGMENTS = RUNNING + 4 * Short.BYTES;
    private static final int NEXT_ON_NODE = SEGMENTS + Long.BYTES;
    private static final int PREVIOUS_ON_NODE = NEXT_ON_NODE + Integer.BYTES;
    private static final int SPACE_ROWS = PREVIOUS_ON_NODE + Integer.BYTES;
    private static final int ASSIGNED = SPACE_ROWS + Integer.BYTES;
    private static final int STRIDE = 128;
    private static final long MS_PER_SECOND = 1_000;

    private final LongIndex byId;
    private final LongIndex byEndpoint;

    /** The segment count of each chunk's PERFORMANCE tier, derived from the space rows. */
    private final TableBuffer onPerformance;

    /** The number of running segment copies on each chunk, derived from the reposition table. */
    private final TableBuffer slots;

    /** Allocates the table for up to {@code capacity} chunks. */
    public ChunkTable(final TableMemory memory, final int capacity) {
        super(memory, "chunks", STRIDE, capacity);
        byId = new LongIndex(memory, capacity);
        byEndpoint = new LongIndex(memory, capacity);
        onPerformance = memory.allocate((long) capacity * Long.BYTES);
        slots = memory.allocate((long) capacity * Integer.BYTES);
    }

    /** Returns the row of the chunk with this ID, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /**
     * Returns the row of the chunk at an address, or {@link #NONE}.
     *
     * @param node the row of the node, which determines the IP address.
     */
    public int findByEndpoint(final int node, final int port) {
        return byEndpoint.find(endpoint(node, port));
    }

    public int create(final int id, final int node, final int port, final int pool) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + ID, id);
        buffer.putInt(offset + NODE, node + 1);
        buffer.putInt(offset + POOL, pool + 1);
        buffer.putShort(offset + PORT, (short) port);
        byId.add(id, row);
        index(row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        unindex(row);
        freeRow(row);
    }

    /**
     * Moves the chunk in {@code row} to the node in row {@code node}, and updates the address index.
     *
     * @param port the port, or 0 if the disk's location is unknown.
     */
    public void relocate(final int row, final int node, final int port) {
        unindex(row);
        buffer.putInt(offset(row) + NODE, node + 1);
        buffer.putShort(offset(row) + PORT, (short) port);
        index(row);
    }

    private void index(final int row) {
        if (port(row) != 0) {
            byEndpoint.add(endpoint(node(row), port(row)), row);
        }
    }

    private void unindex(final int row) {
        if (port(row) != 0) {
            byEndpoint.remove(endpoint(node(row), port(row)), row);
        }
    }

    /**
     * Rebuilds the indexes and clears the derived counts. The caller restores those with {@link #deriveSegments} and
     * {@link #addSlots}.
     */
    public void rebuildIndex() {
        byId.clear();
        byEndpoint.clear();
        onPerformance.clear();
        slots.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
                index(row);
            }
        }
    }

    /** Returns whether the row holds a chunk. */
    public boolean isUsed(final int row) {
        return buffer.getInt(offset(row) + NODE) != 0;
    }

    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Returns the row of the chunk's node. */
    public int node(final int row) {
        return buffer.getInt(offset(row) + NODE) - 1;
    }

    /** Returns the row of the chunk's pool. */
    public int pool(final int row) {
        return buffer.getInt(offset(row) + POOL) - 1;
    }

    public void pool(final int row, final int pool) {
        buffer.putInt(offset(row) + POOL, pool + 1);
    }

    /** Returns the chunk's port, or 0 if it has no address because a replacement disk has registered there. */
    public int port(final int row) {
        return buffer.getShort(offset(row) + PORT) & 0xFFFF;
    }

    /** Returns the chunk's {@code AdminState} code. */
    public int adminState(final int row) {
        return buffer.getByte(offset(row) + ADMIN_STATE);
    }

    public void adminState(final int row, final int state) {
        buffer.putByte(offset(row) + ADMIN_STATE, (byte) state);
    }

    /** Returns the chunk's {@code Health} code. */
    public int health(final int row) {
        return buffer.getByte(offset(row) + HEALTH);
    }

    public void health(final int row, final int health) {
        buffer.putByte(offset(row) + HEALTH, (byte) health);
    }

    /**
     * Returns a combination of {@link #MAINTENANCE_BIT}, {@link #SUBHEALTH_BIT} and {@link #NETWORK_BIT}, or 0 if the
     * chunk is not isolated.
     */
    public int isolation(final int row) {
        return buffer.getByte(offset(row) + ISOLATION);
    }

    public void isolation(final int row, final int bits) {
        buffer.putByte(offset(row) + ISOLATION, (byte) bits);
    }

    /** Returns whether the chunk's last keepalive listed the tier. */
    public boolean offers(final int row, final int tier) {
        return (buffer.getByte(offset(row) + TIERS) & 1 << tier) != 0;
    }

    /** Returns a mask with one bit for each tier that the chunk offers. */
    public int tiers(final int row) {
        return buffer.getByte(offset(row) + TIERS) & ~FLAG_BITS;
    }

    public void tiers(final int row, final int bits) {
        buffer.putByte(offset(row) + TIERS, (byte) (bits | (buffer.getByte(offset(row) + TIERS) & FLAG_BITS)));
    }

    /**
     * Returns whether the chunk's last keepalive stated that it measures I/O load. Always false below feature level 4.
     */
    public boolean isLoadMeasured(final int row) {
        return (buffer.getByte(offset(row) + TIERS) & LOAD_MEASURED_BIT) != 0;
    }

    public void loadMeasured(final int row, final boolean isMeasured) {
        flag(row, LOAD_MEASURED_BIT, isMeasured);
    }

    /**
     * Returns whether the chunk needs no finding even if it is not {@linkplain Claim claimed}: its daemon stores the ID
     * by other means or has waived that, or an operator's tool created it. Always false below feature level 9.
     */
    public boolean isIdSettled(final int row) {
        return (buffer.getByte(offset(row) + TIERS) & ID_SETTLED_BIT) != 0;
    }

    public void idSettled(final int row, final boolean isSettled) {
        flag(row, ID_SETTLED_BIT, isSettled);
    }

    private void flag(final int row, final int bit, final boolean isSet) {
        final int others = buffer.getByte(offset(row) + TIERS) & ~bit;
        buffer.putByte(offset(row) + TIERS, (byte) (isSet ? others | bit : others));
    }

    /** Returns the incarnation (restart counter) in the chunk's last keepalive, or 0 if it has sent none. */
    public long incarnation(final int row) {
        return buffer.getLong(offset(row) + INCARNATION);
    }

    public void incarnation(final int row, final long incarnation) {
        buffer.putLong(offset(row) + INCARNATION, incarnation);
    }

    /**
     * Returns the last time at which maintenance or a mass failure restarted the countdown to declaring the
     * unresponsive chunk LOST.
     *
     * @return log time without Stowage's own pauses, rounded down to a second, or 0 if never.
     */
    public long lossPostponedAtMs(final int row) {
        return Integer.toUnsignedLong(buffer.getInt(offset(row) + LOSS_POSTPONED_AT)) * MS_PER_SECOND;
    }

    public void lossPostponedAtMs(final int row, final long value) {
        buffer.putInt(offset(row) + LOSS_POSTPONED_AT, (int) (value / MS_PER_SECOND));
    }

    /**
     * Returns the log time at which a keepalive of the chunk was last recorded, even one without its own log entry, or
     * 0 if never.
     */
    public long lastKeepAliveMs(final int row) {
        return buffer.getLong(offset(row) + LAST_KEEPALIVE);
    }

    public long aliveAtMs(final int row) {
        return buffer.getLong(offset(row) + ALIVE_AT);
    }

    public void alive(final int row, final long timestampMs, final long activeMs, final long position) {
        final int offset = offset(row);
        buffer.putLong(offset + LAST_KEEPALIVE, timestampMs);
        buffer.putLong(offset + ALIVE_AT, activeMs);
        buffer.putLong(offset + ACKED_POSITION, position);
    }

    /**
     * Starts the timeout of a chunk that has not sent a keepalive yet, at {@code activeMs}: log time minus server
     * pauses.
     */
    public void startTimeout(final int row, final long activeMs) {
        buffer.putLong(offset(row) + ALIVE_AT, activeMs);
    }

    /**
     * Sets the chunk's last-seen time for a keepalive that has no log entry. {@code timestampMs} is log time, and
     * {@code activeMs} is that minus server pauses.
     */
    public void markSeen(final int row, final long timestampMs, final long activeMs) {
        final int offset = offset(row);
        buffer.putLong(offset + LAST_KEEPALIVE, timestampMs);
        buffer.putLong(offset + ALIVE_AT, activeMs);
    }

    /** Shifts the times of all last keepalives after the log's clock was stepped. */
    public void shiftKeepAliveTimes(final long byMs) {
        for (int row = 0; row < highWater(); row++) {
            if (lastKeepAliveMs(row) != 0) {
                buffer.putLong(offset(row) + LAST_KEEPALIVE, lastKeepAliveMs(row) + byMs);
            }
        }
    }

    /** Returns whether the chunk is responsive or newly registered, rather than DISCONNECTED or LOST. */
    public boolean isPresent(final int row) {
        return health(row) < Health.DISCONNECTED.value();
    }

    public boolean isRemoving(final int row) {
        return adminState(row) == AdminState.REMOVING.value();
    }

    public boolean isHealthy(final int row) {
        return health(row) == Health.HEALTHY.value();
    }

    /**
     * Returns the log position of the chunk's last keepalive that has its own log entry, or 0 if none. Keepalives echo
     * an acknowledged position to date their measurements, so a higher one is invalid.
     */
    public long ackedPosition(final int row) {
        return buffer.getLong(offset(row) + ACKED_POSITION);
    }

    /** Returns the capability bits of the chunk's daemon. */
    public long capabilities(final int row) {
        return buffer.getLong(offset(row) + CAPABILITIES);
    }

    public void capabilities(final int row, final long bits) {
        buffer.putLong(offset(row) + CAPABILITIES, bits);
    }

    public long rawCapacityBytes(final int row) {
        return buffer.getLong(offset(row) + RAW_CAPACITY);
    }

    public void rawCapacityBytes(final int row, final long bytes) {
        buffer.putLong(offset(row) + RAW_CAPACITY, bytes);
    }

    public void traffic(
            final int row,
            final long readIops,
            final long writeIops,
            final long readBytesPerSecond,
            final long writeBytesPerSecond) {
        final int offset = offset(row);
        buffer.putInt(offset + READ_IOPS, (int) readIops);
        buffer.putInt(offset + WRITE_IOPS, (int) writeIops);
        buffer.putLong(offset + READ_BANDWIDTH, readBytesPerSecond);
        buffer.putLong(offset + WRITE_BANDWIDTH, writeBytesPerSecond);
    }

    public int readIops(final int row) {
        return buffer.getInt(offset(row) + READ_IOPS);
    }

    public int writeIops(final int row) {
        return buffer.getInt(offset(row) + WRITE_IOPS);
    }

    public long readBytesPerSecond(final int row) {
        return buffer.getLong(offset(row) + READ_BANDWIDTH);
    }

    public long writeBytesPerSecond(final int row) {
        return buffer.getLong(offset(row) + WRITE_BANDWIDTH);
    }

    public boolean hasSameTraffic(
            final int row,
            final long readIops,
            final long writeIops,
            final long readBytesPerSecond,
            final long writeBytesPerSecond) {
        final int offset = offset(row);
        return buffer.getInt(offset + READ_IOPS) == (int) readIops
                && buffer.getInt(offset + WRITE_IOPS) == (int) writeIops
                && buffer.getLong(offset + READ_BANDWIDTH) == readBytesPerSecond
                && buffer.getLong(offset + WRITE_BANDWIDTH) == writeBytesPerSecond;
    }

    /**
     * Returns whether these counts of running operations equal those in the chunk's last keepalive, and no segment copy
     * has been assigned to it since.
     */
    public boolean hasSameRunningCounts(
            final int row, final int recovers, final int migrates, final int sinks, final int elevates) {
        final int offset = offset(row) + RUNNING;
        return buffer.getShort(offset) == (short) recovers
                && buffer.getShort(offset + 2) == (short) migrates
                && buffer.getShort(offset + 4) == (short) sinks
                && buffer.getShort(offset + 6) == (short) elevates
                && buffer.getInt(offset(row) + ASSIGNED) == 0;
    }

    public void running(final int row, final int recovers, final int migrates, final int sinks, final int elevates) {
        final int offset = offset(row) + RUNNING;
        buffer.putShort(offset, (short) recovers);
        buffer.putShort(offset + 2, (short) migrates);
        buffer.putShort(offset + 4, (short) sinks);
        buffer.putShort(offset + 6, (short) elevates);
        buffer.putInt(offset(row) + ASSIGNED, 0);
    }

    /**
     * Estimates the data movements running on the chunk: the rebuilds, moves and tier changes in its last keepalive,
     * plus the segment copies assigned since.
     */
    public int runningCommands(final int row) {
        final int offset = offset(row) + RUNNING;
        return (buffer.getShort(offset) & 0xFFFF)
                + (buffer.getShort(offset + 2) & 0xFFFF)
                + (buffer.getShort(offset + 4) & 0xFFFF)
                + (buffer.getShort(offset + 6) & 0xFFFF)
                + buffer.getInt(offset(row) + ASSIGNED);
    }

    /** Returns the number of running moves down to the CAPACITY tier that the chunk's last keepalive reported. */
    public int runningSinks(final int row) {
        return buffer.getShort(offset(row) + RUNNING + 2 * Short.BYTES) & 0xFFFF;
    }

    /**
     * Adds one to the chunk's estimated running commands, for a segment copy just assigned to it as source or
     * destination. Its next keepalive resets the estimate.
     */
    public void commandAssigned(final int row) {
        final int offset = offset(row) + ASSIGNED;
        buffer.putInt(offset, buffer.getInt(offset) + 1);
    }

    /**
     * Takes back one segment copy that {@link #commandAssigned} added to the chunk's estimated running commands,
     * because it never started. The count does not go below zero.
     */
    public void commandCancelled(final int row) {
        final int offset = offset(row) + ASSIGNED;
        buffer.putInt(offset, Math.max(0, buffer.getInt(offset) - 1));
    }

    /** Returns the number of running segment copies that use the chunk as source or destination. */
    public int slots(final int row) {
        return slots.getInt(row * Integer.BYTES);
    }

    public void addSlots(final int row, final int delta) {
        slots.putInt(row * Integer.BYTES, slots(row) + delta);
    }

    public int nextOnNode(final int row) {
        return buffer.getInt(offset(row) + NEXT_ON_NODE) - 1;
    }

    public void nextOnNode(final int row, final int next) {
        buffer.putInt(offset(row) + NEXT_ON_NODE, next + 1);
    }

    public int previousOnNode(final int row) {
        return buffer.getInt(offset(row) + PREVIOUS_ON_NODE) - 1;
    }

    public void previousOnNode(final int row, final int previous) {
        buffer.putInt(offset(row) + PREVIOUS_ON_NODE, previous + 1);
    }

    /**
     * Returns the number of segments that extent managers have reported on all tiers of the chunk, including incoming
     * copies.
     */
    public long segments(final int row) {
        return buffer.getLong(offset(row) + SEGMENTS);
    }

    /**
     * Returns the number of segments that extent managers have reported on one tier of the chunk, including incoming
     * copies.
     */
    public long segments(final int row, final int tier) {
        final long performanceSegments = onPerformance.getLong(row * Long.BYTES);
        return tier == SpaceClass.PERFORMANCE ? performanceSegments : segments(row) - performanceSegments;
    }

    public void addSegments(final int row, final int tier, final long delta) {
        buffer.putLong(offset(row) + SEGMENTS, segments(row) + delta);
        deriveSegments(row, tier, delta);
    }

    /**
     * Adds {@code delta} to the chunk's cached count of PERFORMANCE segments, without changing its total, as after
     * loading a snapshot. Does nothing for the CAPACITY tier.
     */
    public void deriveSegments(final int row, final int tier, final long delta) {
        if (tier == SpaceClass.PERFORMANCE) {
            onPerformance.putLong(row * Long.BYTES, onPerformance.getLong(row * Long.BYTES) + delta);
        }
    }

    /** Returns the number of space report entries (one per extent manager and space class) that refer to the chunk. */
    public int spaceRows(final int row) {
        return buffer.getInt(offset(row) + SPACE_ROWS);
    }

    public void addSpaceRows(final int row, final int delta) {
        buffer.putInt(offset(row) + SPACE_ROWS, spaceRows(row) + delta);
    }

    /** {@return the {@code Claim} that determines which process may send the chunk's keepalives; 0 for any} */
    public int claim(final int row) {
        return buffer.getShort(offset(row) + CLAIM) & 0xFFFF;
    }

    /**
     * Sets which process may send the chunk's keepalives: {@code claim} is a process's fingerprint,
     * {@code Claim.ANYBODY} or {@code Claim.NOBODY}.
     */
    public void claim(final int row, final int claim) {
        buffer.putShort(offset(row) + CLAIM, (short) claim);
    }

    private static long endpoint(final int node, final int port) {
        return (long) node << Short.SIZE | port;
    }
}
