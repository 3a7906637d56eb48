package io.stowage.bench.replicas;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Checkout;
import io.stowage.bench.harness.Child;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.replicas.ReplicasReport.Row;
import io.stowage.client.SessionContext;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the tutorial's server, daemons and store on this machine, and alternates each workload with its baseline. */
public final class ReplicasBenchmark {
    static final int MANAGER = 1;
    static final int BLOCK_BYTES = 4 << 10;

    private static final int DEPTH = 32;
    private static final int EXTENT_BYTES = 64 << 10;

    /** Long enough for the launcher to build the command first. */
    private static final long COMMAND_SECONDS = 1_200;

    /** The size of a run. A round has one turn of a workload, and one of its baseline. One more round comes first. */
    public record Options(long warmUpMs, int rounds, long turnMs, int extents) {}

    private final Options options;
    private final Path directory;
    private final PrintStream progress;
    private final int port = Ports.consecutive(8);
    private final long turnNs;
    private final long warmUpNs;
    private final List<Row> rows = new ArrayList<>();

    private ReplicasBenchmark(final Options options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
        turnNs = TimeUnit.MILLISECONDS.toNanos(options.turnMs);
        warmUpNs = TimeUnit.MILLISECONDS.toNanos(options.warmUpMs);
    }

    /** Runs the benchmark below {@code parent}, or in a temporary directory. */
    public static ReplicasReport run(final Options options, final @Nullable Path parent, final PrintStream progress)
            throws IOException {
        try (RunDirectory directory = new RunDirectory(parent)) {
            return new ReplicasBenchmark(options, directory.path().toAbsolutePath(), progress).run();
        }
    }

    static byte[] block() {
        final byte[] block = new byte[BLOCK_BYTES];
        new SplittableRandom(1).nextBytes(block);
        return block;
    }

    private ReplicasReport run() throws IOException {
        Child.run(COMMAND_SECONDS, command("init", "-Dtls.endpoint=localhost:" + (port + 6)));
        final Process server = new ProcessBuilder(command("serve", "--trial", "--port=" + (port + 4)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile())
                .start();
        try (ServerProcess daemons = new ServerProcess(
                directory.resolve("daemons"),
                List.of(),
                DaemonProcess.class,
                directory.toString(),
                "" + port,
                "" + options.extents * EXTENT_BYTES)) {
            final long _ = daemons.logPosition();
            final double garbage = measureDurable(daemons);
            measureDelayed();
            return new ReplicasReport(rows, garbage, options, Machine.now());
        } finally {
            server.destroy();
            server.onExit().join();
        }
    }

    private List<String> command(final String... words) {
        final Path root = Checkout.root();
        if (root == null) {
            throw new BenchException("this benchmark needs a source checkout");
        }
        final List<String> command =
                new ArrayList<>(List.of(root.resolve("stowage").toString()));
        command.addAll(List.of(words));
        command.add("--dir=" + directory.resolve("server"));
        return command;
    }

    /** Returns the garbage of a read. */
    private double measureDurable(final ServerProcess daemons) throws IOException {
        try (TcpTransport transport = TcpTransport.open(credentials());
                BenchedStore store = new BenchedStore(
                        session(MANAGER),
                        directory.resolve("table"),
                        transport,
                        () -> 0,
                        kind(Provision.THICK, EXTENT_BYTES))) {
            store.create(options.extents, EXTENT_BYTES);
            final List<Integer> barePorts = List.of(port + 1, port + 2, port + 3);
            progress.println("bench: warming up the compilers");
            final double _ = store.writesPerSecond(options.extents, DEPTH, warmUpNs);
            for (final int depth : List.of(DEPTH, 1)) {
                compare(
                        "durable, " + depth + " in flight",
                        0.7,
                        () -> store.writesPerSecond(options.extents, depth, turnNs),
                        () -> BareWrites.measure(barePorts, options.extents * EXTENT_BYTES, depth, turnNs));
            }
            final long _ = store.read(options.extents, DEPTH, warmUpNs / 6);
            final long before = daemons.logPosition();
            final long reads = store.read(options.extents, DEPTH, turnNs);
            return (double) (daemons.logPosition() - before) / (double) reads - BLOCK_BYTES;
        }
    }

    private void measureDelayed() throws IOException {
        final DelayedDaemons daemons = new DelayedDaemons();
        try (BenchedStore store = new BenchedStore(
                session(MANAGER + 1),
                directory.resolve("table-2"),
                daemons,
                daemons::poll,
                kind(Provision.THIN, 256 << 20))) {
            store.create(options.extents, BLOCK_BYTES);
            compare(
                    "one extent, " + DEPTH + " in flight",
                    0.8,
                    () -> store.writesPerSecond(1, DEPTH, turnNs),
                    () -> store.writesPerSecond(options.extents, DEPTH, turnNs));
        }
    }

    private void compare(
            final String workload, final double target, final DoubleSupplier ours, final DoubleSupplier baseline) {
        progress.println("bench: " + workload);
        final List<Row> rounds = new ArrayList<>();
        for (int round = -1; round < options.rounds; round++) {
            final double perSecond = ours.getAsDouble();
            final double baselinePerSecond = baseline.getAsDouble();
            if (round >= 0) {
                rounds.add(new Row(workload, perSecond, baselinePerSecond, perSecond / baselinePerSecond, target));
            }
        }
        rows.add(new Row(
                workload,
                Numbers.median(rounds, Row::perSecond),
                Numbers.median(rounds, Row::baselinePerSecond),
                Numbers.median(rounds, Row::ratio),
                target));
    }

    private Path credentials() {
        return directory.resolve("server/clients/extent-manager");
    }

    private SessionContext session(final int manager) {
        return new SessionContext()
                .clientDirectory(credentials())
                .senderId(manager)
                .incarnation(1);
    }

    private static ExtentKind kind(final Provision provision, final int bytes) {
        return ExtentKind.replicas(
                SpaceClass.of(Tier.CAPACITY, provision, Priority.NORMAL), bytes, DaemonProcess.DISKS);
    }
}
