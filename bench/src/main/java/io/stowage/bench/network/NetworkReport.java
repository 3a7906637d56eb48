package io.stowage.bench.network;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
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
    public String text() {
        return Table.of(results)
                        .column(String.format(Locale.ROOT, "%,d nodes, %,d chunks", nodes, chunks), Result::description)
                        .column("healthy ones isolated", Result::wronglyIsolated)
                        .column("poor ones", Result::sick)
                        .column("found", Result::found)
                        .column("periods", each -> each.sick == 0 ? "-" : each.periods)
                        .text()
                + String.format(
                        Locale.ROOT,
                        "%n%na period takes %.2f ms of the engine, a tick without one %.2f ms",
                        judgeMs,
                        tickMs);
    }
}
