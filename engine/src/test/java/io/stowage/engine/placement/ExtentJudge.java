package io.stowage.engine.placement;

import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.HardRules;
import io.stowage.model.placement.PreferenceRules;
import java.util.ArrayList;
import java.util.List;

/** Checks the chunks chosen for one granted extent, in order, against the model's placement rules. */
final class ExtentJudge {
    private final TwinRequest request;
    private final List<Finding> findings;
    private final List<Integer> placed;
    private TwinCluster cluster;
    private boolean oneRoom = true;

    ExtentJudge(final TwinCluster cluster, final TwinRequest request, final List<Finding> findings) {
        this.cluster = cluster;
        this.request = request;
        this.findings = findings;
        placed = new ArrayList<>(request.existing());
    }

    /** Checks the chosen chunks, records any violations, and returns the cluster with the extent's space reserved. */
    TwinCluster place(final List<Integer> picks) {
        // Ignore strict spread here, because it hides chunks that become feasible only for later segments.
        final HardRules loose = cluster.hardRules(request.with(request.partial(), false));
        final List<Chunk> candidates = rules().roomy(loose.feasible(placed));
        final PreferenceRules.Room room =
                candidates.isEmpty() ? PreferenceRules.Room.LESS : rules().room(candidates.getFirst());
        final BestSpread reachable = BestSpread.reachable(cluster, candidates, placed, picks.size());
        for (final int pick : picks) {
            if (!judge(pick, room)) {
                return cluster;
            }
            placed.add(pick);
            cluster = cluster.with(pick, request);
        }
        final BestSpread reached = BestSpread.of(cluster, placed);
        if (oneRoom
                && request.preferredZone() == 0
                && !request.kind().hasPrioritizedLimit()
                && !reached.equals(reachable)) {
            report(Finding.Rule.SPREAD, "%s reach %s of %s".formatted(picks, reached, reachable));
        }
        if (new FormerHeadroomRules(cluster, request).isEatenBy(0)) {
            report(Finding.Rule.HEADROOM, "%s eat the rebuild headroom".formatted(picks));
        }
        return cluster;
    }

    /**
     * Checks one chosen chunk. Returns false if it violates a hard rule, after which further checks are meaningless.
     */
    private boolean judge(final int pick, final PreferenceRules.Room room) {
        final List<Chunk> feasible = cluster.hardRules(request).feasible(placed);
        if (feasible.stream().noneMatch(chunk -> chunk.id() == pick)) {
            report(Finding.Rule.HARD, "%d beside %s; feasible: %s".formatted(pick, placed, ids(feasible)));
            return false;
        }
        oneRoom &= rules().room(cluster.chunk(pick)) == room;
        findings.addAll(preferences(pick, feasible));
        return true;
    }

    private List<Finding> preferences(final int pick, final List<Chunk> feasible) {
        final PreferenceRules rules = rules();
        final List<Chunk> best = rules.best(feasible);
        final List<Integer> group = ids(best);
        final List<Integer> roomiest = ids(rules.roomiest(best));
        if (rules.mustTakePreferred(best)) {
            return pick == request.preferred() ? List.of() : wrong(Finding.Rule.PREFERRED, pick, group);
        }
        if (!group.contains(pick)) {
            return wrong(Finding.Rule.GROUP, pick, group);
        }
        return roomiest.contains(pick) ? List.of() : wrong(Finding.Rule.ROOMIEST, pick, roomiest);
    }

    private List<Finding> wrong(final Finding.Rule rule, final int pick, final List<Integer> right) {
        return List.of(new Finding(rule, "%d beside %s instead of one of %s".formatted(pick, placed, right)));
    }

    private PreferenceRules rules() {
        return cluster.preferences(request, placed);
    }

    private void report(final Finding.Rule rule, final String text) {
        findings.add(new Finding(rule, text));
    }

    private static List<Integer> ids(final List<Chunk> chunks) {
        return chunks.stream().map(Chunk::id).toList();
    }
}
