package io.stowage.tools.pool;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.Tier;
import io.stowage.common.status.Rows;
import io.stowage.common.status.SafetyJson;
import io.stowage.common.status.TierJson;
import io.stowage.common.status.Usage;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SurvivalText;
import io.stowage.server.health.TierState;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the table of pools, with their fill and the failures that their data survives. */
public final class PoolList {
    private PoolList() {}

    private record Row(
            PoolRow pool,
            Usage usage,
            Fill capacity,
            Fill performance,
            List<PoolSafety> tiers,
            List<TierState> states) {
        Map<String, @Nullable Object> json() {
            final Map<String, @Nullable Object> json = Rows.pool(pool);
            usage.addSpace(json);
            json.put("capacityFill", capacity.json());
            json.put("performanceFill", performance.json());
            json.put("survival", SafetyJson.pools(tiers));
            json.put("tiers", TierJson.of(states));
            return json;
        }

        String sinkMode() {
            return states.stream()
                    .filter(TierState::isPerformance)
                    .map(tier -> tier.pool().drain().name())
                    .findFirst()
                    .orElse("-");
        }

        /** Describes the failures that the pool's least protected tier survives. */
        String survives() {
            return tiers.stream()
                    .filter(tier -> !tier.isEmpty())
                    .min(PoolSafety.WORST_FIRST)
                    .map(SurvivalText::brief)
                    .orElse("-");
        }
    }

    public static Listing<?> of(
            final Fleet fleet, final List<HeadroomRow> headroom, final DataSafety safety, final List<TierState> tiers) {
        final Map<Integer, Usage> usage = Usage.by(fleet.chunks(), ChunkRow::pool);
        final List<Row> rows = fleet.pools().stream()
                .sorted(Comparator.comparingInt(PoolRow::pool))
                .map(pool -> new Row(
                        pool,
                        usage.getOrDefault(pool.pool(), Usage.NONE),
                        Fill.of(headroom, fleet, row -> row.pool() == pool.pool() && row.tier() == Tier.CAPACITY),
                        Fill.of(headroom, fleet, row -> row.pool() == pool.pool() && row.tier() == Tier.PERFORMANCE),
                        safety.pools().stream()
                                .filter(tier -> tier.row().pool() == pool.pool())
                                .toList(),
                        tiers.stream()
                                .filter(tier -> tier.pool().pool() == pool.pool())
                                .toList()))
                .toList();
        final List<Column<Row>> columns = new ArrayList<>(List.of(
                Column.<Row>figure("POOL", row -> row.pool().pool())
                        .withAliases(row -> List.of(row.pool().name())),
                Column.word("NAME", row -> row.pool().name()),
                Column.figure("CHUNKS", row -> row.pool().chunks()),
                Column.word("STATE", row -> row.usage().state()),
                Column.size("USED", row -> row.capacity().usedBytes()),
                Column.size("USABLE", row -> row.capacity().usableBytes()),
                full("FULL", Row::capacity),
                Column.<Row>size("CAPACITY", row -> row.usage().capacityBytes()).optional(1),
                Column.<Row>size("LOST", row -> row.capacity().lostBytes()).optional(3),
                Column.<Row>size("KEPT", row -> row.capacity().keptBytes()).optional(4),
                Column.<Row>size("ALLOCATED", row -> row.usage().capacityAllocated())
                        .optional(6)));
        if (rows.stream().anyMatch(row -> row.performance().rawBytes() > 0)) {
            columns.add(Column.<Row>size(
                            "PERFORMANCE USABLE", row -> row.performance().usableBytes())
                    .optional(5));
            columns.add(full("PERFORMANCE FULL", Row::performance).optional(2));
            columns.add(Column.word("SINK", Row::sinkMode).optional(2));
        }
        if (safety.pools().stream().anyMatch(tier -> !tier.isEmpty())) {
            columns.add(Column.word("SURVIVES", Row::survives).optional(1));
        }
        return new Listing<>(rows, Row::json, columns, "no storage pools");
    }

    private static Column<Row> full(final String title, final Function<Row, Fill> fill) {
        return Column.share(
                title,
                row -> fill.apply(row).usedBytes(),
                row -> fill.apply(row).usableBytes());
    }
}
