package io.stowage.client.keeper;

import static io.stowage.sim.store.Store.MIB;
import static io.stowage.sim.store.Store.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.keeper.internal.allocation.Stock;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.PrefetchReplyDecoder;
import io.stowage.codecs.PrefetchReplyEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a stock holds only placements that the server would grant now, and is used when it is needed. */
class KeeperStockTest {
    private static final ExtentPolicy PLAIN = ExtentPolicy.of(REPLICAS);
    private static final ExtentKind FAST =
            ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL), MIB, 3);
    private static final ExtentPolicy TIERED = ExtentPolicy.tiered(FAST, REPLICAS);

    private boolean readsThrow;
    private boolean savesThrow;
    private final Store store = new Store(
            0,
            new MemoryDisks(new Random(1)),
            new MemoryTable() {
                @Override
                public @Nullable Extent extent(final long id) {
                    if (readsThrow) {
                        throw new IllegalStateException("no connection");
                    }
                    return super.extent(id);
                }

                @Override
                public void save(final Extent extent) throws IOException {
                    super.save(extent);
                    if (savesThrow) {
                        throw new IllegalStateException("no answer to the commit");
                    }
                }
            },
            _ -> {});

    @AfterEach
    void close() {
        store.server.engine().verify();
        store.close();
    }

    /**
     * Starts nine nodes in three racks and enables prefetching. The rack of chunks 3, 6 and 9 is in a zone of its own.
     */
    private void start() {
        for (int node = 1; node <= 9; node++) {
            store.rack = "r" + node % 3;
            store.zone = node % 3 == 0 ? "west" : "east";
            store.addDisk(node, 100_000 * MIB);
        }
        store.enablePrefetching();
        store.runFor(5_000);
    }

    private void warmUp(final ExtentPolicy policy) {
        store.keeper.prefetch(policy, store.nowNs());
        store.runFor(4_000);
    }

    private CompletableFuture<Extent> allocate(final ExtentPolicy policy) {
        return store.keeper.allocate(store.nextId(), policy, store.nowNs());
    }

    private List<Extent> take(final long count, final ExtentPolicy policy) {
        final List<Extent> extents = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final CompletableFuture<Extent> result = allocate(policy);
            assertThat(result).isCompleted();
            extents.add(result.join());
        }
        return extents;
    }

    private List<Extent> takeAll(final ExtentPolicy policy) {
        assertThat(store.keeper.prefetchStatus().extents()).isGreaterThan(32);
        return take(store.keeper.prefetchStatus().extents(), policy);
    }

    private void maintenance(final boolean on, final int... nodes) {
        for (final int node : nodes) {
            store.server.require(store.server.maintenance(store.operator, node, on));
        }
        store.runFor(3_000);
    }

    private static long inWest(final Extent extent) {
        return extent.currentChunks().stream().filter(chunk -> chunk % 3 == 0).count();
    }

    @Test
    void shouldDropPlacementsOnAClosedChunkInSlicesAndHandOutNoneMeanwhile() {
        start();
        store.settings.maxPrefetchedExtents = 8_000;
        store.keeper.prefetch(PLAIN, 6_000, store.nowNs());
        store.await("the stock is full", () -> store.keeper.prefetchStatus().extents() >= 6_000);

        store.server.require(store.server.isolate(store.operator, 2, true));
        long mostDropped = 0;
        for (int poll = 0; poll < 30; poll++) {
            final long before = store.keeper.prefetchStatus().dropped();
            store.runFor(100);
            mostDropped = Math.max(mostDropped, store.keeper.prefetchStatus().dropped() - before);
            assertThat(take(20, PLAIN)).allMatch(extent -> extent.indexOf(2) < 0);
        }

        assertThat(mostDropped).isBetween(1L, 512L);
        assertThat(SpaceAccess.INSTANCE.prefetchedBytes(store.keeper.ledger(), 2, REPLICAS.spaceClass()))
                .isZero();
    }

    @Test
    void shouldDropPlacementsOnAFailingDisk() {
        start();
        warmUp(PLAIN);

        store.disks.of(2).reportsFailure = true;
        store.await(
                "its score is 0",
                () -> new FleetQueries(store.queries()).disks(false).stream().anyMatch(row -> row.score() == 0));
        store.runFor(3_000);

        assertThat(takeAll(PLAIN)).allMatch(extent -> extent.indexOf(2) < 0);
    }

    @Test
    void shouldDropPlacementsOnADiskThatHasShrunk() {
        start();
        warmUp(PLAIN);

        store.disks.of(2).bytes = 10 * MIB;
        store.runFor(5_000);

        assertThat(takeAll(PLAIN)).filteredOn(extent -> extent.indexOf(2) >= 0).hasSizeLessThan(10);
    }

    @Test
    void shouldDropPlacementsOnADiskWithThinDataAboveHighWater() {
        start();
        warmUp(PLAIN);

        store.disks.of(2).thinDriftBytes = 92_000 * MIB;
        store.runFor(5_000);

        assertThat(takeAll(PLAIN)).allMatch(extent -> extent.indexOf(2) < 0);
    }

    @Test
    void shouldUseARackThatIsBack() {
        start();
        maintenance(true, 1, 4, 7);
        warmUp(PLAIN);

        maintenance(false, 1, 4, 7);

        assertThat(takeAll(PLAIN))
                .allMatch(extent -> extent.currentChunks().stream().anyMatch(chunk -> chunk % 3 == 1));
    }

    @Test
    void shouldReturnToThePreferredZone() {
        start();
        final ExtentPolicy policy = PLAIN.preferZone(
                Objects.requireNonNull(store.keeper.location(3)).zone());
        maintenance(true, 3, 6);
        warmUp(policy);

        maintenance(false, 3, 6);

        assertThat(takeAll(policy)).allMatch(extent -> inWest(extent) == 2);
    }

    @Test
    void shouldReturnToTheAttachedNode() {
        start();
        maintenance(true, 5);
        warmUp(PLAIN.attachedTo(5));

        maintenance(false, 5);

        assertThat(takeAll(PLAIN.attachedTo(5))).allMatch(extent -> extent.indexOf(5) >= 0);
    }

    @Test
    void shouldKeepTheStockWhenADiskIsAdded() {
        start();
        warmUp(PLAIN);

        store.addDisk(10, 100_000 * MIB);
        store.runFor(5_000);

        assertThat(store.keeper.prefetchStatus().dropped()).isZero();
    }

    @Test
    void shouldReplaceTheStockAfterATopologyChangeIfTheServerCannotCheckIt() {
        start();
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                final int template = new MessageHeaderDecoder().wrap(frame, 0).templateId();
                assertThat(template).isNotEqualTo(PlacementCheckReplyDecoder.TEMPLATE_ID);
                if (template == PrefetchReplyDecoder.TEMPLATE_ID) {
                    // As at feature level 4.
                    new PrefetchReplyEncoder()
                            .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                            .fingerprint(0);
                }
            }
        };
        warmUp(PLAIN);

        store.moveNode(1, "north", "r4");
        store.runFor(3_000);

        assertThat(store.keeper.prefetchStatus().dropped()).isEqualTo(64);
        assertThat(takeAll(PLAIN)).allMatch(extent -> extent.indexOf(1) >= 0);
    }

    @Test
    void shouldUseTheOtherTiersStockWhileTheServerIsUnresponsive() {
        store.fastBytes = 3 * MIB;
        start();
        warmUp(PLAIN);
        final CompletableFuture<Extent> answered = allocate(TIERED);
        store.runFor(2_000);
        assertThat(answered.join().kind()).isEqualTo(FAST);

        store.delayedUntilNs = Long.MAX_VALUE;
        final CompletableFuture<Extent> first = allocate(TIERED);
        store.runFor(600);
        assertThat(first).isCompleted();
        assertThat(take(20, TIERED)).allMatch(extent -> extent.kind().equals(REPLICAS));

        store.delayedUntilNs = 0;
        store.runFor(3_000);
        final CompletableFuture<Extent> later = allocate(TIERED);
        store.runFor(2_000);
        assertThat(later.join().kind()).isEqualTo(FAST);
        assertThat(store.queries().space())
                .allMatch(row -> row.tier() == Tier.CAPACITY || row.allocated() == store.bytes(row, _ -> true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldUseTheStockOnceTheTableAnswersAgain(final boolean throwsAtFirst) {
        start();
        warmUp(PLAIN);
        store.delayedUntilNs = Long.MAX_VALUE;
        readsThrow = throwsAtFirst;
        final CompletableFuture<Extent> result = allocate(TIERED);
        store.runFor(200);
        readsThrow = true;
        store.runFor(1_000);

        readsThrow = false;
        store.runFor(600);

        assertThat(result).isCompleted();
    }

    @Test
    void shouldReleaseALateGrantWhileTheSaveOfAPlacementIsInDoubt() {
        store.fastBytes = 3 * MIB;
        start();
        warmUp(PLAIN);
        store.delayedUntilNs = Long.MAX_VALUE;
        savesThrow = true;
        final CompletableFuture<Extent> result = allocate(TIERED);
        store.runFor(600);

        savesThrow = false;
        store.delayedUntilNs = 0;
        store.runFor(15_000);

        assertThat(result.getNow(null).kind()).isEqualTo(REPLICAS);
        assertThat(store.queries().space())
                .allMatch(row -> row.allocated() - row.prefetched() == store.bytes(row, _ -> true));
    }

    @Test
    void shouldNotQueueBehindAllocationsThatHaveNoStock() {
        start();
        warmUp(PLAIN);
        for (int i = 0; i < 100; i++) {
            assertThat(allocate(ExtentPolicy.of(FAST))).isNotDone();
        }
        final CompletableFuture<Extent> last = allocate(TIERED);

        store.disconnect();
        store.runFor(600);

        assertThat(last).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 600, 100_000})
    @Tag("slow")
    void shouldCoverARequestedOutage(final int fastMib) {
        store.fastBytes = fastMib * MIB;
        start();
        store.keeper.prefetch(TIERED, Stock.extentsForOutage(2.5, Duration.ofSeconds(200)), store.nowNs());
        store.runFor(4_000);
        store.disconnect();
        store.runFor(100);
        take(63, TIERED);
        store.connect();
        store.runFor(3_700_000);

        store.disconnect();
        store.runFor(100);

        assertThat(take(500, TIERED).getLast().kind()).isEqualTo(fastMib > 600 ? FAST : REPLICAS);
    }

    @Test
    void shouldShowALimitedStockAndWithdrawARequest() {
        start();
        store.keeper.prefetch(PLAIN.attachedTo(2), 5_000, store.nowNs());
        store.runFor(4_000);
        assertThat(store.keeper.stocks()).containsExactly(new StockStatus(REPLICAS, 2, 0, 1_000, 1_000, 5_064));

        store.keeper.prefetch(PLAIN.attachedTo(2), 0, store.nowNs());
        store.runFor(1_000);
        assertThat(store.keeper.stocks()).containsExactly(new StockStatus(REPLICAS, 2, 0, 64, 64, 64));
    }

    @Test
    void shouldCheckALargeStockThatIsInUseAcrossAFailover() {
        start();
        maintenance(true, 5);
        store.keeper.prefetch(PLAIN, 900, store.nowNs());
        store.runFor(4_000);

        store.moveNode(1, "north", "r4");
        store.await(
                "the first part is checked", () -> store.keeper.prefetchStatus().dropped() > 0);
        store.failOver();
        for (int step = 0; step < 80; step++) {
            take(1, PLAIN);
            store.runFor(100);
        }

        assertThat(takeAll(PLAIN)).hasSizeGreaterThan(900).allMatch(extent -> extent.indexOf(1) >= 0);
        store.assertNothingIsUnderCounted();
    }

    /**
     * Guards against a placement check that is stricter than placement itself, which would replace the same placements
     * forever. The stocks themselves may fill a disk or make a host critical.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void shouldStopRejectingPlacementsInRandomClusters(final int seed) {
        final Random random = new Random(seed * 7_919L);
        try (Store site = new Store(0, random)) {
            site.configure(ConfigKey.MIN_SPREAD, random.nextInt(4) == 0 ? 0 : 1);
            final int nodes = random.nextInt(3, 11);
            for (int node = 1; node <= nodes; node++) {
                site.zone = "z" + random.nextInt(1 + seed % 3);
                site.rack = site.zone + "r" + random.nextInt(3);
                for (int disks = random.nextInt(1, 3); disks > 0; disks--) {
                    site.addDisk(node, (20 * MIB) << random.nextInt(9)).reportsFailure = random.nextInt(8) == 0;
                }
            }
            site.enablePrefetching();
            site.runFor(1_000);
            for (int i = 0; i < 3; i++) {
                final Location near = Objects.requireNonNull(site.keeper.location(1 + random.nextInt(nodes)));
                final ExtentKind kind = ExtentKind.replicas(
                        random.nextBoolean() ? Store.THICK : Store.THIN,
                        (MIB / 2) << random.nextInt(3),
                        1 + random.nextInt(Math.min(nodes, 5)));
                site.keeper.prefetch(
                        ExtentPolicy.of(kind)
                                .attachedTo(random.nextInt(2) * near.node())
                                .preferZone(random.nextInt(2) * near.zone()),
                        site.nowNs());
            }
            site.runFor(90_000);
            final String name = "rejected with seed " + seed;
            site.tap = new Store.Tap() {
                @Override
                public void beforeClient(final UnsafeBuffer frame) {
                    final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
                    if (header.templateId() == PlacementCheckReplyDecoder.TEMPLATE_ID) {
                        assertThat(new PlacementCheckReplyDecoder()
                                        .wrapAndApplyHeader(frame, 0, header)
                                        .rejected()
                                        .count())
                                .as(name)
                                .isZero();
                    }
                }
            };
            // Longer than the longest delay of a replacement.
            site.runFor(35_000);
            site.server.engine().verify();
        }
    }

    /** Returns the seeds that once failed, and the first {@code tests.seeds}. */
    private static IntStream seeds() {
        return IntStream.concat(
                        IntStream.of(55, 66, 112, 134, 295, 307, 376, 422, 499, 691),
                        IntStream.range(0, Integer.getInteger("tests.seeds", 40)))
                .distinct();
    }

    @Test
    void shouldStockTheOtherTierIfTheFastOneIsFull() {
        store.fastBytes = MIB;
        start();
        warmUp(TIERED);

        store.disconnect();
        store.runFor(100);

        assertThat(takeAll(TIERED)).allMatch(extent -> extent.kind().equals(REPLICAS));
    }
}
