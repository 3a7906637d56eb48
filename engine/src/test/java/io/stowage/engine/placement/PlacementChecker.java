package io.stowage.engine.placement;

import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the reply to one allocation request against the model's rules, extent by extent, updating the model after each
 * chosen chunk.
 */
final class PlacementChecker {
    private final AllocationSpec request;
    private final AllocationOutcome outcome;
    private final List<PlacementViolation> violations = new ArrayList<>();
    private ClusterState cluster;

    private PlacementChecker(final ClusterState before, final AllocationSpec request, final AllocationOutcome outcome) {
        this.request = request;
        this.outcome = outcome;
        cluster = before;
    }

    /** The expected cluster after the granted segments, and all violations found. */
    record Verdict(ClusterState after, List<PlacementViolation> violations) {}

    static Verdict check(final ClusterState before, final AllocationSpec request, final AllocationOutcome outcome) {
        final PlacementChecker checker = new PlacementChecker(before, request, outcome);
        if (checker.isConsistent()) {
            for (int extent = 0; extent < outcome.extents(); extent++) {
                checker.cluster =
                        new ExtentChecker(checker.cluster, request, checker.violations).place(outcome.extent(extent));
            }
            new RefusalChecker(checker.cluster, request, outcome, checker.violations).check();
        }
        return new Verdict(checker.cluster, List.copyOf(checker.violations));
    }

    /**
     * Returns whether the reply's sizes, counts and result agree with each other and with the request. Records a
     * violation if not.
     */
    private boolean isConsistent() {
        final int segments = request.segments();
        final boolean fits = outcome.segmentsPerExtent() == segments
                && outcome.segmentBytes() == request.segmentBytes(cluster.settings())
                && outcome.chunks().size() == outcome.extents() * segments
                && outcome.result() == outcome.itemResult()
                && outcome.extents() <= request.extents()
                && (outcome.result() == ResultCode.OK) == (outcome.extents() == request.extents())
                && (outcome.result() == ResultCode.PARTIAL)
                        == (request.partial() && outcome.extents() > 0 && outcome.extents() < request.extents());
        if (!fits) {
            violations.add(new PlacementViolation(
                    PlacementViolation.Rule.REFUSAL, "the reply has another shape than the request"));
        }
        return fits;
    }
}
