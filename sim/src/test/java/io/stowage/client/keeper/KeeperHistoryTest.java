package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.stowage.client.keeper.MemoryDisks.Disk;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random faults beside random writes and balance: no answered write is ever lost, and in the end table, disks and server agree. With
 * operators who change the topology and stop nodes, late reports and an old client, the {@link SafetyOracle} finds no statement that is not true.
 * With policies that change, the {@link PolicyOracle} finds no wrong conversion or move. In some histories of each kind the keeper prefetches, and in all of
 * them the server never counts less than the keeper has.
 */
@Tag("sized")
class KeeperHistoryTest {
    private static final int STEPS = 400;
    private static final int SAFETY_STEPS = 120;
    private static final int OLD_EM = 8;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 500 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLoseNothing(final long seed) throws IOException {
        history(seed, false);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLoseAndLeakNothingWithPrefetching(final long seed) throws IOException {
        history(seed, true);
    }

    private static void history(final long seed, final boolean prefetches) throws IOException {
        final Random random = new Random(seed);
        try (Store store = new Store(9, random)) {
            long fromStock = 0;
            if (prefetches) {
                store.enablePrefetching();
            }
            store.fill(15, Store.REPLICAS);
            store.fill(5, ExtentKind.erasureCode(Store.THICK, Store.MIB, 3, 2));
            // So few extents are never far off: balance has to be touchy.
            store.configure(ConfigKey.BALANCE_START_PPM, 0);
            store.configure(ConfigKey.BALANCE_PERIOD_MS, 2_000);
            store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            for (int step = 0; step < STEPS; step++) {
                if (step % (STEPS / 3 + 1) == 0) {
                    store.addDisk();
                }
                use(store, random);
                if (random.nextInt(8) == 0) {
                    hurt(store, random, disk -> disk.files.clear());
                }
                if (prefetches) {
                    fromStock += useStock(store, random);
                }
                store.pass(random.nextInt(10) == 0 ? 10_000 : 200);
                store.assertNothingIsUnderCounted();
                for (final Extent extent : store.table.extents()) {
                    assertThat(store.goodSegments(extent))
                            .as("step %d: %s", step, extent)
                            .isGreaterThanOrEqualTo(extent.kind().needed());
                }
            }
            heal(store);
            store.awaitOrder();
            assertThat(store.disks.copies).hasSizeGreaterThan(10);
            assertThat(store.askedForBalance).isPositive();
            assertThat(fromStock > 0).isEqualTo(prefetches);
        }
    }

    /** More allocations, and the faults of the server. Returns how many extents came from stock. */
    private static int useStock(final Store store, final Random random) {
        switch (random.nextInt(100)) {
            case 0 -> store.restartServer(1_000);
            case 1 -> store.delayedUntilNs = store.nowNs() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(12_000));
            case 2 -> store.failOver();
            case 3 -> store.moveNode(1 + random.nextInt(store.disks.all.size()), "z", "r" + random.nextInt(2));
            default -> {}
        }
        final ExtentKind kind = ExtentKind.replicas(random.nextBoolean() ? Store.THICK : Store.THIN, Store.MIB, 3);
        return random.nextInt(5) == 0 && store.allocate(kind).isDone() ? 1 : 0;
    }

    private static void heal(final Store store) {
        store.connect();
        store.disks.all.values().forEach(disk -> {
            disk.isUp = true;
            disk.refusesWrites = false;
            store.server.cancelRemoval(store.operator, disk.chunk);
        });
        store.pass(30_000);
        store.table.extents().forEach(extent -> store.write(extent.id()));
    }

    static LongStream policySeeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 40 : 1);
    }

    /** Each run has four histories, and up to four more until they have met every kind of conversion and move. */
    @ParameterizedTest
    @MethodSource("policySeeds")
    void shouldLoseNothingAndComeToRestWhilePoliciesChange(final long run) throws IOException {
        final Set<String> seen = new TreeSet<>();
        final Set<String> wanted =
                Set.of("sunk", "elevated", "pinned", "unpinned", "made thin", "made local", "spread", "FAST");
        for (long seed = 4 * run; seed < 4 * run + (seen.containsAll(wanted) ? 4 : 8); seed++) {
            seen.addAll(policyHistory(seed));
        }
        assertThat(seen).containsAll(wanted);
    }

    private static Set<String> policyHistory(final long seed) throws IOException {
        final Random random = new Random(seed);
        try (RandomVolumes volumes = new RandomVolumes(seed, random)) {
            final PolicyCluster cluster = volumes.cluster;
            final Store store = cluster.store;
            final PolicyOracle oracle = new PolicyOracle(cluster);
            if (seed % 2 == 1) {
                store.enablePrefetching();
            }
            for (int step = 0; step < STEPS; step++) {
                volumes.use();
                if (random.nextInt(10) == 0) {
                    hurt(store, random, disk -> {
                        disk.files.clear();
                        disk.fastFiles.clear();
                    });
                } else if (random.nextInt(150) == 0) {
                    store.restartServer(1_000);
                } else if (random.nextInt(100) == 0) {
                    store.delayedUntilNs = store.nowNs() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(6_000));
                }
                oracle.noteFaults();
                store.pass(random.nextInt(10) == 0 ? 10_000 : 200);
                cluster.assertSafe();
                store.assertNothingIsUnderCounted();
            }
            heal(store);
            oracle.awaitRest();
            return oracle.seen;
        } catch (final AssertionError broken) {
            throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
        }
    }

    static LongStream safetySeeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 100 : 1);
    }

    /** Each run has twenty histories, so that together they meet every kind of answer. */
    @ParameterizedTest
    @MethodSource("safetySeeds")
    void shouldClaimNoMoreThanTheDataSurvivesAndNeverApproveAStopWrongly(final long run) throws IOException {
        final Set<String> seen = new TreeSet<>();
        for (long seed = 20 * run; seed < 20 * run + 20; seed++) {
            seen.addAll(safetyHistory(seed, SafetyOracle.Fault.NONE).keySet());
        }
        assertThat(seen).contains("known", "not known", "YES", "NO", "PENDING", "held", "STOP_LOCK_HELD");
    }

    @ParameterizedTest
    @CsvSource({
        "LATE_REPORT_COUNTS, " + SafetyOracle.CLAIM,
        "LATE_REPORT_COUNTS, " + SafetyOracle.STOP,
        "RESTART_UNNOTICED, " + SafetyOracle.STOP
    })
    void shouldNoticeAPlantedFault(final SafetyOracle.Fault fault, final String law) throws IOException {
        final OptionalLong broken = LongStream.rangeClosed(1, 200)
                .filter(seed -> String.valueOf(catchThrowable(() -> safetyHistory(seed, fault)))
                        .contains(law))
                .findFirst();

        assertThat(broken).isPresent();
        safetyHistory(broken.orElseThrow(), SafetyOracle.Fault.NONE);
    }

    private static Map<String, Integer> safetyHistory(final long seed, final SafetyOracle.Fault fault)
            throws IOException {
        final Random random = new Random(seed);
        try (Store store = new Store(8, random)) {
            final SafetyOracle oracle = new SafetyOracle(store, fault);
            store.tap = oracle;
            if (seed % 2 == 1) {
                store.enablePrefetching();
            }
            store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            store.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_000);
            store.configure(ConfigKey.RECOVER_DELAY_MS, 8_000);
            store.fill(12, Store.REPLICAS);
            store.fill(2, ExtentKind.erasureCode(Store.THICK, Store.MIB, 3, 2));
            for (int step = 0; step < SAFETY_STEPS; step++) {
                use(store, random);
                if (random.nextInt(12) == 0) {
                    // Nobody can know of a disk that is emptied behind the back of its daemon.
                    hurt(store, random, oracle::restartEmpty);
                }
                operate(store, oracle, random);
                store.pass(random.nextInt(10) == 0 ? 3_000 : 200);
                store.assertNothingIsUnderCounted();
            }
            return oracle.seen;
        } catch (final AssertionError broken) {
            throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
        }
    }

    private static void operate(final Store store, final SafetyOracle oracle, final Random random) {
        final int chunk = 1 + random.nextInt(store.disks.all.size());
        switch (random.nextInt(30)) {
            case 0, 1, 2 -> store.moveNode(chunk, "z" + random.nextInt(2), "r" + random.nextInt(3));
            case 3, 4 -> store.delayedUntilNs = store.nowNs() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(6_000));
            case 5, 6, 7, 8 ->
                oracle.checks.add(new SafetyOracle.Check(
                        1 + random.nextInt(Integer.MAX_VALUE),
                        random.nextBoolean() ? StopMode.CHECK : StopMode.HOLD,
                        random.ints(1 + random.nextInt(3), 1, store.disks.all.size() + 1)
                                .distinct()
                                .boxed()
                                .toList()));
            case 9, 10 -> {
                if (!oracle.checks.isEmpty()) {
                    oracle.release(oracle.checks.removeFirst());
                }
            }
            case 11 -> {
                if (store.isWhole()) {
                    oracle.restartEmpty(store.disks.of(chunk));
                }
            }
            case 12 -> store.restartServer(1_000);
            case 13 -> toggleOldClient(store, oracle);
            default -> {}
        }
    }

    /** An extent manager that knows nothing of spread comes with one extent of two replicas, or is removed. */
    private static void toggleOldClient(final Store store, final SafetyOracle oracle) {
        final LocalEngine server = store.server;
        if (!oracle.ofOldClient.isEmpty()) {
            server.require(server.removeEm(store.operator, OLD_EM));
            oracle.ofOldClient.clear();
            return;
        }
        final Sender old = new Sender(Role.EXTENT_MANAGER, OLD_EM, 1, 2);
        server.require(server.connectEm(old));
        final ReserveForAllocationWriter allocation = server.allocation(old, 1);
        allocation.item(Store.THICK).extents(1).replicas((short) 2);
        if (server.submit(allocation.encodedLength()) == ResultCode.OK) {
            final List<Segment> segments = new ArrayList<>();
            server.allocated()
                    .items()
                    .next()
                    .chunks()
                    .forEach(each -> segments.add(new Segment((int) each.chunk(), false)));
            oracle.ofOldClient.add(new Extent(-1, ExtentKind.replicas(Store.THICK, Store.MIB, 2), 0, segments));
            final EmHeartbeatEncoder heartbeat =
                    server.begin(new EmHeartbeatEncoder(), old).takesMoves(BooleanType.TRUE);
            heartbeat.quotasCount(0);
            heartbeat.unusableCount(0);
            server.require(server.submit(heartbeat.encodedLength()));
        }
    }

    private static void use(final Store store, final Random random) throws IOException {
        final List<Extent> extents = List.copyOf(store.table.extents());
        final long id = extents.get(random.nextInt(extents.size())).id();
        final int what = random.nextInt(20);
        if (what == 0) {
            final var _ = store.allocate(Store.REPLICAS);
        } else if (what == 1 && extents.size() > 10) {
            store.delete(id);
        } else {
            store.write(id);
        }
    }

    private static void hurt(final Store store, final Random random, final Consumer<Disk> empty) {
        final Disk disk = store.disks.of(1 + random.nextInt(store.disks.all.size()));
        switch (random.nextInt(12)) {
            case 0, 1 -> disk.isUp = false;
            case 2 -> disk.refusesWrites = true;
            case 3 -> store.server.removeChunk(store.operator, disk.chunk);
            case 4 -> store.restart(store.table.asOnDisk());
            case 5 -> store.disconnect();
            case 6 -> {
                // Of two disks that are emptied at once, both may have the last two replicas.
                if (store.table.extents().stream()
                                .allMatch(extent -> store.goodSegments(extent)
                                        > extent.kind().needed())
                        && store.table.extents().stream().noneMatch(extent -> store.keeper.isCopying(extent.id()))) {
                    empty.accept(disk);
                }
            }
            default -> {
                store.connect();
                for (final Disk each : store.disks.all.values()) {
                    if (random.nextInt(3) == 0) {
                        each.isUp = true;
                        each.refusesWrites = false;
                        store.server.cancelRemoval(store.operator, each.chunk);
                    }
                }
            }
        }
    }
}
