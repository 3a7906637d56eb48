package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores zones, racks and bricks. A domain is created with its first node and deleted with its last. Row layout, by
 * byte offset:
 *
 * <pre>
 *   0 ID            4 level      8 parent row + 1, or 0 for a zone
 *  12 node count   16 unused    24 name, 64 bytes
 * </pre>
 */
public final class DomainTable extends RowTable {
    /** Level of a zone. */
    public static final int ZONE = 0;

    /** Level of a rack. */
    public static final int RACK = 1;

    /** Level of a brick. */
    public static final int BRICK = 2;

    private static final int ID = 0;
    private static final int LEVEL = ID + Integer.BYTES;
    private static final int PARENT = LEVEL + Integer.BYTES;
    private static final int NODES = PARENT + Integer.BYTES;
    private static final int NAME = 24;
    private static final int STRIDE = NAME + Names.LENGTH;

    private final LongIndex byName;
    private final LongIndex byId;
    private final int[] countByLevel = new int[BRICK + 1];
    private final int[] unknownByLevel = new int[BRICK + 1];

    /** Allocates the table for up to {@code capacity} domains. */
    public DomainTable(final TableMemory memory, final int capacity) {
        super(memory, "domains", STRIDE, capacity);
        byName = new LongIndex(memory, capacity);
        byId = new LongIndex(memory, capacity);
    }

    public int find(final int level, final int parent, final DirectBuffer name, final int nameOffset) {
        final long hash = hash(level, parent, name, nameOffset);
        int slot = byName.firstSlot(hash);
        while (slot != NONE) {
            final int row = byName.row(slot);
            if (level(row) == level
                    && parent(row) == parent
                    && Names.equal(bytes, offset(row) + NAME, name, nameOffset)) {
                return row;
            }
            slot = byName.nextSlot(hash, slot);
        }
        return NONE;
    }

    /**
     * Returns the row of a failure domain with this level and parent row whose name matches, ignoring spaces and letter
     * case, or {@link #NONE}. One that differs at most in surrounding spaces is preferred.
     */
    public int findSimilar(final int level, final int parent, final DirectBuffer name, final int nameOffset) {
        int similar = NONE;
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)
                    && level(row) == level
                    && parent(row) == parent
                    && Names.areSimilar(bytes, offset(row) + NAME, name, nameOffset)) {
                if (hasTrimmedName(row, name, nameOffset)) {
                    return row;
                }
                similar = row;
            }
        }
        return similar;
    }

    /**
     * Returns whether the domain has this name, ignoring surrounding spaces, which names stored at feature level 1 may
     * have.
     */
    public boolean hasTrimmedName(final int row, final DirectBuffer name, final int nameOffset) {
        return Names.equalTrimmed(bytes, offset(row) + NAME, name, nameOffset);
    }

    /** Returns the row of the domain with this ID, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /** Returns the row of the domain with this ID and level, or {@link #NONE}. */
    public int findById(final int level, final int id) {
        final int row = byId.find(id);
        return row == NONE || level(row) != level ? NONE : row;
    }

    public int create(final int id, final int level, final int parent, final DirectBuffer name, final int nameOffset) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + ID, id);
        buffer.putInt(offset + LEVEL, level);
        buffer.putInt(offset + PARENT, parent + 1);
        buffer.putBytes(offset + NAME, name, nameOffset, Names.LENGTH);
        byName.add(hash(level, parent, name, nameOffset), row);
        byId.add(id, row);
        count(row, 1);
        return row;
    }

    public void addNodes(final int row, final int delta) {
        int domain = row;
        while (domain != NONE) {
            final int parent = parent(domain);
            final int nodes = nodes(domain) + delta;
            buffer.putInt(offset(domain) + NODES, nodes);
            if (nodes == 0) {
                byName.remove(hash(level(domain), parent, bytes, offset(domain) + NAME), domain);
                byId.remove(id(domain), domain);
                count(domain, -1);
                freeRow(domain);
            }
            domain = parent;
        }
    }

    /** Rebuilds the indexes and counts from the rows. */
    public void rebuildIndex() {
        byName.clear();
        byId.clear();
        java.util.Arrays.fill(countByLevel, 0);
        java.util.Arrays.fill(unknownByLevel, 0);
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byName.add(hash(level(row), parent(row), bytes, offset(row) + NAME), row);
                byId.add(id(row), row);
                count(row, 1);
            }
        }
    }

    /** Returns whether the row holds a domain. */
    public boolean isUsed(final int row) {
        return nodes(row) != 0;
    }

    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Returns {@link #ZONE}, {@link #RACK} or {@link #BRICK}. */
    public int level(final int row) {
        return buffer.getInt(offset(row) + LEVEL);
    }

    /** Returns the row of the enclosing domain, or {@link #NONE} for a zone. */
    public int parent(final int row) {
        return buffer.getInt(offset(row) + PARENT) - 1;
    }

    /** Returns the number of nodes in the domain. */
    public int nodes(final int row) {
        return buffer.getInt(offset(row) + NODES);
    }

    /** Returns the number of zones, racks or bricks, as selected by {@code level}. */
    public int countOf(final int level) {
        return countByLevel[level];
    }

    /** Returns how many zones or racks stand for an unknown one. */
    public int unknownOf(final int level) {
        return unknownByLevel[level];
    }

    private void count(final int row, final int delta) {
        countByLevel[level(row)] += delta;
        unknownByLevel[level(row)] += isUnknown(row) ? delta : 0;
    }

    /** Returns whether the domain holds the nodes whose zone or rack is not known. */
    public boolean isUnknown(final int row) {
        return level(row) != BRICK && hasName(row, DefaultNames.UNKNOWN);
    }

    public boolean hasName(final int row, final DefaultNames name) {
        return name.isAt(bytes, offset(row) + NAME);
    }

    /** Returns whether the domain's name is of the same series as the default rack of old agents, such as rack-2. */
    public boolean isNamedLikeOldRack(final int row) {
        return DefaultNames.OLD_RACK.hasStemAt(bytes, offset(row) + NAME);
    }

    public void copyName(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, bytes, offset(row) + NAME, Names.LENGTH);
    }

    public boolean hasName(final int row, final DirectBuffer name, final int nameOffset) {
        return Names.equal(bytes, offset(row) + NAME, name, nameOffset);
    }

    private static long hash(final int level, final int parent, final DirectBuffer name, final int nameOffset) {
        return Names.hash(((long) parent << 2) | level, name, nameOffset);
    }
}
