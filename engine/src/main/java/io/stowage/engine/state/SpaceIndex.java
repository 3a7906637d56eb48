package io.stowage.engine.state;

import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;
import org.agrona.BitUtil;

/**
 * From an extent manager, one of its open space versions, a chunk and a space class to the row that counts them: open addressing with
 * linear probing and backward-shift deletion (Knuth, TAOCP vol. 3, 6.4, algorithm R), at most half full.
 *
 * <pre>
 *  an entry: 8 bytes; all zeros: empty
 *   63    58 57     48 47  45 44      28 27   25 24            0
 *  +--------+---------+------+----------+-------+--------------+
 *  | zeros  | em row  | slot | chunk row| class |  row + 1     |
 *  +--------+---------+------+----------+-------+--------------+
 * </pre>
 *
 * <p>Eight chunks that are neighbours have their homes in one cache line, so that who asks for many chunks touches few lines. A look-up
 * compares key and row in one go, and has one branch, which is foreseen as long as nothing had to give way.
 *
 * <p>It is never walked, so that its layout cannot influence any decision, and is rebuilt after a snapshot is loaded.
 */
public final class SpaceIndex {
    private static final int ROW_BITS = 25;
    private static final int CHUNK_SHIFT = ROW_BITS + 3;
    private static final int SLOT_SHIFT = CHUNK_SHIFT + 17;
    private static final int EM_SHIFT = SLOT_SHIFT + 3;
    private static final int ROW_MASK = (1 << ROW_BITS) - 1;

    /** Entries of a cache line. */
    private static final int LINE = TableMemory.CACHE_LINE_LENGTH / Long.BYTES;

    private static final long NEIGHBOURS = (LINE - 1L) << CHUNK_SHIFT;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final TableBuffer buffer;
    private final int mask;
    private final int homeShift;
    private final int capacity;
    private int size;

    /**
     * Takes the memory.
     *
     * @param capacity rows at most.
     */
    public SpaceIndex(final TableMemory memory, final int capacity) {
        final int entries = BitUtil.findNextPositivePowerOfTwo(Math.max(2 * LINE, capacity * 2));
        this.buffer = memory.allocate((long) entries * Long.BYTES);
        this.mask = entries - 1;
        this.homeShift = Long.numberOfLeadingZeros(mask);
        this.capacity = capacity;
    }

    /** What a row is found by; the slot of the version is 0 where the row belongs to none. */
    public static long key(final int em, final int slot, final int chunk, final int spaceClass) {
        return (long) em << EM_SHIFT
                | (long) slot << SLOT_SHIFT
                | (long) chunk << CHUNK_SHIFT
                | (long) spaceClass << ROW_BITS;
    }

    /** The row of a key, or {@link RowTable#NONE}. */
    public int find(final long key) {
        int at = home(key);
        while (true) {
            final long entry = entry(at);
            // Below zero where the keys are the same, or where there is no entry: then the row is none.
            if (((((entry ^ key) >>> ROW_BITS) - 1) | (entry - 1)) < 0) {
                return rowOf(entry);
            }
            at = (at + 1) & mask;
        }
    }

    /** Adds a key that is not there. */
    public void add(final long key, final int row) {
        Invariant.check(size < capacity, "an index holds no more keys than its table has rows");
        int at = home(key);
        while (entry(at) != 0) {
            at = (at + 1) & mask;
        }
        put(at, key | (row + 1));
        size++;
    }

    /** Removes a key that is there. */
    public void remove(final long key) {
        int at = home(key);
        while (entry(at) != 0 && (entry(at) ^ key) >>> ROW_BITS != 0) {
            at = (at + 1) & mask;
        }
        Invariant.check(entry(at) != 0, "a row that is removed is in its index");
        closeGap(at);
        size--;
    }

    /** Forgets all keys. */
    public void clear() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        size = 0;
    }

    /** Moves back every later entry of the run whose home does not lie behind the gap. */
    private void closeGap(final int removed) {
        int gap = removed;
        int at = (gap + 1) & mask;
        for (long entry = entry(at); entry != 0; entry = entry(at)) {
            final int distanceFromHome = (at - home(entry & -1L << ROW_BITS)) & mask;
            if (distanceFromHome >= ((at - gap) & mask)) {
                put(gap, entry);
                gap = at;
            }
            at = (at + 1) & mask;
        }
        put(gap, 0);
    }

    private static int rowOf(final long entry) {
        return ((int) entry & ROW_MASK) - 1;
    }

    private long entry(final int at) {
        return buffer.getLong(at * Long.BYTES);
    }

    private void put(final int at, final long entry) {
        buffer.putLong(at * Long.BYTES, entry);
    }

    /** The line follows from the high bits of a product, which all bits of the key have a say in; the place in it from the chunk. */
    private int home(final long key) {
        final int line = (int) (((key & ~NEIGHBOURS) * GOLDEN_RATIO) >>> homeShift);
        return (line & -LINE) | ((int) (key >>> CHUNK_SHIFT) & (LINE - 1));
    }
}
