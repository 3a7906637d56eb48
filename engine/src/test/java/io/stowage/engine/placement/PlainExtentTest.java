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
    void shouldLeaveTheSameStateAsAllSteps() {
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (PlacementWire serving = odd(seed);
                    PlacementWire explaining = odd(seed)) {
                for (int i = 0; i < REQUESTS; i++) {
                    final TwinRequest request = TwinRequest.replicas(random.nextInt(1, 5), random.nextInt(1, 4))
                            .of(Purpose.NEW, random.nextInt(4))
                            .with(random.nextBoolean(), random.nextInt(4) == 0);
                    serving.reserve(request);
                    explaining.explain(request);

                    assertThat(serving.engine.stateHash())
                            .as("seed %d, request %d: %s", seed, i, request)
                            .isEqualTo(explaining.engine.stateHash());
                }
            }
        }
    }

    private static PlacementWire odd(final long seed) {
        final PlacementWire wire = new PlacementWire(PlacementWire.LITTLE, seed);
        OddTopology.build(seed % 2 == 0 ? wire.atTheNewestLevel() : wire, new SplittableRandom(seed));
        wire.set(TwinSettings.PLACEMENT_CHOICES, 2);
        return wire;
    }
}
