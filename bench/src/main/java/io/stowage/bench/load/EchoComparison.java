package io.stowage.bench.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * Collects the per-round samples of one workload, for Stowage and for the baseline echo server, which only sends canned
 * replies.
 */
final class EchoComparison {
    private final String load;
    private final Loop loop;
    private final List<Sample> server = new ArrayList<>();
    private final List<Sample> echo = new ArrayList<>();

    /** Creates an empty comparison for the named workload. */
    EchoComparison(final String load, final Loop loop) {
        this.load = load;
        this.loop = loop;
    }

    String load() {
        return load;
    }

    /** Returns the load generator. */
    Loop loop() {
        return loop;
    }

    /** Adds the samples of one round. */
    void add(final Sample ofServer, final Sample ofEcho) {
        server.add(ofServer);
        echo.add(ofEcho);
    }

    /**
     * Divides Stowage's {@code figure} by the baseline echo server's within each round, because noise varies between
     * rounds. Returns the median, minimum and maximum, and whether the median meets {@code target}.
     *
     * @param lessIsBetter whether the target is an upper limit instead of a lower one.
     */
    LoadReport.Ratio ratio(
            final String name, final ToDoubleFunction<Sample> figure, final double target, final boolean lessIsBetter) {
        final double[] ratios = new double[server.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = figure.applyAsDouble(server.get(i)) / figure.applyAsDouble(echo.get(i));
        }
        Arrays.sort(ratios);
        final double median = ratios[ratios.length / 2];
        return new LoadReport.Ratio(
                load + ' ' + name,
                median,
                ratios[0],
                ratios[ratios.length - 1],
                target,
                lessIsBetter ? median <= target : median >= target);
    }

    /** Returns the server's latencies over all rounds. */
    Histogram latenciesOfServer() {
        return latencies(server);
    }

    /** Returns the baseline echo server's latencies over all rounds. */
    Histogram latenciesOfEcho() {
        return latencies(echo);
    }

    static Histogram latencies(final List<Sample> samples) {
        final Histogram all = Sample.histogram();
        samples.forEach(sample -> all.add(sample.latenciesNs()));
        return all;
    }

    /**
     * Returns the latency percentiles and throughput over all rounds: first Stowage's, then the baseline echo server's.
     */
    List<LoadReport.Figures> figures() {
        return List.of(figures("server", server), figures("echo", echo));
    }

    private LoadReport.Figures figures(final String of, final List<Sample> samples) {
        final Histogram all = latencies(samples);
        long commands = 0;
        long elapsedNs = 0;
        for (final Sample sample : samples) {
            commands += sample.commands();
            elapsedNs += sample.elapsedNs();
        }
        final Sample sum = new Sample(all, commands, elapsedNs);
        return new LoadReport.Figures(
                load,
                of,
                all.getTotalCount(),
                all.getValueAtPercentile(50),
                all.getValueAtPercentile(90),
                all.getValueAtPercentile(99),
                all.getValueAtPercentile(99.9),
                all.getMaxValue(),
                commands,
                sum.commandsPerSecond());
    }
}
