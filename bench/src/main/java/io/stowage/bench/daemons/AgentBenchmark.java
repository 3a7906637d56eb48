package io.stowage.bench.daemons;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Checkout;
import io.stowage.bench.harness.Child;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.Processes;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.Health;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs a server and an agent through the launcher, on chunk directories full of empty thin segments, one of which grows. */
public final class AgentBenchmark {
    /** The agent's time between scans, for each file of the node. */
    private static final double SCAN_SECONDS_PER_FILE = 0.003;

    private static final double TARGET_PERCENT = 2;

    /** The interval of 2 s, a tolerance of 0.5 s, and the second by which the server may postdate an unchanged keepalive. */
    private static final double LATE_MS = 3_500;

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Path root;
    private final int chunks;
    private final List<Process> processes = new ArrayList<>();
    private final Map<Integer, Long> lastKeepAliveMs = new HashMap<>();
    private long longestIntervalMs;

    /** The figures of one run. The average charges each scan with all the extra CPU time of the startup, and so errs on the high side. */
    public record Result(
            int chunks,
            int files,
            double startupCpuSeconds,
            double steadyPercent,
            double averagePercent,
            long longestIntervalMs,
            Machine machine)
            implements Report {
        @Override
        public void describe(final ReportText out) {
            out.value("chunks", "%,d", chunks);
            out.value("files in each", "%,d", files);
            out.value("CPU for the startup and one scan", "%.1f s", startupCpuSeconds);
            out.value("CPU between scans", "%.2f %% of a core", steadyPercent);
            out.atMost("average CPU, calculated from both", TARGET_PERCENT, averagePercent, "%");
            out.atMost("longest recorded keepalive interval", LATE_MS, (double) longestIntervalMs, "ms");
            out.conditions(machine);
        }
    }

    public AgentBenchmark(final Path root, final int chunks) {
        this.root = root;
        this.chunks = chunks;
    }

    public Result run(final int files, final int seconds, final PrintStream progress) throws IOException {
        final int port = Ports.consecutive(chunks + 3);
        final String endpoint = "127.0.0.1:" + port;
        final List<String> options = new ArrayList<>(
                List.of("--connect", endpoint, "--data-ip", "127.0.0.1", "--first-port", "" + (port + 3)));
        try {
            start(
                    "serve",
                    List.of(
                            "--trial",
                            "-D",
                            "server.endpoint=" + endpoint,
                            "-D",
                            "admin.endpoint=none",
                            "-D",
                            "server.idle=sleep"));
            progress.println("creating " + (long) chunks * files + " files");
            for (int chunk = 0; chunk < chunks; chunk++) {
                final Path thin = Files.createDirectories(root.resolve(chunk + "/thin"));
                for (int file = 0; file < files; file++) {
                    Files.createFile(thin.resolve("segment-" + file));
                }
                options.addAll(List.of("--chunk-dir", root.resolve("" + chunk).toString()));
            }
            try (BlockingOperator operator = BlockingOperator.connect(
                    new SessionContext()
                            .channel("aeron:udp?endpoint=" + endpoint)
                            .embeddedDriver(true)
                            .connectTimeoutNs(TIMEOUT_NS),
                    TIMEOUT_NS)) {
                progress.println("measuring for " + 2 * seconds + " s");
                options.add("--trial");
                final Process agent = start("agent", options);
                observe(operator, seconds);
                final double warmUp = Processes.cpuSeconds(agent);
                observe(operator, seconds);
                final double steady = Processes.cpuSeconds(agent) - warmUp;
                final double startup = Math.max(0, warmUp - steady);
                final double share = steady / seconds;
                return new Result(
                        chunks,
                        files,
                        startup,
                        100 * share,
                        100 * (share + startup / (SCAN_SECONDS_PER_FILE * chunks * files)),
                        longestIntervalMs,
                        Machine.now());
            }
        } finally {
            processes.reversed().forEach(process -> {
                process.destroy();
                process.onExit().join();
            });
        }
    }

    private void observe(final BlockingOperator operator, final int seconds) throws IOException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - endNs < 0) {
            Files.write(root.resolve("0/thin/segment-0"), new byte[128 << 10], StandardOpenOption.APPEND);
            for (final ChunkRow chunk : operator.chunks()) {
                final Long before = lastKeepAliveMs.put(chunk.chunk(), chunk.lastKeepAliveMs());
                if (before != null && before > 0) {
                    longestIntervalMs = Math.max(longestIntervalMs, chunk.lastKeepAliveMs() - before);
                }
            }
            LockSupport.parkNanos(SAMPLE_NS);
        }
        if (operator.chunks().stream()
                        .filter(chunk -> chunk.health() == Health.HEALTHY)
                        .count()
                != chunks) {
            throw new BenchException("not all chunks are healthy: " + Child.last(root.resolve("agent.log")));
        }
    }

    private Process start(final String name, final List<String> options) throws IOException {
        final Path launcher =
                Objects.requireNonNull(Checkout.root(), "not in a checkout").resolve("stowage");
        final ProcessBuilder builder = new ProcessBuilder(
                launcher.toString(), name, "--dir", root.resolve(name).toString());
        builder.command().addAll(options);
        processes.add(builder.redirectErrorStream(true)
                .redirectOutput(root.resolve(name + ".log").toFile())
                .start());
        return processes.getLast();
    }
}
