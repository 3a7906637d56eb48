package io.stowage.bench.network;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Locale;

/**
 * Results of the network benchmark.
 *
 * @param results one row per fault.
 * @param judgeMs the median time of a tick that evaluates all nodes, for the slowest fault.
 * @param tickMs the same for the other ticks.
 */
public record NetworkReport(int nodes, int chunks, List<Result> results, double judgeMs, double tickMs)
        implements Report {
    /**
     * The result for one fault.
     *
     * @param wronglyIsolated the number of healthy nodes that were ever isolated.
     * @param sick the number of degraded nodes that should be isolated.
     * @param periods the periods until the last node was isolated.
     */
    public record Result(String name, String description, int wronglyIsolated, int sick, int found, int periods) {}

    /** Returns whether a healthy node was isolated or a degraded one was missed, which fails the run. */
    public boolean isBroken() {
        return results.stream().anyMatch(each -> each.wronglyIsolated > 0 || each.found < each.sick);
    }

    @Override
    public boolean hasFailed() {
        return isBroken();
    }

    @Override
    public void describe(final ReportText out) {
        out.table(results)
                .column(String.format(Locale.ROOT, "%,d nodes, %,d chunks", nodes, chunks), Result::description)
                .column("healthy nodes isolated", Result::wronglyIsolated)
                .column("degraded nodes", Result::sick)
                .column("found", Result::found)
                .column("periods", each -> each.sick == 0 ? "-" : each.periods);
        out.value("tick that evaluates all nodes", "%.2f ms", judgeMs);
        out.value("other ticks", "%.2f ms", tickMs);
    }
}
