package io.stowage.bench.production;

import io.stowage.bench.commands.CommandsBenchmark;
import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Bounds;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.client.StowageClient;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.engine.state.Limits;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Times {@code stowage status} and {@code stowage health} against clusters of several sizes in turn. The chunks are
 * healthy, and have thick and thin reservations. Each sends one keepalive, so that no daemons compete for the processor.
 */
public final class StatusBenchmark {
    private static final int CHUNKS_PER_NODE = 10;
    private static final int RACKS = 60;
    private static final int ZONES = 3;
    private static final long CHUNK_BYTES = 16L << 40;
    private static final long SEGMENT_BYTES = 256L << 20;
    private static final List<String> SETTINGS =
            List.of("limits.chunks=" + Limits.MAX_CHUNKS, "limits.nodes=16384", "limits.reservation-rows=400000");

    private StatusBenchmark() {}

    /** Returns the median seconds by command and fleet size. */
    public static Map<String, Double> run(
            final Path launcher, final List<Integer> sizes, final int runs, final PrintStream progress) {
        sizes.forEach(
                chunks -> Bounds.require("--chunks", chunks, Grants.REPLICAS * CHUNKS_PER_NODE, Limits.MAX_CHUNKS));
        final String program = launcher.toAbsolutePath().toString();
        final ProductionOptions options =
                new ProductionOptions(Set.of(), false, 0, 1, 1, SETTINGS, List.of(), program, CurveOptions.DEFAULT);
        final List<LaunchedCluster> clusters = new ArrayList<>();
        final Map<String, List<String>> commands = new LinkedHashMap<>();
        try (RunDirectory directory = new RunDirectory(null)) {
            try {
                for (final int chunks : sizes) {
                    progress.println("starting a cluster with " + chunks + " chunks");
                    final Path home = directory.path().resolve("cluster-" + clusters.size());
                    clusters.add(new LaunchedCluster(home, SETTINGS, options));
                    clusters.getLast().start();
                    populate(clusters.getLast(), chunks);
                    for (final String command : List.of("status", "health")) {
                        commands.put(
                                command + ", " + chunks + " chunks",
                                List.of(program, command, "--dir=" + home.resolve("clients", "operator")));
                    }
                }
                progress.println("measuring");
                return CommandsBenchmark.medians(commands, runs);
            } finally {
                CloseHelper.closeAll(clusters);
            }
        } catch (final IOException e) {
            throw new BenchException("a command cannot be run: " + FileErrors.describe(e), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    private static void populate(final LaunchedCluster cluster, final int chunks) {
        try (StowageClient session =
                StowageClient.connect(cluster.session("operator").role(Role.OPERATOR))) {
            final PipelinedCommander commander =
                    new PipelinedCommander(session, UUID.fromString(cluster.setting("server.cluster-id")));
            final BenchFleet fleet = new BenchFleet(commander);
            fleet.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, TimeUnit.HOURS.toMillis(1));
            for (int i = 0; i < chunks; i++) {
                final int node = i / CHUNKS_PER_NODE;
                final String address = "10.1." + node / 256 + "." + node % 256;
                if (i % CHUNKS_PER_NODE == 0) {
                    fleet.registerNode("n" + node, address, "z" + node % ZONES, "r" + node % RACKS);
                }
                fleet.registerChunk(address, i % CHUNKS_PER_NODE, CHUNK_BYTES);
                // A new cluster numbers its chunks from 1.
                fleet.keepAlive(i + 1, CHUNK_BYTES);
            }
            commander.connectEm(fleet.as(BenchFleet.FILLING_EM));
            for (int node = 0; node < chunks / CHUNKS_PER_NODE; node++) {
                final ReserveForAllocationWriter request = commander.allocation(fleet.as(BenchFleet.FILLING_EM), 1);
                request.item(SpaceClasses.of(
                                Tier.CAPACITY, node % 2 == 0 ? Provision.THIN : Provision.THICK, Priority.NORMAL))
                        .extents(CHUNKS_PER_NODE)
                        .segmentBytes(SEGMENT_BYTES)
                        .replicas((short) Grants.REPLICAS);
                commander.submit(request.encodedLength());
            }
            commander.awaitReplies();
        }
    }
}
