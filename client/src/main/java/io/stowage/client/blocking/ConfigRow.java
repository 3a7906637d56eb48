package io.stowage.client.blocking;

import io.stowage.codecs.ConfigKey;

/**
 * A cluster-wide setting and its current value.
 *
 * @param key the setting.
 * @param value the current value, in the setting's unit.
 * @param minimum the smallest value allowed.
 * @param maximum the largest value allowed.
 * @param changed whether the value was set, even if to its default.
 */
public record ConfigRow(ConfigKey key, long value, long minimum, long maximum, boolean changed) {}
