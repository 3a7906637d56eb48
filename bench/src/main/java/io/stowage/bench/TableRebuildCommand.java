package io.stowage.bench;

import io.stowage.bench.harness.Bounds;
import io.stowage.bench.load.TableRebuildBenchmark;
import io.stowage.bench.load.TableRebuildReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench table-rebuild}: measures how the rebuild of a lost extent table grows with its size. */
@Command(
        name = "table-rebuild",
        description = "Time and memory to rebuild a SQLite extent table from listings, at two sizes.")
final class TableRebuildCommand extends BenchmarkCommand<TableRebuildReport> {
    @Option(names = "--quick", description = "A small table: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--extents",
            defaultValue = "100000",
            description = "Size of the smaller table; the other has ten times as many (default: ${DEFAULT-VALUE}).")
    private int extents;

    @Override
    TableRebuildReport measure(final PrintStream progress) {
        Bounds.require("extents", extents, 100, 1_000_000);
        return quick
                ? TableRebuildBenchmark.run(40, 100, 1, progress)
                : TableRebuildBenchmark.run(1_000, extents, 5, progress);
    }
}
