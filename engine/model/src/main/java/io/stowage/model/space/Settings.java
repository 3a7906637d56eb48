package io.stowage.model.space;

import io.stowage.codecs.ConfigKey;
import java.util.Map;

/** The current settings of a cluster. */
public record Settings(Map<ConfigKey, Long> values) {
    /** 100 %, in parts per million. */
    public static final long MILLION = 1_000_000;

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
