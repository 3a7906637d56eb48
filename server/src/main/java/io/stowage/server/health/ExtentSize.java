package io.stowage.server.health;

import io.stowage.client.blocking.ConfigRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.engine.state.ConfigTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a chunk must have to take a segment at all.
 *
 * @param bytes      of an extent.
 * @param reservePpm share of a chunk that new data leaves free.
 */
public record ExtentSize(long bytes, long reservePpm) {
    private static final long ALL_PPM = 1_000_000;

    static ExtentSize of(final List<ConfigRow> config) {
        final Map<ConfigKey, Long> values =
                config.stream().collect(Collectors.toMap(ConfigRow::key, ConfigRow::value, (first, unknown) -> first));
        return new ExtentSize(
                values.getOrDefault(ConfigKey.EXTENT_BYTES, 0L), values.getOrDefault(ConfigKey.HEADROOM_NEW_PPM, 0L));
    }

    /** Whether a chunk offers nothing, or a tier in which no extent would fit though it were empty. */
    boolean exceeds(final long capacityBytes, final long performanceBytes) {
        return (capacityBytes | performanceBytes) == 0 || exceeds(capacityBytes) || exceeds(performanceBytes);
    }

    boolean exceeds(final long tierBytes) {
        return tierBytes > 0 && ConfigTable.share(tierBytes, ALL_PPM - reservePpm) < bytes;
    }
}
