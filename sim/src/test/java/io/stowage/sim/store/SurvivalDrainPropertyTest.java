package io.stowage.sim.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.DrainShortfallRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.Feasibility;
import io.stowage.sim.store.MoveOracle.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the previews of drains under a survival rule with the real drains, on random clusters with the real engine
 * and keeper. The properties {@code tests.seed} and {@code tests.clusters} set the first seed and the number of seeds.
 */
@Tag("sized")
@Tag("slow")
class SurvivalDrainPropertyTest {
    private static final int FIRST_SEED = Integer.getInteger("tests.seed", 1);
    private static final int CLUSTERS =
            Integer.getInteger("tests.clusters", Boolean.getBoolean("tests.long") ? 700 : 12);

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void shouldEndEveryDrainThatIsPromisedAndNoneThatIsRuledOut() {
        final List<String> failures = new ArrayList<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + CLUSTERS; seed++) {
            final Random random = new Random(new SplittableRandom(seed).nextLong());
            // In some clusters, the data is older than the rule and may not meet it.
            final boolean isFilledFirst = random.nextInt(4) == 0;
            try (RandomCluster cluster = RandomCluster.withSurvivalRule(random, isFilledFirst)) {
                try {
                    drain(cluster, random);
                } catch (final AssertionError failure) {
                    failures.add("seed " + seed + ": "
                            + String.valueOf(failure.getMessage()).replaceAll("\\s+", " ") + "; " + cluster);
                }
            }
        }
        System.out.println(CLUSTERS + " clusters from seed " + FIRST_SEED + ": " + counts);
        assertThat(failures.size()).as(() -> String.join("\n", failures)).isZero();
        if (Integer.getInteger("tests.seed") == null) {
            assertThat(counts).containsKeys("YES, ended", "NO by the rule, stuck");
        }
    }

    private void drain(final RandomCluster cluster, final Random random) {
        final Store store = cluster.store;
        if (random.nextInt(6) == 0) {
            cluster.killNode();
        }
        cluster.settle();
        final Site chosen = cluster.anyLiveSite();
        final List<Site> set = switch (random.nextInt(6)) {
            case 0 ->
                cluster.sites.stream()
                        .filter(site -> site.domain() == chosen.domain())
                        .toList();
            case 1 -> Stream.of(chosen, cluster.anyLiveSite()).distinct().toList();
            case 2, 3 -> cluster.sitesOf(chosen.node());
            default -> List.of(chosen);
        };
        final List<Integer> ids = set.stream().map(site -> site.disk().chunk).toList();
        final DrainShortfallRow preview =
                new MoveQueries(store.queries()).drainShortfall(ids).getFirst();
        final boolean isByRule =
                !new MoveQueries(store.queries()).drainSurvival(ids).isEmpty();
        final String answer = preview.feasibility() + (isByRule ? " by the rule" : "");
        if (preview.feasibility() != Feasibility.YES && !isByRule) {
            // MovesEndPropertyTest checks these answers.
            counts.merge(answer, 1, Integer::sum);
            return;
        }
        ids.forEach(id -> store.server.require(store.server.removeChunk(store.operator, id)));
        cluster.settle();
        final long left = set.stream().mapToLong(cluster.oracle()::held).sum();
        counts.merge(answer + (left == 0 ? ", ended" : ", stuck"), 1, Integer::sum);
        if (preview.feasibility() == Feasibility.YES) {
            assertThat(left)
                    .as("segments left on %s, whose drain was promised", ids)
                    .isZero();
        } else if (preview.feasibility() == Feasibility.NO) {
            assertThat(left)
                    .as("segments left on %s, whose drain was ruled out", ids)
                    .isPositive();
        }
    }
}
