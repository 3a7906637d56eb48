package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the quotas for concurrent moves between tiers: one row per extent manager, chunk and command kind, while any
 * of its counts is non-zero. Each row is in two lists: that of its extent manager, and that of all rows that share the
 * same limit. Row layout, by byte offset:
 *
 * <pre>
 *   0 extent manager row      4 command kind       8 chunk row + 1, or 0 for the whole cluster
 *  12 next row + 1           16 previous row + 1, in the extent manager's list
 *  20 next row + 1           24 previous row + 1, in the list that shares the limit
 *  28 zeros                  32 number of the last allowance change
 *  40 most commands that can be running           42 commands allowed
 *  44 commands running                            46 commands waiting
 *  48 when it began to wait without an allowance, or received one, ms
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

    /** Row length by feature level. The table was added at level 2. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    private static final int KIND_BITS = 2;
    private static final int CHUNK_BITS = 20;

    private final Links sharing;
    private final LongIndex byKey;

    /** Maps each shared limit to the head of its list. */
    private final LongIndex heads;

    /** Allocates the table for up to {@code capacity} rows. */
    public QuotaTable(final TableMemory memory, final int capacity) {
        super(memory, "quotas", ROW_LENGTHS, capacity, LINKS);
        sharing = new Links(SHARING);
        byKey = new LongIndex(memory, capacity);
        heads = new LongIndex(memory, capacity);
    }

    /**
     * Returns the key of a shared limit: a command kind on a chunk, or on the whole cluster if the chunk is
     * {@link #NONE}.
     */
    private static long limitKey(final int chunk, final int kind) {
        return (long) (chunk + 1) << KIND_BITS | kind;
    }

    private static long key(final int em, final int chunk, final int kind) {
        return (long) em << (CHUNK_BITS + KIND_BITS) | limitKey(chunk, kind);
    }

    public int find(final int em, final int chunk, final int kind) {
        return byKey.find(key(em, chunk, kind));
    }

    /**
     * Returns the first of the rows, one per extent manager, that share a chunk's concurrency limit for a kind of
     * command, or {@link #NONE}. Continue with {@link #nextSharing}.
     */
    public int firstSharing(final int chunk, final int kind) {
        return heads.find(limitKey(chunk, kind));
    }

    public int nextSharing(final int row) {
        return sharing.next(row);
    }

    public int create(final ExtentManagerTable ems, final int em, final int chunk, final int kind) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + KIND, kind);
        buffer.putInt(offset + CHUNK, chunk + 1);
        link(row, ems.firstQuota(em));
        ems.firstQuota(em, row);
        final int head = firstSharing(chunk, kind);
        sharing.link(row, head);
        if (head != NONE) {
            heads.remove(limitKey(chunk, kind), head);
        }
        heads.add(limitKey(chunk, kind), row);
        byKey.add(key(em, chunk, kind), row);
        return row;
    }

    public void remove(final ExtentManagerTable ems, final int row) {
        if (unlink(row)) {
            ems.firstQuota(em(row), next(row));
        }
        final int next = sharing.next(row);
        if (sharing.unlink(row)) {
            heads.remove(limitKey(chunk(row), kind(row)), row);
            if (next != NONE) {
                heads.add(limitKey(chunk(row), kind(row)), next);
            }
        }
        byKey.remove(key(em(row), chunk(row), kind(row)), row);
        freeRow(row);
    }

    /** Compacts the table by moving rows into gaps, and updates their links. */
    public void pack(final ExtentManagerTable ems) {
        pack(row -> {
            if (relink(row)) {
                ems.firstQuota(em(row), row);
            }
            sharing.relink(row);
        });
    }

    public void rebuildIndex(final ExtentManagerTable ems) {
        byKey.clear();
        heads.clear();
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstQuota(em) : NONE; row != NONE; row = next(row)) {
                byKey.add(key(em, chunk(row), kind(row)), row);
                if (sharing.previous(row) == NONE) {
                    heads.add(limitKey(chunk(row), kind(row)), row);
                }
            }
        }
    }

    /**
     * Passes each extent manager's quotas, its shares of the limits on concurrent moves between tiers, to the visitor.
     */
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

    /**
     * Returns the row of the chunk whose concurrent moves between tiers this quota limits, or {@link #NONE} for a
     * cluster-wide quota.
     */
    public int chunk(final int row) {
        return buffer.getInt(offset(row) + CHUNK) - 1;
    }

    /**
     * Returns the sequence number of the engine's last change to the quota's concurrency limit, which the extent
     * manager echoes to acknowledge it. A reduction by the extent manager itself gets no number.
     */
    public long change(final int row) {
        return buffer.getLong(offset(row) + CHANGE);
    }

    /**
     * Returns an upper bound on the moves between tiers that the extent manager is running under this quota. After its
     * limit is lowered, the bound falls only once it has acknowledged that and the excess moves have ended.
     */
    public int bound(final int row) {
        return unsignedShort(row, BOUND);
    }

    public void bound(final int row, final int commands) {
        unsignedShort(row, BOUND, commands);
    }

    /**
     * Returns the latest limit on concurrent commands granted to the extent manager under this quota. It may not have
     * received it yet.
     */
    public int allowance(final int row) {
        return unsignedShort(row, ALLOWANCE);
    }

    public void allowance(final int row, final int commands, final long change) {
        unsignedShort(row, ALLOWANCE, commands);
        buffer.putLong(offset(row) + CHANGE, change);
    }

    /**
     * Lowers the quota's concurrency limit to {@code commands}, because the extent manager's heartbeat shows that it
     * has released the rest. It need not be notified, so the change number stays the same.
     */
    public void lowerAllowance(final int row, final int commands) {
        unsignedShort(row, ALLOWANCE, commands);
    }

    /**
     * Returns the number of moves between tiers that the extent manager last reported as running under this quota.
     * Below feature level 4, raising its limit from 0 resets this to 0.
     */
    public int runs(final int row) {
        return unsignedShort(row, RUNS);
    }

    /** Returns the number of moves between tiers that the extent manager last reported as waiting for this quota. */
    public int waits(final int row) {
        return unsignedShort(row, WAITS);
    }

    public void reported(final int row, final int runs, final int waits) {
        unsignedShort(row, RUNS, runs);
        unsignedShort(row, WAITS, waits);
    }

    public long sinceMs(final int row) {
        return buffer.getLong(offset(row) + SINCE);
    }

    public void sinceMs(final int row, final long timestampMs) {
        buffer.putLong(offset(row) + SINCE, timestampMs);
    }

    private int unsignedShort(final int row, final int at) {
        return buffer.getShort(offset(row) + at) & 0xFFFF;
    }

    private void unsignedShort(final int row, final int at, final int value) {
        buffer.putShort(offset(row) + at, (short) value);
    }
}
