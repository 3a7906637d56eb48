package io.stowage.common.status;

import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.common.text.Json;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.DomainLevel;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SurvivalText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Renders as JSON which failures the data survives. */
public final class SafetyJson {
    private SafetyJson() {}

    /** Returns the data safety fields for the JSON of {@code status} and {@code top}. */
    public static Map<String, @Nullable Object> of(final DataSafety safety) {
        final StopLock lock = safety.stopLock();
        return Json.with("survival", pools(safety.pools()))
                .with(
                        "spreadUnreported",
                        safety.unreported().stream()
                                .map(em -> Json.object("em", em.em(), "state", em.state(), "ageMs", em.ageMs()))
                                .toList())
                .with(
                        "stopLock",
                        lock == null
                                ? null
                                : Json.object("holder", lock.holder(), "leftMs", lock.leftMs(), "nodes", lock.nodes()));
    }

    public static List<Map<String, @Nullable Object>> pools(final List<PoolSafety> pools) {
        return pools.stream().map(SafetyJson::pool).toList();
    }

    /**
     * Converts the fault tolerance of one tier of a pool to JSON. {@code survives} is null if it is unknown, and 0 for a level about which nothing is known. The counts
     * cover only extent managers with an up-to-date report.
     */
    public static Map<String, @Nullable Object> pool(final PoolSafety pool) {
        final SpreadRow row = pool.row();
        return Json.object(
                "pool", row.pool(),
                "name", pool.name(),
                "tier", row.tier(),
                "known", row.known(),
                "survives",
                        pool.survives(DomainLevel.CHUNK).isEmpty()
                                ? null
                                : byLevel(level -> pool.survives(level).orElse(0)),
                "extents", pool.extents(),
                "dependOnOne", byLevel(pool::dependOnOne),
                "unreadable", row.unreadable(),
                "degraded", row.degraded(),
                "movesDone", row.movesDone(),
                "movesWaiting", row.movesWaiting(),
                "movesRefused", row.movesRefused(),
                "repair", row.repair(),
                "rule", pool.rule().rule(),
                "ruleUnmet", pool.rule().unmet(),
                "ruleUnknown", pool.rule().unknown(),
                "ageMs", row.ageMs(),
                "text", SurvivalText.statement(pool));
    }

    private static Map<String, Number> byLevel(final Function<DomainLevel, Number> figure) {
        final Map<String, Number> json = new LinkedHashMap<>();
        for (final DomainLevel level : DomainLevel.values()) {
            json.put(level.noun() + 's', figure.apply(level));
        }
        return json;
    }
}
