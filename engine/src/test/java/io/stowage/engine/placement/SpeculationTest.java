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
    private static final TwinRequest THREE = TwinRequest.replicas(3, 1);

    @Test
    void shouldChooseOnceAfterAReservationAndChangeNothing() {
        try (PlacementWire wire = threeZones()) {
            assertThat(wire.engine.speculate()).as("nobody has asked yet").isFalse();
            wire.reserve(THREE);
            final long hash = wire.engine.stateHash();

            assertThat(wire.engine.speculate()).isTrue();
            assertThat(wire.engine.speculate()).as("chosen already").isFalse();
            assertThat(wire.engine.stateHash()).isEqualTo(hash);
        }
    }

    @Test
    void shouldForgetWhatItChoseWhenAnotherCommandComes() {
        try (PlacementWire wire = threeZones();
                PlacementWire other = threeZones()) {
            wire.reserve(THREE);
            other.reserve(THREE);
            final int chosen = other.reserve(THREE).chunks().getFirst();
            wire.engine.speculate();
            wire.isolate(chosen);

            assertThat(wire.reserve(THREE).chunks()).hasSize(3).doesNotContain(chosen);
        }
    }

    @Test
    void shouldGrantTheSameAsAnEngineThatHasNoTime() {
        int chosenAhead = 0;
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (PlacementWire idle = new PlacementWire(PlacementWire.LITTLE, seed);
                    PlacementWire busy = new PlacementWire(PlacementWire.LITTLE, seed)) {
                OddTopology.build(idle, new SplittableRandom(seed));
                OddTopology.build(busy, new SplittableRandom(seed));
                TwinRequest request = THREE;
                for (int i = 0; i < REQUESTS; i++) {
                    chosenAhead += idle.engine.speculate() ? 1 : 0;
                    request = random.nextInt(3) > 0 ? request : anyOf(idle, random);
                    final TwinOutcome outcome = idle.reserve(request);

                    assertThat(outcome)
                            .as("seed %d, request %d: %s", seed, i, request)
                            .isEqualTo(busy.reserve(request));
                    assertThat(idle.engine.stateHash()).isEqualTo(busy.engine.stateHash());
                }
            }
        }
        assertThat(chosenAhead).as("extents chosen ahead").isGreaterThan(TOPOLOGIES);
    }

    /** Returns a random request, usually without preferences or exclusions so that speculation applies. */
    private static TwinRequest anyOf(final PlacementWire wire, final SplittableRandom random) {
        return random.nextInt(4) == 0
                ? OddRequest.make(new ClusterReader(wire).read(), random)
                : TwinRequest.replicas(random.nextInt(1, 4), random.nextInt(1, 3))
                        .of(random.nextInt(8) == 0 ? Purpose.TEMPORARY : Purpose.NEW, random.nextInt(4))
                        .with(random.nextBoolean(), random.nextInt(4) == 0)
                        .beside(List.of(), List.of());
    }

    private static PlacementWire threeZones() {
        final PlacementWire wire = new PlacementWire(PlacementWire.LITTLE, 1);
        for (int number = 1; number <= 12; number++) {
            wire.chunk(number, "z" + number % 3, "r" + number % 6, 1L << 40);
        }
        return wire;
    }
}
