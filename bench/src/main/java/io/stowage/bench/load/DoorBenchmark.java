package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.client.StowageClient;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Compares Aeron IPC, Aeron UDP and TLS against one server in alternating turns, with a TLS echo as the baseline. Each
 * transport has its own extent manager and SDK session. The server uses its default threads, because the TLS listener
 * has no invoker mode.
 */
public final class DoorBenchmark implements AutoCloseable {
    private static final List<Integer> EXTENTS = List.of(1, 64);

    /** Per request size: round trips and a pipeline on each of three transports, plus round trips of the echo. */
    private static final long SLICES_PER_ROUND = 7L * EXTENTS.size();

    /** Turns are short, so that all transports in a round see similar noise. */
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MIN_ROUNDS = 3;
    private static final int PROCESSORS = 2;

    private final LoadOptions options;
    private final PrintStream progress;
    private final Machine machine = Machine.now();
    private final TlsFiles certificate;
    private final FleetShape shape;
    private final LoadedServer server;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** All transports for one request size. */
    private record Field(Way ipc, Way udp, Way tls, Way echo) {
        List<Way> ways() {
            return List.of(ipc, udp, tls, echo);
        }
    }

    private record Client(String way, int em, StowageClient session, Frames frames) {}

    private DoorBenchmark(final LoadOptions options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.progress = progress;
        shape = new FleetShape(options.chunks());
        certificate = SelfSigned.make(directory);
        server =
                keep(LoadedServer.listening(directory.resolve("server"), shape.limits(3), options.idle(), certificate));
    }

    /**
     * Runs the benchmark, and deletes its files.
     *
     * @throws BenchException if a command is refused or unanswered, or the server stops.
     */
    public static DoorReport run(final LoadOptions options, final PrintStream progress) {
        try (RunDirectory directory = new RunDirectory(options.directory());
                DoorBenchmark benchmark = new DoorBenchmark(options, directory.path(), progress)) {
            return benchmark.measure();
        }
    }

    private DoorReport measure() {
        final List<Field> fields = connect();
        final List<Way> ways =
                fields.stream().flatMap(field -> field.ways().stream()).toList();
        final long allNs = TimeUnit.SECONDS.toNanos(options.seconds());
        final int rounds = (int) Math.max(MIN_ROUNDS, allNs / (SLICES_PER_ROUND * SLICE_NS));
        final long sliceNs = allNs / (rounds * SLICES_PER_ROUND);
        // The warm-up is long because the JIT must compile TLS and Netty while other threads are busy.
        for (int round = 0; round < rounds / 2; round++) {
            progress.println("bench: warming up");
            ways.forEach(way -> way.takeTurn(sliceNs));
        }
        ways.forEach(Way::forget);
        final CpuShare share = new CpuShare(PROCESSORS);
        for (int round = 1; round <= rounds; round++) {
            progress.println("bench: round " + round + " of " + rounds);
            ways.forEach(way -> way.takeTurn(sliceNs));
        }
        final DoorReport.Setup setup = new DoorReport.Setup(
                options.idle().toString(),
                options.chunks(),
                options.window(),
                rounds,
                TimeUnit.NANOSECONDS.toMillis(sliceNs),
                share.now(),
                Machine.now().loadAverage());
        final List<DoorReport.Ratio> ratios = new ArrayList<>();
        for (final Field field : fields) {
            for (final Way other : List.of(field.ipc(), field.udp(), field.echo())) {
                ratios.addAll(field.tls().ratiosTo(other));
            }
        }
        return new DoorReport(ratios, ways.stream().map(Way::figures).toList(), setup, machine);
    }

    private List<Field> connect() {
        progress.println("bench: registering " + options.chunks() + " chunks");
        final Aeron aeron = keep(server.connectAeron());
        server.build(aeron, shape);
        final Client ipc = client(aeron, "Aeron IPC", BenchFleet.FILLING_EM + 1, Protocol.IPC_CHANNEL);
        final Client udp = client(aeron, "Aeron UDP", ipc.em() + 1, server.udpChannel());
        final Client tls = client(aeron, "TLS", udp.em() + 1, server.tlsChannel());
        final List<Field> fields = new ArrayList<>();
        for (final int extents : EXTENTS) {
            final Way door = way(tls, extents);
            door.settle();
            fields.add(new Field(way(ipc, extents), way(udp, extents), door, echo(door.replies(), extents)));
        }
        return fields;
    }

    private Client client(final Aeron aeron, final String way, final int em, final String channel) {
        server.addExtentManager(aeron, em);
        final StowageClient session = keep(StowageClient.connect(server.session(aeron, Role.EXTENT_MANAGER, em)
                .channel(channel)
                .tls(new TlsConnector(new TlsFiles(certificate.ca(), null, null)))));
        return new Client(way, em, session, frames(em));
    }

    private Way way(final Client client, final int extents) {
        final Traffic traffic = new Traffic(
                Link.of(client.session()),
                client.frames(),
                client.em(),
                extents,
                options.idle().create(),
                () -> requireOpen(client));
        return new Way(client.way(), extents, traffic, Loop.pipeline(options.window()));
    }

    private Way echo(final EchoReplies replies, final int extents) {
        final int em = BenchFleet.MEASURED_EM;
        final Link link = keep(new TlsEcho(certificate, replies));
        return new Way(
                "TLS echo",
                extents,
                new Traffic(link, frames(em), em, extents, options.idle().create(), () -> {}),
                null);
    }

    private Frames frames(final int em) {
        return new Frames(server.clusterId(), Role.EXTENT_MANAGER, em);
    }

    private void requireOpen(final Client client) {
        server.requireRunning();
        if (client.session().state() != StowageClient.State.OPEN) {
            throw new BenchException("the session over " + client.way() + " ended: "
                    + client.session().lossText());
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.push(resource);
        return resource;
    }
}
