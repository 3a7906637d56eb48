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
record RefusalJudge(TwinCluster cluster, TwinRequest request, TwinOutcome outcome, List<Finding> findings) {
    void judge() {
        if (outcome.result() == ResultCode.OK) {
            if (!outcome.funnel().equals(TwinFunnel.NONE)) {
                report(Finding.Rule.FUNNEL, "a funnel though all was granted: " + outcome.funnel());
            }
        } else if (request.extents() == 1 || request.partial()) {
            judgeLastExtent();
        } else {
            judgeUnseen();
        }
    }

    /** Checks a refusal for which the cluster's state at the refused extent is known. */
    private void judgeLastExtent() {
        final HardRules rules = cluster.hardRules(request);
        final int most = rules.mostSegments(request.existing()).size();
        final long bytes = request.segmentBytes(cluster.settings()) * request.segments();
        final boolean eatsHeadroom = new FormerHeadroomRules(cluster, request).isEatenBy(bytes);
        if (most >= request.segments() && !eatsHeadroom) {
            report(Finding.Rule.REFUSAL, "refused, though an extent can get %d segments".formatted(most));
            return;
        }
        if (outcome.result() != ResultCode.PARTIAL) {
            judgeResult(rules, most, eatsHeadroom);
        }
        judgeFunnel(rules, most, eatsHeadroom);
    }

    /**
     * Checks the result code. It must be {@code NO_DOMAIN} instead of {@code NO_SPACE} if unlimited space would not
     * allow more segments, or if a chunk with enough space is ruled out only by strict spread.
     */
    private void judgeResult(final HardRules rules, final int most, final boolean eatsHeadroom) {
        final Set<ResultCode> right = EnumSet.noneOf(ResultCode.class);
        final List<Chunk> offered =
                cluster.chunks().values().stream().filter(rules::isOffered).toList();
        final int mostLoosely = cluster.hardRules(request.with(request.partial(), false))
                .mostSegments(request.existing())
                .size();
        final boolean lacksDomain = !offered.isEmpty()
                && (most == rules.mostSegments(offered, request.existing()).size() || most < mostLoosely);
        if (most < request.segments()) {
            right.add(lacksDomain ? ResultCode.NO_DOMAIN : ResultCode.NO_SPACE);
        }
        if (eatsHeadroom) {
            right.add(ResultCode.NO_SPACE);
        }
        if (!right.contains(outcome.result())) {
            report(Finding.Rule.RESULT, "%s instead of %s".formatted(outcome.result(), right));
        }
    }

    /**
     * Checks the funnel. After a refusal for headroom it must match the counts before the extent, except that the
     * spread count is not checked for strict spread. After other refusals, chunks that the rolled-back segments may
     * have filled can be counted either way.
     */
    private void judgeFunnel(final HardRules rules, final int most, final boolean eatsHeadroom) {
        final TwinFunnel before = TwinFunnel.of(cluster, request);
        final TwinFunnel told = outcome.funnel();
        boolean agrees = told.agreesBeforeSpace(before);
        if (outcome.reason() == Reason.REBUILD_HEADROOM.value()) {
            agrees &= told.space() == before.space() && (request.strict() || told.spread() == before.spread());
        } else if (!eatsHeadroom) {
            final long bytes = request.segmentBytes(cluster.settings());
            final long filled = rules.feasible(request.existing()).stream()
                    .filter(chunk -> cluster.room(request, chunk) < 2 * bytes)
                    .count();
            agrees &= told.space() <= before.space()
                    && told.space() >= before.space() - Math.min(most, filled)
                    && told.spread() == 0;
        }
        if (!agrees) {
            report(Finding.Rule.FUNNEL, "%s, before the extent it was %s".formatted(told, before));
        }
    }

    /**
     * Checks a refusal whose earlier extents were rolled back, so that the state at the refused extent is unknown. The
     * refusal is certainly wrong if the headroom allows the request and enough domains have a chunk that fits one
     * segment of every extent.
     */
    private void judgeUnseen() {
        final long bytes = request.segmentBytes(cluster.settings()) * request.extents();
        final HardRules rules = cluster.hardRules(request);
        final List<Chunk> ample = cluster.chunks().values().stream()
                .filter(rules::isOffered)
                .filter(chunk -> cluster.room(request, chunk) >= bytes)
                .toList();
        if (rules.mostSegments(ample, request.existing()).size() >= request.segments()
                && !new FormerHeadroomRules(cluster, request).isEatenBy(bytes * request.segments())) {
            report(
                    Finding.Rule.REFUSAL,
                    "refused, though there is room for all extents on %d chunks".formatted(ample.size()));
        }
    }

    private void report(final Finding.Rule rule, final String text) {
        findings.add(new Finding(rule, text));
    }
}
