package io.stowage.bench.load;

import io.stowage.bench.output.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures one transport, or the echo, with one request size, and keeps the results of each round. */
final class TransportRun {
    private static final int SETTLING_COMMANDS = 20;

    private final String name;
    private final int extents;
    private final Traffic traffic;
    private final @Nullable Loop pipeline;
    private final List<Sample> roundTrips = new ArrayList<>();
    private final List<Double> extentsPerSecond = new ArrayList<>();

    /** Creates the measurement for one transport. If {@code pipeline} is null, only round trips are measured. */
    TransportRun(final String name, final int extents, final Traffic traffic, final @Nullable Loop pipeline) {
        this.name = name;
        this.extents = extents;
        this.traffic = traffic;
        this.pipeline = pipeline;
    }

    /** Sends a few unmeasured commands to wake the server's threads. */
    void settle() {
        for (int i = 0; i < SETTLING_COMMANDS; i++) {
            traffic.send();
            traffic.drain();
        }
    }

    void takeTurn(final long sliceNs) {
        settle();
        roundTrips.add(Loop.roundTrips(traffic, sliceNs));
        if (pipeline != null) {
            final long before = traffic.grantedExtents();
            final long elapsedNs = pipeline.run(traffic, sliceNs).elapsedNs();
            extentsPerSecond.add(
                    (traffic.grantedExtents() - before) * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs);
        }
    }

    /** Discards the warm-up results. */
    void reset() {
        roundTrips.clear();
        extentsPerSecond.clear();
    }

    EchoReplies replies() {
        return traffic.replies();
    }

    TransportReport.Figures figures() {
        final Histogram all = EchoComparison.latencies(roundTrips);
        return new TransportReport.Figures(
                name,
                extents,
                traffic.reserveLength(),
                replies().reserved().capacity(),
                all.getTotalCount(),
                (long) Numbers.median(medians(), each -> each),
                all.getValueAtPercentile(99),
                pipeline == null ? null : Numbers.median(extentsPerSecond, each -> each));
    }

    /** Divides this transport's figures by another's within each round, because noise varies between rounds. */
    List<TransportReport.Ratio> ratiosTo(final TransportRun other) {
        final List<TransportReport.Ratio> ratios = new ArrayList<>();
        ratios.add(ratio("round trip p50", other, medians(), other.medians()));
        if (other.pipeline != null) {
            ratios.add(ratio("extents a second", other, extentsPerSecond, other.extentsPerSecond));
        }
        return ratios;
    }

    private List<Double> medians() {
        return roundTrips.stream().map(sample -> sample.percentileNs(50)).toList();
    }

    private TransportReport.Ratio ratio(
            final String figure, final TransportRun other, final List<Double> own, final List<Double> others) {
        final double[] ratios = IntStream.range(0, own.size())
                .mapToDouble(round -> own.get(round) / others.get(round))
                .sorted()
                .toArray();
        return new TransportReport.Ratio(
                figure, other.name, extents, Numbers.median(ratios), ratios[0], ratios[ratios.length - 1]);
    }
}
