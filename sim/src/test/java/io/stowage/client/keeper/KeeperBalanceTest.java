package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.ConfigKey;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the keeper performs the balance moves that the server requests, and drains chunks as fast as their slots
 * allow.
 */
class KeeperBalanceTest {
    private static final long PERIOD_MS = 5_000;
    private static final int EXTENTS = 240;

    private final Random random = new Random(1);
    private final Store store = new Store(0, random);

    @AfterEach
    void close() {
        store.close();
    }

    private void addRack(final String name) {
        store.rack = name;
        for (int i = 0; i < 3; i++) {
            store.addDisk();
        }
    }

    /** Fills nine disks with 80 segments each and adds three empty ones, so that 180 segments have to move. */
    private void fillAndAddRack(final ExtentKind kind) {
        store.configure(ConfigKey.BALANCE_PERIOD_MS, PERIOD_MS);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, PERIOD_MS);
        List.of("a", "b", "c").forEach(this::addRack);
        store.fill(EXTENTS, kind);
        store.runFor(Store.COMPARE_MS / 2 + PERIOD_MS);
        assertThat(store.disks.copies).isEmpty();
        addRack("d");
    }

    @Test
    void shouldResumeADrainInItsRackOnceANeighbourIsBack() {
        List.of("a", "b", "c").forEach(this::addRack);
        store.fill(60, ExtentKind.replicas(Store.THICK, Store.MIB, 3));
        store.server.require(store.server.maintenance(store.operator, 2, true));
        store.server.require(store.server.maintenance(store.operator, 3, true));
        store.server.require(store.server.removeChunk(store.operator, 1));
        store.runFor(20_000);
        assertThat(store.requestedRepositions).isPositive();
        assertThat(store.disks.copies).isEmpty();

        store.server.require(store.server.maintenance(store.operator, 2, false));
        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());

        assertThat(store.table.extentsOn(2).size() + store.table.extentsOn(3).size())
                .isEqualTo(60);
    }

    private BalanceRow balance() {
        return new MoveQueries(store.queries()).balance().pools().getFirst();
    }

    private void writeUntilEven() {
        store.await("it is even", () -> {
            final long id = 1L + random.nextInt(EXTENTS);
            if (!store.keeper.isCopying(id)) {
                assertThat(store.write(id)).isTrue();
            }
            return balance().state() == BalanceState.EVEN;
        });
    }

    private void assertEvenAndEachMovedOnce(final int maxCopies) {
        store.runFor(PERIOD_MS);
        store.await(
                "all is whole", () -> store.keeper.status().equals(KeeperStatus.SETTLED) && store.isFullyRedundant());
        final IntSummaryStatistics files = store.disks.all.values().stream()
                .mapToInt(disk -> disk.files.size())
                .summaryStatistics();
        assertThat(files.getSum()).isEqualTo(3 * EXTENTS);
        assertThat(List.of(files.getMin(), files.getMax()))
                .allSatisfy(count -> assertThat(count).isBetween(57, 63));
        assertThat(store.disks.copies.stream().map(copy -> copy.extent().id() + "/" + copy.index()))
                .doesNotHaveDuplicates()
                .hasSizeBetween(171, maxCopies);
        for (final Extent extent : store.table.extents()) {
            assertThat(extent.currentChunks().stream().map(chunk -> (chunk - 1) / 3))
                    .as("racks of %s", extent)
                    .doesNotHaveDuplicates();
        }
        final long requested = store.requestedRepositions;
        store.runFor(20 * PERIOD_MS);
        assertThat(store.requestedRepositions).isEqualTo(requested);
        assertThat(store.errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFillARackThatJoinsWhileExtentsAreWritten(final boolean isThin) {
        store.thinBytesPerSegment = isThin ? Store.MIB * 3 / 4 : 0;
        fillAndAddRack(ExtentKind.replicas(isThin ? Store.THIN : Store.THICK, Store.MIB, 3));

        writeUntilEven();

        // A moved thin segment counts in its old disk's usage until it is deleted, which may cause one extra move from
        // that disk.
        assertEvenAndEachMovedOnce(isThin ? 189 : 183);
    }

    @Test
    void shouldResumeAfterAServerRestart() {
        fillAndAddRack(Store.REPLICAS);
        store.await("a third has moved", () -> store.disks.copies.size() >= 60);

        final List<Copy> running = store.disks.copies.stream()
                .filter(copy -> store.keeper.isCopying(copy.extent().id())
                        && store.extent(copy.extent().id())
                                        .indexOf(copy.destination().id())
                                < 0)
                .toList();
        store.restartServer(10_000);
        assertThat(store.disks.copies).hasSizeLessThan(120);
        // These ended without a server and were discarded, so only they may be repeated.
        store.disks.copies.removeAll(running);
        writeUntilEven();

        // Depending on the moment of the restart, between 174 and 191 segments move.
        assertEvenAndEachMovedOnce(191);
        store.awaitConsistent();
    }

    @Test
    void shouldNotBalanceDegradedExtents() {
        fillAndAddRack(Store.REPLICAS);
        store.configure(ConfigKey.RECOVER_DELAY_MS, 3_600_000);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 60_000);
        store.disks.of(1).isUp = false;

        store.await("much has moved", () -> store.disks.copies.size() >= 100);

        assertThat(store.disks.copies).noneMatch(copy -> copy.extent().indexOf(1) >= 0);
    }

    @Test
    void shouldLetADrainTakeOver() {
        fillAndAddRack(Store.REPLICAS);
        store.disks.extraDelayMs = 2_000;
        store.await("moves wait", () -> store.protocol.repositions().waitingForSlots() > 20);

        store.server.require(store.server.removeChunk(store.operator, 1));
        store.runFor(500);
        final int before = store.disks.copies.size();
        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());

        assertThat(store.disks.copies.subList(before, store.disks.copies.size()))
                .filteredOn(copy -> copy.extent().indexOf(1) >= 0)
                .isNotEmpty()
                .allMatch(copy -> copy.index() == copy.extent().indexOf(1));
        writeUntilEven();
        store.awaitConsistent();
    }

    @Test
    void shouldLimitFailingCopiesPerBalancePlan() {
        fillAndAddRack(Store.REPLICAS);
        final List<Disk> added = List.of(store.disks.of(10), store.disks.of(11), store.disks.of(12));
        added.forEach(disk -> disk.refusesWrites = true);
        store.await("it has begun", () -> !store.disks.copies.isEmpty());
        store.runFor(PERIOD_MS - 1_500);
        assertThat(store.disks.copies).hasSizeLessThan(120);

        added.forEach(disk -> disk.refusesWrites = false);
        writeUntilEven();
        store.awaitConsistent();
        assertThat(added).allSatisfy(disk -> assertThat(disk.files).hasSizeGreaterThan(54));
    }

    @Test
    void shouldMoveNothingIfBalancingIsDisabled() {
        store.protocol.takeMoves(false);
        fillAndAddRack(Store.REPLICAS);
        store.runFor(4 * PERIOD_MS);

        assertThat(balance().state()).isEqualTo(BalanceState.NO_MOVERS);
        assertThat(store.requestedRepositions).isZero();
    }

    /** A segment is read from the draining chunk itself, so three chunks allow 24 concurrent copies. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDrainManySegmentsAtThePaceOfTheSlots(final boolean isCoded) {
        List.of("a", "b", "c", "d").forEach(this::addRack);
        store.fill(2_000, new ExtentKind(Store.THICK, Store.MIB / 16, 3, isCoded ? 2 : 0, 0, 0));
        final List<Integer> draining = List.of(1, 4, 7);
        final int segments = draining.stream()
                .mapToInt(chunk -> store.table.extentsOn(chunk).size())
                .sum();
        store.disks.maxDelayMs = 1;
        store.disks.extraDelayMs = 1_500;
        final long copyMs = 2_000;
        final long startNs = store.nowNs();

        draining.forEach(chunk -> store.server.require(store.server.removeChunk(store.operator, chunk)));
        store.await("all have begun", () -> store.disks.copies.size() >= segments);

        final long tookMs = TimeUnit.NANOSECONDS.toMillis(store.nowNs() - startNs);
        assertThat(tookMs).isLessThan(segments * copyMs / 24 * 3 / 2);
        assertThat(store.requestedRepositions).isLessThan(12L * segments);
        store.runFor(2 * copyMs);
        assertThat(draining)
                .allSatisfy(chunk -> assertThat(store.table.extentsOn(chunk)).isEmpty());
        assertThat(store.disks.copies).hasSize(segments);
    }
}
