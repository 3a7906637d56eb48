package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/** Stores the current value of each {@link Setting}, in one 8-byte row per enum constant. */
public final class ConfigTable extends RowTable {
    private static final int STRIDE = Long.BYTES;
    private static final Setting[] SETTINGS = Setting.values();

    private final PoolConfigTable overrides;

    /** Allocates the table with the defaults of feature level 1. */
    public ConfigTable(final TableMemory memory, final PoolConfigTable overrides) {
        super(memory, "config", STRIDE, SETTINGS.length);
        this.overrides = overrides;
        level(FeatureLevel.V0_1);
    }

    /**
     * Adds the missing settings of all feature levels up to {@code level}, with their defaults. Existing values are
     * kept.
     */
    public void level(final int level) {
        for (final Setting setting : SETTINGS) {
            if (setting.ordinal() == highWater() && setting.isKnownAt(level)) {
                buffer.putLong(offset(allocateRow()), setting.defaultValue());
            }
        }
    }

    /** Returns the cluster's value of a setting. A decision about a pool needs {@link #value(Setting, int)}. */
    public long value(final Setting setting) {
        return buffer.getLong(offset(setting.ordinal()));
    }

    /**
     * Returns the value that applies to a pool: its override, or else the cluster's value.
     *
     * @param pool the pool's row; {@link #NONE} gives the cluster's value.
     */
    public long value(final Setting setting, final int pool) {
        final long override = overrides.get(pool, setting);
        return override == PoolConfigTable.NO_OVERRIDE ? value(setting) : override;
    }

    /** Returns a number that changes with the cluster's value of a setting, and with any pool's. */
    public long fingerprint(final Setting setting) {
        long fingerprint = value(setting);
        for (int pool = 0; pool < overrides.highWater(); pool++) {
            fingerprint = 31 * fingerprint + value(setting, pool);
        }
        return fingerprint;
    }

    /** Changes the cluster's value of a setting. */
    public void set(final Setting setting, final long value) {
        buffer.putLong(offset(setting.ordinal()), value);
    }

    /** Returns {@code ppm} millionths of an amount, rounded down and without intermediate overflow. */
    public static long share(final long amount, final long ppm) {
        return amount / 1_000_000 * ppm + amount % 1_000_000 * ppm / 1_000_000;
    }
}
