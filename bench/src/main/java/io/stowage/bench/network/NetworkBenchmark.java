package io.stowage.bench.network;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.network.NetworkReport.Result;
import io.stowage.bench.output.Numbers;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/** Simulates nodes that probe each other under known network faults, and checks which nodes the engine isolates. */
public final class NetworkBenchmark implements LocalEngine.Observer, AutoCloseable {
    private static final int CHUNKS_PER_NODE = 4;
    private static final long CAPACITY = 1L << 46;
    private static final long TICK_MS = 1_000;
    private static final int TICKS = 10;
    private static final int LOST_PER_MILLE = 300;
    private static final int PERIODS_STARVED = 3;
    private static final long DAY_MS = 86_400_000L;

    private final int nodes;
    private final LocalEngine local;
    private final List<List<Integer>> peers = new ArrayList<>();
    private final Set<Integer> isolated = new HashSet<>();
    private final List<Long> evaluationNs = new ArrayList<>();
    private final List<Long> otherNs = new ArrayList<>();

    private NetworkBenchmark(final int nodes) {
        this.nodes = nodes;
        final int chunks = nodes * CHUNKS_PER_NODE;
        local = BenchFleet.start(new Limits(nodes, nodes, 4, chunks, 4, chunks, chunks, chunks), 1, this);
        start();
    }

    /**
     * Simulates each kind of network fault on a new cluster of {@code nodes} nodes, for {@code periods} probe periods
     * of ten seconds.
     */
    public static NetworkReport run(final int nodes, final int periods, final PrintStream progress) {
        final List<Result> results = new ArrayList<>();
        double judgeMs = 0;
        double otherMs = 0;
        for (final NetworkCase each : NetworkCase.values()) {
            progress.println(each.description());
            try (NetworkBenchmark run = new NetworkBenchmark(nodes)) {
                results.add(run.simulate(each, periods));
                judgeMs = Math.max(judgeMs, medianMs(run.evaluationNs));
                otherMs = Math.max(otherMs, medianMs(run.otherNs));
            }
        }
        return new NetworkReport(nodes, nodes * CHUNKS_PER_NODE, results, judgeMs, otherMs);
    }

    private static double medianMs(final List<Long> times) {
        return Numbers.median(times, Long::doubleValue) / 1e6;
    }

    private void start() {
        final BenchFleet fleet = new BenchFleet(local);
        fleet.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        fleet.configure(ConfigKey.RECOVER_DELAY_MS, 7 * DAY_MS);
        for (int node = 0; node < nodes; node++) {
            final String address = "10." + (node >> 16) + '.' + (node >> 8 & 0xFF) + '.' + (node & 0xFF);
            fleet.registerNode("n" + node, address, "z", "r" + node / NetworkCase.World.RACK);
            for (int i = 0; i < CHUNKS_PER_NODE; i++) {
                fleet.keepAlive(fleet.registerChunk(address, i, 0), CAPACITY);
            }
        }
        // Two rounds are needed, because the engine offers a node as a probe target only after that node has requested
        // peers.
        for (int round = 0; round < 2; round++) {
            peers.clear();
            for (int node = 0; node < nodes; node++) {
                local.submit(local.begin(new FindPeersEncoder(), sender(node))
                        .chunk(chunk(node))
                        .encodedLength());
                final List<Integer> named = new ArrayList<>();
                local.reply(new FindPeersReplyDecoder()).peers().forEach(peer -> named.add(node((int) peer.chunk())));
                peers.add(named);
            }
        }
    }

    /** Returns the id of a node's first chunk, which sends the node's probe results. */
    private static int chunk(final int node) {
        return node * CHUNKS_PER_NODE + 1;
    }

    private static int node(final int chunk) {
        return (chunk - 1) / CHUNKS_PER_NODE;
    }

    private static Sender sender(final int node) {
        return new Sender(Role.CHUNK, chunk(node), 1, BenchFleet.SESSION_ID);
    }

    private Result simulate(final NetworkCase what, final int periods) {
        final SplittableRandom random = new SplittableRandom(5);
        final boolean[] hadFailures = new boolean[nodes];
        int lastFound = 0;
        for (int period = 0; period < periods; period++) {
            final NetworkCase.World world = new NetworkCase.World(nodes, random, period / PERIODS_STARVED);
            for (int node = 0; node < nodes; node++) {
                final int from = node;
                final List<Integer> failedPeers = peers.get(node).stream()
                        .filter(peer -> what.fails(from, peer, world))
                        .toList();
                if (hadFailures[node] || !failedPeers.isEmpty()) {
                    reportFailedProbes(node, failedPeers);
                }
                hadFailures[node] = !failedPeers.isEmpty();
            }
            final int before = isolated.size();
            tick();
            lastFound = isolated.size() > before ? period + 1 : lastFound;
        }
        final int sick =
                (int) IntStream.range(0, nodes).filter(what::isDegraded).count();
        final int found = (int) isolated.stream().filter(what::isDegraded).count();
        return new Result(what.name(), what.description(), isolated.size() - found, sick, found, lastFound);
    }

    private void reportFailedProbes(final int node, final List<Integer> failedPeers) {
        final KeepAliveWriter alive = local.keepAlive(sender(node), -1);
        alive.tier(Tier.CAPACITY, CAPACITY);
        failedPeers.forEach(peer -> alive.peer(chunk(peer)).lossPerMille(LOST_PER_MILLE));
        local.submit(alive.encodedLength());
    }

    private void tick() {
        for (int i = 0; i < TICKS; i++) {
            final long startNs = System.nanoTime();
            local.tick(TICK_MS);
            (local.nowMs() % (TICKS * TICK_MS) == 0 ? evaluationNs : otherNs).add(System.nanoTime() - startNs);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer source, final int offset, final int length) {
        final MessageHeaderDecoder of = new MessageHeaderDecoder().wrap(source, offset);
        if (of.templateId() == ChunkStateChangedDecoder.TEMPLATE_ID) {
            final ChunkStateChangedDecoder changed =
                    new ChunkStateChangedDecoder().wrapAndApplyHeader(source, offset, of);
            if (changed.isolation() != Isolation.NONE) {
                isolated.add(node((int) changed.chunk()));
            }
        }
    }

    @Override
    public void close() {
        local.close();
    }
}
