package io.stowage.bench;

import io.stowage.bench.load.DoorBenchmark;
import io.stowage.bench.load.LoadBenchmark;
import io.stowage.bench.load.LoadOptions;
import io.stowage.bench.output.Report;
import io.stowage.server.IdleStrategyKind;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench load}: a server over Aeron IPC with its journal on, against an echo of the same bytes. */
@Command(
        name = "load",
        description = "A server over Aeron IPC with its journal on, against an echo of the same bytes, in turns.")
final class LoadCommand extends BenchmarkCommand<Report> {
    private static final int SECONDS = 30;
    private static final int RATE = 50_000;
    private static final int CHUNKS = 1_000;
    private static final long GARBAGE_COMMANDS = 10_000_000;
    private static final int QUICK_SECONDS = 1;
    private static final int QUICK_CHUNKS = 100;
    private static final long QUICK_GARBAGE_COMMANDS = 10_000;

    @Option(
            names = "--quick",
            description = "A second at 100 chunks: shows that everything runs, the times mean nothing.")
    private boolean quick;

    @Option(
            names = "--door",
            description =
                    "Compare the ways to one server instead: Aeron IPC, Aeron UDP and TLS, with 1 and 64 extents a request.")
    private boolean door;

    @Option(names = "--seconds", description = "Time of all measurements together (default: 30).")
    private @Nullable Integer seconds;

    @Option(names = "--chunks", description = "Size of the fleet (default: 1000).")
    private @Nullable Integer chunks;

    @Option(names = "--rate", description = "Commands a second of the open loop (default: " + RATE + ").")
    private @Nullable Integer rate;

    @Option(
            names = "--window",
            defaultValue = "256",
            description = "Commands in flight of the pipelined load (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(
            names = "--garbage-commands",
            description =
                    "Commands over which the garbage of the server's thread is counted, after the others as warm-up"
                            + " (default: 10000000; 0: none).")
    private @Nullable Long garbageCommands;

    @Option(
            names = "--idle",
            description =
                    "What both threads do when there is nothing to do: backoff, yield, spin, none (default: spin, with --quick"
                            + " yield, with --door backoff). A round trip by yield comes in steps of that system call.")
    private @Nullable String idle;

    @Option(
            names = "--directory",
            description = "Folder for the journal, which is deleted in the end (default: a temporary one).")
    private @Nullable Path directory;

    @Option(
            names = "--histograms",
            description = "Folder for the latencies as .hgrm files and pictures (default: none are written).")
    private @Nullable Path histograms;

    @Override
    Report measure(final PrintStream progress) {
        if (!door) {
            return LoadBenchmark.run(options(), progress);
        }
        if (rate != null || garbageCommands != null || histograms != null) {
            throw new IllegalArgumentException(
                    "--rate, --garbage-commands and --histograms do not go with --door; leave them out");
        }
        return DoorBenchmark.run(options(), progress);
    }

    private LoadOptions options() {
        final int secondsDefault = quick ? QUICK_SECONDS : SECONDS;
        final int chunksDefault = quick ? QUICK_CHUNKS : CHUNKS;
        final long garbageDefault = quick ? QUICK_GARBAGE_COMMANDS : GARBAGE_COMMANDS;
        final IdleStrategyKind idleDefault =
                door ? IdleStrategyKind.BACKOFF : quick ? IdleStrategyKind.YIELD : IdleStrategyKind.SPIN;
        return new LoadOptions(
                seconds == null ? secondsDefault : seconds,
                chunks == null ? chunksDefault : chunks,
                rate == null ? RATE : rate,
                window,
                garbageCommands == null ? garbageDefault : garbageCommands,
                idle == null ? idleDefault : IdleStrategyKind.of(idle),
                directory,
                histograms);
    }
}
