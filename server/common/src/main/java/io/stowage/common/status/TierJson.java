package io.stowage.common.status;

import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.common.text.Json;
import io.stowage.server.health.TierState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders each tier's fill, data movement mode and counts of node-local replicas as JSON. Counts from extent managers
 * are null unless all their reports are current.
 */
public final class TierJson {
    private TierJson() {}

    public static List<Map<String, @Nullable Object>> of(final List<TierState> tiers) {
        return tiers.stream().map(TierJson::of).toList();
    }

    private static Map<String, @Nullable Object> of(final TierState tier) {
        final PoolTiersRow pool = tier.pool();
        final SpreadRow.Locality locality = tier.locality();
        final Map<String, @Nullable Object> json = Json.with("pool", pool.pool())
                .with("name", tier.name())
                .with("tier", tier.tier())
                .with("sizeBytes", tier.sizeBytes())
                .with("usableBytes", tier.usableBytes())
                .with("allocatedBytes", tier.allocatedBytes())
                .with("mode", tier.isPerformance() ? pool.drain() : pool.migrate())
                .with("known", tier.isKnown())
                .with("locality", tier.isKnown() ? locality : null);
        if (tier.isPerformance()) {
            json.put("pinnedBytes", pool.pinnedBytes());
            json.put("elevate", pool.elevate());
            json.put("tiering", tier.isKnown() ? tier.tiering() : null);
        }
        return json;
    }
}
