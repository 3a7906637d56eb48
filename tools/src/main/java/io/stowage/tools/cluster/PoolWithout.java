package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Tier;
import io.stowage.engine.Limits;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.WorstLoss;
import io.stowage.sim.scenario.EngineTarget;
import io.stowage.sim.scenario.ScenarioRunner;
import io.stowage.tools.output.Json;
import io.stowage.tools.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a pool still takes once a chunk is gone. An engine in this process finds it by the same rules: it is told the cluster's settings, and of the chunks that
 * stay, which are empty there.
 */
final class PoolWithout {
    private static final JsonMapper JSON = new JsonMapper();

    private final Fleet fleet;
    private final List<ConfigRow> config;
    private final List<ChunkRow> left;

    private PoolWithout(final Fleet fleet, final List<ConfigRow> config, final ChunkRow gone) {
        this.fleet = fleet;
        this.config = config;
        left = fleet.chunks().stream()
                .filter(chunk -> chunk.pool() == gone.pool()
                        && chunk.chunk() != gone.chunk()
                        && chunk.adminState() == AdminState.IN_USE)
                .toList();
    }

    /** What the removal of a chunk would put an end to: a clause for each tier that would take no new data any more. */
    static List<String> warnings(final BlockingOperator operator, final int chunk) {
        if (operator.rules().level() < RulesLevel.V0_3) {
            return List.of();
        }
        final Fleet fleet = Fleet.of(operator);
        final ChunkRow gone = FleetSearch.chunk(fleet, chunk);
        final PoolWithout pool = new PoolWithout(fleet, operator.config(), gone);
        final List<HeadroomRow> rooms = operator.headroom();
        final List<String> warnings = new ArrayList<>();
        for (final HeadroomRow room : rooms) {
            final WorstLoss loss = WorstLoss.of(room, operator.worstLosses(), fleet);
            if (room.pool() == gone.pool() && capacity(gone, room.tier()) > 0 && room.newBytes() > 0 && loss != null) {
                final String warning = pool.warning(room, loss.loss().widest());
                if (!warning.isEmpty()) {
                    warnings.add(warning);
                }
            }
        }
        return warnings;
    }

    private String warning(final HeadroomRow room, final int widest) {
        final long fillableBytes = fillable(room.tier(), Math.max(1, widest));
        if (fillableBytes > room.allocatedBytes()) {
            return "";
        }
        return "the pool takes no new data on its " + room.tier() + " tier once this chunk is gone: "
                + (fillableBytes == 0
                        ? "too few nodes are left for extents of " + Text.count(widest, "segment")
                        : "it holds " + Text.bytes(room.allocatedBytes()) + ", and " + Text.bytes(fillableBytes)
                                + " are usable then");
    }

    /** How much new data may fill in all; 0: an extent finds too few nodes. */
    private long fillable(final Tier tier, final int widest) {
        final int count = Math.max(Limits.small().chunks(), left.size());
        final Limits limits = new Limits(count, 3 * count, 1, count, 1, count, 1, count);
        try (EngineTarget engine = new EngineTarget(limits, false)) {
            final ScenarioRunner runner = new ScenarioRunner(engine);
            config.stream()
                    .filter(ConfigRow::changed)
                    .forEach(row -> runner.runLine(
                            Json.line(Json.object("command", "setConfig", "key", row.key(), "value", row.value()))));
            for (int i = 0; i < left.size(); i++) {
                register(runner, left.get(i), i + 1, tier);
            }
            runner.runLine("{\"command\":\"connectEm\",\"em\":1,\"incarnation\":1}");
            final JsonNode granted =
                    JSON.readTree(runner.runLine("{\"command\":\"reserveForAllocation\",\"em\":1,\"version\":1,"
                            + "\"items\":[{\"tier\":\"" + tier
                            + "\",\"provision\":\"THICK\",\"extents\":1,\"segmentBytes\":1,"
                            + "\"replicas\":" + widest + "}]}"));
            if (!granted.path("result").asString("").equals("OK")) {
                return 0;
            }
            for (final JsonNode row :
                    JSON.readTree(runner.runLine("{\"command\":\"headroom\"}")).path("rows")) {
                if (row.path("tier").asString("").equals(tier.name())) {
                    return row.path("newBytes").asLong(0);
                }
            }
            return 0;
        }
    }

    private void register(final ScenarioRunner runner, final ChunkRow chunk, final int id, final Tier tier) {
        final NodeRow node = Objects.requireNonNull(fleet.node(chunk.node()), "asked for after its chunks");
        runner.runLine(Json.line(Json.object(
                "command", "registerNode",
                "name", node.name(),
                "dataIp", node.dataIp(),
                "zone", node.zone(),
                "rack", node.rack(),
                "brick", node.brick())));
        runner.runLine(Json.line(Json.object("command", "registerChunk", "ip", chunk.ip(), "port", chunk.port())));
        runner.runLine(Json.line(Json.object(
                "command",
                "keepAlive",
                "chunk",
                id,
                "incarnation",
                1,
                "fence",
                "none",
                "tiers",
                Map.of(tier.name(), Map.of("total", capacity(chunk, tier))))));
    }

    private static long capacity(final ChunkRow chunk, final Tier tier) {
        return tier == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes();
    }
}
