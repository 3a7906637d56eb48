package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ResultCode;
import io.stowage.engine.placement.PlacementViolation.Rule;
import io.stowage.model.placement.Chunk;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the engine's replies to random requests on many small random clusters against the reference model. A failure
 * prints the seed, cluster and request; {@code -Dstowage.placement.seed=} runs a single seed.
 */
@Tag("sized")
class PlacementPropertyTest {
    private static final int TOPOLOGIES = Boolean.getBoolean("tests.long") ? 300 : 40;
    private static final int REQUESTS = 8;
    private static final int VERIFY_EVERY = 10;
    private static final int EXTENTS = 12;

    @ParameterizedTest
    @ValueSource(longs = {0, 300, 600, 900, 1_200, 1_500, 1_800, 2_100, 2_400, 2_700})
    void shouldMatchTheModelOnRandomTopologies(final long firstSeed) {
        final long only = Long.getLong("stowage.placement.seed", -1);
        if (only >= 0) {
            tryOne(only);
            return;
        }
        for (long seed = firstSeed; seed < firstSeed + TOPOLOGIES; seed++) {
            tryOne(seed);
        }
    }

    /**
     * A request's extents are reserved in one batch at the end, but each placement must account for the extents before
     * it.
     */
    @Test
    void shouldPlaceExtentsTogetherAsItPlacesThemOneByOne() {
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            try (PlacementFixture together = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed);
                    PlacementFixture apart = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed)) {
                RandomTopology.build(together, new SplittableRandom(seed));
                RandomTopology.build(apart, new SplittableRandom(seed));
                final SplittableRandom random = new SplittableRandom(seed);
                boolean isPartial = false;
                for (int i = 0; i < REQUESTS && !isPartial; i++) {
                    final AllocationSpec request = RandomRequest.make(new ClusterReader(together).read(), random);
                    final AllocationOutcome outcome = together.reserve(request.times(EXTENTS));

                    assertThat(outcome.chunks())
                            .as("seed %d, request %d: %s", seed, i, request)
                            .isEqualTo(oneByOne(apart, request));
                    // The engines diverge after a partial grant: the failed extent consumed random numbers, which only
                    // a full refusal rolls back.
                    isPartial = outcome.result() == ResultCode.PARTIAL;
                }
                assertThat(new ClusterReader(together).read().chunks())
                        .as("seed %d", seed)
                        .isEqualTo(new ClusterReader(apart).read().chunks());
            }
        }
    }

    private static List<Integer> oneByOne(final PlacementFixture fixture, final AllocationSpec request) {
        final List<Integer> chunks = new ArrayList<>();
        for (int extent = 0; extent < EXTENTS; extent++) {
            fixture.engine.speculate();
            chunks.addAll(fixture.reserve(request.times(1)).chunks());
        }
        return chunks;
    }

    private static void tryOne(final long seed) {
        try {
            tryRequests(seed);
        } catch (final RuntimeException e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    private static void tryRequests(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        try (PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed)) {
            RandomTopology.build(fixture, random);
            final ClusterReader reader = new ClusterReader(fixture);
            ClusterState before = reader.read();
            for (int i = 0; i < REQUESTS; i++) {
                final AllocationSpec request = RandomRequest.make(before, random);
                final AllocationOutcome outcome = fixture.reserve(request);
                final ClusterState after = reader.read();
                final List<PlacementViolation> violations = violations(before, request, outcome, after);
                if (!violations.isEmpty()) {
                    throw new AssertionError(describe(seed, i, before, request, outcome, violations));
                }
                before = after;
            }
            if (seed % VERIFY_EVERY == 0) {
                fixture.engine.verify();
            }
        }
    }

    static List<PlacementViolation> violations(
            final ClusterState before,
            final AllocationSpec request,
            final AllocationOutcome outcome,
            final ClusterState after) {
        final PlacementChecker.Verdict verdict = PlacementChecker.check(before, request, outcome);
        if (!verdict.violations().isEmpty() || verdict.after().chunks().equals(after.chunks())) {
            return verdict.violations();
        }
        final String differing = after.chunks().values().stream()
                .filter(chunk -> !chunk.equals(verdict.after().chunk(chunk.id())))
                .map(Chunk::toString)
                .collect(Collectors.joining("\n"));
        return List.of(new PlacementViolation(Rule.STATE, "not as the picks leave it:\n" + differing));
    }

    private static String describe(
            final long seed,
            final int number,
            final ClusterState before,
            final AllocationSpec request,
            final AllocationOutcome outcome,
            final List<PlacementViolation> violations) {
        return "seed %d, request %d%n%s%n%n%s%n%n%s%n%s%n"
                .formatted(
                        seed,
                        number,
                        violations.stream().map(PlacementViolation::toString).collect(Collectors.joining("\n")),
                        before,
                        request,
                        outcome);
    }
}
