package io.stowage.bench;

import io.stowage.bench.headline.HeadlineBenchmark;
import io.stowage.bench.headline.HeadlineBenchmark.Size;
import io.stowage.bench.headline.HeadlineReport;
import io.stowage.bench.placement.peer.PeerBuild;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench peers}: produces the README's comparison with HDFS, Ozone and Ceph. */
@Command(
        name = "peers",
        description =
                "Compare Stowage with HDFS, Ozone and Ceph: placement time, durable placements per second, and rack rebuild time.")
final class PeersCommand extends BenchmarkCommand<HeadlineReport> {
    @Option(names = "--quick", description = "Small clusters: a smoke test; results are not meaningful.")
    private boolean quick;

    @Option(
            names = "--directory",
            description = "Directory for the logs, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    HeadlineReport measure(final PrintStream progress) {
        return HeadlineBenchmark.run(
                quick ? Size.QUICK : Size.FULL, directory, () -> PeerBuild.classPath(progress), progress);
    }
}
