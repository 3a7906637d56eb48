package io.stowage.sim.mutation;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the results of a mutation check as a text table. */
public final class MutationTable {
    private MutationTable() {}

    /**
     * Returns a table with a header, one line for each fault, and a summary line. {@code found by} is the check that
     * reported the fault first, {@code seeds} the number of seeds needed, and {@code step} the step within the last
     * seed. The last two columns give the check and the seeds with only the fault's own invariant enabled.
     */
    public static String of(final List<MutationResult> results) {
        final int width = results.stream()
                .mapToInt(result -> result.fault().name().length())
                .max()
                .orElse(0);
        final StringBuilder table = new StringBuilder();
        line(table, width, "fault", "inv", "found by", "seeds", "step", "alone", "seeds");
        for (final MutationResult result : results) {
            final Finding first = result.first();
            final Finding alone = result.alone();
            line(
                    table,
                    width,
                    result.fault().name(),
                    result.fault().invariant().name(),
                    first == null ? "NOT FOUND" : first.check(),
                    String.valueOf(first == null ? result.tried() : first.seeds()),
                    first == null ? "-" : String.valueOf(first.step()),
                    checkOf(alone),
                    alone == null ? "-" : String.valueOf(alone.seeds()));
        }
        final long found = results.stream().filter(MutationResult::found).count();
        return table.append(found)
                .append(" of ")
                .append(results.size())
                .append(" faults found\n")
                .toString();
    }

    private static String checkOf(final @Nullable Finding finding) {
        return finding == null ? "-" : finding.check();
    }

    private static void line(
            final StringBuilder table,
            final int width,
            final String name,
            final String invariant,
            final String check,
            final String seeds,
            final String step,
            final String alone,
            final String seedsAlone) {
        table.append(name)
                .repeat(' ', width - name.length() + 2)
                .append(String.format(
                        Locale.ROOT,
                        "%-3s  %-9s  %5s  %5s  %-9s  %5s\n",
                        invariant,
                        check,
                        seeds,
                        step,
                        alone,
                        seedsAlone));
    }
}
