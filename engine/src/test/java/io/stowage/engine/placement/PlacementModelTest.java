package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Purpose;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Place;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the reference model of placement on clusters small enough to check by hand. A chunk's ID encodes its location:
 * 121 is in zone 1 and rack 12.
 */
class PlacementModelTest {
    private static final long EXTENT = 256L << 20;
    private static final AllocationSpec THREE = AllocationSpec.replicas(3, 1);

    private final Map<ConfigKey, Long> settings = new HashMap<>(Map.of(
            ConfigKey.EXTENT_BYTES,
            EXTENT,
            ConfigKey.MIN_SPREAD,
            1L,
            ConfigKey.HEADROOM_NEW_PPM,
            50_000L,
            ConfigKey.HEADROOM_PROTECT_PPM,
            0L,
            ConfigKey.HIGH_WATER_PPM,
            900_000L,
            ConfigKey.LOCALITY_LOAD_PPM,
            700_000L));

    private final TreeMap<Integer, Chunk> chunks = new TreeMap<>();

    /**
     * Adds a chunk with a capacity of 100 extents on its own node, in zone {@code id / 100} and rack {@code id / 10}.
     */
    private void chunk(final int id, final int usedExtents) {
        chunk(id, Place.of(id / 100, id / 10, 0, id), 100, usedExtents);
    }

    private void chunk(final int id, final Place place, final int extents, final int usedExtents) {
        final long used = usedExtents * EXTENT;
        final Space space = new Space(true, extents * EXTENT, used, 0, used, 0);
        chunks.put(
                id, new Chunk(id, 1, place, AdminState.IN_USE, Health.HEALTHY, Isolation.NONE, 0, space, Space.NONE));
    }

    private ClusterState cluster() {
        final List<Integer> zones = chunks.values().stream()
                .map(chunk -> chunk.place().zone())
                .distinct()
                .toList();
        return new ClusterState(new Settings(settings), chunks, zones, Map.of());
    }

    private List<Integer> best(final AllocationSpec request, final Integer... placed) {
        final ClusterState cluster = cluster();
        final PreferenceRules rules = cluster.preferences(request, List.of(placed));
        return rules.emptiest(rules.best(cluster.hardRules(request).feasible(List.of(placed)))).stream()
                .map(Chunk::id)
                .toList();
    }

    @Test
    void shouldTakeANewZoneThenANewRackInTheEmptiestZoneThenANewBrick() {
        List.of(111, 112, 121, 211, 221).forEach(id -> chunk(id, 0));

        assertThat(best(THREE)).containsExactly(111, 112, 121, 211, 221);
        assertThat(best(THREE, 111)).containsExactly(211, 221);
        assertThat(best(THREE, 111, 211)).containsExactly(121, 221);
        assertThat(best(THREE, 111, 121, 211)).containsExactly(221);
        assertThat(best(THREE, 111, 121, 211, 221)).containsExactly(112);
    }

    @Test
    void shouldGiveUpSpreadBeforeItOverfillsAChunk() {
        List.of(111, 112, 211).forEach(id -> chunk(id, id == 211 ? 90 : 0));

        assertThat(best(THREE, 111)).containsExactly(112);
        assertThat(best(THREE, 111, 112)).containsExactly(211);
    }

    @Test
    void shouldTakeTheEmptiestIfNoChunkFitsAWholeExtent() {
        chunk(111, 95);
        chunk(112, Place.of(1, 11, 0, 112), 10, 9);
        chunk(211, Place.of(2, 21, 0, 211), 34, 32);
        final AllocationSpec shards = AllocationSpec.replicas(0, 1).coded(4, 1).sized(EXTENT / 4);

        assertThat(cluster().hardRules(shards).feasible(List.of()))
                .extracting(Chunk::id)
                .containsExactly(112, 211);
        assertThat(best(shards)).containsExactly(112);
    }

    @Test
    void shouldFillThePreferredZoneToAMajorityAndThenTheOthers() {
        List.of(111, 121, 211, 221, 311).forEach(id -> chunk(id, 0));
        final AllocationSpec request = THREE.preferring(0, 2);

        assertThat(best(request)).containsExactly(211, 221);
        assertThat(best(request, 211)).containsExactly(221);
        assertThat(best(request, 211, 221)).containsExactly(111, 121, 311);
    }

    @Test
    void shouldGiveUpThePreferredZoneBeforeItOverfillsAChunk() {
        List.of(111, 121, 211).forEach(id -> chunk(id, id == 121 ? 0 : 90));

        assertThat(best(THREE.preferring(0, 2))).containsExactly(121);
        assertThat(best(THREE.preferring(0, 2), 121)).containsExactly(211);
    }

    @Test
    void shouldNotPutBothReplicasIntoThePreferredZone() {
        List.of(111, 211, 221).forEach(id -> chunk(id, 0));
        final AllocationSpec two = AllocationSpec.replicas(2, 1).preferring(0, 2);

        assertThat(best(two)).containsExactly(211, 221);
        assertThat(best(two, 211)).containsExactly(111);
        assertThat(best(AllocationSpec.replicas(1, 1).preferring(0, 2))).containsExactly(211, 221);
    }

    @Test
    void shouldStartWithThePreferredChunkOutsideThePreferredZone() {
        List.of(111, 121, 211, 221).forEach(id -> chunk(id, 0));

        assertThat(best(THREE.preferring(121, 2))).containsExactly(111, 121);
        assertThat(best(THREE.preferring(121, 2), 121)).containsExactly(211, 221);
        assertThat(best(THREE.preferring(121, 2).withExcludedAndExisting(List.of(), List.of(111)), 111))
                .containsExactly(211, 221);
        assertThat(best(AllocationSpec.replicas(1, 1).preferring(121, 2))).containsExactly(211, 221);
    }

    @Test
    void shouldPreferAChunkOnlyWithinTheBestGroupAndBelowTheLocalityLoad() {
        List.of(111, 112, 211).forEach(id -> chunk(id, id == 112 ? 70 : 0));

        assertThat(mustPrefer(111)).isTrue();
        assertThat(mustPrefer(112)).isFalse();
        assertThat(mustPrefer(211)).isTrue();
        chunk(211, 90);
        settings.put(ConfigKey.LOCALITY_LOAD_PPM, 1_000_000L);
        assertThat(mustPrefer(112)).isTrue();
        assertThat(mustPrefer(211)).isFalse();
    }

    private boolean mustPrefer(final int chunk) {
        final AllocationSpec request = THREE.preferring(chunk, 0);
        final PreferenceRules rules = cluster().preferences(request, List.of());
        return rules.mustTakePreferred(rules.best(cluster().hardRules(request).feasible(List.of())));
    }

    @Test
    void shouldComputeTheMaximumExtentWidth() {
        List.of(111, 121, 211).forEach(id -> chunk(id, 0));
        chunk(212, Place.of(2, 21, 0, 211), 100, 0);
        chunk(311, 100);

        assertThat(cluster().hardRules(THREE).mostSegments(List.of())).hasSize(3);
        assertThat(cluster().hardRules(THREE).mostSegments(List.of(212))).hasSize(2);
        assertThat(cluster().hardRules(THREE.withPartialAndStrict(false, true)).mostSegments(List.of()))
                .hasSize(2);
        settings.put(ConfigKey.MIN_SPREAD, 0L);
        assertThat(cluster().hardRules(THREE).mostSegments(List.of())).hasSize(4);
    }

    @Test
    void shouldUseEveryDomainBeforeReusingOneWithStrictSpread() {
        List.of(111, 112, 121, 211, 221).forEach(id -> chunk(id, 0));
        final AllocationSpec strict = AllocationSpec.replicas(4, 1).withPartialAndStrict(false, true);

        assertThat(maxSegments(strict)).isEqualTo(5);
        chunk(221, 100);
        assertThat(maxSegments(strict)).isEqualTo(3);
        chunk(211, 100);
        assertThat(maxSegments(strict)).isEqualTo(1);
        assertThat(maxSegments(strict.preferring(0, 1))).isEqualTo(2);
        assertThat(maxSegments(strict.withPartialAndStrict(false, false))).isEqualTo(3);
    }

    @Test
    void shouldEvaluateStrictSpreadPerPool() {
        List.of(111, 121).forEach(id -> chunk(id, 0));
        chunk(211, 0);
        chunks.computeIfPresent(
                211,
                (id, chunk) -> new Chunk(
                        id,
                        2,
                        chunk.place(),
                        chunk.adminState(),
                        chunk.health(),
                        chunk.isolation(),
                        chunk.running(),
                        chunk.capacity(),
                        chunk.performance()));

        assertThat(maxSegments(AllocationSpec.replicas(2, 1).withPartialAndStrict(false, true)))
                .isEqualTo(2);
    }

    private int maxSegments(final AllocationSpec request) {
        return cluster().hardRules(request).mostSegments(request.existing()).size();
    }

    @Test
    void shouldKeepHeadroomToRebuildTheLargestDomain() {
        settings.put(ConfigKey.REBUILD_HEADROOM, 1L);
        List.of(111, 121, 211).forEach(id -> chunk(id, 60));
        final AllocationSpec one = AllocationSpec.replicas(1, 1);

        assertThat(new LegacyHeadroomRules(cluster(), one).isViolatedBy(20 * EXTENT))
                .isFalse();
        assertThat(new LegacyHeadroomRules(cluster(), one).isViolatedBy(20 * EXTENT + 1))
                .isTrue();
        assertThat(new LegacyHeadroomRules(cluster(), one.of(Purpose.TEMPORARY, 0)).isViolatedBy(60 * EXTENT))
                .isFalse();
        settings.put(ConfigKey.REBUILD_HEADROOM, 0L);
        assertThat(new LegacyHeadroomRules(cluster(), one).isViolatedBy(60 * EXTENT))
                .isFalse();
    }

    @Test
    void shouldKeepNoHeadroomWithoutASpareNode() {
        settings.put(ConfigKey.REBUILD_HEADROOM, 1L);
        List.of(111, 121, 211).forEach(id -> chunk(id, 60));

        assertThat(new LegacyHeadroomRules(cluster(), AllocationSpec.replicas(2, 1)).isViolatedBy(20 * EXTENT + 1))
                .isTrue();
        assertThat(new LegacyHeadroomRules(cluster(), THREE).isViolatedBy(60 * EXTENT))
                .isFalse();
    }

    /**
     * Node sizes are 400, 400, 100, 100 and 100. After one large node is lost, the other is usable only as far as the
     * small ones can hold the siblings.
     */
    @Test
    void shouldCapTheUsableCapacityOfALargeNode() {
        settings.put(ConfigKey.REBUILD_HEADROOM, 2L);
        List.of(111, 112).forEach(id -> chunk(id, Place.of(1, 11, 0, id), 400, 0));
        List.of(121, 131, 141).forEach(id -> chunk(id, 0));

        // Nodes of 400, 100, 100 and 100 hold 150 three-replica extents, each with one segment on the large node.
        assertThat(new LegacyHeadroomRules(cluster(), THREE).isViolatedBy(450 * EXTENT))
                .isFalse();
        assertThat(new LegacyHeadroomRules(cluster(), THREE).isViolatedBy(450 * EXTENT + 1))
                .isTrue();
    }

    @Test
    void shouldKeepHeadroomForTheNominalSizeOfThinSegments() {
        settings.put(ConfigKey.REBUILD_HEADROOM, 1L);
        List.of(111, 121, 211).forEach(id -> {
            final Place place = Place.of(id / 100, id / 10, 0, id);
            final Space space = new Space(true, 100 * EXTENT, 10 * EXTENT, 0, 100 * EXTENT, 0);
            chunks.put(
                    id,
                    new Chunk(id, 1, place, AdminState.IN_USE, Health.HEALTHY, Isolation.NONE, 0, space, Space.NONE));
        });
        final AllocationSpec one = AllocationSpec.replicas(1, 1);

        // The lost chunk's 100 nominal extents must fit in addition to the 2 x 10 allocated on the others.
        assertThat(new LegacyHeadroomRules(cluster(), one).isViolatedBy(80 * EXTENT))
                .isFalse();
        assertThat(new LegacyHeadroomRules(cluster(), one).isViolatedBy(80 * EXTENT + 1))
                .isTrue();
    }

    @Test
    void shouldComputeTheBestSpread() {
        List.of(111, 112, 121, 211, 221).forEach(id -> chunk(id, 0));
        final List<Chunk> all = List.copyOf(chunks.values());

        assertThat(BestSpread.reachable(cluster(), all, List.of(), 3)).isEqualTo(new BestSpread(2, 3, 3));
        assertThat(BestSpread.reachable(cluster(), all, List.of(111, 112), 2)).isEqualTo(new BestSpread(2, 3, 4));
        assertThat(BestSpread.of(cluster(), List.of(111, 112))).isEqualTo(new BestSpread(1, 1, 2));
    }
}
