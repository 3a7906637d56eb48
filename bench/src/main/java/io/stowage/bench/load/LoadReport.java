package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Results of the load benchmark.
 *
 * @param ratios the server's figures divided by the echo's. They are the most reliable results, because they compare
 *     measurements from the same round.
 */
public record LoadReport(List<Ratio> ratios, List<Figures> figures, Garbage garbage, Setup setup, Machine machine)
        implements Report {
    private static final double NS_PER_MICRO = 1_000.0;

    /**
     * A server figure divided by the echo's: the median, minimum and maximum of the rounds.
     *
     * @param met whether the median meets the target.
     */
    public record Ratio(String name, double median, double min, double max, double target, boolean met) {}

    /**
     * The results of one system and workload over all rounds.
     *
     * @param of "server" or "echo".
     * @param roundTrips the number of timed reservations.
     * @param commands the number of answered commands, half reservations and half frees.
     */
    public record Figures(
            String load,
            String of,
            long roundTrips,
            long p50Ns,
            long p90Ns,
            long p99Ns,
            long p999Ns,
            long maxNs,
            long commands,
            double commandsPerSecond) {
        private @Nullable Double micros(final long ns) {
            return roundTrips > 0 ? ns / NS_PER_MICRO : null;
        }
    }

    /**
     * The heap bytes that the server's thread allocated after the warm-up, including Aeron, the journal and replies.
     */
    public record Garbage(long commands, long bytes) {}

    /**
     * The conditions of the run.
     *
     * @param threads a description of the threading.
     * @param payload a description of the commands; the next four components are their message lengths.
     * @param rate the commands per second of the open-loop workload.
     * @param window the commands in flight in the pipelined workload.
     * @param sliceMillis the duration of one turn.
     * @param journalBytes the bytes written in the whole run.
     * @param cpuShare the process's use of two cores. Well below 1 means interference, or an idle strategy that sleeps.
     * @param stallsPerSecond how often either thread stalled for over a microsecond while only reading the clock.
     * @param loadAverageAtTheEnd the system load average; above 2 means interference.
     */
    public record Setup(
            String idleStrategy,
            String threads,
            String payload,
            int reserveBytes,
            int reserveReplyBytes,
            int freeBytes,
            int freeReplyBytes,
            int chunks,
            int rate,
            int window,
            int rounds,
            long sliceMillis,
            String journalSync,
            String journalFileSystem,
            long journalBytes,
            double cpuShare,
            double stallsPerSecond,
            double loadAverageAtTheEnd) {}

    @Override
    public void describe(final ReportText out) {
        out.table(ratios)
                .column("stowage / echo", Ratio::name)
                .column("median", "%.2f", Ratio::median)
                .column("min", "%.2f", Ratio::min)
                .column("max", "%.2f", Ratio::max)
                .column("target", "%.2f", Ratio::target)
                .verdict("", Ratio::met);
        out.table(figures)
                .column("load", Figures::load)
                .column("system", Figures::of)
                .column("p50 us", "%,.2f", each -> each.micros(each.p50Ns))
                .column("p90 us", "%,.2f", each -> each.micros(each.p90Ns))
                .column("p99 us", "%,.2f", each -> each.micros(each.p99Ns))
                .column("p99.9 us", "%,.2f", each -> each.micros(each.p999Ns))
                .column("max us", "%,.2f", each -> each.micros(each.maxNs))
                .column("commands/s", "%,.0f", Figures::commandsPerSecond);
        out.value("garbage of the server thread in " + garbage.commands() + " commands", "%,d B", garbage.bytes());
        out.note("A stall is a gap of over 1 us on a thread that only reads the clock. The CPU share is of two cores.");
        out.conditions(setup, machine);
    }
}
