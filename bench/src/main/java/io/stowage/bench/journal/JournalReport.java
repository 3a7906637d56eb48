package io.stowage.bench.journal;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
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

    /** Keeps what is given. */
    public JournalReport {
        appends = List.copyOf(appends);
        commits = List.copyOf(commits);
    }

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
    public String text() {

        final String append = Table.of(appends)
                .column("commands a batch", Append::batch)
                .column("ours / copy", "%.2f", Append::toCopy)
                .column("ours / Chronicle", "%.2f", Append::toChronicle)
                .column("copy ns", "%.1f", Append::copyNs)
                .column("Chronicle ns", "%.1f", Append::chronicleNs)
                .column("ours ns", "%.1f", Append::ownNs)
                .verdict("target", each -> each.toCopy <= COPY_TARGET && each.toChronicle < CHRONICLE_TARGET)
                .text();
        final String commit = Table.of(commits)
                .column("commands a batch", Commit::batch)
                .column("ours / fdatasync", "%.2f", Commit::share)
                .column("fdatasync /s", "%,.0f", Commit::floorPerSecond)
                .column("ours /s", "%,.0f", Commit::ownPerSecond)
                .verdict("target", each -> each.share >= COMMIT_TARGET)
                .text();
        return "Appending commands of " + options.commandBytes() + " bytes, nothing forced; a command\n"
                + append
                + "\nTarget: at most " + format("%.0f", COPY_TARGET)
                + " x a copy of the same bytes into a mapped file, and less than one Chronicle excerpt a command.\n\n"
                + "Group commit (sync = batch), batches a second\n"
                + commit
                + "\nTarget: at least " + format("%.0f %%", 100 * COMMIT_TARGET)
                + " of writing the same bytes into an allotted file, each followed by fdatasync.\n"
                + options.rounds() + " rounds, file system " + fileSystem + "; " + machine.describe() + '\n';
    }
}
