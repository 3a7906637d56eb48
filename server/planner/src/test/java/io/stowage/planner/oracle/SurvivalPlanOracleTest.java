package io.stowage.planner.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.state.Limits;
import io.stowage.planner.InventoryLoader;
import io.stowage.planner.InventorySummary;
import io.stowage.planner.Sandbox;
import io.stowage.planner.WhatIf;
import io.stowage.planner.inventory.Hints;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.PastedInventory;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.oracle.KnownCluster.Drive;
import io.stowage.planner.oracle.KnownCluster.Extent;
import io.stowage.planner.oracle.KnownCluster.Scheme;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plans known clusters under the rule that data survives a rack. It compares the free space with what a real engine
 * grants, and the verdict on a drain with the truth. {@code -Dtests.seed=N} runs one seed.
 */
@Tag("sized")
class SurvivalPlanOracleTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 600 : 30;

    /** Seeds with a drain that only the rule blocks, which is rare. */
    private static final long[] BLOCKED_BY_THE_RULE = {77, 351, 359};

    private static final Format FORMAT = Format.TABLE_OF_FREE;
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final Tally TALLY = new Tally();

    /** Larger than the default, so that a cluster fills quickly. */
    private static final long SEGMENT_BYTES = KnownCluster.GIB;

    private static final String LOW_ESTIMATE = "low estimate";

    /** The free space that an engine showed, and the space that it then granted. */
    private record Filling(long shownBytes, long grantedBytes) {}

    static LongStream seeds() {
        final Long only = Long.getLong("tests.seed");
        return only == null
                ? LongStream.concat(LongStream.rangeClosed(1, SEEDS), LongStream.of(BLOCKED_BY_THE_RULE))
                        .distinct()
                : LongStream.of(only);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldCountOnlyWhatCanBePlacedUnderTheRule(final long seed) {
        final RandomGenerator random = new SplittableRandom(seed);
        final KnownCluster cluster = Stream.generate(() -> ClusterGenerator.generate(random, FORMAT))
                .filter(SurvivalPlanOracleTest::isSuitable)
                .findFirst()
                .orElseThrow();
        final Scheme scheme = cluster.extents().getFirst().scheme();
        final String drained =
                cluster.drives().get(random.nextInt(cluster.drives().size())).node();
        final Hints hints = new Hints(
                Redundancy.parse(scheme.toString()), null, false, null, null, null, Map.of(), null, null, null);
        final Inventory inventory = PastedInventory.read(FORMAT.print(cluster), hints);
        try (Sandbox sandbox = InventoryLoader.load(inventory, SurvivalRule.RACK)) {
            final WhatIf drain = new WhatIf(List.of(), List.of(drained), List.of(), null, false, null);
            final PoolAnswer answer = new PoolAnswer(
                    MAPPER.valueToTree(drain.page(sandbox, InventorySummary.of(inventory, sandbox), Instant.EPOCH)
                            .json()),
                    "hdd");

            final Filling filling = fill(cluster, scheme, SurvivalRule.RACK);
            final long granted = filling.grantedBytes();
            final long margin =
                    cluster.drives().stream().mapToLong(Drive::sizeBytes).sum() / 100;
            final long planned = answer.today().path("newBytes").asLong();
            assertThat(planned)
                    .as("free space for %s on %s", scheme, cluster.drives())
                    .isLessThanOrEqualTo(granted + margin);
            if (planned < granted - 2 * margin) {
                // The engine's estimate errs low once extents have several segments in a rack. The plan must not add to
                // that.
                assertThat(scheme.tolerated()).isGreaterThan(1);
                assertThat(planned).isCloseTo(filling.shownBytes(), within(margin));
                TALLY.count(LOW_ESTIMATE);
            }
            if (fill(cluster, scheme, SurvivalRule.NONE).grantedBytes() > granted + 2 * margin) {
                TALLY.count(granted == 0 ? "all refused" : "space stranded");
            }
            if (cluster.extents().stream().allMatch(SurvivalPlanOracleTest::survivesARack)) {
                checkDrain(cluster, drained, answer);
            }
        }
    }

    @AfterAll
    static void requireEveryKindOfAnswer() {
        if (Long.getLong("tests.seed") == null) {
            System.out.println("Checked answers: " + TALLY.counts());
            assertThat(TALLY.counts()).containsKeys("all refused", "space stranded", "fits", "blocked by the rule");
            assertThat(TALLY.counts().getOrDefault(LOW_ESTIMATE, 0)).isLessThanOrEqualTo(SEEDS / 30);
        }
    }

    private static boolean isSuitable(final KnownCluster cluster) {
        return cluster.pools().size() == 1
                && KnownCluster.schemes(cluster.extents()).size() == 1
                && KnownPool.of(cluster, FORMAT, "hdd").isIntactAndApart()
                && cluster.drives().stream()
                        .noneMatch(drive -> drive.isDown() || drive.rack().isEmpty());
    }

    private static boolean survivesARack(final Extent extent) {
        return KnownCluster.grouped(extent.segments(), Drive::rack).stream()
                .allMatch(rack -> rack.size() <= extent.scheme().tolerated());
    }

    /** Either verdict is accepted if a difference of 3 % in the amount of data would change the truth. */
    private static void checkDrain(final KnownCluster cluster, final String node, final PoolAnswer answer) {
        final List<Drive> remaining = cluster.drives().stream()
                .filter(drive -> !drive.node().equals(node))
                .toList();
        final boolean fits = answer.fit() == SpaceCheck.Answer.FITS;
        assertThat(fits(cluster, remaining, Drive::rack, fits ? 0.97 : 1.03))
                .as(answer.verdict())
                .isEqualTo(fits);
        final boolean isByRule = !fits && fits(cluster, remaining, Drive::node, 1.03);
        if (isByRule) {
            assertThat(answer.verdict()).contains("to meet SURVIVE_LOSS_OF = RACK");
        }
        TALLY.count(fits ? "fits" : isByRule ? "blocked by the rule" : "blocked");
    }

    /** A node holds at most one segment of each extent, and a domain at most as many as the extent can lose. */
    private static boolean fits(
            final KnownCluster cluster,
            final List<Drive> drives,
            final Function<Drive, Object> domain,
            final double scale) {
        final Scheme scheme = cluster.extents().getFirst().scheme();
        final double oneOfEach = scale
                * cluster.extents().stream().mapToDouble(Extent::segmentBytes).sum();
        double segments = 0;
        for (final List<Drive> together : KnownCluster.grouped(drives, domain)) {
            segments += Math.min(
                    scheme.tolerated(),
                    KnownCluster.grouped(together, Drive::node).stream()
                            .mapToDouble(own -> Math.min(
                                    1,
                                    0.99
                                            * own.stream()
                                                    .mapToDouble(Drive::sizeBytes)
                                                    .sum()
                                            / oneOfEach))
                            .sum());
        }
        return segments >= scheme.width() - 1e-9;
    }

    /** Builds the cluster in an engine, without the planner, and allocates extents until one is refused. */
    private static Filling fill(final KnownCluster cluster, final Scheme scheme, final SurvivalRule rule) {
        try (EngineTarget engine = new EngineTarget(Limits.small(), false)) {
            final ScenarioRunner runner = new ScenarioRunner(engine);
            final List<String> rows = new ArrayList<>();
            for (final Drive drive : cluster.drives()) {
                final String ip = "10.0.0." + (1 + Integer.parseInt(drive.node().substring(1)));
                final int chunk = rows.size() + 1;
                require(
                        runner,
                        "{'command':'registerNode','name':'%s','dataIp':'%s','zone':'z%s','rack':'%s'}"
                                .formatted(drive.node(), ip, drive.zone(), drive.rack()));
                require(runner, "{'command':'registerChunk','ip':'%s','port':%d}".formatted(ip, 10_000 + chunk));
                require(
                        runner,
                        "{'command':'keepAlive','chunk':%d,'fence':'last','tiers':{'CAPACITY':{'total':%d}}}"
                                .formatted(chunk, drive.sizeBytes()));
                rows.add("{'chunk':%d,'tier':'CAPACITY','provision':'THICK','segments':1,'bytes':%d}"
                        .formatted(chunk, Math.max(1, cluster.usedBytes(drive))));
            }
            require(runner, "{'command':'connectEm','em':1,'incarnation':1}");
            require(
                    runner,
                    "{'command':'reportSpace','em':1,'version':1,'widths':[%d],'rows':[%s]}"
                            .formatted(scheme.width(), String.join(",", rows)));
            require(runner, "{'command':'setConfig','key':'SURVIVE_LOSS_OF','value':%d}".formatted(rule.value()));
            final String layout = scheme.needed() == 1 ? "'replicas':" + scheme.width() : "'ec':'" + scheme + "'";
            final String allocation =
                    "{'command':'reserveForAllocation','em':1,'version':2,'items':[{'tier':'CAPACITY',"
                            + "'provision':'THICK','extents':100,'partial':true,'segmentBytes':" + SEGMENT_BYTES + ','
                            + layout + "}]}";
            final JsonNode shown = run(runner, "{'command':'headroom'}").requiredAt("/rows/0/newBytes");
            long segments = 0;
            for (int granted = 1; granted > 0; segments += granted) {
                granted = run(runner, allocation).at("/items/0/extents").asInt() * scheme.width();
            }
            return new Filling(shown.asLong(), segments * SEGMENT_BYTES);
        }
    }

    private static JsonNode run(final ScenarioRunner runner, final String line) {
        return MAPPER.readTree(runner.runLine(line.replace('\'', '"')));
    }

    private static void require(final ScenarioRunner runner, final String line) {
        assertThat(run(runner, line).path("result").asString()).as(line).isEqualTo("OK");
    }
}
