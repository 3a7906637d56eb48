package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.codecs.StopMode;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.drain.UnexplainedOption;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.List;

/** Checks whether nodes may stop without taking the stop lock, and leaves no check behind. */
final class LocklessCheck {
    private LocklessCheck() {}

    static StopReport run(final StopSession session, final StopSet set) {
        try {
            return session.awaitAnswer(StopMode.CHECK, set)
                    .orElseGet(() -> session.call(state -> inferred(state, set, session.waivers())));
        } finally {
            session.release();
        }
    }

    /**
     * Infers from space totals whether the nodes may stop, for when the server is too busy for a full check. This
     * assumes that every extent survives the loss of one node, so a "yes" becomes "not known" if the extent managers
     * report otherwise.
     */
    private static StopReport inferred(final BlockingOperator state, final StopSet set, final StopWaivers waivers) {
        final String busy = "too many checks are running, so the extent managers were not asked";
        final StopReport report = StopReport.inferred(state, set);
        if (report.answer() == Answer.YES
                && new SpreadQueries(state)
                        .spread().stream().anyMatch(row -> row.nodes().none() > 0)) {
            final List<String> reasons = List.of("some extents depend on a single node", busy);
            return StopReport.notKnown(reasons, List.of());
        }
        final List<String> obstacles = waivers.ignoresUnexplained()
                ? List.of()
                : UnexplainedOption.obstacles(state, StopReport.chunkIds(state, set));
        if (report.answer() == Answer.YES && !obstacles.isEmpty()) {
            return StopReport.notKnown(obstacles, List.of(busy));
        }
        return report.withCautions(List.of(busy));
    }
}
