package io.stowage.bench.load;

import io.stowage.bench.output.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One way to the server, or the echo, with requests of one size: what it showed, round by round. */
final class Way {
    private static final int SETTLING_COMMANDS = 20;

    private final String name;
    private final int extents;
    private final Traffic traffic;
    private final @Nullable Loop pipeline;
    private final List<Sample> roundTrips = new ArrayList<>();
    private final List<Double> extentsPerSecond = new ArrayList<>();

    /** Without a pipeline only round trips are measured. */
    Way(final String name, final int extents, final Traffic traffic, final @Nullable Loop pipeline) {
        this.name = name;
        this.extents = extents;
        this.traffic = traffic;
        this.pipeline = pipeline;
    }

    /** The first commands of a turn wake the server's threads, and are not measured. */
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

    /** What was seen so far was warm-up. */
    void forget() {
        roundTrips.clear();
        extentsPerSecond.clear();
    }

    EchoReplies replies() {
        return traffic.replies();
    }

    DoorReport.Figures figures() {
        final Histogram all = Contest.latencies(roundTrips);
        return new DoorReport.Figures(
                name,
                extents,
                traffic.reserveLength(),
                replies().reserved().capacity(),
                all.getTotalCount(),
                (long) Numbers.median(medians(), each -> each),
                all.getValueAtPercentile(99),
                pipeline == null ? null : Numbers.median(extentsPerSecond, each -> each));
    }

    /** This way over another, round by round, for each round has its own noise. */
    List<DoorReport.Ratio> ratiosTo(final Way other) {
        final List<DoorReport.Ratio> ratios = new ArrayList<>();
        ratios.add(ratio("round trip p50", other, medians(), other.medians()));
        if (other.pipeline != null) {
            ratios.add(ratio("extents a second", other, extentsPerSecond, other.extentsPerSecond));
        }
        return ratios;
    }

    private List<Double> medians() {
        return roundTrips.stream().map(sample -> sample.percentileNs(50)).toList();
    }

    private DoorReport.Ratio ratio(
            final String figure, final Way other, final List<Double> own, final List<Double> others) {
        final double[] ratios = IntStream.range(0, own.size())
                .mapToDouble(round -> own.get(round) / others.get(round))
                .sorted()
                .toArray();
        return new DoorReport.Ratio(
                figure, other.name, extents, Numbers.median(ratios), ratios[0], ratios[ratios.length - 1]);
    }
}
