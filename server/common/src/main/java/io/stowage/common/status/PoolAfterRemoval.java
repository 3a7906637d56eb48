package io.stowage.common.status;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.SurvivalSpace;
import io.stowage.server.health.WorstLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Computes how much new data a pool would accept after some chunks are removed. To apply the real rules, it runs an
 * in-process engine with the cluster's settings and the remaining chunks, either empty or with a given usage.
 */
public final class PoolAfterRemoval {
    private static final JsonMapper JSON = new JsonMapper();

    private final Fleet fleet;
    private final List<ConfigRow> config;
    private final List<ChunkRow> remaining;

    /** Prepares the simulation. {@code config} holds the settings that apply to the pool. */
    public PoolAfterRemoval(
            final Fleet fleet, final List<ConfigRow> config, final int pool, final Set<Integer> removed) {
        this.fleet = fleet;
        this.config = config;
        remaining = fleet.chunks().stream()
                .filter(chunk -> chunk.pool() == pool
                        && !removed.contains(chunk.chunk())
                        && chunk.adminState() == AdminState.IN_USE
                        && chunk.health() != Health.LOST)
                .toList();
    }

    /** Returns the pool's remaining chunks that are in use and not lost. */
    List<ChunkRow> remaining() {
        return remaining;
    }

    /** Returns a warning for each tier that would stop accepting new data if the chunk were removed. */
    public static List<String> warnings(final BlockingOperator operator, final int chunk) {
        return warnings(operator, Set.of(chunk));
    }

    /** Returns a warning for each tier that would stop accepting new data if all these chunks were removed. */
    public static List<String> warnings(final BlockingOperator operator, final Set<Integer> chunks) {
        if (new ClusterQueries(operator).rules().level() < FeatureLevel.V0_3) {
            return List.of();
        }
        final Fleet fleet = Fleet.of(operator);
        final List<ChunkRow> removed =
                chunks.stream().map(chunk -> FleetSearch.chunk(fleet, chunk)).toList();
        final List<String> warnings = new ArrayList<>();
        for (final HeadroomRow headroom : new CapacityQueries(UnlicensedChannel.around(operator)).headroom()) {
            final WorstLoss loss = WorstLoss.of(
                    headroom, new CapacityQueries(operator).worstLosses(), fleet, MinSpread.isNode(operator.config()));
            final boolean isTouched = removed.stream()
                    .anyMatch(chunk -> chunk.pool() == headroom.pool() && capacity(chunk, headroom.tier()) > 0);
            if (isTouched && headroom.newBytes() > 0 && loss != null) {
                final String warning = new PoolAfterRemoval(
                                fleet, operator.poolSettings().of(headroom.pool()), headroom.pool(), chunks)
                        .warning(
                                headroom,
                                SurvivalSpace.of(operator),
                                loss.loss().widest(),
                                removed.size() == 1 ? "this chunk is" : "these chunks are");
                if (!warning.isEmpty()) {
                    warnings.add(warning);
                }
            }
        }
        return List.copyOf(warnings);
    }

    private String warning(
            final HeadroomRow headroom, final SurvivalSpace survival, final int widest, final String subject) {
        final long byHosts = fillable(headroom.tier(), Math.max(1, widest));
        final long fillableBytes = Math.min(
                byHosts,
                survival.usableBytes(headroom, new Fleet(remaining, fleet.nodes(), List.of()))
                        .orElse(byHosts));
        if (fillableBytes > headroom.allocatedBytes()) {
            return "";
        }
        return "the pool takes no new data on its " + headroom.tier() + " tier once " + subject + " gone: "
                + (fillableBytes == 0
                        ? "too few nodes are left for extents of " + Text.count(widest, "segment")
                        : "it holds " + Text.bytes(headroom.allocatedBytes()) + ", and " + Text.bytes(fillableBytes)
                                + " are usable then" + (fillableBytes < byHosts ? " under SURVIVE_LOSS_OF" : ""));
    }

    /**
     * Returns the raw bytes that new data could fill if the remaining chunks were empty; 0 if an extent of
     * {@code widest} segments cannot be placed on them.
     */
    private long fillable(final Tier tier, final int widest) {
        final HeadroomRow headroom = headroom(tier, widest, Map.of());
        return headroom == null ? 0 : headroom.newBytes();
    }

    /**
     * Simulates the remaining chunks holding {@code heldBytes} (by chunk ID), and returns the tier's free space for new
     * data and rebuilds. Returns null if an extent of {@code widest} segments cannot be placed.
     */
    public @Nullable HeadroomRow headroom(final Tier tier, final int widest, final Map<Integer, Long> heldBytes) {
        final int count = Math.max(Limits.small().chunks(), remaining.size());
        final Limits limits = new Limits(count, 3 * count, 1, count, 1, count, count, count);
        try (EngineTarget engine = new EngineTarget(limits, false)) {
            final ScenarioRunner runner = new ScenarioRunner(engine);
            config.stream()
                    // The engine would not know the layouts in use, so the rule is applied separately.
                    .filter(row -> row.changed() && row.key() != ConfigKey.SURVIVE_LOSS_OF)
                    .forEach(row -> runner.runLine(
                            Json.line(Json.object("command", "setConfig", "key", row.key(), "value", row.value()))));
            final List<Map<String, @Nullable Object>> held = new ArrayList<>();
            for (int i = 0; i < remaining.size(); i++) {
                register(runner, remaining.get(i), i + 1, tier);
                final long bytes = heldBytes.getOrDefault(remaining.get(i).chunk(), 0L);
                if (bytes > 0) {
                    held.add(Json.object(
                            "chunk", i + 1, "tier", tier, "provision", "THICK", "segments", 1, "bytes", bytes));
                }
            }
            runner.runLine("{\"command\":\"connectEm\",\"em\":1,\"incarnation\":1}");
            final String granted = runner.runLine("{\"command\":\"reserveForAllocation\",\"em\":1,\"version\":1,"
                    + "\"items\":[{\"tier\":\"" + tier + "\",\"provision\":\"THICK\",\"extents\":1,\"segmentBytes\":1,"
                    + "\"replicas\":" + widest + "}]}");
            if (!isOk(granted)
                    || (!held.isEmpty()
                            && !isOk(runner.runLine(Json.line(
                                    Json.object("command", "reportSpace", "em", 1, "version", 2, "rows", held)))))) {
                return null;
            }
            return new CapacityQueries(queries(engine))
                    .headroom().stream()
                            .filter(row -> row.tier() == tier)
                            .findFirst()
                            .orElse(null);
        }
    }

    private static boolean isOk(final String reply) {
        return JSON.readTree(reply).path("result").asString("").equals("OK");
    }

    private static BlockingQueries queries(final EngineTarget engine) {
        return BlockingQueries.over((frame, length) -> {
            new CommandHeaderEncoder()
                    .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                    .clusterHigh(engine.clusterHigh())
                    .clusterLow(engine.clusterLow())
                    .role(Role.OPERATOR);
            return engine.exchange(frame, length);
        });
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
        runner.runLine(Json.line(Json.with("command", "keepAlive")
                .with("chunk", id)
                .with("incarnation", 1)
                .with("fence", "none")
                .with("tiers", Map.of(tier.name(), Map.of("total", capacity(chunk, tier))))));
    }

    static long capacity(final ChunkRow chunk, final Tier tier) {
        return tier == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes();
    }
}
