package io.stowage.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.ConfigKey;
import io.stowage.engine.state.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterSettingTest {
    @ParameterizedTest
    @CsvSource({
        "EXTENT_BYTES, 64MiB, 67108864, 64 MiB",
        "HEADROOM_NEW_PPM, 7.5%, 75000, 7.5 %",
        "HEADROOM_NEW_PPM, 50000, 50000, 5 %",
        "MIN_SPREAD, chunk, 0, CHUNK",
        "MIN_SPREAD, NODE, 1, NODE",
        "CHUNK_SESSION_TIMEOUT_MS, 15s, 15000, 15 s",
        "CHUNK_SESSION_TIMEOUT_MS, 1500, 1500, 1500 ms",
        "RECOVER_DELAY_MS, 5min, 300000, 5 min 0 s",
        "RECOVER_DELAY_MS, 250ms, 250, 250 ms",
        "ELEVATE_LIMIT, 16, 16, 16",
        "REBUILD_HEADROOM_MAX_PPM, auto, 0, AUTO",
        "REBUILD_HEADROOM_MAX_PPM, 10%, 100000, 10 %",
        "COPY_BYTES_PER_SECOND_PER_NODE, 200MiB/s, 209715200, 200 MiB/s",
        "COPY_BYTES_PER_SECOND_PER_NODE, 200m, 209715200, 200 MiB/s",
        "COPY_BYTES_PER_SECOND_PER_NODE, none, 0, NONE",
        "COPY_BYTES_PER_SECOND_PER_NODE, 100 MB/s, 100000000, '100,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 100mb/s, 100000000, '100,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 100 MBps, 100000000, '100,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 2 Gbit/s, 250000000, '250,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 2 Gb/s, 250000000, '250,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 800Mbps, 100000000, '100,000,000 B/s'",
        "COPY_BYTES_PER_SECOND_PER_NODE, 0.8gbps, 100000000, '100,000,000 B/s'",
        // Values that a larger unit would round are shown exactly.
        "EXTENT_BYTES, 256MB, 256000000, '256,000,000 B'",
        "RECOVER_DELAY_MS, 1 d 1 h 1 min 1 s, 90061000, 90061 s",
        "MIN_SPREAD, \u201Cnode\u201D, 1, NODE",
        "ELEVATE_LIMIT, '12,345', 12345, '12,345'"
    })
    void shouldReadAndWriteValues(final ConfigKey key, final String text, final long value, final String shown) {
        assertThat(ClusterSetting.value(key, text)).isEqualTo(value);
        assertThat(ClusterSetting.text(key, value)).isEqualTo(shown);
        assertThat(ClusterSetting.value(key, shown)).isEqualTo(value);
    }

    @ParameterizedTest
    @EnumSource(Setting.class)
    void shouldParseItsOwnOutput(final Setting setting) {
        for (final long value : new long[] {setting.minimum(), setting.defaultValue(), setting.maximum()}) {
            assertThat(ClusterSetting.value(setting.key(), ClusterSetting.text(setting.key(), value)))
                    .isEqualTo(value);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HIGH_WATER_PPM, 85, 85 %",
        "HIGH_WATER_PPM, 500, ''",
        "RECOVER_DELAY_MS, 300, 300 s",
        "RECOVER_DELAY_MS, 300ms, ''",
        "EXTENT_BYTES, 256, 256 MiB",
        "EXTENT_BYTES, 1048576, ''",
        "ELEVATE_LIMIT, 1, ''",
        "COPY_BYTES_PER_SECOND_PER_NODE, 200, 200 MiB",
        "REBUILD_HEADROOM_MAX_PPM, 10, 10 %"
    })
    void shouldSuggestAMissingUnit(final ConfigKey key, final String text, final String suggestion) {
        assertThat(ClusterSetting.suggestWithUnit(key, text)).isEqualTo(suggestion);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    EXTENT_BYTES             | much | 'much' is not a value of EXTENT_BYTES: it is not a size; write it like 256MiB or 1.5 TiB
                    HEADROOM_NEW_PPM         | x%   | 'x%' is not a value of HEADROOM_NEW_PPM: it is not a share; write it like 85%
                    REBUILD_HEADROOM_MAX_PPM | much | 'much' is not a value of REBUILD_HEADROOM_MAX_PPM: it is not a share; write it like 85%; AUTO is accepted too
                    COPY_BYTES_PER_SECOND_PER_NODE | 5/h | '5/h' is not a value of COPY_BYTES_PER_SECOND_PER_NODE: it is not a rate; write it like 200MiB/s or 2 Gbit/s; NONE is accepted too
                    MIN_SPREAD               | rack | 'rack' is not a value of MIN_SPREAD; write CHUNK or NODE
                    CHUNK_SESSION_TIMEOUT_MS | soon | 'soon' is not a value of CHUNK_SESSION_TIMEOUT_MS: it is not a time; write it like 15s, 500ms or 5min
                    ELEVATE_LIMIT            | few  | 'few' is not a value of ELEVATE_LIMIT: it is not a whole number
                    """)
    void shouldExplainTheSyntaxForAnInvalidValue(final ConfigKey key, final String text, final String message) {
        assertThatThrownBy(() -> ClusterSetting.value(key, text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void shouldFindKeysIgnoringCase() {
        assertThat(ClusterSetting.key("min-spread")).isEqualTo(ConfigKey.MIN_SPREAD);
        assertThatThrownBy(() -> ClusterSetting.key("MIN_SPREDA"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("there is no key 'MIN_SPREDA'; the nearest one is MIN_SPREAD");
    }
}
