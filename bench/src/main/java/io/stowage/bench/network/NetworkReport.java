package io.stowage.bench.network;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Locale;

/**
 * What a run of the benchmark showed.
 *
 * @param nodes    of the cluster.
 * @param chunks   of the cluster.
 * @param results  a row for each case.
 * @param judgeMs  median time that the engine took to judge all nodes, milliseconds.
 * @param tickMs  the same for a tick that judges nobody.
 */
public record NetworkReport(int nodes, int chunks, List<Result> results, double judgeMs, double tickMs)
        implements Report {
    /**
     * A case.
     *
     * @param wronglyIsolated healthy nodes that were isolated at any time.
     * @param sick            nodes that were to be found.
     * @param periods         until the last of them was isolated.
     */
    public record Result(String name, String description, int wronglyIsolated, int sick, int found, int periods) {}

    /** Whether a healthy node was isolated, or a poor one not: true: the run has failed. */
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
