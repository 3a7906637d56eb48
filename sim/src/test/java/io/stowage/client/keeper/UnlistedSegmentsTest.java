package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.reconcile.DiskComparison;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import io.stowage.sim.store.TieredMemoryDisks;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that old segments stay, and extents stay readable, if daemons acknowledge new segments that they do not keep. */
class UnlistedSegmentsTest {
    private static final long ID = 1;

    private final TieredMemoryDisks disks = new TieredMemoryDisks(new Random(1));
    private final Store store = new Store(0, disks, new Table(), settings -> settings.appliesReplicaCounts = true);
    private ExtentPolicy policy = ExtentPolicy.NONE;
    private boolean failsLookupsOfComparisons;

    private final class Table extends MemoryTable {
        @Override
        public MemoryTable emptyLikeThis() {
            return new Table();
        }

        @Override
        public ExtentPolicy policy(final Extent extent) {
            return policy;
        }

        @Override
        public @Nullable Extent extent(final long id) {
            if (failsLookupsOfComparisons && isCalledByComparison()) {
                throw new IllegalStateException("connection lost");
            }
            return super.extent(id);
        }

        private static boolean isCalledByComparison() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(DiskComparison.class.getName())));
        }
    }

    @BeforeEach
    void addDisks() {
        store.fastBytes = 50 * Store.MIB;
        for (int i = 0; i < 6; i++) {
            store.addDisk();
        }
        store.runFor(5_000);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    static Stream<Arguments> conversions() {
        return Stream.of(Arguments.of(FAST, CODED), Arguments.of(FAST, Store.REPLICAS), Arguments.of(CODED, FAST));
    }

    static Stream<ExtentKind> kinds() {
        return Stream.of(replicas(1), replicas(2), replicas(3), CODED);
    }

    @ParameterizedTest
    @MethodSource("conversions")
    void shouldKeepTheOldLayoutUntilTheNewOneIsListed(final ExtentKind from, final ExtentKind to) throws IOException {
        final Extent old = write(from);
        dropCopies(true);

        want(ExtentPolicy.of(to));
        assertReadableFor(60_000);

        assertThat(store.extent(ID)).isEqualTo(old);
        assertIntact(old);
        assertThat(store.errors).anyMatch(error -> error.contains("does not list the new segment"));
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind)
                .contains(TroubleKind.COPIES_FAILING);
        dropCopies(false);
        awaitKind(to);
        store.awaitConsistent();
    }

    @Test
    void shouldNotTakeAnOutdatedLeftoverForTheNewSegment() throws IOException {
        write(FAST);
        assertThat(store.write(ID)).isTrue();
        dropCopies(true);

        want(ExtentPolicy.of(CODED));
        store.await("it sinks", () -> store.keeper.isCopying(ID));
        disks.all.values().forEach(disk -> disk.put(ID, 1));

        assertReadableFor(20_000);
    }

    @Test
    void shouldKeepTheOldLayoutAfterARestartAtAnyStep() throws IOException {
        final Extent old = write(FAST);
        disks.maxDelayMs = 1;
        Stream.of(1, 2, 3, 4, 5).forEach(chunk -> disks.of(chunk).dropsCopies = true);
        want(ExtentPolicy.of(CODED));

        for (int ms = 0; ms < 3_000; ms += 100) {
            store.await("it sinks", () -> store.keeper.isCopying(ID));
            assertReadableFor(ms);
            store.restart(store.table.asOnDisk());
        }

        assertIntact(old);
    }

    @Test
    void shouldAdmitWritesAgainIfADestinationCannotBeListed() throws IOException {
        final Extent old = write(FAST);
        want(ExtentPolicy.of(CODED));
        store.await("it sinks", () -> store.keeper.isCopying(ID));
        disks.of(disks.running.getFirst().destinations().getFirst().id()).ignoresListings = true;

        store.await("the attempt ends", () -> !store.keeper.isCopying(ID));

        assertThat(store.extent(ID)).isEqualTo(old);
        awaitKind(CODED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheOldSegmentsIfTheNewOnesVanishAfterTheSave(final boolean restarts) throws IOException {
        final Extent old = write(FAST);
        want(ExtentPolicy.of(CODED));
        awaitKind(CODED);

        disks.all.values().forEach(disk -> disk.files.clear());
        if (restarts) {
            store.restart(store.table.asOnDisk());
        }
        store.runFor(2 * Store.COMPARE_MS);

        assertIntact(old);
        assertThat(store.keeper.unknownExtents()).containsExactly(ID);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldKeepDrainedSegmentsUntilTheirCopiesAreListed(final ExtentKind kind) throws IOException {
        final Extent old = write(kind);
        dropCopies(true);

        old.currentChunks().forEach(this::drain);
        assertReadableFor(60_000);
        store.restart(store.table.asOnDisk());
        assertReadableFor(60_000);

        assertIntact(old);
        dropCopies(false);
        store.await("the old segments are deleted", () -> store.goodSegments(old) == 0);
        store.awaitConsistent();
    }

    @Test
    void shouldNotRelyOnAComparisonThatSkippedTheExtent() throws IOException {
        final Extent old = write(replicas(3));
        dropCopies(true);
        failsLookupsOfComparisons = true;

        drain(old.currentChunks().getFirst());
        store.runFor(20_000);

        assertThat(store.extent(ID)).isNotEqualTo(old);
        assertIntact(old);
    }

    @Test
    void shouldKeepALeftoverUntilARefreshedSegmentIsListed() throws IOException {
        final Extent extent = write(replicas(3));
        final Disk stale = disks.of(extent.currentChunks().getFirst());
        final Disk other = disks.all.values().stream()
                .filter(disk -> disk.files.isEmpty())
                .findFirst()
                .orElseThrow();
        other.put(ID, extent.generation());
        stale.files.clear();
        store.keeper.markStale(ID, stale.chunk, store.nowNs());
        dropCopies(true);

        store.restart(store.table.asOnDisk());
        assertReadableFor(60_000);

        assertThat(other.generation(extent)).isEqualTo(extent.generation());
    }

    @Test
    void shouldNotDropTheOnlyReplicaThatExists() throws IOException {
        final int emptied = write(replicas(2)).currentChunks().getFirst();
        disks.of(emptied).files.clear();

        want(ExtentPolicy.of(replicas(1)).attachedTo(emptied));
        assertReadableFor(30_000);

        awaitKind(replicas(1));
        store.awaitConsistent();
    }

    @Test
    void shouldNotDropAReplicaInFavourOfAnUnlistedCopy() throws IOException {
        final Extent old = write(replicas(1));
        dropCopies(true);
        want(ExtentPolicy.of(replicas(2)));
        store.await("it is copied", () -> store.extent(ID).currentChunks().size() == 2);

        want(ExtentPolicy.of(replicas(1))
                .attachedTo(store.extent(ID).currentChunks().getLast()));
        assertReadableFor(60_000);

        assertIntact(old);
    }

    @Test
    void shouldFinishAMoveWhileTheApplicationMirrorsContinuousWrites() throws IOException {
        final CompletableFuture<Long> result = new CompletableFuture<>();
        final MemoryDisks mirroring = new MemoryDisks(new Random(1)) {
            @Override
            public CompletableFuture<Long> copy(final Copy copy) {
                return result;
            }
        };
        try (Store busy = new Store(2, mirroring, new MemoryTable(), _ -> {})) {
            busy.await("it is allocated", busy.allocate(replicas(1))::isDone);
            final int source = busy.extent(ID).currentChunks().getFirst();
            busy.server.require(busy.server.removeChunk(busy.operator, source));
            busy.await("it moves", () -> busy.keeper.isCopying(ID));

            busy.writeTo(ID, List.of(1, 2));
            result.complete(busy.extent(ID).generation());
            for (int i = 0; i < 20; i++) {
                busy.runFor(100);
                busy.writeTo(ID, busy.extent(ID).currentChunks());
            }

            assertThat(busy.extent(ID).currentChunks()).doesNotContain(source);
        }
    }

    private static ExtentKind replicas(final int count) {
        return Extents.withSegments(Store.REPLICAS, count);
    }

    private Extent write(final ExtentKind kind) throws IOException {
        store.await("it is allocated", store.allocate(kind)::isDone);
        store.writeTo(ID, store.extent(ID).currentChunks());
        store.runFor(2_000);
        return store.extent(ID);
    }

    private void want(final ExtentPolicy next) {
        policy = next;
        store.keeper.policyChanged(ID);
    }

    private void dropCopies(final boolean drops) {
        disks.all.values().forEach(disk -> disk.dropsCopies = drops);
    }

    private void drain(final int chunk) {
        store.server.require(store.server.removeChunk(store.operator, chunk));
    }

    private void awaitKind(final ExtentKind kind) {
        store.await("it is " + kind, () -> store.extent(ID).kind().equals(kind));
    }

    private void assertReadableFor(final long ms) {
        for (long elapsedMs = 0; elapsedMs < ms; elapsedMs += 100) {
            store.runFor(100);
            final Extent extent = store.extent(ID);
            assertThat(store.goodSegments(extent))
                    .as("readable segments of %s", extent)
                    .isGreaterThanOrEqualTo(extent.kind().needed());
        }
    }

    private void assertIntact(final Extent layout) {
        assertThat(store.goodSegments(layout))
                .as("remaining segments of %s", layout)
                .isEqualTo(layout.segments().size());
    }
}
