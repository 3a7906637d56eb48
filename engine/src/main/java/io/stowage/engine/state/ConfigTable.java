package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/** Stores the current value of each {@link Setting}, in one 8-byte row per enum constant. */
public final class ConfigTable extends RowTable {
    private static final int STRIDE = Long.BYTES;
    private static final Setting[] SETTINGS = Setting.values();

    /** Allocates the table with the defaults of feature level 1. */
    public ConfigTable(final TableMemory memory) {
        super(memory, "config", STRIDE, SETTINGS.length);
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

    /** Returns a setting's current value. */
    public long value(final Setting setting) {
        return buffer.getLong(offset(setting.ordinal()));
    }

    public void value(final Setting setting, final long value) {
        buffer.putLong(offset(setting.ordinal()), value);
    }

    /** Returns {@code ppm} millionths of an amount, rounded down and without intermediate overflow. */
    public static long share(final long amount, final long ppm) {
        return amount / 1_000_000 * ppm + amount % 1_000_000 * ppm / 1_000_000;
    }
}
