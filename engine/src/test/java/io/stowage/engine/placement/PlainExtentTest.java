package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Purpose;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests that the placement fast path grants the same chunks as the full algorithm. An engine that explains its choices
 * never takes the fast path, so it serves as the reference.
 */
class PlainExtentTest {
    private static final int TOPOLOGIES = 200;
    private static final int REQUESTS = 16;

    @Test
    void shouldLeaveTheSameStateAsTheFullAlgorithm() {
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (PlacementFixture serving = randomCluster(seed);
                    PlacementFixture explaining = randomCluster(seed)) {
                for (int i = 0; i < REQUESTS; i++) {
                    final AllocationSpec request = AllocationSpec.replicas(random.nextInt(1, 5), random.nextInt(1, 4))
                            .of(Purpose.NEW, random.nextInt(4))
                            .withPartialAndStrict(random.nextBoolean(), random.nextInt(4) == 0);
                    serving.reserve(request);
                    explaining.explain(request);

                    assertThat(serving.engine.stateHash())
                            .as("seed %d, request %d: %s", seed, i, request)
                            .isEqualTo(explaining.engine.stateHash());
                }
            }
        }
    }

    private static PlacementFixture randomCluster(final long seed) {
        final PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed);
        RandomTopology.build(seed % 2 == 0 ? fixture.atTheNewestLevel() : fixture, new SplittableRandom(seed));
        fixture.set(SettingCodes.PLACEMENT_CHOICES, 2);
        return fixture;
    }
}
