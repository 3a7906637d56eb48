package io.stowage.client.blocking;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PoolConfigReplyDecoder;

/**
 * A pool's own value of a cluster setting.
 *
 * @param pool the pool id.
 * @param poolName the pool's name.
 * @param key the setting.
 * @param value the pool's value, in the setting's unit.
 */
public record OverrideRow(int pool, String poolName, ConfigKey key, long value) {
    static OverrideRow of(final PoolConfigReplyDecoder.RowsDecoder row) {
        return new OverrideRow((int) row.pool(), row.name(), row.key(), row.value());
    }
}
