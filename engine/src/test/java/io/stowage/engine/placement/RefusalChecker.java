package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.HardRules;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Checks against the model that a refusal or partial grant was justified, and that its result code and funnel are
 * correct.
 */
record RefusalChecker(
        ClusterState cluster, AllocationSpec request, AllocationOutcome outcome, List<PlacementViolation> violations) {
    void check() {
        if (outcome.result() == ResultCode.OK) {
            if (!outcome.funnel().equals(FunnelCounts.NONE)) {
                report(PlacementViolation.Rule.FUNNEL, "a funnel though all was granted: " + outcome.funnel());
            }
        } else if (request.extents() == 1 || request.partial()) {
            checkLastExtent();
        } else {
            checkRolledBackRequest();
        }
    }

    /** Checks a refusal for which the cluster's state at the refused extent is known. */
    private void checkLastExtent() {
        final HardRules rules = cluster.hardRules(request);
        final int maxSegments = rules.mostSegments(request.existing()).size();
        final long bytes = request.segmentBytes(cluster.settings()) * request.segments();
        final boolean violatesHeadroom = new LegacyHeadroomRules(cluster, request).isViolatedBy(bytes);
        if (maxSegments >= request.segments() && !violatesHeadroom) {
            report(
                    PlacementViolation.Rule.REFUSAL,
                    "refused, though an extent can get %d segments".formatted(maxSegments));
            return;
        }
        if (outcome.result() != ResultCode.PARTIAL) {
            checkResult(rules, maxSegments, violatesHeadroom);
        }
        checkFunnel(rules, maxSegments, violatesHeadroom);
    }

    /**
     * Checks the result code. It must be {@code NO_DOMAIN} instead of {@code NO_SPACE} if unlimited space would not
     * allow more segments, or if a chunk with enough space is ruled out only by strict spread.
     */
    private void checkResult(final HardRules rules, final int maxSegments, final boolean violatesHeadroom) {
        final Set<ResultCode> allowed = EnumSet.noneOf(ResultCode.class);
        final List<Chunk> offered =
                cluster.chunks().values().stream().filter(rules::isOffered).toList();
        final int maxWithoutStrictSpread = cluster.hardRules(request.withPartialAndStrict(request.partial(), false))
                .mostSegments(request.existing())
                .size();
        final boolean lacksDomain = !offered.isEmpty()
                && (maxSegments
                                == rules.mostSegments(offered, request.existing())
                                        .size()
                        || maxSegments < maxWithoutStrictSpread);
        if (maxSegments < request.segments()) {
            allowed.add(lacksDomain ? ResultCode.NO_DOMAIN : ResultCode.NO_SPACE);
        }
        if (violatesHeadroom) {
            allowed.add(ResultCode.NO_SPACE);
        }
        if (!allowed.contains(outcome.result())) {
            report(PlacementViolation.Rule.RESULT, "%s instead of %s".formatted(outcome.result(), allowed));
        }
    }

    /**
     * Checks the funnel. After a refusal for headroom it must match the counts before the extent, except that the
     * spread count is not checked for strict spread. After other refusals, chunks that the rolled-back segments may
     * have filled can be counted either way.
     */
    private void checkFunnel(final HardRules rules, final int maxSegments, final boolean violatesHeadroom) {
        final FunnelCounts before = FunnelCounts.of(cluster, request);
        final FunnelCounts actual = outcome.funnel();
        boolean agrees = actual.agreesBeforeSpace(before);
        if (outcome.reason() == Reason.REBUILD_HEADROOM.value()) {
            agrees &= actual.space() == before.space() && (request.strict() || actual.spread() == before.spread());
        } else if (!violatesHeadroom) {
            final long bytes = request.segmentBytes(cluster.settings());
            final long filled = rules.feasible(request.existing()).stream()
                    .filter(chunk -> cluster.freeBytes(request, chunk) < 2 * bytes)
                    .count();
            agrees &= actual.space() <= before.space()
                    && actual.space() >= before.space() - Math.min(maxSegments, filled)
                    && actual.spread() == 0;
        }
        if (!agrees) {
            report(PlacementViolation.Rule.FUNNEL, "%s, before the extent it was %s".formatted(actual, before));
        }
    }

    /**
     * Checks a refusal whose earlier extents were rolled back, so that the state at the refused extent is unknown. The
     * refusal is certainly wrong if the headroom allows the request and enough domains have a chunk that fits one
     * segment of every extent.
     */
    private void checkRolledBackRequest() {
        final long bytes = request.segmentBytes(cluster.settings()) * request.extents();
        final HardRules rules = cluster.hardRules(request);
        final List<Chunk> ample = cluster.chunks().values().stream()
                .filter(rules::isOffered)
                .filter(chunk -> cluster.freeBytes(request, chunk) >= bytes)
                .toList();
        if (rules.mostSegments(ample, request.existing()).size() >= request.segments()
                && !new LegacyHeadroomRules(cluster, request).isViolatedBy(bytes * request.segments())) {
            report(
                    PlacementViolation.Rule.REFUSAL,
                    "refused, though there is room for all extents on %d chunks".formatted(ample.size()));
        }
    }

    private void report(final PlacementViolation.Rule rule, final String text) {
        violations.add(new PlacementViolation(rule, text));
    }
}
