package io.stowage.server.health;

import io.stowage.client.blocking.ConfigRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.engine.state.ConfigTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings that determine whether a chunk is large enough to hold a segment.
 *
 * @param bytes the extent size.
 * @param reservePpm the share of each chunk that new data must leave free.
 */
public record ExtentSize(long bytes, long reservePpm) {
    private static final long ALL_PPM = 1_000_000;

    public static ExtentSize of(final List<ConfigRow> config) {
        final Map<ConfigKey, Long> values =
                config.stream().collect(Collectors.toMap(ConfigRow::key, ConfigRow::value, (first, unknown) -> first));
        return new ExtentSize(
                values.getOrDefault(ConfigKey.EXTENT_BYTES, 0L), values.getOrDefault(ConfigKey.HEADROOM_NEW_PPM, 0L));
    }

    /**
     * Returns whether a chunk is too small, given the sizes of its CAPACITY and PERFORMANCE tiers: both are 0, or a
     * non-zero one cannot hold one extent besides the share that must stay free.
     */
    boolean exceeds(final long capacityBytes, final long performanceBytes) {
        return (capacityBytes | performanceBytes) == 0 || exceeds(capacityBytes) || exceeds(performanceBytes);
    }

    boolean exceeds(final long tierBytes) {
        return tierBytes > 0 && ConfigTable.share(tierBytes, ALL_PPM - reservePpm) < bytes;
    }
}
