package io.stowage.sim.shrink;

import io.stowage.scenario.ScenarioWriter;
import io.stowage.scenario.log.LogEntry;
import io.stowage.sim.protocol.LogCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Removes the entries of a log that are not needed to reproduce an invariant violation. */
final class LogShrinker {
    private static final long BUDGET_ENTRIES = 3_000_000;

    private final Consumer<String> progress;
    private List<LogEntry> log;
    private LogCheck.Outcome outcome;
    private long entriesLeft = BUDGET_ENTRIES;
    private int smallest;

    LogShrinker(final List<LogEntry> log, final Consumer<String> progress) {
        this.progress = progress;
        this.log = ScenarioWriter.expressibleEntries(log);
        smallest = this.log.size();
        outcome = LogCheck.everyEntry(this.log);
    }

    /**
     * Returns the invariant that the log violates when replayed against the reference model, without the simulated
     * clients; empty if none.
     */
    String invariant() {
        return outcome.invariant();
    }

    List<LogEntry> log() {
        return log;
    }

    LogCheck.Outcome outcome() {
        return outcome;
    }

    /**
     * Removes log entries as long as the same invariant is still violated, within a replay budget. The first entry is
     * always kept, and the entry that shows the violation becomes the last.
     */
    void shrink() {
        truncateAtViolation();
        final LogEntry start = log.getFirst();
        final List<LogEntry> needed =
                DeltaDebugging.reduce(log.subList(1, log.size()), candidate -> fails(after(start, candidate)));
        log = after(start, needed);
        outcome = LogCheck.everyEntry(log);
        truncateAtViolation();
    }

    private boolean fails(final List<LogEntry> candidate) {
        if (entriesLeft <= 0) {
            return false;
        }
        entriesLeft -= candidate.size();
        final boolean fails = LogCheck.atTheEnd(candidate).invariant().equals(outcome.invariant());
        if (fails && candidate.size() < smallest) {
            smallest = candidate.size();
            progress.accept("shrinking: " + smallest + " entries of the log");
        }
        return fails;
    }

    private void truncateAtViolation() {
        log = List.copyOf(log.subList(0, outcome.applied()));
    }

    private static List<LogEntry> after(final LogEntry start, final List<LogEntry> others) {
        final List<LogEntry> log = new ArrayList<>(others.size() + 1);
        log.add(start);
        log.addAll(others);
        return log;
    }
}
