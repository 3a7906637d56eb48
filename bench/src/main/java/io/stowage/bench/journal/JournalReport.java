package io.stowage.bench.journal;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/** Results of the journal benchmark, with one append row and one commit row per batch size. */
public record JournalReport(
        List<Append> appends, List<Commit> commits, JournalOptions options, String fileSystem, Machine machine)
        implements Report {
    private static final double COPY_TARGET = 3;
    private static final double CHRONICLE_TARGET = 1;
    private static final double COMMIT_TARGET = 0.8;

    /**
     * The time per appended command without syncs. Times and ratios are medians over the rounds.
     *
     * @param batch the commands per batch.
     * @param copyNs the time to copy into a mapped file.
     * @param chronicleNs the time with one Chronicle excerpt per command.
     * @param ownNs the time of Stowage's journal.
     * @param toCopy Stowage's time divided by the copy's.
     * @param toChronicle Stowage's time divided by Chronicle's.
     */
    public record Append(
            int batch, double copyNs, double chronicleNs, double ownNs, double toCopy, double toChronicle) {}

    /**
     * Group commit throughput in batches per second.
     *
     * @param batch the commands per batch.
     * @param floorPerSecond the rate of plain writes with fdatasync.
     * @param ownPerSecond the rate of Stowage's journal.
     * @param share Stowage's rate divided by the baseline's, as the median over the rounds.
     */
    public record Commit(int batch, double floorPerSecond, double ownPerSecond, double share) {}

    @Override
    public void describe(final ReportText out) {
        out.table(appends)
                .column("append, batch size", Append::batch)
                .column("copy ns", "%.1f", Append::copyNs)
                .column("Chronicle ns", "%.1f", Append::chronicleNs)
                .column("stowage ns", "%.1f", Append::ownNs);
        out.table(commits)
                .column("group commit, batch size", Commit::batch)
                .column("fdatasync /s", "%,.0f", Commit::floorPerSecond)
                .column("stowage /s", "%,.0f", Commit::ownPerSecond);
        for (final Append each : appends) {
            out.atMost("append / mapped copy, batches of " + each.batch, COPY_TARGET, each.toCopy, "");
            out.atMost("append / Chronicle, batches of " + each.batch, CHRONICLE_TARGET, each.toChronicle, "");
        }
        commits.forEach(
                each -> out.atLeast("commits / fdatasyncs, batches of " + each.batch, COMMIT_TARGET, each.share, ""));
        out.note("Append times are per command, without syncs. The file system is " + fileSystem + ".");
        out.conditions(options, machine);
    }
}
