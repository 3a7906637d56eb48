package io.stowage.bench.latency;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Allocation latencies, measured from when each allocation was due.
 *
 * @param rate allocations per second of each keeper.
 * @param total the latencies over all events.
 * @param timeline the longest latencies in each 250 ms.
 */
public record LatencyReport(
        int rate,
        int chunks,
        long electionTimeoutMs,
        Comparison total,
        List<Event> events,
        List<Peak> timeline,
        double loadAverageAtTheEnd,
        Machine machine)
        implements Report {
    static final double NS_PER_MS = 1e6;

    private static final double NS_PER_SECOND = 1e9;
    private static final long PEAK_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final double POLL_TARGET_MS = 5;
    private static final double P999_TARGET_RATIO = 3;
    private static final String MS = "%,.3f";

    /**
     * The latency distribution of one thread's allocations in a period.
     *
     * @param waited allocations that were incomplete when the call returned, because they needed a round trip.
     */
    public record Figures(
            int allocations, int waited, long p50Ns, long p90Ns, long p99Ns, long p999Ns, long p9999Ns, long maxNs) {}

    /**
     * The allocation latencies in one period, with prefetched placements and with a server round trip per allocation.
     *
     * @param baseline the delays of a thread that keeps the same schedule and does nothing.
     */
    public record Comparison(Figures prefetching, Figures roundTrip, Figures baseline) {}

    /**
     * A keeper's longest {@code poll()} in a period. The two figures may be from different polls.
     *
     * @param cpuNs in CPU time of the thread, which is the keeper's own work.
     * @param wallNs in wall time, which includes the waits for a core and for the garbage collector.
     */
    public record LongestPoll(long cpuNs, long wallNs) {}

    /**
     * What delayed the allocations in a period, besides the server.
     *
     * @param longestCollectorPauseNs the longest garbage collection in the keepers' process.
     */
    public record Delays(LongestPoll prefetchingPoll, LongestPoll roundTripPoll, long longestCollectorPauseNs) {}

    /**
     * The period from one event to the next.
     *
     * @param evidence  what showed that the event took place.
     * @param elections leadership terms that began in the period.
     * @param reports   space reports that the keepers began in the period, up to the last that was accepted.
     */
    public record Event(
            String name,
            String evidence,
            long elections,
            long reports,
            double fromSecond,
            double toSecond,
            Comparison latency,
            Delays delays) {}

    /** The longest latencies in one interval of the timeline. */
    public record Peak(double second, long prefetchingNs, long roundTripNs, long baselineNs) {}

    static LatencyReport of(
            final LatencyOptions options,
            final List<Events.Period> periods,
            final Schedule prefetching,
            final Schedule roundTrip,
            final Schedule baseline,
            final Machine machine) {
        final BiFunction<Long, Long, Comparison> between = (fromNs, toNs) -> new Comparison(
                prefetching.figures(fromNs, toNs), roundTrip.figures(fromNs, toNs), baseline.figures(fromNs, toNs));
        final long startNs = periods.getFirst().fromNs();
        final long endNs = periods.getLast().toNs();
        final List<Peak> timeline = new ArrayList<>();
        for (long fromNs = startNs; endNs - fromNs >= PEAK_NS; fromNs += PEAK_NS) {
            final Comparison slice = between.apply(fromNs, fromNs + PEAK_NS);
            timeline.add(new Peak(
                    (fromNs - startNs) / NS_PER_SECOND,
                    slice.prefetching().maxNs(),
                    slice.roundTrip().maxNs(),
                    slice.baseline().maxNs()));
        }
        return new LatencyReport(
                options.rate(),
                options.chunks(),
                TimeUnit.NANOSECONDS.toMillis(options.times().electionTimeoutNs()),
                between.apply(startNs, endNs),
                periods.stream()
                        .map(period -> new Event(
                                period.name(),
                                period.evidence(),
                                period.elections(),
                                period.reports(),
                                (period.fromNs() - startNs) / NS_PER_SECOND,
                                (period.toNs() - startNs) / NS_PER_SECOND,
                                between.apply(period.fromNs(), period.toNs()),
                                period.delays()))
                        .toList(),
                timeline,
                Machine.now().loadAverage(),
                machine);
    }

    private long longestPollCpuNs() {
        return events.stream()
                .mapToLong(event -> Math.max(event.delays.prefetchingPoll.cpuNs, event.delays.roundTripPoll.cpuNs))
                .max()
                .orElseThrow();
    }

    @Override
    public void describe(final ReportText out) {
        out.table(List.of(
                        Map.entry("with prefetching", total.prefetching()),
                        Map.entry("without prefetching", total.roundTrip()),
                        Map.entry("baseline", total.baseline())))
                .column("latency, ms", Map.Entry::getKey)
                .column("allocations", "%,d", row -> row.getValue().allocations())
                .column("waited", "%,d", row -> row.getValue().waited())
                .column("p50", MS, row -> row.getValue().p50Ns() / NS_PER_MS)
                .column("p90", MS, row -> row.getValue().p90Ns() / NS_PER_MS)
                .column("p99", MS, row -> row.getValue().p99Ns() / NS_PER_MS)
                .column("p99.9", MS, row -> row.getValue().p999Ns() / NS_PER_MS)
                .column("p99.99", MS, row -> row.getValue().p9999Ns() / NS_PER_MS)
                .column("max", MS, row -> row.getValue().maxNs() / NS_PER_MS);
        out.table(events)
                .column("event", Event::name)
                .column("elections", Event::elections)
                .column("allocations", "%,d", event -> event.latency.prefetching.allocations)
                .column("with: waited", "%,d", event -> event.latency.prefetching.waited)
                .column("max ms", MS, event -> event.latency.prefetching.maxNs / NS_PER_MS)
                .column("without: waited", "%,d", event -> event.latency.roundTrip.waited)
                .column("max ms", MS, event -> event.latency.roundTrip.maxNs / NS_PER_MS)
                .column("baseline: max ms", MS, event -> event.latency.baseline.maxNs / NS_PER_MS);
        out.table(events)
                .column("longest poll, ms", Event::name)
                .column("reports", Event::reports)
                .column("with: CPU", MS, event -> event.delays.prefetchingPoll.cpuNs / NS_PER_MS)
                .column("wall", MS, event -> event.delays.prefetchingPoll.wallNs / NS_PER_MS)
                .column("without: CPU", MS, event -> event.delays.roundTripPoll.cpuNs / NS_PER_MS)
                .column("wall", MS, event -> event.delays.roundTripPoll.wallNs / NS_PER_MS)
                .column("longest collector pause", "%,.0f", event -> event.delays.longestCollectorPauseNs / NS_PER_MS);
        out.atMost("allocations that waited despite prefetching", 0, total.prefetching.waited, "");
        out.atMost("longest poll in CPU time", POLL_TARGET_MS, longestPollCpuNs() / NS_PER_MS, "ms");
        out.atMost(
                "p99.9 with prefetching / the baseline's",
                P999_TARGET_RATIO,
                (double) total.prefetching.p999Ns / total.baseline.p999Ns,
                "");
        events.stream()
                .filter(event -> !event.evidence.isEmpty())
                .forEach(event -> out.note(event.name + ": " + event.evidence));
        out.note("Latency counts from when an allocation was due. The baseline keeps the schedule and does nothing.");
        out.note(
                "A poll's CPU time is the keeper's own work. The rest of its wall time is spent waiting, as for a core.");
        out.value("allocations per keeper", "%,d/s", rate);
        out.value("chunks", "%,d", chunks);
        out.value("election timeout of the three members", "%,d ms", electionTimeoutMs);
        out.value("load average at the end", "%.2f", loadAverageAtTheEnd);
        out.conditions(machine);
    }
}
