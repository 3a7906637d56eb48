package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the storage machines, which are unique by data IP address. Location and maintenance belong to the node, so
 * they apply to all of its chunks. Row layout, by byte offset:
 *
 * <pre>
 *   0 ID               4 zone row + 1            8 rack row + 1          12 brick row + 1, or 0
 *  16 IP address, high half                     24 IP address, low half
 *  32 chunk count     36 unresponsive chunks    40 1 if in maintenance   44 who located it
 *  48 end of maintenance, ms                    56 first chunk row + 1   60 hash of the former name, or 0
 *  64 name, 64 bytes
 * </pre>
 *
 * A row has the node's <i>stated</i> location. Decisions use another if part of it is unknown ({@link AssumedLocations}).
 */
public final class NodeTable extends RowTable {
    private static final int ID = 0;
    private static final int ZONE = ID + Integer.BYTES;
    private static final int RACK = ZONE + Integer.BYTES;
    private static final int BRICK = RACK + Integer.BYTES;
    private static final int IP_HIGH = BRICK + Integer.BYTES;
    private static final int IP_LOW = IP_HIGH + Long.BYTES;
    private static final int CHUNKS = IP_LOW + Long.BYTES;
    private static final int UNRESPONSIVE = CHUNKS + Integer.BYTES;
    private static final int MAINTENANCE = UNRESPONSIVE + Integer.BYTES;
    private static final int PLACED = MAINTENANCE + Integer.BYTES;
    private static final int MAINTENANCE_UNTIL = PLACED + Integer.BYTES;
    private static final int FIRST_CHUNK = MAINTENANCE_UNTIL + Long.BYTES;
    private static final int FORMER_NAME = FIRST_CHUNK + Integer.BYTES;
    private static final int NAME = FORMER_NAME + Integer.BYTES;
    private static final int STRIDE = NAME + Names.LENGTH;

    private static final LocatedBy[] LOCATED_BY = LocatedBy.values();

    /** An assumption has the rows of a zone, a rack and a brick, at their levels, and then its state. */
    private static final int ASSUMPTION_STATE = DomainTable.BRICK + 1;

    private static final int ASSUMPTION_STRIDE = ASSUMPTION_STATE + 1;
    private static final int CERTAIN = 1;
    private static final int IN_DOUBT = 2;
    private static final int[] NO_ASSUMPTIONS = {};

    private int[] assumptions = NO_ASSUMPTIONS;
    private final LongIndex byId;
    private final LongIndex byIp;

    /** Allocates the table for up to {@code capacity} nodes. */
    public NodeTable(final TableMemory memory, final int capacity) {
        super(memory, "nodes", STRIDE, capacity);
        byId = new LongIndex(memory, capacity);
        byIp = new LongIndex(memory, capacity);
    }

    /** Returns the row of the node with this ID, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /** Returns the row of the node with this data IP address, or {@link #NONE}. */
    public int findByIp(final long high, final long low) {
        final long hash = ipHash(high, low);
        int slot = byIp.firstSlot(hash);
        while (slot != NONE) {
            final int row = byIp.row(slot);
            if (ipHigh(row) == high && ipLow(row) == low) {
                return row;
            }
            slot = byIp.nextSlot(hash, slot);
        }
        return NONE;
    }

    public int create(final int id, final long ipHigh, final long ipLow) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + ID, id);
        buffer.putLong(offset + IP_HIGH, ipHigh);
        buffer.putLong(offset + IP_LOW, ipLow);
        byId.add(id, row);
        byIp.add(ipHash(ipHigh, ipLow), row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        byIp.remove(ipHash(ipHigh(row), ipLow(row)), row);
        freeRow(row);
    }

    /** Changes a node's data IP address. */
    public void ip(final int row, final long high, final long low) {
        byIp.remove(ipHash(ipHigh(row), ipLow(row)), row);
        buffer.putLong(offset(row) + IP_HIGH, high);
        buffer.putLong(offset(row) + IP_LOW, low);
        byIp.add(ipHash(high, low), row);
    }

    public void rebuildIndex() {
        byId.clear();
        byIp.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
                byIp.add(ipHash(ipHigh(row), ipLow(row)), row);
            }
        }
    }

    public void place(final int row, final int zone, final int rack, final int brick) {
        final int offset = offset(row);
        buffer.putInt(offset + ZONE, zone + 1);
        buffer.putInt(offset + RACK, rack + 1);
        buffer.putInt(offset + BRICK, brick + 1);
    }

    public void name(final int row, final DirectBuffer name, final int nameOffset) {
        buffer.putBytes(offset(row) + NAME, name, nameOffset, Names.LENGTH);
    }

    public boolean hasName(final int row, final DirectBuffer name, final int nameOffset) {
        return Names.equal(bytes, offset(row) + NAME, name, nameOffset);
    }

    /**
     * Returns whether the name is the node's current one, or the former one that its daemons still send after a rename.
     */
    public boolean hasCurrentOrFormerName(final int row, final DirectBuffer name, final int nameOffset) {
        return hasName(row, name, nameOffset) || buffer.getInt(offset(row) + FORMER_NAME) == nameHash(name, nameOffset);
    }

    public boolean hasFormerName(final int row) {
        return buffer.getInt(offset(row) + FORMER_NAME) != 0;
    }

    public void formerName(final int row, final DirectBuffer name, final int nameOffset) {
        buffer.putInt(offset(row) + FORMER_NAME, nameHash(name, nameOffset));
    }

    /**
     * Saves a hash of the node's current name before a rename, unless a former name is already saved. The node's
     * daemons keep sending that first name.
     */
    public void keepNameAsFormer(final int row) {
        if (!hasFormerName(row)) {
            formerName(row, bytes, offset(row) + NAME);
        }
    }

    public void clearFormerName(final int row) {
        buffer.putInt(offset(row) + FORMER_NAME, 0);
    }

    /** Returns a name's hash. It is never 0, which means "no former name". */
    private static int nameHash(final DirectBuffer name, final int nameOffset) {
        final int hash = Long.hashCode(Names.hash(0, name, nameOffset));
        return hash == 0 ? 1 : hash;
    }

    /** Returns whether the row holds a node. */
    public boolean isUsed(final int row) {
        return buffer.getInt(offset(row) + ZONE) != 0;
    }

    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Returns the domain table row of the zone in which the node counts. */
    public int zone(final int row) {
        return assumptionState(row) == 0 ? statedZone(row) : assumptions[row * ASSUMPTION_STRIDE + DomainTable.ZONE];
    }

    /** Returns the domain table row of the rack in which the node counts. */
    public int rack(final int row) {
        return assumptionState(row) == 0 ? statedRack(row) : assumptions[row * ASSUMPTION_STRIDE + DomainTable.RACK];
    }

    /** Returns the domain table row of the brick in which the node counts, or {@link #NONE}. */
    public int brick(final int row) {
        return assumptionState(row) == 0 ? statedBrick(row) : assumptions[row * ASSUMPTION_STRIDE + DomainTable.BRICK];
    }

    /** Returns whether the node could be in another zone or rack of its pool than the one in which it counts. */
    public boolean isUnlocated(final int row) {
        return assumptionState(row) == IN_DOUBT;
    }

    /** Returns whether any node may count elsewhere than in its stated location. */
    public boolean hasAssumptions() {
        return assumptions.length > 0;
    }

    private int assumptionState(final int row) {
        return row * ASSUMPTION_STRIDE < assumptions.length
                ? assumptions[row * ASSUMPTION_STRIDE + ASSUMPTION_STATE]
                : 0;
    }

    void clearAssumptions() {
        assumptions = NO_ASSUMPTIONS;
    }

    void assume(final int row, final int zone, final int rack, final int brick, final boolean isInDoubt) {
        if (!hasAssumptions()) {
            assumptions = new int[highWater() * ASSUMPTION_STRIDE];
        }
        assumptions[row * ASSUMPTION_STRIDE + DomainTable.ZONE] = zone;
        assumptions[row * ASSUMPTION_STRIDE + DomainTable.RACK] = rack;
        assumptions[row * ASSUMPTION_STRIDE + DomainTable.BRICK] = brick;
        assumptions[row * ASSUMPTION_STRIDE + ASSUMPTION_STATE] = isInDoubt ? IN_DOUBT : CERTAIN;
    }

    /** Returns the domain table row of the zone that was given for the node, which may be the unknown one. */
    public int statedZone(final int row) {
        return buffer.getInt(offset(row) + ZONE) - 1;
    }

    /** Returns the domain table row of the rack that was given for the node, which may be an unknown one. */
    public int statedRack(final int row) {
        return buffer.getInt(offset(row) + RACK) - 1;
    }

    /** Returns the domain table row of the brick that was given for the node, or {@link #NONE}. */
    public int statedBrick(final int row) {
        return buffer.getInt(offset(row) + BRICK) - 1;
    }

    /** Returns the high 64 bits of the data IP address. */
    public long ipHigh(final int row) {
        return buffer.getLong(offset(row) + IP_HIGH);
    }

    /** Returns the low 64 bits of the data IP address. */
    public long ipLow(final int row) {
        return buffer.getLong(offset(row) + IP_LOW);
    }

    /** Returns the number of chunks on the node. */
    public int chunks(final int row) {
        return buffer.getInt(offset(row) + CHUNKS);
    }

    public void addChunks(final int row, final int delta) {
        buffer.putInt(offset(row) + CHUNKS, chunks(row) + delta);
    }

    /** Returns the chunk table row that heads the linked list of the node's chunks, or {@link #NONE}. */
    public int firstChunk(final int row) {
        return buffer.getInt(offset(row) + FIRST_CHUNK) - 1;
    }

    public void firstChunk(final int row, final int chunk) {
        buffer.putInt(offset(row) + FIRST_CHUNK, chunk + 1);
    }

    /** Returns the number of DISCONNECTED and LOST chunks on the node. */
    public int unresponsiveChunks(final int row) {
        return buffer.getInt(offset(row) + UNRESPONSIVE);
    }

    public void addUnresponsiveChunks(final int row, final int delta) {
        buffer.putInt(offset(row) + UNRESPONSIVE, unresponsiveChunks(row) + delta);
    }

    /** Returns whether the node is in maintenance, which isolates its chunks. */
    public boolean inMaintenance(final int row) {
        return buffer.getInt(offset(row) + MAINTENANCE) != 0;
    }

    /** Returns the log time at which the maintenance ends, or 0 if there is no deadline. */
    public long maintenanceUntilMs(final int row) {
        return buffer.getLong(offset(row) + MAINTENANCE_UNTIL);
    }

    /**
     * Sets the node's maintenance flag and deadline. The caller must update the isolation of its chunks.
     *
     * @param untilMs the deadline in log time, or 0 for none.
     */
    public void maintenance(final int row, final boolean on, final long untilMs) {
        buffer.putInt(offset(row) + MAINTENANCE, on ? 1 : 0);
        buffer.putLong(offset(row) + MAINTENANCE_UNTIL, on ? untilMs : 0);
    }

    public LocatedBy locatedBy(final int row) {
        return LOCATED_BY[buffer.getInt(offset(row) + PLACED)];
    }

    public void locatedBy(final int row, final LocatedBy who) {
        buffer.putInt(offset(row) + PLACED, who.ordinal());
    }

    public void copyName(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, bytes, offset(row) + NAME, Names.LENGTH);
    }

    private static long ipHash(final long high, final long low) {
        return (high * 0x9E3779B97F4A7C15L) ^ low;
    }
}
