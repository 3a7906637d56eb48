package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.Survival;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the keeper reports which failures its extents survive, and repairs poor spread with the fewest moves. */
class KeeperSpreadTest {
    private static final long PERIOD_MS = 5_000;
    private static final int EXTENTS = 225;

    private final Store store = new Store(0, new Random(1));

    @BeforeEach
    void configure() {
        store.configure(ConfigKey.BALANCE_PERIOD_MS, PERIOD_MS);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, PERIOD_MS);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void addRack(final String zone, final String rack, final int disks) {
        store.zone = zone;
        store.rack = rack;
        for (int i = 0; i < disks; i++) {
            store.addDisk();
        }
    }

    /** Fills nine nodes in one rack, and then reassigns them to three racks. */
    private void fillAndCorrectRacks(final ExtentKind kind, final int extents) {
        addRack("z", "r0", 9);
        store.fill(extents, kind);
        store.await(
                "it is reported",
                () -> store.spread().known() && store.spread().nodes().extents() == extents);
        for (int chunk = 4; chunk <= 9; chunk++) {
            store.moveNode(chunk, "z", "r" + (chunk - 1) / 3);
        }
    }

    /** Returns the number of segments that exceed the given limit per extent and rack. Each of them needs one move. */
    private long surplus(final int maxPerRack) {
        return store.table.extents().stream()
                .flatMap(extent -> extent.currentChunks().stream()
                        .collect(Collectors.groupingBy(chunk -> (chunk - 1) / 3, Collectors.counting()))
                        .values()
                        .stream())
                .mapToLong(segments -> Math.max(0, segments - maxPerRack))
                .sum();
    }

    private void awaitRepair() {
        store.await("poor spread is reported", () -> store.spread().movesWaiting() > 0);
        store.await(
                "it is repaired", () -> store.spread().known() && store.spread().repair() == BalanceState.EVEN);
    }

    private BalanceState balance() {
        return new MoveQueries(store.queries()).balance().pools().getFirst().state();
    }

    @Test
    void shouldReportUnknownSpreadUntilRecountedAfterARackChange() {
        fillAndCorrectRacks(Store.REPLICAS, EXTENTS);
        final long inOneRack = store.table.extents().stream()
                .filter(extent -> extent.currentChunks().stream()
                                .map(chunk -> (chunk - 1) / 3)
                                .distinct()
                                .count()
                        == 1)
                .count();

        assertThat(store.spread().known()).isFalse();
        assertThat(store.spread().racks().losses()).isEmpty();
        store.await("it has counted", () -> store.spread().known());

        assertThat(store.spread().racks().none()).isEqualTo(inOneRack).isPositive();
        assertThat(store.spread().nodes()).isEqualTo(new Survival(0, 0, EXTENTS, 0));
        assertThat(store.spread().repair()).isEqualTo(BalanceState.TOPOLOGY_CHANGING);
        assertThat(new CapacityQueries(store.queries()).headroom().getFirst().losableRacks())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepairCorrectedRacksWithTheFewestMoves(final boolean isErasureCoded) {
        store.configure(ConfigKey.BALANCE_START_PPM, 1_000_000);
        fillAndCorrectRacks(
                isErasureCoded ? ExtentKind.erasureCode(Store.THICK, Store.MIB, 4, 2) : Store.REPLICAS, 120);
        final int maxPerRack = isErasureCoded ? 2 : 1;
        final long bound = surplus(maxPerRack);

        awaitRepair();

        assertThat(surplus(maxPerRack)).isZero();
        assertThat(store.disks.copies).hasSize((int) bound).isNotEmpty();
        assertThat(store.spread().racks().losses()).hasValue(isErasureCoded ? 1 : 2);
        assertThat(store.spread().movesDone()).isEqualTo(bound);
        store.awaitConsistent();
        assertThat(store.errors).isEmpty();
    }

    @Test
    void shouldRepairSpreadBeforeItBalancesOntoANewRack() {
        addRack("z", "a", 3);
        addRack("z", "b", 3);
        store.fill(150, Store.REPLICAS);
        store.runFor(Store.COMPARE_MS);
        assertThat(store.spread().repair()).isEqualTo(BalanceState.EVEN);

        addRack("z", "c", 3);
        store.await("balance yields", () -> balance() == BalanceState.WAITS_FOR_SPREAD);
        awaitRepair();

        assertThat(store.requestedForBalance).isZero();
        assertThat(store.disks.copies).hasSize(150);
        assertThat(surplus(1)).isZero();
    }

    @Test
    void shouldSpreadOverBothSitesAgainWhenOneReturns() {
        store.configure(ConfigKey.MASS_FAILURE_HOLD_MS, 0);
        addRack("east", "a", 3);
        addRack("west", "b", 3);
        store.fill(60, Store.REPLICAS);
        final List<Disk> west = List.of(store.disks.of(4), store.disks.of(5), store.disks.of(6));

        west.forEach(disk -> disk.isUp = false);
        store.await("the loss is reported", () -> store.spread().degraded() == 60);
        assertThat(store.spread().zones().losses()).hasValue(0);
        store.await(
                "all is rebuilt", () -> store.spread().known() && store.spread().degraded() == 0);
        final int rebuilds = store.disks.copies.size();
        west.forEach(disk -> disk.isUp = true);
        awaitRepair();

        assertThat(store.spread().zones()).isEqualTo(new Survival(0, 60, 0, 0));
        assertThat(store.disks.copies).hasSize(rebuilds + 60);
    }

    @Test
    void shouldPauseAtTheAllocationLimitWithoutBlockingBalanceAndResume() {
        addRack("z", "a", 6);
        store.fill(250, Store.REPLICAS);
        addRack("z", "b", 1);

        store.await("the rest is refused", () -> store.spread().repair() == BalanceState.BLOCKED);

        assertThat(store.spread().movesRefused()).isEqualTo(250 - 190);
        assertThat(store.spread().racks().none()).isEqualTo(250 - 190);
        assertThat(balance()).isNotEqualTo(BalanceState.WAITS_FOR_SPREAD);
        store.runFor(5 * 60_000);
        final long requested = store.requestedRepositions;
        store.runFor(5 * 60_000);
        assertThat(store.requestedRepositions - requested)
                .as("one retry a minute")
                .isBetween(4 * 60L, 6 * 60L);

        addRack("z", "b", 1);
        awaitRepair();
        assertThat(store.spread().racks().losses()).hasValue(1);
    }

    @Test
    void shouldMoveAnotherSegmentWhereTheFirstOneFindsNoSpace() {
        store.configure(ConfigKey.BALANCE_START_PPM, 1_000_000);
        addRack("east", "a", 4);
        addRack("west", "b", 4);
        store.fill(250, ExtentKind.replicas(Store.THICK, Store.MIB, 4));
        addRack("east", "c", 1);
        store.await("the new rack is full", () -> store.spread().repair() == BalanceState.BLOCKED);

        addRack("west", "d", 2);
        store.runFor(5 * 60_000);

        assertThat(store.table.extents())
                .allMatch(extent -> extent.currentChunks().stream().anyMatch(chunk -> chunk > 9));
    }

    @Test
    void shouldMoveNothingWhileMovesArePaused() {
        store.server.require(store.server.submit(store.server
                .begin(new PauseRebalanceEncoder(), store.operator)
                .on(BooleanType.TRUE)
                .encodedLength()));
        fillAndCorrectRacks(Store.REPLICAS, 60);

        store.runFor(120_000);

        assertThat(store.spread().repair()).isEqualTo(BalanceState.PAUSED);
        assertThat(store.spread().movesRefused()).isZero();
        assertThat(store.disks.copies).isEmpty();
        assertThat(store.requestedRepositions).as("one probe a second").isLessThan(60 + 120);
    }

    @Test
    void shouldReportAMissedWriteAtOnce() {
        addRack("z", "a", 4);
        final Extent extent = store.fill(5, Store.REPLICAS).getFirst();
        store.await("it is reported", () -> store.spread().nodes().two() == 5);
        store.disks.of(extent.currentChunks().getFirst()).refusesWrites = true;

        assertThat(store.write(extent.id())).isTrue();
        store.runFor(200);

        assertThat(store.spread().nodes()).isEqualTo(new Survival(0, 1, 4, 0));
    }

    @Test
    void shouldKeepItsReportCurrentWhileNothingChanges() {
        addRack("z", "a", 3);
        store.fill(5, Store.REPLICAS);
        store.runFor(5_000);

        for (int i = 0; i < 60; i++) {
            store.runFor(10_000);
            assertThat(store.spread().known()).isTrue();
        }
    }

    @Test
    void shouldDelayBalanceOnlyForRebuildsThatHaveADestination() {
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
        addRack("z", "a", 6);
        store.fill(100, Store.REPLICAS);
        store.disks.of(1).isUp = false;
        store.disks.extraDelayMs = 20_000;
        store.await("it rebuilds", () -> store.spread().rebuilds() > 0);
        addRack("z", "a", 1);

        store.await("balance yields", () -> balance() == BalanceState.WAITS_FOR_RECOVERY);
        store.await("it has rebuilt", () -> store.isFullyRedundant());
        assertThat(store.requestedForBalance).isZero();
        store.disks.extraDelayMs = 0;
        store.await("balance runs", () -> store.requestedForBalance > 0);

        store.await("it is even", () -> balance() == BalanceState.EVEN);
        store.fill(1, ExtentKind.erasureCode(Store.THICK, Store.MIB, 4, 2));
        store.disks.of(2).isUp = false;
        store.await(
                "one shard has no place",
                () -> store.spread().known()
                        && store.spread().degraded() == 1
                        && store.keeper.status().repairs() == 1);
        store.runFor(PERIOD_MS);
        assertThat(store.spread().rebuilds()).isZero();
    }
}
