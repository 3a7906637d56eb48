package io.stowage.bench.replay;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Locale;

/** Results of the replay benchmark, with one row per command mix. */
public record ReplayReport(List<Row> rows, int chunks, int rounds, Machine machine) implements Report {
    private static final double SHARE_TARGET = 0.3;
    private static final double RATE_TARGET = 3e6;

    /**
     * The results of one command mix. Rates are medians, per second of CPU time.
     *
     * @param commands the number of commands in the journal.
     * @param readPerSecond the rate of reading and verifying.
     * @param share the replay rate divided by the read rate.
     */
    public record Row(Mix mix, long commands, double readPerSecond, double replayPerSecond, double share) {}

    @Override
    public void describe(final ReportText out) {
        out.table(rows)
                .column("journal of", each -> each.mix.name().toLowerCase(Locale.ROOT))
                .column("replay, M/s", "%.2f", each -> each.replayPerSecond / 1e6)
                .column("reading, M/s", "%.2f", each -> each.readPerSecond / 1e6)
                .column("commands", "%,d", Row::commands);
        for (final Row row : rows) {
            final String mix = row.mix.name().toLowerCase(Locale.ROOT);
            out.atLeast(mix + ": replay / reading", SHARE_TARGET, row.share, "");
            out.atLeast(mix + ": commands per CPU second", RATE_TARGET, row.replayPerSecond, "");
        }
        out.value("chunks", "%,d", chunks);
        out.value("rounds", "%d", rounds);
        out.conditions(machine);
    }
}
