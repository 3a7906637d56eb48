package io.stowage.tools.space;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Funnel;
import io.stowage.client.blocking.LossRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Refusals;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.WorstLoss;
import io.stowage.tools.explain.UnusableChunks;
import io.stowage.tools.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says why an allocation by hand was refused, and what can be done about it.
 *
 * @param pool  id; 0: the default pool.
 * @param count extents that were wanted in all.
 */
record RefusalText(
        BlockingOperator operator,
        int pool,
        ClassOptions spaceClass,
        Resiliency.Told resiliency,
        int count,
        boolean isPartial,
        boolean hasExcluded) {
    /**
     * One line.
     *
     * @param asked extents of the request that was refused.
     * @param had   extents that were granted so far.
     */
    String why(final Outcome outcome, final AllocatedItem item, final int asked, final int had) {
        final String tellsMore = outcome.position() > 0
                ? "; 'stowage explain --position " + outcome.position() + "' on the server's machine tells more"
                : "";
        if (Refusals.passes(item.reason())) {
            return item.result() + ": " + ResultText.of(item.result(), item.reason(), 0, 0) + tellsMore;
        }
        if (outcome.reason() == Reason.REBUILD_HEADROOM) {
            return item.result() + ": " + Text.bytes(outcome.found()) + " are needed for an extent, and "
                    + Text.bytes(outcome.expected()) + " are left for new data"
                    + (asked > 1 ? " after those before it" : "") + headroom()
                    + allOrNone(item, had) + tellsMore;
        }
        if (!isExplainedByFunnel(item.result(), outcome.reason())) {
            return item.result() + ": "
                    + ResultText.of(outcome.result(), outcome.reason(), outcome.expected(), outcome.found())
                    + allOrNone(item, had)
                    + tellsMore;
        }
        if (item.funnel().notIsolated() == 0) {
            final UnusableChunks unusable = unusable();
            return unusable.why(item.funnel().registered()) + "; "
                    + unusable.remedy(item.funnel().registered()) + tellsMore;
        }
        return item.result() + ": "
                + of(item.funnel(), resiliency.segments(), asked > 1)
                + allOrNone(item, had) + tellsMore;
    }

    private String allOrNone(final AllocatedItem item, final int had) {
        return count > 1 && !isPartial && item.result() == ResultCode.NO_SPACE
                ? "; of the " + Text.count(count)
                        + " extents of a request all are granted or none: ask for fewer" + fitting(had)
                        + ", or take what fits with --partial"
                : "";
    }

    /** How many fit, of the usual kinds, with those that were granted before. */
    private String fitting(final int had) {
        final int replicas = resiliency.replicas();
        if (spaceClass.segmentBytes() != 0 || hasExcluded || (replicas != 2 && replicas != 3)) {
            return "";
        }
        final int id = poolId();
        return operator.usableRoom().stream()
                .filter(row -> row.pool() == id && row.tier() == spaceClass.tier())
                .map(row ->
                        " (" + Text.count(had + (replicas == 2 ? row.extentsOfTwo() : row.extentsOfThree())) + " fit)")
                .findFirst()
                .orElse("");
    }

    /** Why a pool takes no more new data though it has room, and what helps: clauses that go on after what is left. */
    private String headroom() {
        final int id = poolId();
        final List<LossRow> losses = operator.worstLosses();
        final Fleet fleet = Fleet.of(operator);
        final String settings = (operator.rules().level() >= RulesLevel.V0_3 ? "REBUILD_HEADROOM_MAX_PPM or " : "")
                + "REBUILD_HEADROOM";
        return operator.headroom().stream()
                        .filter(row -> row.pool() == id && row.tier() == spaceClass.tier())
                        .map(row -> loss(WorstLoss.of(row, losses, fleet)))
                        .collect(Collectors.joining("", "; the rest stays free for rebuilds", ""))
                + "; free or add space, or lower " + settings;
    }

    private static String loss(final @Nullable WorstLoss loss) {
        return loss == null || loss.isWhole() ? "" : "; " + loss.text(false);
    }

    private UnusableChunks unusable() {
        final int id = poolId();
        final UnusableChunks unusable = new UnusableChunks();
        operator.chunks().stream()
                .filter(chunk -> chunk.pool() == id)
                .forEach(chunk ->
                        unusable.add(chunk.adminState(), chunk.health(), chunk.isolation() == Isolation.MAINTENANCE));
        return unusable;
    }

    /** Chunks were counted where some lacked; what cannot be meant and what is kept for a rebuild has a reason of its own. */
    private static boolean isExplainedByFunnel(final ResultCode result, final Reason reason) {
        return reason == Reason.NONE
                && (result == ResultCode.NO_SPACE || result == ResultCode.NO_DOMAIN || result == ResultCode.PARTIAL);
    }

    private int poolId() {
        return pool == 0 ? operator.pools().getFirst().pool() : pool;
    }

    /** A filter of the placement: what is left after it, and what to do where that is too little. */
    private record Step(String name, long left, String advice) {}

    /** Of the extent that did not fit: those before it in the request have taken their space by then. */
    static String of(final Funnel funnel, final int segments, final boolean isOneOfMany) {
        final List<Step> steps = List.of(
                new Step("registered", funnel.registered(), "start 'stowage agent' on more nodes"),
                new Step("in the pool", funnel.inPool(), "put more chunks into the pool, or name another with --pool"),
                new Step("in use", funnel.inUse(), "add chunks, or cancel a removal"),
                new Step("healthy", funnel.healthy(), "see 'stowage chunk list' for those that are not"),
                new Step("not isolated", funnel.notIsolated(), "end a maintenance or an isolation"),
                new Step("with the tier", funnel.tier(), "choose the other --tier"),
                new Step("with the space", funnel.space(), "ask for less, give something back, or add chunks"),
                new Step(
                        "on nodes of their own",
                        funnel.spread(),
                        "add nodes, ask for fewer replicas, or let replicas share a node:"
                                + " stowage config set MIN_SPREAD CHUNK"));
        final List<String> counts = new ArrayList<>();
        Step tooFew = steps.getLast();
        boolean isFound = false;
        for (final Step step : steps) {
            counts.add(step.left() + " " + step.name());
            if (!isFound && step.left() < segments) {
                tooFew = step;
                isFound = true;
            }
        }
        final boolean isSpread = tooFew.equals(steps.getLast());
        return (isFound && isSpread
                        ? "an extent needs " + segments
                                + " chunks on nodes of their own, and not as many nodes have one"
                        : isFound
                                ? "an extent needs " + segments + (segments == 1 ? " chunk" : " chunks") + ", and "
                                        + (isOneOfMany ? "behind those before it " : "") + "only " + tooFew.left()
                                        + (tooFew.left() == 1 ? " is " : " are ") + tooFew.name()
                                : "the chunks filled up on the way")
                + " (" + String.join(", ", counts) + "); "
                + (isFound ? tooFew.advice() : "ask for fewer extents, or take what fits with --partial");
    }
}
