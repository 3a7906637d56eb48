package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.keeper.internal.copy.SourceChoice;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a disk that hangs or fails delays only the extents that need it. */
class BadDiskTest extends StoreFixture {
    @Test
    void shouldRebuildAroundADiskThatHangsButSendsKeepalives() {
        store.settings.maxCopies = 4;
        addDisks(5);
        store.fill(250, THREE);
        disks.hung.add(2);

        lose(disks.of(1));
        store.runFor(Store.COMPARE_MS);

        assertThat(store.table.extentsOn(1))
                .hasSizeBetween(1, 8)
                .allMatch(extent -> store.keeper.isCopying(extent.id()));
        store.runFor(3 * Store.COMPARE_MS);
        assertThat(new FleetQueries(store.queries()).slots().values()).allMatch(slots -> slots == 0);
        assertThat(store.table.extentsOn(1)).isNotEmpty().allMatch(extent -> store.keeper.isCopying(extent.id()));
    }

    @Test
    void shouldListOtherDisksWhileManyListingsHang() {
        addDisks(20);
        final Disk wiped = writeOne(THREE).getFirst();
        disks.unlisted.addAll(disks.all.keySet());
        disks.unlisted.removeAll(store.extent(1).currentChunks());
        store.runFor(Store.COMPARE_MS);

        wiped.files.clear();
        store.runFor(Store.COMPARE_MS + 10_000);

        assertThat(generation(wiped)).isOne();
    }

    @Test
    void shouldDeleteOnOtherDisksWhileDeletionsHang() throws IOException {
        store.fill(100, THREE);
        disks.hung.add(1);
        for (long id = 1; id <= 100; id++) {
            store.delete(id);
        }
        store.runFor(Store.COMPARE_MS);

        assertThat(disks.of(2).files).hasSizeLessThan(20);
    }

    @Test
    void shouldRebuildFromTheOnlySixGoodShards() {
        addDisks(7);
        store.fill(20, ExtentKind.erasureCode(Store.THICK, Store.MIB, 6, 3));
        disks.of(2).refusesReads = true;
        disks.of(6).refusesReads = true;

        lose(disks.of(1));

        store.await("all are rebuilt", () -> store.table.extentsOn(1).isEmpty());
        assertThat(store.isFullyRedundant()).isTrue();
    }

    @Test
    void shouldTryEveryCombinationOfSources() {
        final List<Integer> ids = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8));
        final Set<Set<Integer>> tried = new HashSet<>();
        for (int failures = 8; failures < 8 + 28; failures++) {
            Collections.shuffle(ids, new Random(failures));
            tried.add(Set.copyOf(SourceChoice.order(ids, 6, failures).subList(0, 6)));
        }
        assertThat(tried).hasSize(28).allMatch(each -> each.size() == 6);
    }

    @Test
    void shouldRebuildAroundEmptyDisksThatCannotBeListed() {
        addDisks(1);
        store.fill(120, THREE);
        for (int chunk = 5; chunk <= 7; chunk++) {
            disks.unlisted.add(chunk);
            store.addDisk(chunk, 2_000 * Store.MIB);
        }

        lose(disks.of(1));
        store.runFor(Store.COMPARE_MS);

        assertThat(store.table.extentsOn(1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"THICK", "THIN"})
    void shouldCountACopyThatKeepsFailingAtMostOnce(final Provision provision) throws IOException {
        final int spaceClass = SpaceClass.of(Tier.CAPACITY, provision, Priority.NORMAL);
        final Disk broken =
                writeOne(ExtentKind.replicas(spaceClass, Store.MIB, 3)).getFirst();
        store.runFor(Store.COMPARE_MS);
        final long before = allocatedOn(broken);
        final long requested = store.requestedRepositions;
        broken.put(1, 0);
        broken.refusesWrites = true;

        markStale(broken);

        // The running attempt counts, and at most one that has failed.
        for (int step = 0; step < 600; step++) {
            store.runFor(100);
            assertThat(allocatedOn(broken)).isLessThanOrEqualTo(before + 2 * Store.MIB);
        }
        assertThat(store.requestedRepositions - requested).isGreaterThan(2);
    }

    private long allocatedOn(final Disk disk) {
        return store.queries().space().stream()
                .filter(row -> row.chunk() == disk.chunk)
                .mapToLong(SpaceRow::allocated)
                .sum();
    }

    @Test
    void shouldRefreshAStaleReplicaWhileAnotherCannotBeWritten() throws IOException {
        final List<Disk> replicas = writeOne(THREE);
        replicas.getFirst().put(1, 0);
        replicas.getFirst().refusesWrites = true;
        markStale(replicas.get(0));
        markStale(replicas.get(1));

        store.runFor(Store.COMPARE_MS);

        assertThat(store.extent(1).currentChunks()).hasSize(2);
    }
}
