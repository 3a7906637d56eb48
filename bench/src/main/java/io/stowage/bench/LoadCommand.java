package io.stowage.bench;

import io.stowage.bench.load.LoadBenchmark;
import io.stowage.bench.load.LoadOptions;
import io.stowage.bench.load.TransportBenchmark;
import io.stowage.bench.output.Report;
import io.stowage.server.config.IdleStrategyKind;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench load}: compares a journaling server with an echo server that only replies, or compares transports. */
@Command(name = "load", description = "Compare a journaling server over Aeron IPC with an echo of the same bytes.")
final class LoadCommand extends BenchmarkCommand<Report> {
    private static final int SECONDS = 30;
    private static final int WINDOW = 256;
    private static final int RATE = 50_000;
    private static final int CHUNKS = 1_000;
    private static final long GARBAGE_COMMANDS = 10_000_000;
    private static final int QUICK_SECONDS = 1;
    private static final int QUICK_CHUNKS = 100;
    private static final long QUICK_GARBAGE_COMMANDS = 10_000;

    @Option(names = "--quick", description = "A second at 100 chunks: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--transports",
            description =
                    "Compare transports instead: Aeron IPC, Aeron UDP and TLS, with 1 and 64 extents per request.")
    private boolean transports;

    @Option(names = "--seconds", description = "Time of all measurements together (default: 30).")
    private @Nullable Integer seconds;

    @Option(names = "--chunks", description = "Size of the fleet (default: 1000).")
    private @Nullable Integer chunks;

    @Option(names = "--rate", description = "Commands per second of the open-loop load (default: " + RATE + ").")
    private @Nullable Integer rate;

    @Option(names = "--window", description = "Commands in flight of the pipelined load (default: " + WINDOW + ").")
    private @Nullable Integer window;

    @Option(
            names = "--garbage-commands",
            description =
                    "Commands over which the garbage of the server's thread is counted, after the others as warm-up"
                            + " (default: 10000000; 0: none).")
    private @Nullable Long garbageCommands;

    @Option(
            names = "--idle",
            description =
                    "Idle strategy of both threads: backoff, yield, spin, none (default: spin; yield with --quick; backoff"
                            + " with --transports). With yield, round trips are multiples of that system call's duration.")
    private @Nullable String idle;

    @Option(
            names = "--directory",
            description = "Directory for the journal, which is deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Option(
            names = "--histograms",
            description = "Directory for the latencies as .hgrm files (default: none are written).")
    private @Nullable Path histograms;

    @Override
    Report measure(final PrintStream progress) {
        if (!transports) {
            return LoadBenchmark.run(options(), progress);
        }
        if (rate != null || garbageCommands != null || histograms != null) {
            throw new IllegalArgumentException(
                    "--rate, --garbage-commands and --histograms cannot be used with --transports");
        }
        return TransportBenchmark.run(options(), progress);
    }

    private LoadOptions options() {
        final int secondsDefault = quick ? QUICK_SECONDS : SECONDS;
        final int chunksDefault = quick ? QUICK_CHUNKS : CHUNKS;
        final long garbageDefault = quick ? QUICK_GARBAGE_COMMANDS : GARBAGE_COMMANDS;
        final IdleStrategyKind idleDefault =
                transports ? IdleStrategyKind.BACKOFF : quick ? IdleStrategyKind.YIELD : IdleStrategyKind.SPIN;
        return new LoadOptions(
                seconds == null ? secondsDefault : seconds,
                chunks == null ? chunksDefault : chunks,
                rate == null ? RATE : rate,
                window == null ? WINDOW : window,
                garbageCommands == null ? garbageDefault : garbageCommands,
                idle == null ? idleDefault : IdleStrategyKind.of(idle),
                directory,
                histograms);
    }
}
