package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.RepositionKind;
import io.stowage.engine.state.FeatureLevel;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that placement does not take a missing zone or rack for a failure domain. Each node has one chunk. */
class UnknownLocationTest {
    private static final long EXTENT = 256L << 20;
    private static final long CAPACITY = 1_000 * EXTENT;
    private static final int EXTENTS = 90;
    private static final AllocationSpec THREE = AllocationSpec.replicas(3, 1);

    private final PlacementFixture site = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1).at(FeatureLevel.V0_8);
    private int nodes;

    @AfterEach
    void verifyAndClose() {
        site.engine.verify();
        site.close();
    }

    @Test
    void shouldGiveNoDataToANodeThatCouldStandInEitherRack() {
        add(4, "z", "r1");
        add(4, "z", "r2");
        add(1, "", "");
        final List<Integer> prefetched = site.reserve(THREE).chunks();
        assertThat(segmentsOn(9)).isEqualTo(EXTENTS);

        site.atTheNewestLevel();

        assertThat(segmentsOn(9)).isZero();
        assertThat(site.rejected(THREE, EXTENT, prefetched)).containsExactly(0);
        assertThat(site.rebuild(THREE, 1, List.of(1, 5, 6))).isBetween(2, 4);
        final AllocationSpec siblings = THREE.withExcludedAndExisting(List.of(), List.of(5, 6));
        assertThat(site.reposition(RepositionKind.MIGRATE, MoveGoal.NONE, siblings, 1)
                        .destination())
                .isNotEqualTo(9);
    }

    @Test
    void shouldUseSuchANodeRatherThanRefuse() {
        site.atTheNewestLevel();
        add(1, "z", "r1");
        add(1, "z", "r2");
        add(1, "", "");

        assertThat(segmentsOn(3)).isEqualTo(EXTENTS);
    }

    @Test
    void shouldCountANodeInTheOnlyKnownRack() {
        add(8, "zone-1", "rack-1");
        site.atTheNewestLevel();
        add(1, "", "");

        assertThat(segmentsOn(9)).isBetween(20, 40);
    }

    @Test
    void shouldCountARackWithoutAZoneInTheOnlyKnownZone() {
        site.atTheNewestLevel();
        add(3, "zone-1", "r1");
        add(3, "zone-1", "r2");
        add(2, "zone-1", "r3");
        add(1, "", "r3");

        assertThat(segmentsOn(9)).isBetween(20, 40);
    }

    @Test
    void shouldAvoidARackThatCouldStandInEitherZone() {
        site.atTheNewestLevel();
        add(2, "east", "r1");
        add(2, "west", "r2");
        add(1, "", "r3");

        assertThat(segmentsOn(5)).isZero();
    }

    @Test
    void shouldUseAllNodesIfNoneHasALocation() {
        site.atTheNewestLevel();
        add(9, "", "");

        assertThat(IntStream.rangeClosed(1, 9).map(this::segmentsOn)).allMatch(count -> count >= 20 && count <= 40);
    }

    private void add(final int count, final String zone, final String rack) {
        site.set(ConfigKey.REBUILD_HEADROOM.value(), 0);
        for (int i = 0; i < count; i++) {
            site.chunk(++nodes, zone, rack, CAPACITY);
        }
    }

    /** Allocates more extents, and returns how many of them have a segment on a chunk. */
    private int segmentsOn(final int chunk) {
        return Collections.frequency(site.reserve(THREE.times(EXTENTS)).chunks(), chunk);
    }
}
