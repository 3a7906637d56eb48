package io.stowage.model.space;

import io.stowage.codecs.ConfigKey;
import java.util.Map;

/** The settings of a cluster that are in force. */
public record Settings(Map<ConfigKey, Long> values) {
    /** All of an amount, in parts per million. */
    public static final long MILLION = 1_000_000;

    /**
     * A setting.
     *
     * @throws IllegalStateException if the model was not told.
     */
    public long value(final ConfigKey key) {
        final Long value = values.get(key);
        if (value == null) {
            throw new IllegalStateException("the model has no value for the setting " + key);
        }
        return value;
    }

    /** The share of an amount that a setting names, rounded down. */
    public long share(final long bytes, final ConfigKey key) {
        return ppm(bytes, value(key));
    }

    /** What is left of an amount without the share that a setting names, rounded down. */
    public long without(final long bytes, final ConfigKey key) {
        return ppm(bytes, MILLION - value(key));
    }

    /** So many parts per million of an amount, rounded down. In two parts, because the plain product overflows. */
    public static long ppm(final long bytes, final long parts) {
        return Math.multiplyExact(bytes / MILLION, parts) + bytes % MILLION * parts / MILLION;
    }
}
