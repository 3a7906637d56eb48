package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the cluster's settings, in one row for each {@link Setting}. Layout, by byte offset:
 *
 * <pre>
 *   0  the value
 *   8  from feature level 9: 1 if the value was set, or 0 if it is only the default
 * </pre>
 *
 * A level that changes a default may change only the values that were not set.
 */
public final class ConfigTable extends RowTable {
    private static final int IS_SET_OFFSET = Long.BYTES;

    /** Row length by feature level. */
    private static final int[] ROW_LENGTHS = {8, 8, 8, 8, 8, 8, 8, 8, 16};

    private static final Setting[] SETTINGS = Setting.values();

    private final ClusterTable cluster;
    private final PoolConfigTable overrides;

    /** Allocates the table with the defaults of feature level 1. */
    public ConfigTable(final TableMemory memory, final ClusterTable cluster, final PoolConfigTable overrides) {
        super(memory, "config", ROW_LENGTHS, SETTINGS.length);
        this.cluster = cluster;
        this.overrides = overrides;
        level(FeatureLevel.V0_1);
    }

    /**
     * Adds the missing settings of all feature levels up to {@code level}, with their defaults. Existing values are
     * kept. Levels below 9 do not record what was set, so at level 9 a value counts as set if it is not the default.
     */
    public void level(final int level) {
        for (final Setting setting : SETTINGS) {
            if (setting.ordinal() == highWater() && setting.isKnownAt(level)) {
                buffer.putLong(offset(allocateRow()), setting.defaultValue());
            }
            if (level >= FeatureLevel.V0_9 && setting.isKnownAt(level) && value(setting) != setting.defaultValue()) {
                markAsSet(setting, true);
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

    /** Returns whether the cluster's value of a setting was set, even if to its default. */
    public boolean isSet(final Setting setting) {
        return value(setting) != setting.defaultValue()
                || buffer.getLong(offset(setting.ordinal()) + IS_SET_OFFSET) != 0;
    }

    /** Changes the cluster's value of a setting. */
    public void set(final Setting setting, final long value) {
        buffer.putLong(offset(setting.ordinal()), value);
        markAsSet(setting, cluster.level() >= FeatureLevel.V0_9);
    }

    /** Gives a setting its default, and forgets that it was set. */
    public void reset(final Setting setting) {
        buffer.putLong(offset(setting.ordinal()), setting.defaultValue());
        markAsSet(setting, false);
    }

    private void markAsSet(final Setting setting, final boolean isSet) {
        buffer.putLong(offset(setting.ordinal()) + IS_SET_OFFSET, isSet ? 1 : 0);
    }

    /** Returns {@code ppm} millionths of an amount, rounded down and without intermediate overflow. */
    public static long share(final long amount, final long ppm) {
        return amount / 1_000_000 * ppm + amount % 1_000_000 * ppm / 1_000_000;
    }
}
