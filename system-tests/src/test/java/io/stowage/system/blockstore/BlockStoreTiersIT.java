package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.blockstore.SegmentFile.Code;
import io.stowage.system.blockstore.TableHistory.State;
import io.stowage.system.load.FaultClients;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests locality and tiers in the example block store, on three members with secrets and TLS. The steps share one
 * cluster, because it is slow to start.
 */
@Tag("long")
class BlockStoreTiersIT {
    private static final int EXTENT_MIB = 4;
    private static final int FAST_MIB_PER_DISK = 20;

    /** Each round writes the raw size of the fast tier. */
    private static final int ROUND_MIB = BlockStore.DISKS * FAST_MIB_PER_DISK;

    private static final int MAX_ROUNDS = 20;

    /**
     * The size of the range at the start of the volume that each round overwrites at random, whichever tier it is in.
     */
    private static final int OVERWRITTEN_MIB = 8;

    private static final String PINNED_JOB = "--name=pinned --rw=write --bs=256k --size=8m --verify=crc32c";

    private enum Victim {
        /** A daemon with one of the old segments. */
        SOURCE,
        /** A daemon with one of the new segments. */
        DESTINATION,
        VOLUME_SERVICE,
        LEADER
    }

    /**
     * A tier conversion in progress: it has written a segment to the destination, but is not yet saved in the extent
     * table.
     */
    private record RunningConversion(long extent, Daemon source, Daemon destination) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Runnable> restarts = new ArrayList<>();

    @TempDir
    private Path scratch;

    private TlsCluster cluster;
    private BlockStore store;
    private NbdPrograms programs;
    private String tiered = "";
    private int rounds;

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        cluster = TlsCluster.start(scratch);
        store = cluster.blockStore(
                scratch, "2G", "-DfastTier=" + FAST_MIB_PER_DISK + "M", "-DpolicyMs=500", "-DcopyMs=100");
        programs = new NbdPrograms(scratch, store);
        store.runCommand("config", "set", "MODE_STAY_MS", "1s");
        store.runCommand("config", "set", "TOPOLOGY_STABLE_MS", "1s");
        store.runCommand("config", "set", "BALANCE_PERIOD_MS", "1s");
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        CloseHelper.closeAll(threads, programs, store, cluster);
    }

    @Test
    @Timeout(2_000)
    void shouldKeepDataOnTheRightNodeAndTier() throws Exception {
        followAVolumeToAnotherNode();
        store.request("PUT", "/pinned/8M/pinned");
        programs.fio(programs.uri("pinned"), PINNED_JOB);
        store.request("PUT", "/tiered/4G/tiered");
        tiered = programs.relay("tiered");

        writeWhileConversionsAreKilled();
        awaitConsistent();
        elevateOnlyAHotRange();
        awaitConsistent();
        rebuildALostDisk();

        final JsonNode verified =
                programs.fio(tiered, overwriteJob(rounds - 1) + " --verify_only " + allRoundsVerified());
        assertThat(verified.valueStream()
                        .map(job -> job.get("read").get("io_bytes").asLong() >> 20))
                .containsExactly((long) OVERWRITTEN_MIB, (long) rounds * ROUND_MIB);
        programs.fio(programs.uri("pinned"), PINNED_JOB + " --verify_only");
        assertThat(TableHistory.of(store, "pinned").extents().values())
                .hasSize(2)
                .allSatisfy(
                        states -> assertThat(states).extracting(State::layout).containsOnly("PINNED"));
        awaitConsistent();
        requireConsistentFiles();
    }

    private void followAVolumeToAnotherNode() throws IOException, InterruptedException {
        final int extents = 16;
        final String job = "--name=local --rw=write:4092k --bs=4k --size=64m --io_size=64k --verify=crc32c";
        final Daemon first = store.daemons.getFirst();
        final Daemon second = store.daemons.getLast();
        store.request("PUT", "/local/64M");
        assertThat(store.request("PUT", "/local/node/99", HttpURLConnection.HTTP_BAD_REQUEST))
                .contains("no disk is on node 99");
        attach(first);
        programs.fio(programs.uri("local"), job);
        final TableHistory before = TableHistory.of(store, "local");
        assertThat(before.extents().values())
                .hasSize(extents)
                .allSatisfy(states -> assertThat(states.getFirst().chunks()).contains(first.chunk()));
        final long needed = withoutAReplica(before, second);
        assertThat(needed).isPositive();

        attach(second);
        store.await(
                () -> withoutAReplica(TableHistory.of(store, "local"), second) == 0 ? "" : store.request("GET", "/"));
        store.awaitConsistent();

        final int moves =
                TableHistory.of(store, "local").changes("THIN", "THIN").size();
        log("the volume followed in " + moves + " moves; the least possible is " + needed);
        assertThat((double) moves).isLessThanOrEqualTo(1.2 * needed);
        assertThat(store.request("GET", "/")).contains("attached=" + extents + ", local=" + extents);
        programs.fio(programs.uri("local"), job + " --verify_only");
        store.request("DELETE", "/local");
    }

    private void attach(final Daemon daemon) {
        for (final JsonNode node : store.runCommand("node", "list")) {
            if (node.get("name").asString().equals(daemon.node())) {
                store.request("PUT", "/local/node/" + node.get("node").asInt());
            }
        }
    }

    private static long withoutAReplica(final TableHistory table, final Daemon daemon) {
        return table.extents().keySet().stream()
                .filter(id -> !table.now(id).chunks().contains(daemon.chunk()))
                .count();
    }

    /**
     * Writes in rounds, and kills one victim per round while an extent sinks. A killed daemon or leader stays down
     * until fio has verified the round. If no sink is caught, the next round tries the same victim.
     */
    private void writeWhileConversionsAreKilled() throws Exception {
        final Queue<Victim> victims = new ArrayDeque<>(List.of(
                Victim.VOLUME_SERVICE, Victim.DESTINATION, Victim.LEADER, Victim.SOURCE, Victim.VOLUME_SERVICE));
        long writtenMib = 0;
        for (; !victims.isEmpty(); rounds++) {
            assertThat(rounds)
                    .as("no sink was caught for %s; %s", victims, store.recentOutput())
                    .isLessThan(MAX_ROUNDS);
            final String jobs = roundJob(rounds) + " --rate=,24m " + overwriteJob(rounds) + " --rate_iops=,32";
            final long first = TableHistory.of(store, "tiered").firstExtent() + roundOffsetMib(rounds) / EXTENT_MIB;
            final long last = first + ROUND_MIB / EXTENT_MIB - 1;
            final Future<JsonNode> fio = threads.submit(() -> programs.fio(tiered, jobs));
            final BooleanSupplier isWriting = () ->
                    !fio.isDone() && !TableHistory.of(store, "tiered").extents().containsKey(last);

            if (killDuring("FAST", id -> id >= first, victims.element(), isWriting)) {
                victims.remove();
            }

            writtenMib += fio.get().get(0).get("write").get("io_bytes").asLong() >> 20;
            log("round " + rounds + " is verified");
            restarts.forEach(Runnable::run);
            restarts.clear();
            store.await(() -> store.request("GET", "/").contains("stale=0") ? "" : store.request("GET", "/"));
        }
        assertThat(writtenMib).isGreaterThanOrEqualTo(5 * ROUND_MIB);
        final TableHistory table = TableHistory.of(store, "tiered");
        assertThat(table.changes("FAST", "CODED")).isNotEmpty();
        log(writtenMib + " MiB in " + table.extents().size() + " extents; "
                + table.changes("FAST", "CODED").size() + " sinks");
    }

    private void elevateOnlyAHotRange() throws Exception {
        // The restart clears the access history.
        store.killVolumeService();
        store.restartVolumeService();
        final TableHistory before = TableHistory.of(store, "tiered");
        final Iterator<Long> sunk = before.extents().keySet().stream()
                .filter(id -> id >= before.firstExtent() + roundOffsetMib(1) / EXTENT_MIB)
                .filter(id -> before.now(id).layout().equals("CODED"))
                .filter(id -> !before.changes("CODED", "FAST").contains(id))
                .iterator();

        // Only two reads per extent, so that even a slow scan touches no extent in three access windows.
        programs.fio(tiered, "--name=scan --rw=read --bs=2m --size=" + roundOffsetMib(1) + "m");
        final List<Long> hot = new ArrayList<>();
        boolean wasInterrupted;
        do {
            hot.add(sunk.next());
            wasInterrupted = readUntilElevated(hot.getLast(), before);
        } while (!wasInterrupted);

        assertThat(elevatedSince(before)).hasSameElementsAs(hot);
        log("only the hot range was elevated");
    }

    /**
     * Reads an extent until it is elevated, and tries to kill the volume service during the elevation. Returns whether
     * it was killed.
     */
    private boolean readUntilElevated(final long extent, final TableHistory before) throws Exception {
        final String job =
                "--name=hot --rw=randread --bs=4k --size=4m --rate_iops=40 --time_based --runtime=3 --offset="
                        + (extent - before.firstExtent()) * EXTENT_MIB + "m";
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        final Future<?> reader = threads.submit(() -> {
            while (!elevatedSince(before).contains(extent)) {
                assertThat(System.nanoTime() - deadlineNs)
                        .as("not elevated; %s", store.recentOutput())
                        .isNegative();
                programs.fio(tiered, job);
            }
            return extent;
        });
        final boolean wasInterrupted =
                killDuring("CODED", id -> id == extent, Victim.VOLUME_SERVICE, () -> !reader.isDone());
        reader.get();
        return wasInterrupted;
    }

    private List<Long> elevatedSince(final TableHistory before) {
        final List<Long> elevated = TableHistory.of(store, "tiered").changes("CODED", "FAST");
        before.changes("CODED", "FAST").forEach(elevated::remove);
        return elevated;
    }

    private void rebuildALostDisk() {
        final Daemon lost = store.daemons.removeFirst();
        final int shards = lost.files("thin").size();
        assertThat(shards).isPositive();
        lost.kill();
        store.runCommand("chunk", "declare-lost", String.valueOf(lost.chunk()), "--yes");
        store.awaitConsistent();
        log(shards + " shards are rebuilt");
    }

    /**
     * Kills the victim while an extent is being converted from the given layout. The volume service is suspended
     * meanwhile, so that the conversion cannot finish first.
     *
     * @return false if no conversion was found while the condition held.
     */
    private boolean killDuring(
            final String layout, final LongPredicate extents, final Victim victim, final BooleanSupplier condition)
            throws InterruptedException {
        while (condition.getAsBoolean()) {
            if (findRunning(layout, extents) != null) {
                store.volumeService().suspend();
                try {
                    final RunningConversion running = condition.getAsBoolean() ? findRunning(layout, extents) : null;
                    if (running != null) {
                        kill(victim, running);
                        log("killed the " + victim + " during the conversion of extent " + running.extent + " from "
                                + layout);
                        return true;
                    }
                } finally {
                    store.volumeService().resume();
                }
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        return false;
    }

    /**
     * Returns a conversion in progress from the given layout, or null. Skips extents that were elevated before, because
     * their segments in the other tier may be orphans.
     */
    private @Nullable RunningConversion findRunning(final String layout, final LongPredicate extents) {
        final TableHistory table = TableHistory.of(store, "tiered");
        for (final Daemon destination : store.daemons) {
            for (final File file : destination.files(layout.equals("FAST") ? "thin" : BlockStore.FAST)) {
                final long id = new SegmentFile(file).extent();
                if (extents.test(id)
                        && table.extents().containsKey(id)
                        && table.now(id).layout().equals(layout)
                        && !table.changes("CODED", "FAST").contains(id)) {
                    return new RunningConversion(
                            id, daemon(table.now(id).chunks().getFirst()), destination);
                }
            }
        }
        return null;
    }

    private void kill(final Victim victim, final RunningConversion running) {
        switch (victim) {
            case SOURCE, DESTINATION -> {
                final Daemon daemon = victim == Victim.SOURCE ? running.source : running.destination;
                daemon.kill();
                restarts.add(() -> store.restart(daemon));
            }
            case VOLUME_SERVICE -> {
                store.killVolumeService();
                store.restartVolumeService();
            }
            case LEADER -> {
                final int leader = cluster.fleet().awaitLeader();
                cluster.fleet().process(leader).kill();
                restarts.add(() -> cluster.fleet().start(leader));
            }
        }
    }

    /** Waits until idle extents have sunk, the accounting matches the files, and no reservation is left. */
    private void awaitConsistent() {
        store.await(() -> {
            final JsonNode tiers = store.runCommand("status").get("tiers");
            final boolean isOff = tiers.valueStream()
                    .anyMatch(tier -> tier.get("tier").asString().equals("PERFORMANCE")
                            && tier.get("mode").asString().equals("OFF"));
            return isOff && store.request("GET", "/").contains("converting=0") ? "" : tiers + store.request("GET", "/");
        });
        store.awaitExactCounts();
        log("the counts equal the files");
    }

    /**
     * Asserts that the three segments of each extent agree, as identical replicas or by parity. Reads use at most two
     * segments, so they would miss a wrong third one.
     */
    private void requireConsistentFiles() throws IOException {
        final TableHistory table = TableHistory.of(store, "tiered");
        for (final Map.Entry<String, List<File>> extent : store.replicas().entrySet()) {
            final long id = Long.parseLong(extent.getKey());
            final boolean isCoded =
                    table.extents().containsKey(id) && table.now(id).layout().equals("CODED");
            SegmentFile.requireAgreement(extent.getValue(), isCoded ? Code.SHARDS : Code.REPLICAS);
        }
    }

    private Daemon daemon(final int chunk) {
        return store.daemons.stream()
                .filter(each -> each.chunk() == chunk)
                .findFirst()
                .orElseThrow();
    }

    private String allRoundsVerified() {
        return "--name=all --stonewall --rw=read --bs=512k --verify=crc32c --offset=" + roundOffsetMib(0) + "m --size="
                + rounds * ROUND_MIB + "m";
    }

    private static String roundJob(final int round) {
        return "--name=round --rw=write --bs=512k --verify=crc32c --offset=" + roundOffsetMib(round) + "m --size="
                + ROUND_MIB + "m";
    }

    /**
     * Returns the fio job that overwrites the start of the volume. The pattern differs in each round, so that a lost
     * write is detected.
     */
    private static String overwriteJob(final int round) {
        return "--name=overwrite --rw=randwrite --bs=64k --verify=pattern --verify_pattern=\"round" + round
                + "\"%o --size=" + OVERWRITTEN_MIB + "m";
    }

    private static int roundOffsetMib(final int round) {
        return OVERWRITTEN_MIB + round * ROUND_MIB;
    }

    private static void log(final String text) {
        System.out.println(Instant.now() + " " + text);
    }
}
