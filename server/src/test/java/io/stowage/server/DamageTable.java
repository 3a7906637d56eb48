package io.stowage.server;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the outcomes of injected corruption by file region, and prints them as a Markdown table. */
final class DamageTable {
    /** The outcome of starting a server with a damaged file. */
    enum DamageOutcome {
        /** Startup was refused with a message. */
        REFUSED,
        /** The journal was truncated as if its tail were torn. */
        TRUNCATED,
        /** The snapshot was skipped with a warning, and the state is unchanged. */
        SKIPPED,
        /** The damage had no effect on the state or the command count. */
        HARMLESS
    }

    private final Map<String, int[]> counts = new TreeMap<>();

    void count(final String region, final DamageOutcome outcome) {
        counts.computeIfAbsent(region, name -> new int[DamageOutcome.values().length])[outcome.ordinal()]++;
    }

    int total(final DamageOutcome outcome) {
        return counts.values().stream().mapToInt(row -> row[outcome.ordinal()]).sum();
    }

    int of(final String region, final DamageOutcome outcome) {
        return counts.getOrDefault(region, new int[DamageOutcome.values().length])[outcome.ordinal()];
    }

    @Override
    public String toString() {
        final StringBuilder text =
                new StringBuilder("| where | refused | cut | left out | harmless |\n|---|---|---|---|---|\n");
        counts.forEach((region, row) -> text.append(
                String.format(Locale.ROOT, "| %s | %d | %d | %d | %d |%n", region, row[0], row[1], row[2], row[3])));
        return text.toString();
    }
}
