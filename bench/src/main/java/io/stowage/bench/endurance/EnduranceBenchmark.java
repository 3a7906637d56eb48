package io.stowage.bench.endurance;

import com.sun.management.ThreadMXBean;
import io.stowage.bench.output.Machine;
import io.stowage.engine.Engine;
import io.stowage.engine.table.InvariantViolation;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the endurance workload in measured batches. Verification and printing allocate, so they happen between batches.
 */
public final class EnduranceBenchmark {
    private static final long BATCH = 100_000;
    private static final long MAX_WARM_UP = 5_000_000;
    private static final long NS_PER_SECOND = 1_000_000_000;
    private static final long PROGRESS_NS = 10 * NS_PER_SECOND;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** The highest row count of each table, sampled between batches. */
    private final Map<String, Integer> peaks = new TreeMap<>();

    private final EnduranceOptions options;
    private final PrintStream progress;
    private long cpuNs;
    private long wallNs;
    private long garbageBytes;
    private long measuredCommands;

    private EnduranceBenchmark(final EnduranceOptions options, final PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Runs the benchmark, and prints its progress periodically. */
    public static EnduranceReport run(final EnduranceOptions options, final PrintStream progress) {
        return new EnduranceBenchmark(options, progress).run();
    }

    private EnduranceReport run() {
        final Machine machine = Machine.now();
        try (Load load = new Load(options)) {
            final Engine engine = load.engine();
            final long offHeapBytesStart = engine.memoryBytes();
            final long first = engine.commands();
            final long warmUp = Math.min(MAX_WARM_UP, options.commands() / 10);
            long lastProgressNs = System.nanoTime();
            while (engine.commands() - first < options.commands()) {
                final long done = engine.commands() - first;
                final boolean measured = done >= warmUp;
                batch(load, first + Math.min(options.commands(), done < warmUp ? warmUp : done + BATCH), measured);
                engine.visitTables((name, rows, highWater, capacity) -> peaks.merge(name, rows, Math::max));
                if (System.nanoTime() - lastProgressNs > PROGRESS_NS) {
                    lastProgressNs = System.nanoTime();
                    printProgress(engine.commands() - first);
                }
            }
            final long commands = engine.commands() - first;
            final boolean verifiedBefore = verify(load);
            final boolean healed = load.settleAndCompare();
            return report(load, commands, warmUp, offHeapBytesStart, verifiedBefore && verify(load), healed, machine);
        }
    }

    private void batch(final Load load, final long until, final boolean measured) {
        final long before = load.engine().commands();
        final long cpuBefore = threads.getCurrentThreadCpuTime();
        final long wallBefore = System.nanoTime();
        final long bytesBefore = threads.getCurrentThreadAllocatedBytes();
        load.run(until);
        final long bytes = threads.getCurrentThreadAllocatedBytes() - bytesBefore;
        if (measured) {
            garbageBytes += bytes;
            cpuNs += threads.getCurrentThreadCpuTime() - cpuBefore;
            wallNs += System.nanoTime() - wallBefore;
            measuredCommands += load.engine().commands() - before;
        }
    }

    private boolean verify(final Load load) {
        try {
            load.engine().verify();
            return true;
        } catch (final InvariantViolation e) {
            progress.println("endurance: " + e.getMessage());
            return false;
        }
    }

    private void printProgress(final long done) {
        progress.printf(
                Locale.ROOT,
                "endurance: %,d of %,d commands, %.0f ns of CPU time each, %,d bytes of garbage%n",
                done,
                options.commands(),
                perCommand(cpuNs),
                garbageBytes);
    }

    private double perCommand(final long value) {
        return measuredCommands == 0 ? 0 : (double) value / measuredCommands;
    }

    private EnduranceReport report(
            final Load load,
            final long commands,
            final long warmUp,
            final long offHeapBytesStart,
            final boolean verified,
            final boolean healed,
            final Machine machine) {
        final Engine engine = load.engine();
        final List<EnduranceReport.TableFill> tables = new ArrayList<>();
        engine.visitTables((name, rows, highWater, capacity) ->
                tables.add(new EnduranceReport.TableFill(name, rows, peaks.merge(name, rows, Math::max), capacity)));

        return new EnduranceReport(
                options,
                commands,
                load.answers().queries(),
                perCommand(cpuNs),
                perCommand(wallNs),
                offHeapBytesStart,
                engine.memoryBytes(),
                warmUp,
                garbageBytes,
                perCommand(garbageBytes),
                load.answers().results(),
                load.answers().events(),
                tables,
                verified,
                healed,
                String.format(Locale.ROOT, "%016x", engine.stateHash()),
                machine);
    }
}
