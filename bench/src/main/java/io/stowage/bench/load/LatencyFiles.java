package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Writes latencies in microseconds as {@code .hgrm} files, which HdrHistogram's plotter reads. */
final class LatencyFiles {
    private static final double NS_PER_MICRO = 1_000;
    private static final int TICKS_PER_HALF_DISTANCE = 5;

    private LatencyFiles() {}

    /** Writes the histograms of every workload that recorded latencies. */
    static void write(final Path directory, final List<EchoComparison> contests) {
        try {
            Files.createDirectories(directory);
            for (final EchoComparison contest : contests) {
                final Histogram server = contest.latenciesOfServer();
                final Histogram echo = contest.latenciesOfEcho();
                if (server.getTotalCount() > 0 && echo.getTotalCount() > 0) {
                    final String name = "load-" + contest.load().replace(' ', '-');
                    writeHistogram(directory.resolve(name + "-server.hgrm"), server);
                    writeHistogram(directory.resolve(name + "-echo.hgrm"), echo);
                }
            }
        } catch (final IOException e) {
            throw new BenchException(
                    "the histograms cannot be written to " + directory + " (" + FileErrors.describe(e, directory)
                            + "); choose another directory with --histograms",
                    e);
        }
    }

    private static void writeHistogram(final Path file, final Histogram histogram) throws IOException {
        try (PrintStream out = new PrintStream(Files.newOutputStream(file), false, StandardCharsets.UTF_8)) {
            histogram.outputPercentileDistribution(out, TICKS_PER_HALF_DISTANCE, NS_PER_MICRO);
        }
    }
}
