package io.stowage.engine.state;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Storage daemons: identity, place, state and what the last keepalive said, two cache lines each. Space is in a table of
 * its own with the same row numbers.
 *
 * <pre>
 *    0 id                4 node row + 1     8 pool row + 1     12 port u16 | admin u8 | health u8
 *   16 isolation u8 | tiers u8 | claim u16 20 excused at, s of the clock without pauses
 *   24 incarnation      32 last keepalive, ms of the log's clock
 *   40 alive at, ms of the clock without pauses               48 newest acknowledged position
 *   56 capabilities     64 raw capacity
 *   72 read iops | write iops              80 read bytes/s     88 write bytes/s
 *   96 running recovers | migrates | sinks | elevates, u16 each
 *  104 segments        112 next on node + 1                   116 previous on node + 1
 *  120 space rows      124 commands given since the last keepalive
 * </pre>
 */
public final class ChunkTable extends RowTable {
    /** Isolated because its node is in maintenance. */
    public static final int MAINTENANCE_BIT = 1;

    /** Isolated because its network is poor. */
    public static final int SUBHEALTH_BIT = 2;

    /** Isolated because others hardly reach its node. */
    public static final int NETWORK_BIT = 4;

    /** In the byte of the tiers. */
    private static final int LOAD_MEASURED_BIT = 0x40;

    private static final int ID = 0;
    private static final int NODE = ID + Integer.BYTES;
    private static final int POOL = NODE + Integer.BYTES;
    private static final int PORT = POOL + Integer.BYTES;
    private static final int ADMIN_STATE = PORT + Short.BYTES;
    private static final int HEALTH = ADMIN_STATE + Byte.BYTES;
    private static final int ISOLATION = HEALTH + Byte.BYTES;
    private static final int TIERS = ISOLATION + Byte.BYTES;
    private static final int CLAIM = TIERS + Byte.BYTES;
    private static final int EXCUSED_AT = CLAIM + Short.BYTES;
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
    private static final int GIVEN = SPACE_ROWS + Integer.BYTES;
    private static final int STRIDE = 128;
    private static final long MS_PER_SECOND = 1_000;

    private final LongIndex byId;
    private final LongIndex byEndpoint;

    /** For each chunk its segments on the PERFORMANCE tier: derived from the reports. */
    private final TableBuffer onPerformance;

    /** For each chunk the slots that repositions hold there: derived from these. */
    private final TableBuffer slots;

    /**
     * Takes the memory.
     *
     * @param capacity chunks at most.
     */
    public ChunkTable(final TableMemory memory, final int capacity) {
        super(memory, "chunks", STRIDE, capacity);
        byId = new LongIndex(memory, capacity);
        byEndpoint = new LongIndex(memory, capacity);
        onPerformance = memory.allocate((long) capacity * Long.BYTES);
        slots = memory.allocate((long) capacity * Integer.BYTES);
    }

    /** Finds a chunk: its row, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /**
     * Finds a chunk by its natural key.
     *
     * @param node row of its node, which stands for the ip.
     * @return its row, or {@link #NONE}.
     */
    public int findByEndpoint(final int node, final int port) {
        return byEndpoint.find(endpoint(node, port));
    }

    public int create(final int id, final int node, final int port, final int pool) {
        final int row = take();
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
        give(row);
    }

    /**
     * A chunk is somewhere else.
     *
     * @param port of it; 0: nobody knows where its disk is.
     */
    public void place(final int row, final int node, final int port) {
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

    /** Rebuilds what is derived from the rows; {@link #deriveSegments} adds what the reports hold, {@link #addSlots} what repositions do. */
    public void rebuildIndex() {
        byId.clear();
        byEndpoint.clear();
        onPerformance.setMemory(0, onPerformance.capacity(), (byte) 0);
        slots.setMemory(0, slots.capacity(), (byte) 0);
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
                index(row);
            }
        }
    }

    /** Whether a row holds a chunk: false for a free row. */
    public boolean isUsed(final int row) {
        return buffer.getInt(offset(row) + NODE) != 0;
    }

    /** Id of a chunk. */
    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Node that a chunk runs on: row in the node table. */
    public int node(final int row) {
        return buffer.getInt(offset(row) + NODE) - 1;
    }

    /** Pool that a chunk belongs to: row in the pool table. */
    public int pool(final int row) {
        return buffer.getInt(offset(row) + POOL) - 1;
    }

    public void pool(final int row, final int pool) {
        buffer.putInt(offset(row) + POOL, pool + 1);
    }

    /** Port of a chunk: 1 to 65,535. */
    public int port(final int row) {
        return buffer.getShort(offset(row) + PORT) & 0xFFFF;
    }

    /** What the operator wants of a chunk: code of the schema's AdminState. */
    public int adminState(final int row) {
        return buffer.getByte(offset(row) + ADMIN_STATE);
    }

    public void adminState(final int row, final int state) {
        buffer.putByte(offset(row) + ADMIN_STATE, (byte) state);
    }

    /** What is known of a chunk: code of the schema's Health. */
    public int health(final int row) {
        return buffer.getByte(offset(row) + HEALTH);
    }

    public void health(final int row, final int health) {
        buffer.putByte(offset(row) + HEALTH, (byte) health);
    }

    /** Why a chunk gets nothing new: {@link #MAINTENANCE_BIT} and {@link #SUBHEALTH_BIT}; 0: not isolated. */
    public int isolation(final int row) {
        return buffer.getByte(offset(row) + ISOLATION);
    }

    public void isolation(final int row, final int bits) {
        buffer.putByte(offset(row) + ISOLATION, (byte) bits);
    }

    /** Whether a chunk offers a tier: true if its last keepalive listed it. */
    public boolean offers(final int row, final int tier) {
        return (buffer.getByte(offset(row) + TIERS) & 1 << tier) != 0;
    }

    /** A bit for each tier that a chunk offers. */
    public int tiers(final int row) {
        return buffer.getByte(offset(row) + TIERS) & ~LOAD_MEASURED_BIT;
    }

    public void tiers(final int row, final int bits) {
        buffer.putByte(offset(row) + TIERS, (byte) (bits | (isLoadMeasured(row) ? LOAD_MEASURED_BIT : 0)));
    }

    /** Whether its last keepalive said that it measures its I/O load. Always false below feature level 4. */
    public boolean isLoadMeasured(final int row) {
        return (buffer.getByte(offset(row) + TIERS) & LOAD_MEASURED_BIT) != 0;
    }

    public void loadMeasured(final int row, final boolean isMeasured) {
        buffer.putByte(offset(row) + TIERS, (byte) (tiers(row) | (isMeasured ? LOAD_MEASURED_BIT : 0)));
    }

    /** Known incarnation of a chunk: incarnation; 0: no keepalive yet. */
    public long incarnation(final int row) {
        return buffer.getLong(offset(row) + INCARNATION);
    }

    public void incarnation(final int row, final long incarnation) {
        buffer.putLong(offset(row) + INCARNATION, incarnation);
    }

    /**
     * When the chunk's silence was last put down to something else than its own death.
     *
     * @return ms of the clock without pauses, to a second; 0: never.
     */
    public long excusedAtMs(final int row) {
        return Integer.toUnsignedLong(buffer.getInt(offset(row) + EXCUSED_AT)) * MS_PER_SECOND;
    }

    public void excusedAtMs(final int row, final long value) {
        buffer.putInt(offset(row) + EXCUSED_AT, (int) (value / MS_PER_SECOND));
    }

    /** Time of the last keepalive: milliseconds of the log's clock; 0: none yet. */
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

    /** The silence of a chunk that was never heard from counts from here. */
    public void awaitedFrom(final int row, final long activeMs) {
        buffer.putLong(offset(row) + ALIVE_AT, activeMs);
    }

    /** As {@link #alive}, where the keepalive is no entry of the log. */
    public void heard(final int row, final long timestampMs, final long activeMs) {
        final int offset = offset(row);
        buffer.putLong(offset + LAST_KEEPALIVE, timestampMs);
        buffer.putLong(offset + ALIVE_AT, activeMs);
    }

    /** Moves the times of all keepalives along with the log's clock. */
    public void moveKeepAlives(final long byMs) {
        for (int row = 0; row < highWater(); row++) {
            if (lastKeepAliveMs(row) != 0) {
                buffer.putLong(offset(row) + LAST_KEEPALIVE, lastKeepAliveMs(row) + byMs);
            }
        }
    }

    /** Whether a chunk speaks, or may be about to: it has just registered. */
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
     * Position of the newest keepalive that was acknowledged: no fence can be newer.
     *
     * @return log position; 0: none.
     */
    public long ackedPosition(final int row) {
        return buffer.getLong(offset(row) + ACKED_POSITION);
    }

    /** What the software of a chunk can do: bits. */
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

    public boolean hadTraffic(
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

    /** Whether a chunk told the same of its commands before, and was given none since. */
    public boolean ran(final int row, final int recovers, final int migrates, final int sinks, final int elevates) {
        final int offset = offset(row) + RUNNING;
        return buffer.getShort(offset) == (short) recovers
                && buffer.getShort(offset + 2) == (short) migrates
                && buffer.getShort(offset + 4) == (short) sinks
                && buffer.getShort(offset + 6) == (short) elevates
                && buffer.getInt(offset(row) + GIVEN) == 0;
    }

    public void running(final int row, final int recovers, final int migrates, final int sinks, final int elevates) {
        final int offset = offset(row) + RUNNING;
        buffer.putShort(offset, (short) recovers);
        buffer.putShort(offset + 2, (short) migrates);
        buffer.putShort(offset + 4, (short) sinks);
        buffer.putShort(offset + 6, (short) elevates);
        buffer.putInt(offset(row) + GIVEN, 0);
    }

    /**
     * Commands that a chunk runs as far as is known: what its last keepalive said, of every kind, and the repositions that it was
     * given since.
     */
    public int runningCommands(final int row) {
        final int offset = offset(row) + RUNNING;
        return (buffer.getShort(offset) & 0xFFFF)
                + (buffer.getShort(offset + 2) & 0xFFFF)
                + (buffer.getShort(offset + 4) & 0xFFFF)
                + (buffer.getShort(offset + 6) & 0xFFFF)
                + buffer.getInt(offset(row) + GIVEN);
    }

    /** By its last keepalive. */
    public int runningSinks(final int row) {
        return buffer.getShort(offset(row) + RUNNING + 2 * Short.BYTES) & 0xFFFF;
    }

    /** A chunk was made the source or the destination of a reposition. */
    public void commandGiven(final int row) {
        final int offset = offset(row) + GIVEN;
        buffer.putInt(offset, buffer.getInt(offset) + 1);
    }

    /** A reposition that was given since the last keepalive, if any was, never began. */
    public void commandTakenBack(final int row) {
        final int offset = offset(row) + GIVEN;
        buffer.putInt(offset, Math.max(0, buffer.getInt(offset) - 1));
    }

    /** Slots that repositions hold there, as source or destination. */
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

    /** Segments that extent managers reported there, reposition destinations included. */
    public long segments(final int row) {
        return buffer.getLong(offset(row) + SEGMENTS);
    }

    /** The same for one tier. */
    public long segments(final int row, final int tier) {
        final long there = onPerformance.getLong(row * Long.BYTES);
        return tier == SpaceClass.PERFORMANCE ? there : segments(row) - there;
    }

    /** Changes the number of segments. */
    public void addSegments(final int row, final int tier, final long delta) {
        buffer.putLong(offset(row) + SEGMENTS, segments(row) + delta);
        deriveSegments(row, tier, delta);
    }

    /** Counts segments of rows that were loaded, and are part of {@link #segments(int)} already. */
    public void deriveSegments(final int row, final int tier, final long delta) {
        if (tier == SpaceClass.PERFORMANCE) {
            onPerformance.putLong(row * Long.BYTES, onPerformance.getLong(row * Long.BYTES) + delta);
        }
    }

    /** Rows of reports that name the chunk. */
    public int spaceRows(final int row) {
        return buffer.getInt(offset(row) + SPACE_ROWS);
    }

    /** Changes the number of space rows. */
    public void addSpaceRows(final int row, final int delta) {
        buffer.putInt(offset(row) + SPACE_ROWS, spaceRows(row) + delta);
    }

    /** {@return which process may keep a chunk alive; 0: any} */
    public int claim(final int row) {
        return buffer.getShort(offset(row) + CLAIM) & 0xFFFF;
    }

    /** Notes which process may keep a chunk alive. */
    public void claim(final int row, final int claim) {
        buffer.putShort(offset(row) + CLAIM, (short) claim);
    }

    private static long endpoint(final int node, final int port) {
        return (long) node << Short.SIZE | port;
    }
}
