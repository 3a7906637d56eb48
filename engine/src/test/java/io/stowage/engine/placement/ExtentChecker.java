package io.stowage.engine.placement;

import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.HardRules;
import io.stowage.model.placement.PreferenceRules;
import java.util.ArrayList;
import java.util.List;

/** Checks the chunks chosen for one granted extent, in order, against the model's placement rules. */
final class ExtentChecker {
    private final AllocationSpec request;
    private final List<PlacementViolation> violations;
    private final List<Integer> placed;
    private ClusterState cluster;
    private boolean isSameFreeSpaceClass = true;

    ExtentChecker(final ClusterState cluster, final AllocationSpec request, final List<PlacementViolation> violations) {
        this.cluster = cluster;
        this.request = request;
        this.violations = violations;
        placed = new ArrayList<>(request.existing());
    }

    /**
     * Checks the chunk IDs {@code picks} in order, records any violations, and returns the cluster with a segment
     * reserved on each. Stops before the first chunk that breaks a hard rule.
     */
    ClusterState place(final List<Integer> picks) {
        // Ignore strict spread here, because it hides chunks that become feasible only for later segments.
        final HardRules loose = cluster.hardRules(request.withPartialAndStrict(request.partial(), false));
        final List<Chunk> candidates = rules().inBestFreeSpaceClass(loose.feasible(placed));
        final PreferenceRules.FreeSpaceClass freeSpaceClass = candidates.isEmpty()
                ? PreferenceRules.FreeSpaceClass.LESS
                : rules().freeSpaceClass(candidates.getFirst());
        final BestSpread reachable = BestSpread.reachable(cluster, candidates, placed, picks.size());
        for (final int pick : picks) {
            if (!checkPick(pick, freeSpaceClass)) {
                return cluster;
            }
            placed.add(pick);
            cluster = cluster.withSegment(pick, request);
        }
        final BestSpread reached = BestSpread.of(cluster, placed);
        if (isSameFreeSpaceClass
                && request.preferredZone() == 0
                && !request.kind().hasPrioritizedLimit()
                && !reached.equals(reachable)) {
            report(PlacementViolation.Rule.SPREAD, "%s reach %s of %s".formatted(picks, reached, reachable));
        }
        if (new LegacyHeadroomRules(cluster, request).isViolatedBy(0)) {
            report(PlacementViolation.Rule.HEADROOM, "%s eat the rebuild headroom".formatted(picks));
        }
        return cluster;
    }

    /**
     * Checks the chosen chunk {@code pick} and records its violations. Returns false if it breaks a hard rule, and true
     * otherwise, even if it violates a preference.
     *
     * @param freeSpaceClass the best free-space class that was available for the extent's first segment.
     */
    private boolean checkPick(final int pick, final PreferenceRules.FreeSpaceClass freeSpaceClass) {
        final List<Chunk> feasible = cluster.hardRules(request).feasible(placed);
        if (feasible.stream().noneMatch(chunk -> chunk.id() == pick)) {
            report(PlacementViolation.Rule.HARD, "%d beside %s; feasible: %s".formatted(pick, placed, ids(feasible)));
            return false;
        }
        isSameFreeSpaceClass &= rules().freeSpaceClass(cluster.chunk(pick)) == freeSpaceClass;
        violations.addAll(preferences(pick, feasible));
        return true;
    }

    private List<PlacementViolation> preferences(final int pick, final List<Chunk> feasible) {
        final PreferenceRules rules = rules();
        final List<Chunk> best = rules.best(feasible);
        final List<Integer> group = ids(best);
        final List<Integer> emptiest = ids(rules.emptiest(best));
        if (rules.mustTakePreferred(best)) {
            return pick == request.preferred() ? List.of() : violation(PlacementViolation.Rule.PREFERRED, pick, group);
        }
        if (!group.contains(pick)) {
            return violation(PlacementViolation.Rule.GROUP, pick, group);
        }
        return emptiest.contains(pick) ? List.of() : violation(PlacementViolation.Rule.EMPTIEST, pick, emptiest);
    }

    private List<PlacementViolation> violation(
            final PlacementViolation.Rule rule, final int pick, final List<Integer> expected) {
        return List.of(
                new PlacementViolation(rule, "%d beside %s instead of one of %s".formatted(pick, placed, expected)));
    }

    private PreferenceRules rules() {
        return cluster.preferences(request, placed);
    }

    private void report(final PlacementViolation.Rule rule, final String text) {
        violations.add(new PlacementViolation(rule, text));
    }

    private static List<Integer> ids(final List<Chunk> chunks) {
        return chunks.stream().map(Chunk::id).toList();
    }
}
