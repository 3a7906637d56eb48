package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the settings that pools override. Rows match those of the pool table, and are created on first write. A row
 * has 8 bytes for each of {@link Setting#PER_POOL}: the value plus 1, or 0 if the pool has no override.
 *
 * <p>To read the value that applies to a pool, use {@link ConfigTable#value(Setting, int)}.
 */
public final class PoolConfigTable extends RowTable {
    /** The result of {@link #get} if the pool has no override. No setting has a negative value. */
    public static final long NO_OVERRIDE = -1;

    private static final int STRIDE = Setting.PER_POOL.size() * Long.BYTES;

    /** Row length by feature level. The table was added at level 8. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, STRIDE};

    /** Allocates the table for up to {@code capacity} pools. */
    public PoolConfigTable(final TableMemory memory, final int capacity) {
        super(memory, "poolConfig", ROW_LENGTHS, capacity);
    }

    /** Returns the pool's own value of any setting, or {@link #NO_OVERRIDE}. The pool may be {@link #NONE}. */
    public long get(final int pool, final Setting setting) {
        return pool < highWater() && pool != NONE && setting.isPerPool()
                ? buffer.getLong(at(pool, setting)) - 1
                : NO_OVERRIDE;
    }

    /** Stores the pool's own value of a setting of {@link Setting#PER_POOL}, or removes it with {@link #NO_OVERRIDE}. */
    public void set(final int pool, final Setting setting, final long value) {
        if (value != get(pool, setting)) {
            while (pool >= highWater()) {
                allocateRow();
            }
            buffer.putLong(at(pool, setting), value + 1);
        }
    }

    /** Clears the row of a removed pool. */
    public void clearRow(final int pool) {
        if (pool < highWater()) {
            buffer.setMemory(offset(pool), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed pools, so that at most {@code pools} remain. */
    public void trimTo(final int pools) {
        while (highWater() > pools) {
            dropLast();
        }
    }

    private int at(final int pool, final Setting setting) {
        return offset(pool) + setting.perPoolIndex() * Long.BYTES;
    }
}
