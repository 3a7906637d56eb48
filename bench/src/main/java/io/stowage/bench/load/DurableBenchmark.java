package io.stowage.bench.load;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.journal.SyncBaseline;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterFile;
import io.stowage.server.config.IdleStrategyKind;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Compares the durable placements per second of Stowage and other systems, which log to the same disk and are measured
 * in turns. A failing peer is skipped with a note; a Stowage failure ends the run.
 */
public final class DurableBenchmark implements AutoCloseable {
    /** The name in reports for Stowage with clients that reserve placements in advance. */
    public static final String PREFETCHING = "stowage-prefetching";

    private static final String OURS = "stowage";

    /**
     * The other systems to measure. Ozone's SCM does not count as durable, because another service records its blocks.
     */
    private static final List<Peer> PEERS = List.of(new Peer("hdfs-namenode", true), new Peer("ozone-scm", false));

    /**
     * The factor by which warm-up intervals are lengthened for the other systems and for Stowage's prefetching clients,
     * which have far more code to JIT-compile.
     */
    private static final int PEER_WARM_UP = 2;

    private static final long MAX_SLICE_NS = TimeUnit.MILLISECONDS.toNanos(800);
    private static final int MIN_ROUNDS = 3;

    private final Options options;
    private final Path directory;
    private final PrintStream progress;
    private final List<MeasuredSystem> systems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * Options of the comparison.
     *
     * @param seconds the total measurement time, excluding the longer warm-up and the turns of the keeper with the
     *     SQLite table.
     * @param chunks the number of chunks, and of the peers' DataNodes.
     * @param idle the idle strategy of Stowage's server and clients.
     * @param directory a directory on the disk to log to, or null for the system's temporary directory.
     */
    public record Options(
            List<Demand> demands,
            int seconds,
            int chunks,
            IdleStrategyKind idle,
            @Nullable Path directory) {}

    /**
     * Another system's allocation service: its name in {@code bench/peers}, and whether it logs each block before
     * replying.
     */
    private record Peer(String name, boolean isDurable) {}

    private DurableBenchmark(final Options options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * Runs the benchmark, and deletes its files.
     *
     * @param peers supplies the class path of {@code bench/peers}, or throws a {@link BenchException}.
     */
    public static DurableReport run(final Options options, final Supplier<String> peers, final PrintStream progress) {
        final FleetShape shape = new FleetShape(options.chunks());
        try (RunDirectory directory = new RunDirectory(options.directory());
                DurableBenchmark benchmark = new DurableBenchmark(options, directory.path(), progress)) {
            // Start the peers first, because building and starting them may exceed Stowage's session timeout.
            benchmark.startPeers(shape, peers);
            return benchmark.compare(shape);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void startPeers(final FleetShape shape, final Supplier<String> peers) {
        try {
            final String classPath = peers.get();
            final Path cluster = directory.resolve("cluster.tsv");
            ClusterFile.write(Cluster.generate(shape.chunks(), 0), cluster);
            for (final Peer peer : PEERS) {
                progress.println("bench: starting " + peer.name());
                final Path home = directory.resolve(peer.name());
                systems.add(new MeasuredSystem(
                        peer.name(), peer.isDurable(), new PeerAllocator(classPath, peer.name(), cluster, home)));
            }
            List.copyOf(systems).forEach(peer -> attempt(peer, options.demands().getFirst(), 0));
        } catch (final BenchException e) {
            notes.add("the peers are left out: " + e.getMessage());
        }
    }

    private DurableReport compare(final FleetShape shape) throws IOException {
        progress.println("bench: registering " + shape.chunks() + " chunks");
        final int clients =
                options.demands().stream().mapToInt(Demand::clients).max().orElseThrow();
        try (DurableServer server = new DurableServer(directory.resolve(OURS), shape, 2 * clients + 1, options.idle());
                MeasuredSystem prefetching =
                        new MeasuredSystem(PREFETCHING, true, new KeeperAllocator(server, clients));
                WholeAllocations whole = new WholeAllocations(server, directory.resolve("table"))) {
            systems.addFirst(new MeasuredSystem(OURS, true, new RoundTripAllocator(server, clients)));
            return measure(prefetching, whole);
        }
    }

    private DurableReport measure(final MeasuredSystem prefetching, final WholeAllocations whole) throws IOException {
        final long allNs = TimeUnit.SECONDS.toNanos(options.seconds());
        final long slicesPerRound = 1
                + (1L + PEERS.size()) * options.demands().size()
                + options.demands().stream().filter(Demand::isSingle).count();
        final int rounds = (int) Math.max(MIN_ROUNDS, Math.ceilDiv(allNs, slicesPerRound * MAX_SLICE_NS));
        final long sliceNs = allNs / (rounds * slicesPerRound);
        for (int round = 1; round <= rounds; round++) {
            progress.println("bench: warming up, round " + round + " of " + rounds);
            round(prefetching, sliceNs, PEER_WARM_UP * sliceNs);
            whole.takeTurns(sliceNs);
        }
        systems.forEach(MeasuredSystem::reset);
        prefetching.reset();
        whole.reset();
        final double[] baseline = new double[rounds];
        for (int round = 1; round <= rounds; round++) {
            progress.println("bench: round " + round + " of " + rounds);
            baseline[round - 1] = SyncBaseline.perSecond(directory.resolve("floor"), sliceNs);
            round(prefetching, sliceNs, sliceNs);
            whole.takeTurns(sliceNs);
        }
        final List<DurableReport.Figures> figures = new ArrayList<>();
        for (final Demand demand : options.demands()) {
            final MeasuredSystem keeper = demand.isSingle() ? prefetching : null;
            systems.forEach(each -> figures.add(each.figures(demand, keeper)));
            if (keeper != null) {
                figures.add(keeper.figures(demand, keeper));
            }
        }
        final List<MeasuredSystem> durablePeers =
                systems.stream().skip(1).filter(MeasuredSystem::isDurable).toList();
        return new DurableReport(
                figures, whole.figures(durablePeers, options.demands()), Numbers.median(baseline), notes);
    }

    private void round(final MeasuredSystem prefetching, final long ownNs, final long peerNs) {
        for (final Demand demand : options.demands()) {
            systems.getFirst().takeTurn(demand, ownNs);
            if (demand.isSingle()) {
                prefetching.takeTurn(demand, peerNs);
            }
            List.copyOf(systems.subList(1, systems.size())).forEach(peer -> attempt(peer, demand, peerNs));
        }
    }

    private void attempt(final MeasuredSystem peer, final Demand demand, final long sliceNs) {
        try {
            peer.takeTurn(demand, sliceNs);
        } catch (final BenchException e) {
            notes.add(peer.name() + " is left out: " + e.getMessage());
            systems.remove(peer);
            peer.close();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(systems);
    }
}
