package io.stowage.client.blocking;

import io.stowage.codecs.ConfigKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings that apply to each pool: its overrides, and otherwise the cluster's values.
 *
 * @param cluster the cluster's values.
 * @param overrides the own values of all pools.
 */
public record PoolSettings(List<ConfigRow> cluster, List<OverrideRow> overrides) {
    /**
     * Returns the value of a setting that applies to a pool.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @return the value; empty if the cluster does not have the setting.
     */
    public OptionalLong value(final int pool, final ConfigKey key) {
        return override(pool, key)
                .map(row -> OptionalLong.of(row.value()))
                .orElseGet(() -> cluster.stream()
                        .filter(row -> row.key() == key)
                        .mapToLong(ConfigRow::value)
                        .findFirst());
    }

    /**
     * Returns a pool's own value of a setting.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @return the override; empty if the cluster's value applies.
     */
    public Optional<OverrideRow> override(final int pool, final ConfigKey key) {
        return overrides.stream()
                .filter(row -> row.pool() == pool && row.key() == key)
                .findFirst();
    }

    /**
     * Lists the overrides of one setting.
     *
     * @param key the setting.
     * @return one row for each pool that has its own value.
     */
    public List<OverrideRow> overridesOf(final ConfigKey key) {
        return overrides.stream().filter(row -> row.key() == key).toList();
    }

    /**
     * Lists all settings with the values that apply to a pool.
     *
     * @param pool the pool id.
     * @return the cluster's rows, with the pool's own values in place. An override always counts as changed.
     */
    public List<ConfigRow> of(final int pool) {
        return cluster.stream()
                .map(row -> override(pool, row.key())
                        .map(own -> new ConfigRow(row.key(), own.value(), row.minimum(), row.maximum(), true))
                        .orElse(row))
                .toList();
    }
}
