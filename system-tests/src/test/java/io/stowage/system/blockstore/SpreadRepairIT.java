package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests spread repair in the example block store: the topology changes after the data was written, while
 * {@link VolumeWorkloads} write and verify. The files on the disks must end with the best possible spread. The best spread
 * and the fewest moves that reach it are found by trying all sets of three nodes.
 */
@Timeout(1_800)
class SpreadRepairIT {
    private static final int NODES = 9;
    private static final int IDLE_EXTENTS = 225;
    private static final double MAX_MOVES_FACTOR = 1.05;

    @TempDir
    private Path scratch;

    private ServerProcess server;
    private BlockStore store;
    private @Nullable VolumeWorkloads users;

    /** The zone and rack of each chunk, by chunk ID. */
    private final Map<Integer, Place> places = new TreeMap<>();

    private record Place(String zone, String rack) {}

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        final Path directory = scratch.resolve("server");
        final int port = FreePorts.inARow(10) + 1;
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();
        server = BlockStoreIT.serve(directory, port);
        store = BlockStore.on(directory, port, scratch, "512M");
        store.daemons.forEach(daemon -> places.put(daemon.chunk(), new Place("zone-1", "rack-1")));
        // Balance is eager, so that it would show if it ran before spread repair or undid it.
        store.runCommand("config", "set", "TOPOLOGY_STABLE_MS", "2s");
        store.runCommand("config", "set", "BALANCE_PERIOD_MS", "1s");
        store.runCommand("config", "set", "BALANCE_END_PPM", "0.5%");
        store.runCommand("config", "set", "BALANCE_START_PPM", "1%");
        store.runCommand("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "15s");
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(users, store, server);
    }

    @Test
    @Tag("long")
    void shouldSpreadOverRacksThatAreCorrected() throws Exception {
        addNodes("rack-1");
        writeData();

        repairAfter("racks corrected", () -> {
            move("zone-1", "rack-2", 4, 5, 6);
            move("zone-1", "rack-3", 7, 8, 9);
        });
    }

    @Test
    @Tag("long")
    void shouldSpreadOntoARackThatIsAdded() throws Exception {
        move("zone-1", "rack-2", 4, 5, 6);
        writeData();

        repairAfter("rack added", () -> addNodes("rack-3"));
    }

    @Test
    @Tag("long")
    void shouldSpreadOntoASiteThatReturns() throws Exception {
        addNodes("rack-1");
        move("zone-1", "rack-2", 4, 5);
        move("zone-2", "rack-3", 6, 7);
        move("zone-2", "rack-4", 8, 9);
        writeData();

        final List<Daemon> site = List.copyOf(store.daemons.subList(5, NODES));
        site.forEach(Daemon::kill);
        store.daemons.removeAll(site);
        site.forEach(daemon -> store.runCommand("chunk", "declare-lost", String.valueOf(daemon.chunk()), "--yes"));
        assertThat(store.runCommand("health").get("health").asString()).isNotEqualToIgnoringCase("ok");
        store.awaitConsistent();
        store.await(this::poorSpreadOnDisks);

        repairAfter("site returned", () -> {
            site.forEach(store::restart);
            store.daemons.addAll(site);
        });
    }

    private void addNodes(final String rack) {
        while (store.daemons.size() < NODES) {
            store.addNode(rack);
            places.put(store.daemons.getLast().chunk(), new Place("zone-1", rack));
        }
    }

    private void move(final String zone, final String rack, final int... nodes) {
        for (final int node : nodes) {
            final Daemon daemon = store.daemons.get(node - 1);
            store.runCommand("node", "move", daemon.node(), "--zone", zone, "--rack", rack);
            places.put(daemon.chunk(), new Place(zone, rack));
        }
    }

    private void writeData() throws IOException, InterruptedException {
        awaitHealthyChunks();
        users = new VolumeWorkloads(scratch, store, Long.getLong("tests.seed", 1));
        store.request("PUT", "/idle/" + 4 * IDLE_EXTENTS + "M");
        users.touchEachExtent("idle", IDLE_EXTENTS, "--do_verify=0");
        store.await(
                () -> store.replicas().size() == IDLE_EXTENTS + VolumeWorkloads.EXTENTS ? "" : "extents are missing");
    }

    private void awaitHealthyChunks() {
        store.await(() ->
                store.runCommand("status").get("healthy").asInt() == store.daemons.size() ? "" : "chunks are down");
    }

    /**
     * Applies a topology change, and asserts that spread repair reaches the best spread in close to the fewest possible
     * moves. Moves are paused during the change, so that this lower bound refers to one well-defined placement.
     */
    private void repairAfter(final String name, final Runnable change) throws Exception {
        store.runCommand("rebalance", "pause");
        store.awaitConsistent();
        final List<TableLog.Save> before = store.tableLog().saves();
        final Map<Long, Set<Integer>> placement = new HashMap<>();
        before.forEach(save -> apply(save, placement));

        change.run();
        awaitHealthyChunks();
        assertThat(store.runCommand("health").toString()).containsAnyOf("SPREAD_POOR", "SPREAD_UNKNOWN");
        store.await(
                () -> store.runCommand("health").toString().contains("SPREAD_POOR") ? "" : "health has no SPREAD_POOR");

        final List<Set<Integer>> best = bestSets();
        final long poor =
                placement.values().stream().filter(set -> !best.contains(set)).count();
        final int bound = placement.values().stream()
                .mapToInt(set -> fewestMoves(set, best))
                .sum();
        final long startNs = System.nanoTime();
        store.runCommand("rebalance", "resume");
        store.await(this::poorSpreadOnDisks);
        final long seconds = Duration.ofNanos(System.nanoTime() - startNs).toSeconds();
        store.await(
                () -> store.runCommand("health").toString().contains("SPREAD_") ? "health still warns of spread" : "");

        final VolumeWorkloads load = Objects.requireNonNull(users);
        final List<Integer> rounds = load.finish();
        load.touchEachExtent("idle", IDLE_EXTENTS, "--verify_only");
        store.runCommand("rebalance", "pause");
        store.awaitConsistent();
        store.requireSameReplicas();
        assertThat(poorSpreadOnDisks()).isEmpty();

        // While any extent lacks the best spread, every move counts as a spread move, whatever its purpose was.
        int spreadMoves = 0;
        int balanceMoves = 0;
        final List<TableLog.Save> after = store.tableLog().saves();
        for (final TableLog.Save save : after.subList(before.size(), after.size())) {
            if (best.containsAll(placement.values())) {
                balanceMoves += apply(save, placement);
            } else {
                spreadMoves += apply(save, placement);
            }
        }
        System.out.printf(
                "%s: %d of %d extents poorly spread; lower bound %d, spread moves %d in %d s, then %d balance moves;"
                        + " rounds of fio, qemu-io, the file system: %s%n",
                name, poor, placement.size(), bound, spreadMoves, seconds, balanceMoves, rounds);
        assertThat(bound).isGreaterThan(IDLE_EXTENTS / 2);
        assertThat(spreadMoves).isBetween(bound, (int) (MAX_MOVES_FACTOR * bound));
    }

    /** Applies a change of the volume service's table, and returns how many segments it moves. */
    private static int apply(final TableLog.Save save, final Map<Long, Set<Integer>> placement) {
        final Set<Integer> chunks = Set.copyOf(save.chunks());
        final Set<Integer> former = placement.put(save.extent(), chunks);
        return former == null ? 0 : fewestMoves(former, List.of(chunks));
    }

    private String poorSpreadOnDisks() {
        final List<Set<Integer>> best = bestSets();
        final long poor = store.replicas().values().stream()
                .map(files ->
                        files.stream().map(file -> store.daemonOf(file).chunk()).collect(Collectors.toSet()))
                .filter(set -> best.stream().noneMatch(set::containsAll))
                .count();
        return poor == 0 ? "" : poor + " extents lack the best spread on the disks";
    }

    /**
     * Returns the sets of three running chunks with the best spread: the fewest pairs in one zone, and then in one
     * rack.
     */
    private List<Set<Integer>> bestSets() {
        final List<Integer> chunks = store.daemons.stream().map(Daemon::chunk).toList();
        final TreeMap<Integer, List<Set<Integer>>> byCost = new TreeMap<>();
        for (final int a : chunks) {
            for (final int b : chunks) {
                for (final int c : chunks) {
                    if (a < b && b < c) {
                        byCost.computeIfAbsent(cost(a, b) + cost(a, c) + cost(b, c), _ -> new ArrayList<>())
                                .add(Set.of(a, b, c));
                    }
                }
            }
        }
        return byCost.firstEntry().getValue();
    }

    private int cost(final int chunk, final int sibling) {
        final Place one = Objects.requireNonNull(places.get(chunk));
        final Place other = Objects.requireNonNull(places.get(sibling));
        return (one.zone().equals(other.zone()) ? 10 : 0) + (one.equals(other) ? 1 : 0);
    }

    private static int fewestMoves(final Set<Integer> from, final List<Set<Integer>> targets) {
        return targets.stream()
                .mapToInt(target -> (int)
                        target.stream().filter(chunk -> !from.contains(chunk)).count())
                .min()
                .orElseThrow();
    }
}
