package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run showed.
 *
 * @param ratios  server over echo: what to look at first, for both had the same machine at nearly the same time.
 * @param garbage of the server's thread.
 * @param setup   under what conditions.
 */
public record LoadReport(List<Ratio> ratios, List<Figures> figures, Garbage garbage, Setup setup, Machine machine)
        implements Report {
    private static final double NS_PER_MICRO = 1_000.0;

    /**
     * Server over echo.
     *
     * @param name   of the figure.
     * @param median over the rounds.
     * @param min    of all rounds.
     * @param max    of all rounds.
     * @param target that the median should keep.
     * @param met    whether it does.
     */
    public record Ratio(String name, double median, double min, double max, double target, boolean met) {}

    /**
     * Figures of one kind of load, over all rounds.
     *
     * @param of                server or echo.
     * @param roundTrips        of reservations that were timed.
     * @param p90Ns             90th percentile, nanoseconds.
     * @param p99Ns             99th percentile, nanoseconds.
     * @param p999Ns            99.9th percentile, nanoseconds.
     * @param commands          answered, half of them reservations and half of them frees.
     * @param commandsPerSecond answered a second.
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
     * What the server's thread left on the heap after warm-up, with Aeron, journal and replies.
     *
     * @param bytes allocated by the thread.
     */
    public record Garbage(long commands, long bytes) {}

    /**
     * The conditions.
     *
     * @param idleStrategy         of both threads.
     * @param threads              what runs where.
     * @param payload              what a command and its reply carry.
     * @param reserveBytes         length of a reservation, bytes.
     * @param reserveReplyBytes    length of its reply, bytes.
     * @param freeBytes            length of a free, bytes.
     * @param freeReplyBytes       length of its reply, bytes.
     * @param chunks               of the fleet.
     * @param rate                 commands a second of the open loop.
     * @param window               commands in flight of the pipelined load.
     * @param rounds               in which server and echo took turns.
     * @param sliceMillis          time of a turn, milliseconds.
     * @param journalSync          what the journal survives.
     * @param journalFileSystem    kind of file system that it lies on.
     * @param journalBytes         written in the whole run, bytes.
     * @param cpuShare             share of two processors that the process had; well below 1: others disturbed it, or the idle
     *                             strategy sleeps.
     * @param stallsPerSecond      times that one of the two threads stood still for more than a microsecond while both only read the clock.
     * @param loadAverageAtTheEnd  processes that ran or wanted to; more than the two of this benchmark: others disturbed it.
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
        describe(out, ratios, figures);
        out.value("garbage of the server thread in " + garbage.commands() + " commands", "%,d B", garbage.bytes());
        out.note("A stall is a gap of over 1 us on a thread that only reads the clock. The CPU share is of two cores.");
        out.conditions(setup, machine);
    }

    /** Adds the tables that compare Stowage with an echo. */
    public static void describe(final ReportText out, final List<Ratio> ratios, final List<Figures> figures) {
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
    }
}
