package io.stowage.bench;

import io.stowage.bench.recover.RecoverBenchmark;
import io.stowage.bench.recover.RecoverReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench recover}: measures the time to restore redundancy after chunks are lost. */
@Command(
        name = "recover",
        description =
                "Compare the time to restore redundancy after chunk loss with the bandwidth's bound and with models of HDFS, Ozone and Ceph.")
final class RecoverCommand extends BenchmarkCommand<RecoverReport> {

    @Option(names = "--quick", description = "Small clusters, one run of each: a smoke test.")
    private boolean quick;

    @Option(
            names = "--seeds",
            defaultValue = "1",
            description = "Runs of each scenario, whose mean is shown (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(
            names = "--ems",
            defaultValue = "64",
            description =
                    "Extent managers that share the extents in the runs with several (default: ${DEFAULT-VALUE}).")
    private int extentManagers;

    @Override
    RecoverReport measure(final PrintStream progress) {
        return RecoverBenchmark.run(quick, quick ? 1 : seeds, extentManagers, progress);
    }
}
