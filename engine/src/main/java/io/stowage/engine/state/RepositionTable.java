package io.stowage.engine.state;

import io.stowage.engine.Limits;
import io.stowage.engine.RepositionVisitor;
import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.TableMemory;
import java.util.Arrays;

/**
 * Repositions that run, and the slots that they hold: one at the destination and one at each source that is read. Those of an extent manager are linked,
 * the newest first, which is that with the highest number.
 *
 * <pre>
 *   0 number               8 space version of the request
 *  16 em row              20 destination, chunk row
 *  24 next + 1            28 previous + 1
 *  32 sources             36 + n * 4 source, chunk row
 * </pre>
 */
public final class RepositionTable extends LinkedRowTable {
    private static final int NUMBER = 0;
    private static final int VERSION = NUMBER + Long.BYTES;
    private static final int EM = VERSION + Long.BYTES;
    private static final int DESTINATION = EM + Integer.BYTES;
    private static final int LINKS = DESTINATION + Integer.BYTES;
    private static final int SOURCE_COUNT = LINKS + LINKS_LENGTH;
    private static final int SOURCES = SOURCE_COUNT + Integer.BYTES;
    private static final int STRIDE = SOURCES + (Limits.MAX_SEGMENTS_PER_EXTENT + 1) * Integer.BYTES;

    /** The table came with the second level of the rules. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    private final LongIndex byNumber;

    /** For each extent manager how many it runs: derived from the rows. */
    private final int[] counts;

    /**
     * Takes the memory.
     *
     * @param capacity repositions at most.
     * @param ems      extent managers at most.
     */
    public RepositionTable(final TableMemory memory, final int capacity, final int ems) {
        super(memory, "repositions", ROW_LENGTHS, capacity, LINKS);
        byNumber = new LongIndex(memory, capacity);
        counts = new int[ems];
    }

    /** Repositions that an extent manager runs. */
    public int countOf(final int em) {
        return counts[em];
    }

    public int find(final long number) {
        return byNumber.find(number);
    }

    /** Takes no slots yet: {@link #add} does. */
    public int create(
            final ExtentManagerTable ems, final int em, final long number, final long version, final int destination) {
        final int row = take();
        final int offset = offset(row);
        buffer.putLong(offset + NUMBER, number);
        buffer.putLong(offset + VERSION, version);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + DESTINATION, destination);
        link(row, ems.firstReposition(em));
        ems.firstReposition(em, row);
        byNumber.add(number, row);
        counts[em]++;
        return row;
    }

    /** Adds a source that is read. */
    public void add(final int row, final int source) {
        final int offset = offset(row);
        final int count = sourceCount(row);
        buffer.putInt(offset + SOURCES + count * Integer.BYTES, source);
        buffer.putInt(offset + SOURCE_COUNT, count + 1);
    }

    public void remove(final ExtentManagerTable ems, final int row) {
        if (unlink(row)) {
            ems.firstReposition(em(row), next(row));
        }
        byNumber.remove(number(row), row);
        counts[em(row)]--;
        give(row);
    }

    /** Fills the gaps between the rows. */
    public void pack(final ExtentManagerTable ems) {
        pack(row -> {
            if (relink(row)) {
                ems.firstReposition(em(row), row);
            }
        });
    }

    /** Rebuilds what is derived from the rows. */
    public void rebuildIndex(final ExtentManagerTable ems, final ChunkTable chunks) {
        byNumber.clear();
        Arrays.fill(counts, 0);
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstReposition(em) : NONE; row != NONE; row = next(row)) {
                byNumber.add(number(row), row);
                countSlots(chunks, row, 1);
                counts[em]++;
            }
        }
    }

    /** Tells all of them. */
    public void visit(final ExtentManagerTable ems, final ChunkTable chunks, final RepositionVisitor visitor) {
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstReposition(em) : NONE; row != NONE; row = next(row)) {
                final int[] sources = new int[sourceCount(row)];
                for (int i = 0; i < sources.length; i++) {
                    sources[i] = chunks.id(source(row, i));
                }
                visitor.onReposition(ems.id(em), number(row), chunks.id(destination(row)), sources);
            }
        }
    }

    /** Counts the slots of a reposition at its chunks, or no longer. */
    public void countSlots(final ChunkTable chunks, final int row, final int delta) {
        chunks.addSlots(destination(row), delta);
        for (int i = 0; i < sourceCount(row); i++) {
            chunks.addSlots(source(row, i), delta);
        }
    }

    public long number(final int row) {
        return buffer.getLong(offset(row) + NUMBER);
    }

    /** Space version of the request that was granted. */
    public long version(final int row) {
        return buffer.getLong(offset(row) + VERSION);
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    public int destination(final int row) {
        return buffer.getInt(offset(row) + DESTINATION);
    }

    public int sourceCount(final int row) {
        return buffer.getInt(offset(row) + SOURCE_COUNT);
    }

    public int source(final int row, final int i) {
        return buffer.getInt(offset(row) + SOURCES + i * Integer.BYTES);
    }
}
