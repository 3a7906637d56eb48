package io.stowage.bench.load;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Locale;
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
    private static final double PERCENT = 100;

    /** Keeps what is given. */
    public LoadReport {
        ratios = List.copyOf(ratios);
        figures = List.copyOf(figures);
    }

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
    public record Ratio(String name, double median, double min, double max, double target, boolean met) {
        /** Ratios for people, under a title that says of what. */
        public static String table(final String title, final List<Ratio> ratios) {
            return Table.of(ratios)
                    .column(title, Ratio::name)
                    .column("median", "%.2f", Ratio::median)
                    .column("min", "%.2f", Ratio::min)
                    .column("max", "%.2f", Ratio::max)
                    .column("target", "%.2f", Ratio::target)
                    .verdict("", Ratio::met)
                    .text();
        }
    }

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
        /** Figures for people, with times in a format for microseconds. */
        public static String table(final List<Figures> figures, final String micros) {
            return Table.of(figures)
                    .column("load", Figures::load)
                    .column("of", Figures::of)
                    .column("p50 us", micros, each -> each.micros(each.p50Ns))
                    .column("p90 us", micros, each -> each.micros(each.p90Ns))
                    .column("p99 us", micros, each -> each.micros(each.p99Ns))
                    .column("p99.9 us", micros, each -> each.micros(each.p999Ns))
                    .column("max us", micros, each -> each.micros(each.maxNs))
                    .column("commands/s", "%,.0f", Figures::commandsPerSecond)
                    .text();
        }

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
    public String text() {
        return Ratio.table("server / echo", ratios) + "\n\n" + Figures.table(figures, "%,.2f") + "\n\n" + stallsText()
                + "\n" + garbageText() + "\n\n" + conditions();
    }

    private String stallsText() {
        return format(
                "with nothing to do but read the clock, one of the two threads stands still for more than a microsecond"
                        + " %,.0f times a second",
                setup.stallsPerSecond());
    }

    private String garbageText() {
        return String.format(
                Locale.ROOT,
                "the server's thread allocated %,d bytes over %,d commands",
                garbage.bytes(),
                garbage.commands());
    }

    private String conditions() {
        return "idle strategy " + setup.idleStrategy() + "; " + setup.threads() + "; " + setup.payload() + " ("
                + setup.reserveBytes() + " B, reply " + setup.reserveReplyBytes() + " B; free " + setup.freeBytes()
                + " B, reply " + setup.freeReplyBytes() + " B); " + setup.chunks() + " chunks, half full; open loop "
                + setup.rate() + " commands/s; window " + setup.window() + "; " + setup.rounds() + " rounds of "
                + setup.sliceMillis() + " ms a turn; journal sync=" + setup.journalSync() + " on "
                + setup.journalFileSystem() + ", " + setup.journalBytes() + " bytes written\n" + machine.describe()
                + " at the start, " + format("%.2f", setup.loadAverageAtTheEnd())
                + " at the end; had " + format("%.0f", PERCENT * setup.cpuShare())
                + " % of two processors\n";
    }
}
