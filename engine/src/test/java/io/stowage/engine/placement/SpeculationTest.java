package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Purpose;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests that a placement computed speculatively, while the engine is idle, equals the one it would compute on demand.
 */
class SpeculationTest {
    private static final int TOPOLOGIES = 300;
    private static final int REQUESTS = 24;
    private static final AllocationSpec THREE = AllocationSpec.replicas(3, 1);

    @Test
    void shouldSpeculateOncePerReservationWithoutChangingState() {
        try (PlacementFixture fixture = threeZones()) {
            assertThat(fixture.engine.speculate())
                    .as("before the first request")
                    .isFalse();
            fixture.reserve(THREE);
            final long hash = fixture.engine.stateHash();

            assertThat(fixture.engine.speculate()).isTrue();
            assertThat(fixture.engine.speculate()).as("chosen already").isFalse();
            assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        }
    }

    @Test
    void shouldDiscardTheSpeculationOnAnotherCommand() {
        try (PlacementFixture fixture = threeZones();
                PlacementFixture other = threeZones()) {
            fixture.reserve(THREE);
            other.reserve(THREE);
            final int chosen = other.reserve(THREE).chunks().getFirst();
            fixture.engine.speculate();
            fixture.isolate(chosen);

            assertThat(fixture.reserve(THREE).chunks()).hasSize(3).doesNotContain(chosen);
        }
    }

    @Test
    void shouldGrantTheSameWithAndWithoutSpeculation() {
        int speculations = 0;
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (PlacementFixture idle = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed);
                    PlacementFixture busy = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed)) {
                RandomTopology.build(idle, new SplittableRandom(seed));
                RandomTopology.build(busy, new SplittableRandom(seed));
                AllocationSpec request = THREE;
                for (int i = 0; i < REQUESTS; i++) {
                    speculations += idle.engine.speculate() ? 1 : 0;
                    request = random.nextInt(3) > 0 ? request : randomRequest(idle, random);
                    final AllocationOutcome outcome = idle.reserve(request);

                    assertThat(outcome)
                            .as("seed %d, request %d: %s", seed, i, request)
                            .isEqualTo(busy.reserve(request));
                    assertThat(idle.engine.stateHash()).isEqualTo(busy.engine.stateHash());
                }
            }
        }
        assertThat(speculations).as("extents chosen ahead").isGreaterThan(TOPOLOGIES);
    }

    /** Returns a random request, usually without preferences or exclusions so that speculation applies. */
    private static AllocationSpec randomRequest(final PlacementFixture fixture, final SplittableRandom random) {
        return random.nextInt(4) == 0
                ? RandomRequest.make(new ClusterReader(fixture).read(), random)
                : AllocationSpec.replicas(random.nextInt(1, 4), random.nextInt(1, 3))
                        .of(random.nextInt(8) == 0 ? Purpose.TEMPORARY : Purpose.NEW, random.nextInt(4))
                        .withPartialAndStrict(random.nextBoolean(), random.nextInt(4) == 0)
                        .withExcludedAndExisting(List.of(), List.of());
    }

    private static PlacementFixture threeZones() {
        final PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1);
        for (int number = 1; number <= 12; number++) {
            fixture.chunk(number, "z" + number % 3, "r" + number % 6, 1L << 40);
        }
        return fixture;
    }
}
