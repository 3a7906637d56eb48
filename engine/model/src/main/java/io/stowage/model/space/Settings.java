package io.stowage.model.space;

import io.stowage.codecs.ConfigKey;
import java.util.EnumMap;
import java.util.Map;

/**
 * The current settings of a cluster. A rule about a pool reads them through {@link #ofPool}.
 *
 * @param overrides the pools' own values, by pool ID.
 */
public record Settings(Map<ConfigKey, Long> values, Map<Integer, Map<ConfigKey, Long>> overrides) {
    /** 100 %, in parts per million. */
    public static final long MILLION = 1_000_000;

    /** Creates settings that no pool overrides. */
    public Settings(final Map<ConfigKey, Long> values) {
        this(values, Map.of());
    }

    /** Returns the settings that apply to a pool: its overrides, and otherwise the cluster's values. */
    public Settings ofPool(final int pool) {
        if (!overrides.containsKey(pool)) {
            return this;
        }
        final Map<ConfigKey, Long> applied = new EnumMap<>(values);
        applied.putAll(overrides.get(pool));
        return new Settings(applied);
    }

    /**
     * Returns the value of a setting.
     *
     * @throws IllegalStateException if the setting was never passed to the model.
     */
    public long value(final ConfigKey key) {
        final Long value = values.get(key);
        if (value == null) {
            throw new IllegalStateException("the model has no value for the setting " + key);
        }
        return value;
    }

    /** Returns the share of {@code bytes} given by a PPM setting, rounded down. */
    public long share(final long bytes, final ConfigKey key) {
        return ppm(bytes, value(key));
    }

    /** Returns {@code bytes} minus the share given by a PPM setting, rounded down. */
    public long without(final long bytes, final ConfigKey key) {
        return ppm(bytes, MILLION - value(key));
    }

    /**
     * Returns {@code bytes * parts / 1,000,000}, rounded down. Computed in two steps because the plain product can
     * overflow.
     */
    public static long ppm(final long bytes, final long parts) {
        return Math.multiplyExact(bytes / MILLION, parts) + bytes % MILLION * parts / MILLION;
    }
}
