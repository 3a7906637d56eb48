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

/** {@code bench peers}: the table of the README. */
@Command(
        name = "peers",
        description =
                "One table of Stowage beside HDFS, Ozone and Ceph: the time of a choice, extents placed and durable a"
                        + " second, and the time to rebuild a rack.")
final class PeersCommand extends BenchmarkCommand<HeadlineReport> {
    @Option(names = "--quick", description = "Small clusters: shows that everything runs, the figures mean nothing.")
    private boolean quick;

    @Option(
            names = "--directory",
            description = "Folder for the logs, which are deleted in the end (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    HeadlineReport measure(final PrintStream progress) {
        return HeadlineBenchmark.run(
                quick ? Size.QUICK : Size.FULL, directory, () -> PeerBuild.classPath(progress), progress);
    }
}
