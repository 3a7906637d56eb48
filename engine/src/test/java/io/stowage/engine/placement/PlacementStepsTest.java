package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Purpose;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.state.SpaceClass;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.CriticalHosts;
import io.stowage.model.placement.LoadRules;
import io.stowage.model.placement.Request;
import io.stowage.model.placement.SpreadGuardRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Checks every step of placement against the reference model, at the newest feature level on small irregular clusters.
 * It uses the engine's explanations, because a reply does not show which candidates were sampled.
 */
class PlacementStepsTest {
    private static final int TOPOLOGIES = Boolean.getBoolean("tests.long") ? 2_000 : 100;
    private static final int REQUESTS = 20;
    private static final int THIN_REQUESTS = 8;

    /** The number of the first node without a location. A quarter of the clusters have such nodes. */
    private static final int UNLOCATED_NODES = 1_000;

    /**
     * Sent first in each cluster, because random requests rarely meet a chunk with sparse thin data while several
     * candidates remain.
     */
    private static final AllocationSpec THIN =
            AllocationSpec.replicas(1, 1).of(Purpose.NEW, SpaceClass.of(SpaceClass.CAPACITY, 1, 0));

    private int unequalDraws;
    private int degradedDraws;
    private int guardedChoices;

    @Test
    void shouldDrawAmongTheCandidatesAndTakeTheLeastLoaded() {
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (PlacementFixture fixture =
                    new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed).atTheNewestLevel()) {
                if (seed % 3 == 0) {
                    fixture.reportDegradedDisks();
                }
                RandomTopology.build(fixture, random);
                for (int node = 0; node < (seed % 4 == 1 ? 3 : 0); node++) {
                    fixture.chunk(UNLOCATED_NODES + node, "", "", 4L << 30);
                }
                if (seed % 3 == 0) {
                    fixture.awaitDiskScores();
                }
                final ClusterReader reader = new ClusterReader(fixture);
                for (int i = 0; i < REQUESTS; i++) {
                    final ClusterState before = reader.read();
                    final AllocationSpec request = i < THIN_REQUESTS
                            ? THIN
                            : RandomRequest.make(before, random).times(1);
                    final Explanation explanation = fixture.explain(request);
                    if (explanation.result() == ResultCode.OK) {
                        checkExtent(
                                seed,
                                before,
                                request,
                                explanation.items().getFirst().extents().getFirst());
                    }
                }
            }
        }
        assertThat(unequalDraws).as("draws of unequally loaded chunks").isGreaterThan(TOPOLOGIES);
        assertThat(guardedChoices).as("choices that the spread guard changed").isGreaterThan(TOPOLOGIES / 20);
        assertThat(degradedDraws).as("draws of degraded chunks").isGreaterThan(TOPOLOGIES / 10);
    }

    private void checkExtent(
            final long seed, final ClusterState before, final AllocationSpec request, final Explanation.Extent extent) {
        final Request modelRequest = request.model(before.settings());
        final CriticalHosts critical = new CriticalHosts(before.model(), modelRequest);
        final SpreadGuardRules guard = new SpreadGuardRules(before.model(), modelRequest, Math.max(1, request.data()));
        final Comparator<Chunk> byLoad = new LoadRules(before.model(), modelRequest).lighterFirst();
        final List<Integer> placed = new ArrayList<>(request.existing());
        for (final Explanation.Segment segment : extent.segments()) {
            // No chunk gets two segments, so the remaining candidates are unchanged since the start of the extent.
            final Chunk chosen = before.chunk(
                    Objects.requireNonNull(segment.chosen()).place().chunk());
            final List<Chunk> drawn = segment.drawn().stream()
                    .map(each -> before.chunk(each.place().chunk()))
                    .toList();

            final List<Chunk> feasible = before.hardRules(request).feasible(placed);
            final List<Chunk> safe = guard.among(feasible, placed);
            guardedChoices +=
                    before.preferences(request, placed).best(feasible).contains(chosen) || safe.equals(feasible)
                            ? 0
                            : 1;
            final List<Chunk> needed = critical.among(safe, placed, chosen);
            final List<Chunk> candidates = before.preferences(request, placed).candidates(needed);

            final String where = "seed %d, %s beside %s".formatted(seed, request, placed);
            assertThat(candidates).as(where).contains(chosen).containsAll(drawn);
            if (!drawn.isEmpty()) {
                assertThat(chosen).as(where).isEqualTo(Collections.min(drawn, byLoad));
                unequalDraws += byLoad.compare(chosen, Collections.max(drawn, byLoad)) < 0 ? 1 : 0;
            }
            degradedDraws += drawn.stream().anyMatch(Chunk::isDegraded) ? 1 : 0;
            placed.add(chosen.id());
        }
    }
}
