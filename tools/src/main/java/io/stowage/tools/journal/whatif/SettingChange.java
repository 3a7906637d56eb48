package io.stowage.tools.journal.whatif;

import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Setting;
import java.util.Objects;

/**
 * A setting that the what-if run changes.
 *
 * @param pool the name or ID of the pool that gets its own value; empty for the cluster's value.
 */
record SettingChange(String pool, Setting setting, long value) {
    /**
     * Parses a {@code --set} option. Rejects unknown settings, invalid values, and settings that a replay cannot change.
     *
     * @param name {@code KEY} or {@code POOL:KEY}.
     */
    static SettingChange parse(final String name, final String text) {
        final int colon = name.lastIndexOf(':');
        final String pool = name.substring(0, Math.max(0, colon)).strip();
        if (colon >= 0 && pool.isEmpty()) {
            throw new IllegalArgumentException("'" + name + "' lacks the pool; write POOL:KEY=VALUE");
        }
        final ConfigKey key = ClusterSetting.key(name.substring(colon + 1));
        if (key == ConfigKey.EXTENT_BYTES || key == ConfigKey.THIN_BLOCK_BYTES) {
            throw new ToolException(
                    key + " cannot be changed in a replay: the recorded reports and releases use the original size");
        }
        if (!pool.isEmpty()) {
            ClusterSetting.requirePerPool(key);
        }
        final long value = ClusterSetting.value(key, text);
        final Setting setting = Objects.requireNonNull(Setting.ofCode(key.value()));
        if (value < setting.minimum() || value > setting.maximum()) {
            throw new ToolException("'" + text + "' is not a value of " + key + "; it must be between "
                    + ClusterSetting.text(key, setting.minimum()) + " and "
                    + ClusterSetting.text(key, setting.maximum()));
        }
        return new SettingChange(pool, setting, value);
    }

    ConfigKey key() {
        return setting.key();
    }

    /** Returns {@code KEY} or {@code POOL:KEY}. */
    String name() {
        return (pool.isEmpty() ? "" : pool + ':') + key();
    }
}
