package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/** Values of the {@link Setting}s in force: one row of 8 bytes each, in the order of the enum. */
public final class ConfigTable extends RowTable {
    private static final int STRIDE = Long.BYTES;
    private static final Setting[] SETTINGS = Setting.values();

    /** Takes the memory and fills in the defaults. */
    public ConfigTable(final TableMemory memory) {
        super(memory, "config", STRIDE, SETTINGS.length);
        level(RulesLevel.V0_1);
    }

    /** Takes in what a level of the rules has brought, at its default. */
    public void level(final int level) {
        for (final Setting setting : SETTINGS) {
            if (setting.ordinal() == highWater() && setting.isKnownAt(level)) {
                buffer.putLong(offset(take()), setting.defaultValue());
            }
        }
    }

    /** The value in force. */
    public long value(final Setting setting) {
        return buffer.getLong(offset(setting.ordinal()));
    }

    /** Changes a value. */
    public void value(final Setting setting, final long value) {
        buffer.putLong(offset(setting.ordinal()), value);
    }

    /**
     * A share of an amount, rounded down, without overflow.
     *
     * @param amount bytes.
     * @return bytes.
     */
    public static long share(final long amount, final long ppm) {
        return amount / 1_000_000 * ppm + amount % 1_000_000 * ppm / 1_000_000;
    }
}
