package io.stowage.sim.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.DrainFillRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Feasibility;
import io.stowage.sim.store.MoveOracle.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that drains and balance terminate on {@link RandomCluster}s, with the real engine and keeper, and agree with
 * the {@link MoveOracle}. The properties {@code tests.seed} and {@code tests.clusters} set the first seed and the
 * number of seeds.
 */
@Tag("sized")
@Tag("slow")
class MovesEndPropertyTest {
    private static final int FIRST_SEED = Integer.getInteger("tests.seed", 1);
    private static final int CLUSTERS =
            Integer.getInteger("tests.clusters", Boolean.getBoolean("tests.long") ? 700 : 6);

    /**
     * Balance ignores a chunk whose fill is within this many percentage points of its target, or within two segments.
     */
    private static final int START_POINTS = 5;

    private static final int GRAIN = 2;

    private static final String RETURNS = "returns after a spread repair";

    /** The periods for which a cluster is watched after balance has ended; longer than a failed move is remembered. */
    private static final int WATCHED_PERIODS = 80;

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void shouldEndEveryDrainThatIsCalledFeasibleAndRefuseNoneThatFits() {
        forEachCluster(false, this::drain);
    }

    @Test
    void shouldEndBalanceAndEmptyFailingDisks() {
        forEachCluster(false, this::grow);
    }

    @Test
    void shouldNotChaseThinFillThatVaries() {
        forEachCluster(true, this::grow);
    }

    /**
     * Regression seeds. In 617 the last segment found no space; in the others the fullest chunk ended over 25
     * percentage points above its target.
     */
    @ParameterizedTest
    @ValueSource(ints = {129, 397, 573, 617})
    void shouldDrainClustersThatOnceFailed(final int seed) {
        forEachCluster(seed, 1, false, this::drain);
    }

    /**
     * Regression seeds. In 15 the failing disk's rack holds less than an even spread would give it; in the others, space
     * was kept for rebuilds that have no destination.
     */
    @ParameterizedTest
    @ValueSource(ints = {15, 17, 142})
    void shouldEmptyFailingDisksThatOnceKeptTheirData(final int seed) {
        forEachCluster(seed, 1, false, this::grow);
    }

    /** A regression seed: balance may undo a move of spread repair. */
    @Test
    void shouldEndBalanceInAClusterThatOnceFailed() {
        forEachCluster(187, 1, false, this::grow);
    }

    /** A regression seed: balance ends at a moment when the noise lowers a small domain's targets. */
    @Test
    void shouldNotRestartBalanceForAChunkAtItsComputedTarget() {
        forEachCluster(75, 1, true, this::grow);
    }

    /** A regression seed: balance waits for spread repair during ten plans, and then goes on. */
    @Test
    void shouldRememberMovedSegmentsWhileBalanceWaitsForSpreadRepair() {
        forEachCluster(495, 1, true, this::grow);
    }

    private void forEachCluster(final boolean isThin, final BiConsumer<RandomCluster, Random> check) {
        forEachCluster(FIRST_SEED, CLUSTERS, isThin, check);
    }

    private void forEachCluster(
            final int firstSeed,
            final int clusters,
            final boolean isThin,
            final BiConsumer<RandomCluster, Random> check) {
        final List<String> failures = new ArrayList<>();
        for (int seed = firstSeed; seed < firstSeed + clusters; seed++) {
            final Random random = new Random(new SplittableRandom(seed).nextLong());
            try (RandomCluster cluster = new RandomCluster(random, isThin)) {
                try {

                    cluster.settle();
                    check.accept(cluster, random);
                } catch (final AssertionError failure) {
                    failures.add("seed " + seed + ": "
                            + String.valueOf(failure.getMessage()).replaceAll("\\s+", " ") + "; " + cluster);
                }
            }
        }
        System.out.println(clusters + " clusters from seed " + firstSeed + ": " + counts);
        assertThat(failures.size()).as(() -> String.join("\n", failures)).isZero();
    }

    private void drain(final RandomCluster cluster, final Random random) {
        final boolean hasDead = damage(cluster, random);
        if (random.nextBoolean()) {
            cluster.settle();
        }
        final Site chosen = cluster.anyLiveSite();
        final List<Site> set = random.nextBoolean() ? List.of(chosen) : cluster.sitesOf(chosen.node());
        final List<Integer> ids = set.stream().map(site -> site.disk().chunk).toList();
        final Store store = cluster.store;

        final Feasibility answer =
                new MoveQueries(store.queries()).drainShortfall(ids).getFirst().feasibility();
        final boolean fits = cluster.oracle().fitsWithout(Set.copyOf(ids), 0);
        final boolean displacesRebuilds = cluster.oracle().displacesRebuilds(Set.copyOf(ids));
        final List<DrainFillRow> bounds = new MoveQueries(store.queries()).drainFill(ids);
        count(answer.name());
        if (answer == Feasibility.NOT_KNOWN
                && !hasDead
                && cluster.kinds.stream().map(ExtentKind::segments).distinct().count() <= 2) {
            // The totals then determine how many extents each width has.
            assertThat(cluster.oracle().fitsWithout(Set.copyOf(ids), GRAIN))
                    .as("%s fit with two segments to spare on each chunk, though that is not known", ids)
                    .isFalse();
        }
        if (answer == Feasibility.NO && !fits) {
            return;
        } else if (answer == Feasibility.NO) {
            assertThat(displacesRebuilds)
                    .as("%s fit beside the rebuilds, though called infeasible", ids)
                    .isTrue();
        }

        final int first = store.disks.copies.size();
        ids.forEach(id -> store.server.require(store.server.removeChunk(store.operator, id)));
        cluster.settle();

        final MoveOracle after = cluster.oracle();
        final long left = set.stream().mapToLong(after::held).sum();
        if (answer == Feasibility.NO) {
            count("no, for rebuilds");
            assertThat(left)
                    .as("segments left on %s, whose drain was called infeasible", ids)
                    .isPositive();
            return;
        }
        if (answer == Feasibility.NOT_KNOWN && (!fits || displacesRebuilds)) {
            count("not known, and does not fit");
            return;
        }
        assertThat(left).as("segments left on %s", ids).isZero();
        final double fullest = cluster.sites.stream()
                .filter(site -> site.disk().isUp)
                .mapToDouble(site -> after.fill(site, 0))
                .max()
                .orElse(0);
        for (final DrainFillRow bound : bounds) {
            count("bounded");
            assertThat(fullest)
                    .as("the fullest chunk after a drain of %s", ids)
                    .isLessThanOrEqualTo(bound.fullestAtMostPpm() / 1e4);
        }
        assertThat(countReturns(cluster, first)).as(RETURNS).isZero();
    }

    private void grow(final RandomCluster cluster, final Random random) {
        damage(cluster, random);
        cluster.settle();
        final int first = cluster.store.disks.copies.size();
        if (random.nextBoolean()) {
            cluster.addNode();
        } else {
            final Site beside = cluster.anyLiveSite();
            cluster.addDisk(beside.node(), beside.domain());
        }
        cluster.settle();

        final BalanceState state = cluster.balance().state();
        final MoveOracle oracle = cluster.oracle();
        count(state.name());
        boolean hasObstacle = false;
        for (final Site site : cluster.sites) {
            if (site.disk().isUp && site.disk().reportsFailure) {
                assertThat(oracle.movable(site, cluster.sites, Set.of()))
                        .as("segments that could leave the failing disk")
                        .isZero();
                hasObstacle |= oracle.held(site) > 0;
            } else if (site.disk().isUp) {
                assertNoneMuchEmptier(cluster, oracle, site);
            }
        }
        assertThat(state == BalanceState.EVEN || (state == BalanceState.BLOCKED && hasObstacle))
                .as("ends %s", state)
                .isTrue();
        final int ended = cluster.store.disks.copies.size();
        cluster.copiesIn(WATCHED_PERIODS);
        final List<Copy> copies = cluster.store.disks.copies;
        assertThat(copies.subList(ended, copies.size()).stream()
                        .filter(cluster::isForBalance)
                        .count())
                .as("copies for balance after its end")
                .isZero();
        counts.merge(RETURNS, countReturns(cluster, first), Integer::sum);
    }

    /**
     * Asserts that few of the disk's segments could move to a much emptier disk. Some may, because the keeper tries
     * only a sample of them. Segments that have already moved are ignored, since none moves twice in a balance run.
     */
    private static void assertNoneMuchEmptier(final RandomCluster cluster, final MoveOracle oracle, final Site site) {
        final List<Site> emptier = cluster.sites.stream()
                .filter(other -> oracle.fill(other, GRAIN) + 2 * (START_POINTS + cluster.noisePoints())
                        < oracle.fill(site, -GRAIN))
                .toList();
        final Set<Long> arrived = cluster.store.disks.copies.stream()
                .filter(copy -> copy.destination().id() == site.disk().chunk)
                .map(copy -> copy.extent().id())
                .collect(Collectors.toSet());
        assertThat(oracle.movable(site, emptier, arrived))
                .as("segments of chunk %d that a much emptier one could take", site.disk().chunk)
                .isLessThanOrEqualTo(site.segments(START_POINTS + cluster.noisePoints()));
    }

    /**
     * Randomly makes a disk report a failure, kills a node, or does both or neither. Returns whether a node was killed.
     */
    private static boolean damage(final RandomCluster cluster, final Random random) {
        if (random.nextInt(4) == 0) {
            cluster.anyLiveSite().disk().reportsFailure = true;
            cluster.copiesIn(10);
        }
        final boolean dies = random.nextInt(4) == 0;
        if (dies) {
            cluster.killNode();
        }
        return dies;
    }

    /**
     * Counts the segments that returned to a chunk that they had left, from {@code firstCopy} on. Asserts the only
     * valid cause: spread repair moved the segment away, and its siblings have moved since, so that its next move, for
     * balance, can go back without losing spread.
     */
    private int countReturns(final RandomCluster cluster, final int firstCopy) {
        int returns = 0;
        final List<Copy> copies = cluster.store.disks.copies;
        final Map<List<Long>, Copy> left = new HashMap<>();
        for (final Copy copy : copies.subList(firstCopy, copies.size())) {
            final long id = copy.extent().id();
            final long index = copy.index();
            final int source = copy.extent().segments().get(copy.index()).chunk();
            final Copy departure =
                    left.get(List.of(id, index, (long) copy.destination().id()));
            if (departure != null) {
                assertThat(departure.destination().id() == source
                                && cluster.spreadGain(departure) > 0
                                && cluster.spreadGain(copy) == 0)
                        .as(
                                "a segment of extent %d returns to chunk %d",
                                id, copy.destination().id())
                        .isTrue();
                returns++;
            }
            left.put(List.of(id, index, (long) source), copy);
        }
        counts.merge("copies", copies.size() - firstCopy, Integer::sum);
        return returns;
    }

    private void count(final String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
