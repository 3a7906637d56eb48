package io.stowage.engine.state;

import io.stowage.engine.QuotaVisitor;
import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.TableMemory;

/**
 * What extent managers may run without a reservation: a row for each of them, chunk and kind of command, as long as any of its figures is not zero. Rows are linked by
 * extent manager, and by what they share: the slots of a chunk, or of the whole cluster, for a kind.
 *
 * <pre>
 *   0 em row               4 kind u16 | zeros      8 chunk row + 1; 0: the whole cluster
 *  12 next + 1            16 previous + 1, of the extent manager
 *  20 next + 1            24 previous + 1, of those that share the slots     28 zeros
 *  32 number of the last change of the allowance
 *  40 bound u16 | allowance u16 | runs u16 | waits u16
 *  48 since when it waits with nothing, or has its allowance, ms
 * </pre>
 */
public final class QuotaTable extends LinkedRowTable {
    private static final int EM = 0;
    private static final int KIND = EM + Integer.BYTES;
    private static final int CHUNK = KIND + Integer.BYTES;
    private static final int LINKS = CHUNK + Integer.BYTES;
    private static final int SHARING = LINKS + LINKS_LENGTH;
    private static final int CHANGE = 32;
    private static final int BOUND = CHANGE + Long.BYTES;
    private static final int ALLOWANCE = BOUND + Short.BYTES;
    private static final int RUNS = ALLOWANCE + Short.BYTES;
    private static final int WAITS = RUNS + Short.BYTES;
    private static final int SINCE = WAITS + Short.BYTES;
    private static final int STRIDE = SINCE + Long.BYTES;

    /** The table came with the second level of the rules. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    private static final int KIND_BITS = 2;
    private static final int CHUNK_BITS = 20;

    private final Links sharing;
    private final LongIndex byKey;

    /** First row of those that share slots. */
    private final LongIndex heads;

    /**
     * Takes the memory.
     *
     * @param capacity rows at most.
     */
    public QuotaTable(final TableMemory memory, final int capacity) {
        super(memory, "quotas", ROW_LENGTHS, capacity, LINKS);
        sharing = new Links(SHARING);
        byKey = new LongIndex(memory, capacity);
        heads = new LongIndex(memory, capacity);
    }

    /** Which slots: of a chunk, or {@link #NONE} for the whole cluster, for a kind of command. */
    private static long slots(final int chunk, final int kind) {
        return (long) (chunk + 1) << KIND_BITS | kind;
    }

    private static long key(final int em, final int chunk, final int kind) {
        return (long) em << (CHUNK_BITS + KIND_BITS) | slots(chunk, kind);
    }

    public int find(final int em, final int chunk, final int kind) {
        return byKey.find(key(em, chunk, kind));
    }

    /** First of those that share slots, or {@link #NONE}; {@link #nextSharing} leads on. */
    public int firstSharing(final int chunk, final int kind) {
        return heads.find(slots(chunk, kind));
    }

    public int nextSharing(final int row) {
        return sharing.next(row);
    }

    public int create(final ExtentManagerTable ems, final int em, final int chunk, final int kind) {
        final int row = take();
        final int offset = offset(row);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + KIND, kind);
        buffer.putInt(offset + CHUNK, chunk + 1);
        link(row, ems.firstQuota(em));
        ems.firstQuota(em, row);
        final int head = firstSharing(chunk, kind);
        sharing.link(row, head);
        if (head != NONE) {
            heads.remove(slots(chunk, kind), head);
        }
        heads.add(slots(chunk, kind), row);
        byKey.add(key(em, chunk, kind), row);
        return row;
    }

    public void remove(final ExtentManagerTable ems, final int row) {
        if (unlink(row)) {
            ems.firstQuota(em(row), next(row));
        }
        final int next = sharing.next(row);
        if (sharing.unlink(row)) {
            heads.remove(slots(chunk(row), kind(row)), row);
            if (next != NONE) {
                heads.add(slots(chunk(row), kind(row)), next);
            }
        }
        byKey.remove(key(em(row), chunk(row), kind(row)), row);
        give(row);
    }

    /** Fills the gaps between the rows. */
    public void pack(final ExtentManagerTable ems) {
        pack(row -> {
            if (relink(row)) {
                ems.firstQuota(em(row), row);
            }
            sharing.relink(row);
        });
    }

    /** Rebuilds what is derived from the rows. */
    public void rebuildIndex(final ExtentManagerTable ems) {
        byKey.clear();
        heads.clear();
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstQuota(em) : NONE; row != NONE; row = next(row)) {
                byKey.add(key(em, chunk(row), kind(row)), row);
                if (sharing.previous(row) == NONE) {
                    heads.add(slots(chunk(row), kind(row)), row);
                }
            }
        }
    }

    /** Tells all of them. */
    public void visit(final ExtentManagerTable ems, final ChunkTable chunks, final QuotaVisitor visitor) {
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstQuota(em) : NONE; row != NONE; row = next(row)) {
                final int chunk = chunk(row) == NONE ? 0 : chunks.id(chunk(row));
                visitor.onQuota(ems.id(em), kind(row), chunk, bound(row), allowance(row));
            }
        }
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    public int kind(final int row) {
        return buffer.getInt(offset(row) + KIND);
    }

    /** Row of the chunk, or {@link #NONE} for the whole cluster. */
    public int chunk(final int row) {
        return buffer.getInt(offset(row) + CHUNK) - 1;
    }

    /** Number of the last change of the allowance. */
    public long change(final int row) {
        return buffer.getLong(offset(row) + CHANGE);
    }

    /** The most commands that the extent manager may be running, whatever of the messages between it and us has arrived. */
    public int bound(final int row) {
        return figure(row, BOUND);
    }

    public void bound(final int row, final int commands) {
        figure(row, BOUND, commands);
    }

    /** Commands that it is to run, once it has heard so. */
    public int allowance(final int row) {
        return figure(row, ALLOWANCE);
    }

    public void allowance(final int row, final int commands, final long change) {
        figure(row, ALLOWANCE, commands);
        buffer.putLong(offset(row) + CHANGE, change);
    }

    /** Takes back what it gave up by itself: no news to it. */
    public void givenUp(final int row, final int commands) {
        figure(row, ALLOWANCE, commands);
    }

    /** Commands that it ran when it reported last. */
    public int runs(final int row) {
        return figure(row, RUNS);
    }

    /** Commands that waited for a slot then. */
    public int waits(final int row) {
        return figure(row, WAITS);
    }

    public void reported(final int row, final int runs, final int waits) {
        figure(row, RUNS, runs);
        figure(row, WAITS, waits);
    }

    public long sinceMs(final int row) {
        return buffer.getLong(offset(row) + SINCE);
    }

    public void sinceMs(final int row, final long timestampMs) {
        buffer.putLong(offset(row) + SINCE, timestampMs);
    }

    private int figure(final int row, final int at) {
        return buffer.getShort(offset(row) + at) & 0xFFFF;
    }

    private void figure(final int row, final int at, final int value) {
        buffer.putShort(offset(row) + at, (short) value);
    }
}
