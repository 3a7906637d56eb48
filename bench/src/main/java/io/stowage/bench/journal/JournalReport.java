package io.stowage.bench.journal;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * What the journal costs beside its floors.
 *
 * @param appends    of each size of a batch.
 * @param commits    of each size of a batch.
 * @param options    how it was measured.
 * @param fileSystem type of the file system.
 */
public record JournalReport(
        List<Append> appends, List<Commit> commits, JournalOptions options, String fileSystem, Machine machine)
        implements Report {
    private static final double COPY_TARGET = 3;
    private static final double CHRONICLE_TARGET = 1;
    private static final double COMMIT_TARGET = 0.8;

    /**
     * Appending, nothing forced. Times are medians of the rounds, ratios medians of the ratios within a round.
     *
     * @param batch       commands in a batch.
     * @param copyNs      of a command copied into a mapped file.
     * @param chronicleNs of a command as an excerpt of its own.
     * @param ownNs       of a command in our journal.
     * @param toCopy      ours by the copy.
     * @param toChronicle ours by the excerpt.
     */
    public record Append(
            int batch, double copyNs, double chronicleNs, double ownNs, double toCopy, double toChronicle) {}

    /**
     * Group commit.
     *
     * @param batch          commands in a batch.
     * @param floorPerSecond batches written and forced.
     * @param ownPerSecond   batches of our journal.
     * @param share          ours of the floor, median of the ratios within a round.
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
