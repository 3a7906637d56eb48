package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.HardRules;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Checks against the model that a refusal or partial grant was justified, and that its result code and its counts of
 * chunks after each placement filter are correct.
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

    /**
     * Records a violation if the first refused extent could have been placed, or if the reply's result code or filter
     * counts are wrong. Requires that no earlier extent of the request was rolled back.
     */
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
     * Records a violation if the refusal has the wrong result code. {@code NO_SPACE} is always accepted if
     * {@code violatesHeadroom}.
     *
     * <p>If {@code maxSegments}, the number of segments that can be placed, is too low, the code is normally
     * {@code NO_SPACE}. It is {@code NO_DOMAIN} if there are eligible chunks and either unlimited space would allow no
     * more segments, or dropping strict spread would allow more.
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
     * Records a violation if the reply's counts of chunks after each placement filter differ from the model's. After a
     * refusal for rebuild headroom, all must match, except the spread count of a strict request. After other refusals,
     * the space and spread counts are checked only if {@code violatesHeadroom} is false: spread must be 0, and space
     * may omit up to {@code maxSegments} chunks that rolled-back segments had filled.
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
