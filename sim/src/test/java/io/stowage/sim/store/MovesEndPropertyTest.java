package io.stowage.sim.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.DrainRow;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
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

/**
 * Drains and balance end on {@link RandomCluster}s, with the real engine and keeper, and agree with the {@link MoveOracle}. The properties {@code tests.seed} and
 * {@code tests.clusters} choose the first seed and how many follow.
 */
@Tag("sized")
class MovesEndPropertyTest {
    private static final int FIRST_SEED = Integer.getInteger("tests.seed", 1);
    private static final int CLUSTERS =
            Integer.getInteger("tests.clusters", Boolean.getBoolean("tests.long") ? 700 : 6);

    /** Balance leaves a chunk alone within so many points of its target, or within two segments. */
    private static final int START_POINTS = 5;

    private static final int GRAIN = 2;
    private static final String RETURNS = "returns after a sibling has moved";

    /** After the end; longer than it takes to forget a move that failed. */
    private static final int WATCHED_PERIODS = 80;

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void shouldEndEveryDrainThatIsCalledFeasibleAndRefuseNoneThatFits() {
        forEachCluster(false, this::drain);

        assertThat(counts.getOrDefault("NOT_KNOWN", 0)).isLessThanOrEqualTo(2 + CLUSTERS * 3 / 100);
        assertThat(counts.getOrDefault("above the preview", 0)).isLessThanOrEqualTo(1 + CLUSTERS / 50);
    }

    @Test
    void shouldEndBalanceAndEmptyFailingDisks() {
        forEachCluster(false, this::grow);
    }

    @Test
    void shouldNotChaseThinFillThatVaries() {
        forEachCluster(true, this::grow);
    }

    private void forEachCluster(final boolean isThin, final BiConsumer<RandomCluster, Random> check) {
        final List<String> failures = new ArrayList<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + CLUSTERS; seed++) {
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
        System.out.println(CLUSTERS + " clusters from seed " + FIRST_SEED + ": " + counts);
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
        final DrainRow preview = store.queries().moves().drain(ids).getFirst();
        final Feasibility answer =
                store.queries().moves().drainShortfall(ids).getFirst().feasibility();
        final boolean fits = cluster.oracle().fitsWithout(Set.copyOf(ids));
        count(answer.name());
        if (answer == Feasibility.NO && !fits) {
            return;
        } else if (answer == Feasibility.NO) {
            assertThat(cluster.oracle().displacesRebuilds(Set.copyOf(ids)))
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
        if (answer == Feasibility.NOT_KNOWN) {
            count("not known, " + (hasDead ? "dead node, " : "")
                    + (left == 0 ? "ended" : fits ? "fits and hung" : "does not fit"));
            return;
        }
        assertThat(left).as("segments left on %s", ids).isZero();
        final double fullest = cluster.sites.stream()
                .filter(site -> site.disk().isUp && !site.disk().reportsFailure)
                .mapToDouble(site -> after.fill(site, -GRAIN))
                .max()
                .orElse(0);
        final double promised = preview.fullestAfterPpm() / 1e4;
        if (fullest > promised + START_POINTS) {
            // A known limit: in these cases siblings decide where a segment goes.
            final boolean isMixed =
                    cluster.kinds.stream().map(ExtentKind::segments).distinct().count() > 1;
            final boolean hasFailing = cluster.sites.stream().anyMatch(site -> site.disk().reportsFailure);
            assertThat(hasDead || hasFailing || isMixed || promised + START_POINTS > MoveOracle.HIGH_WATER_PERCENT)
                    .as("a drain of %s fills a chunk to %.1f, against a preview of %.1f", ids, fullest, promised)
                    .isTrue();
            count("above the preview");
        }
        assertNoneReturned(cluster, first);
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
        assertNoneReturned(cluster, first);
    }

    /** The keeper tries a sample of a chunk's segments, and may miss a few. It does not move a segment twice in a run. */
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

    /** Returns whether a node has died. */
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

    /** Nothing is done to the cluster after the first of these copies, so only a sibling's move can call for a return. */
    private void assertNoneReturned(final RandomCluster cluster, final int firstCopy) {
        final List<Copy> copies = cluster.store.disks.copies;
        final Map<List<Long>, List<Segment>> left = new HashMap<>();
        for (final Copy copy : copies.subList(firstCopy, copies.size())) {
            final long id = copy.extent().id();
            final long index = copy.index();
            final List<Segment> siblings = new ArrayList<>(copy.extent().segments());
            final int source = siblings.remove(copy.index()).chunk();
            final List<Segment> formerSiblings =
                    left.get(List.of(id, index, (long) copy.destination().id()));
            if (formerSiblings != null) {
                assertThat(siblings)
                        .as(
                                "a segment of extent %d returns to chunk %d",
                                id, copy.destination().id())
                        .isNotEqualTo(formerSiblings);
                count(RETURNS);
                assertThat(counts.get(RETURNS)).as(RETURNS).isLessThanOrEqualTo(1 + CLUSTERS / 350);
            }
            left.put(List.of(id, index, (long) source), siblings);
        }
        counts.merge("copies", copies.size() - firstCopy, Integer::sum);
    }

    private void count(final String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
