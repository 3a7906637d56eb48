package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Text;
import io.stowage.engine.state.ConfigTable;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Estimates from totals whether the remaining chunks have space for the data of drained chunks. It is for servers below
 * feature level 3, which have no drain query.
 */
final class LegacyDrainCheck {
    private static final long WHOLE_PPM = 1_000_000;

    private final Fleet fleet;
    private final Set<Integer> leaving;
    private final List<ConfigRow> config;
    private final List<SpaceRow> space;

    LegacyDrainCheck(final BlockingQueries operator, final Fleet fleet, final Set<Integer> leaving) {
        this.fleet = fleet;
        this.leaving = leaving;
        config = operator.config();
        space = operator.space();
    }

    private record PoolTier(int pool, Tier tier) {}

    /** Describes the first shortfall of space, with a remedy; empty if there is none. */
    Optional<String> shortfall() {
        return space.stream()
                .filter(row -> leaving.contains(row.chunk()) && (row.segments() > 0 || row.allocated() > 0))
                .map(this::poolTierOf)
                .distinct()
                .flatMap(poolTier -> shortfall(poolTier).stream())
                .findFirst();
    }

    private Optional<String> shortfall(final PoolTier poolTier) {
        final List<SpaceRow> rows =
                space.stream().filter(row -> poolTierOf(row).equals(poolTier)).toList();
        final long heldBytes = rows.stream().mapToLong(SpaceRow::allocated).sum();
        final long limitPpm = limitPpm(rows);
        final long limitBytes = new PoolAfterRemoval(fleet, config, poolTier.pool(), leaving)
                .remaining().stream()
                        .mapToLong(
                                chunk -> ConfigTable.share(PoolAfterRemoval.capacity(chunk, poolTier.tier()), limitPpm))
                        .sum();
        return limitBytes >= heldBytes
                ? Optional.empty()
                : Optional.of("pool " + fleet.poolName(poolTier.pool()) + " (" + poolTier.tier() + " tier) holds "
                        + Text.bytes(heldBytes)
                        + ", and the chunks that stay take " + Text.bytes(limitBytes)
                        + "; first add disks, or delete data, for "
                        + Text.bytes(heldBytes - limitBytes));
    }

    /**
     * Returns how full a drain may fill its destination chunks, in parts per million. The higher limit for rebuilds
     * applies if all drained chunks in {@code rows} are disconnected or lost.
     */
    private long limitPpm(final List<SpaceRow> rows) {
        final List<SpaceRow> moved = rows.stream()
                .filter(row ->
                        leaving.contains(row.chunk()) && !FleetSearch.isDead(FleetSearch.chunk(fleet, row.chunk())))
                .toList();
        if (moved.isEmpty()) {
            return WHOLE_PPM - setting(ConfigKey.HEADROOM_PROTECT_PPM);
        }
        final boolean isThin = moved.stream().anyMatch(row -> row.thinNominal() > 0);
        return Math.min(
                WHOLE_PPM - setting(ConfigKey.HEADROOM_NEW_PPM),
                isThin ? setting(ConfigKey.THIN_WATERMARK_PPM) : WHOLE_PPM);
    }

    private PoolTier poolTierOf(final SpaceRow row) {
        return new PoolTier(fleet.poolOf(row.chunk()), row.tier());
    }

    private long setting(final ConfigKey key) {
        return config.stream()
                .filter(row -> row.key() == key)
                .mapToLong(ConfigRow::value)
                .findFirst()
                .orElseThrow();
    }
}
