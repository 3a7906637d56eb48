package io.stowage.bench.replay;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Locale;

/**
 * Replay beside reading.
 *
 * @param rows   of each mix.
 * @param chunks in the fleet.
 */
public record ReplayReport(List<Row> rows, int chunks, int rounds, Machine machine) implements Report {
    private static final double SHARE_TARGET = 0.3;
    private static final double RATE_TARGET = 3e6;

    /**
     * One mix; rates are medians of the rounds.
     *
     * @param mix             what the journal consists of.
     * @param commands        in the journal.
     * @param readPerSecond   commands read and verified, on one core.
     * @param replayPerSecond commands replayed, on one core.
     * @param share           replayed of read.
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
