package io.stowage.bench.placement.own;

import io.stowage.bench.output.ReportJson;
import io.stowage.bench.placement.cluster.ClusterFile;
import io.stowage.bench.placement.figure.Timing;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Times Stowage's placement in a child JVM with the same heap and collector as the peers', and prints one JSON object.
 */
@Command(name = "time")
public final class EngineTimingMain implements Runnable {
    @Option(names = "--cluster", required = true)
    private Path cluster = Path.of("");

    @Option(names = "--peer", required = true)
    private String policy = RequestShape.BATCHED;

    @Option(names = "--full", required = true)
    private int fullPercent;

    @Option(names = "--decisions", required = true)
    private int decisions;

    @Option(names = "--batches", required = true)
    private int batches;

    private EngineTimingMain() {}

    /** Times one request shape on one cluster. */
    public static void main(final String[] args) {
        System.exit(new CommandLine(new EngineTimingMain()).execute(args));
    }

    @Override
    public void run() {
        final Timing timing = EngineTiming.run(
                ClusterFile.read(cluster), fullPercent, RequestShape.named(policy), decisions, batches);
        System.out.println(ReportJson.text(timing));
    }
}
