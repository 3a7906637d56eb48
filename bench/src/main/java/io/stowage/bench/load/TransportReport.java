package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Results of the transport comparison. The ratios are the most reliable figures, because they compare measurements from
 * the same round.
 */
public record TransportReport(List<Ratio> ratios, List<Figures> figures, Setup setup, Machine machine)
        implements Report {
    private static final double NS_PER_MICRO = 1_000.0;

    /**
     * A TLS figure divided by that of the transport {@code over}, for one request size: the median, minimum and maximum
     * of the rounds.
     */
    public record Ratio(String name, String over, int extents, double median, double min, double max) {}

    /**
     * The results of one transport and request size.
     *
     * @param roundTrips the number of timed reservations.
     * @param p50Ns the median of the rounds' medians; pooling the samples would give fast rounds more weight.
     * @param extentsPerSecond the median pipelined rate of reserved extents, which are also freed. Null for the echo.
     */
    public record Figures(
            String way,
            int extents,
            int reserveBytes,
            int reserveReplyBytes,
            long roundTrips,
            long p50Ns,
            long p99Ns,
            @Nullable Double extentsPerSecond) {}

    /** The conditions of the run. See {@link LoadReport.Setup} for the components. */
    public record Setup(
            String idleStrategy,
            int chunks,
            int window,
            int rounds,
            long sliceMillis,
            double cpuShare,
            double loadAverageAtTheEnd) {}

    @Override
    public void describe(final ReportText out) {
        out.table(ratios)
                .column("TLS", Ratio::name)
                .column("relative to", Ratio::over)
                .column("extents", Ratio::extents)
                .column("median", "%.2f", Ratio::median)
                .column("min", "%.2f", Ratio::min)
                .column("max", "%.2f", Ratio::max);
        out.table(figures)
                .column("transport", Figures::way)
                .column("extents", Figures::extents)
                .column("request B", Figures::reserveBytes)
                .column("reply B", Figures::reserveReplyBytes)
                .column("p50 us", "%,.1f", each -> each.p50Ns() / NS_PER_MICRO)
                .column("p99 us", "%,.1f", each -> each.p99Ns() / NS_PER_MICRO)
                .column("extents/s", "%,.0f", Figures::extentsPerSecond);
        out.note(
                "Event loop, media driver, TLS listener and client have a thread each. The CPU share is of two cores.");
        out.conditions(setup, machine);
    }
}
