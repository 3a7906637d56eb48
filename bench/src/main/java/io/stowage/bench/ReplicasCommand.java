package io.stowage.bench;

import io.stowage.bench.replicas.ReplicasBenchmark;
import io.stowage.bench.replicas.ReplicasReport;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench replicas}: measures the data path of the tutorial's store. */
@Command(
        name = "replicas",
        description = "Replicated writes with the SDK's transport and storage, beside bare sends and flushes.")
final class ReplicasCommand extends BenchmarkCommand<ReplicasReport> {
    @Option(names = "--quick", description = "Few extents and short turns: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--directory",
            description = "Directory for the disks, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    ReplicasReport measure(final PrintStream progress) {
        try {
            return ReplicasBenchmark.run(
                    quick
                            ? new ReplicasBenchmark.Options(0, 1, 50, 20)
                            : new ReplicasBenchmark.Options(60_000, 5, 1_500, 1_000),
                    directory,
                    progress);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
