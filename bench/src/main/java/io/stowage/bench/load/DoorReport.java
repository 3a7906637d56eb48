package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the ways to one server showed. Look at the ratios first: all ways had the same machine at nearly the same time. */
public record DoorReport(List<Ratio> ratios, List<Figures> figures, Setup setup, Machine machine) implements Report {
    private static final double NS_PER_MICRO = 1_000.0;

    /** A figure of TLS over that of another way, with so many extents a request; median, least and greatest of the rounds. */
    public record Ratio(String name, String over, int extents, double median, double min, double max) {}

    /**
     * One way with so many extents a request, over all rounds.
     *
     * @param roundTrips       of reservations that were timed.
     * @param p50Ns            median of the rounds: over all round trips the quick rounds would count for more.
     * @param extentsPerSecond reserved, and as many given back, with a window of commands in flight; median of the rounds. Null for the echo.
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

    /** The conditions, named as in {@link LoadReport.Setup}. */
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
