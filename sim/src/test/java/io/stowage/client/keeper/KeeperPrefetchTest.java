package io.stowage.client.keeper;

import static io.stowage.sim.store.Store.MIB;
import static io.stowage.sim.store.Store.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.PrefetchRow;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.PrefetchQueryDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.local.Sender;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests prefetched placements against the real engine. */
class KeeperPrefetchTest {
    private static final ExtentKind THIN = ExtentKind.replicas(Store.THIN, MIB, 3);
    private static final Sender OTHER = new Sender(Role.EXTENT_MANAGER, 8, 1, 2);
    private static final int CHUNK = 2;

    private final Store store = new Store(0, new Random(1));
    private final List<Long> requestedExtents = new ArrayList<>();
    private long lastId = 1_000_000;
    private int queries;

    @AfterEach
    void close() {
        store.server.engine().verify();
        store.close();
    }

    private void start(final int disks, final long diskBytes) {
        for (int node = 1; node <= disks; node++) {
            store.addDisk(node, diskBytes);
        }
        store.settings.maxPrefetchedExtents = 10_000;
        store.settings.maxPrefetchedBytes = Long.MAX_VALUE;
        store.tap = new Store.Tap() {
            @Override
            public void onOffered(final UnsafeBuffer frame) {
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
                queries += header.templateId() == PrefetchQueryDecoder.TEMPLATE_ID ? 1 : 0;
                if (header.templateId() == ReserveForAllocationDecoder.TEMPLATE_ID) {
                    requestedExtents.add(new ReserveForAllocationDecoder()
                            .wrapAndApplyHeader(frame, 0, header)
                            .items()
                            .next()
                            .extents());
                }
            }
        };
        store.runFor(5_000);
    }

    private void startWithStock(final ExtentKind kind) {
        start(6, 100_000 * MIB);
        warmUp(ExtentPolicy.of(kind));
        assertThat(stock()).isEqualTo(64);
    }

    private void warmUp(final ExtentPolicy policy) {
        store.keeper.prefetch(policy, store.nowNs());
        store.runFor(3_000);
    }

    private long stock() {
        return store.keeper.prefetchStatus().extents();
    }

    private CompletableFuture<Extent> allocate(final ExtentPolicy policy) {
        return store.keeper.allocate(++lastId, policy, store.nowNs());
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

    private List<Extent> take(final long count, final ExtentKind kind) {
        return take(count, ExtentPolicy.of(kind));
    }

    private long total(final ToLongFunction<SpaceRow> term) {
        return store.queries().space().stream().mapToLong(term).sum();
    }

    private long prefetchedOn(final int chunk) {
        return store.queries().space().stream()
                .filter(row -> row.chunk() == chunk)
                .mapToLong(SpaceRow::prefetched)
                .sum();
    }

    /**
     * Waits until the server counts, on each chunk, exactly the table's segments as data and the stock as prefetched.
     */
    private void awaitExactAccounts() {
        final ExtentLedger ledger = store.keeper.ledger();
        store.await(
                "the server counts table and stock",
                () -> store.queries().space().stream()
                        .allMatch(row -> row.segments()
                                        == store.table.extentsOn(row.chunk()).size()
                                && row.thick() + row.thinNominal() == row.segments() * MIB
                                && row.prefetched()
                                        == SpaceAccess.INSTANCE.prefetchedBytes(ledger, row.chunk(), Store.THICK)
                                                + SpaceAccess.INSTANCE.prefetchedBytes(ledger, row.chunk(), Store.THIN)
                                && row.allocated() == row.thick() + row.prefetched()));
        assertThat(total(SpaceRow::prefetched))
                .isEqualTo(store.keeper.prefetchStatus().bytes());
    }

    @Test
    void shouldBeOffByDefault() {
        start(6, 100_000 * MIB);
        store.settings.maxPrefetchedExtents = new KeeperSettings().maxPrefetchedExtents;

        warmUp(ExtentPolicy.of(REPLICAS));
        store.fill(3, REPLICAS);
        store.awaitConsistent();

        assertThat(requestedExtents).containsExactly(1L, 1L, 1L);
        assertThat(queries).isZero();
        assertThat(store.keeper.prefetchStatus()).isEqualTo(new PrefetchStatus(0, 0, 0, 0, 0));
    }

    @Test
    void shouldReportTheStockSeparatelyAtNominalSize() {
        startWithStock(THIN);

        store.runFor(120_000);

        assertThat(requestedExtents).containsExactly(64L);
        assertThat(new ManagerQueries(store.queries()).prefetched())
                .containsExactly(new PrefetchRow(Store.EM, 192, 192 * MIB));
        assertThat(total(SpaceRow::prefetched)).isEqualTo(192 * MIB);
        assertThat(total(SpaceRow::allocated)).isEqualTo(192 * MIB);
        assertThat(total(SpaceRow::segments) + total(SpaceRow::thinNominal)).isZero();
        assertThat(store.queries().ems().getFirst().reportedBytes()).isZero();
    }

    @Test
    void shouldSizeTheStockByDemandAndRefillInBatches() {
        startWithStock(REPLICAS);

        for (int step = 0; step < 250; step++) {
            take(10, REPLICAS);
            store.runFor(100);
        }

        assertThat(stock()).isBetween(1_900L, 2_020L);
        assertThat(requestedExtents).allMatch(extents -> extents >= 32);
        assertThat(requestedExtents.subList(5, requestedExtents.size())).allMatch(extents -> extents >= 64);
        assertThat(store.keeper.prefetchStatus().dropped()).isZero();
        store.runFor(40_000);
        assertThat(stock()).isEqualTo(64);
        awaitExactAccounts();
        store.runFor(3_600_000);
        assertThat(stock()).isZero();
        assertThat(total(SpaceRow::prefetched)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldShareTheLimitsAmongAllStocks(final boolean limitsBytes) {
        start(6, 100_000 * MIB);
        store.settings.maxPrefetchedExtents = limitsBytes ? 1_000 : 40;
        store.settings.maxPrefetchedBytes = limitsBytes ? 120 * MIB : Long.MAX_VALUE;

        warmUp(ExtentPolicy.of(REPLICAS));
        assertThat(stock()).isEqualTo(40);
        warmUp(ExtentPolicy.of(THIN));

        assertThat(stock()).isEqualTo(40);
        take(20, REPLICAS);
        take(20, THIN);
        assertThat(allocate(ExtentPolicy.of(THIN))).isNotDone();
    }

    @Test
    void shouldKeepAStockForEachKindAndLocality() {
        start(6, 100_000 * MIB);
        final ExtentPolicy coded = ExtentPolicy.of(ExtentKind.erasureCode(Store.THICK, MIB, 4, 2));
        final List<ExtentPolicy> attached = List.of(
                ExtentPolicy.of(REPLICAS).attachedTo(1),
                ExtentPolicy.of(REPLICAS).attachedTo(5));
        attached.forEach(this::warmUp);
        warmUp(coded);

        for (final ExtentPolicy policy : attached) {
            assertThat(take(64, policy)).allMatch(extent -> extent.indexOf(policy.attachedNode()) >= 0);
        }
        assertThat(take(64, coded.attachedTo(3)))
                .allMatch(extent -> extent.currentChunks().stream().distinct().count() == 6);
        assertThat(allocate(ExtentPolicy.of(REPLICAS))).isNotDone();
        store.runFor(30_000);
        awaitExactAccounts();
    }

    static Stream<Named<Consumer<Store>>> chunkFaults() {
        return Stream.of(
                Named.of("failure", store -> store.disks.of(CHUNK).isUp = false),
                Named.of("isolation", store -> store.server.require(store.server.isolate(store.operator, CHUNK, true))),
                Named.of(
                        "maintenance",
                        store -> store.server.require(store.server.maintenance(store.operator, CHUNK, true))),
                Named.of("drain", store -> store.server.require(store.server.removeChunk(store.operator, CHUNK))));
    }

    @ParameterizedTest
    @MethodSource("chunkFaults")
    void shouldDropThePlacementsOfAChunk(final Consumer<Store> fault) {
        startWithStock(REPLICAS);
        final long affected = prefetchedOn(CHUNK) / MIB;
        final Chunk before = store.keeper.chunk(CHUNK);

        fault.accept(store);
        store.await("the keeper knows", () -> !Objects.equals(before, store.keeper.chunk(CHUNK)));

        assertThat(store.keeper.prefetchStatus().dropped()).isPositive().isEqualTo(affected);
        assertThat(take(stock(), REPLICAS)).isNotEmpty().allMatch(extent -> extent.indexOf(CHUNK) < 0);
        store.runFor(3_000);
        assertThat(prefetchedOn(CHUNK)).isZero();
        assertThat(store.requestedRepositions).isZero();
    }

    @Test
    void shouldDelayTheEndOfADrainOnlyWhileDisconnected() {
        startWithStock(REPLICAS);
        store.disconnect();
        store.server.require(store.server.removeChunk(store.operator, CHUNK));
        store.runFor(10_000);

        assertThat(store.server.completeRemoval(store.operator, CHUNK, true)).isEqualTo(ResultCode.CONFLICT);
        store.connect();
        store.runFor(3_000);

        assertThat(store.server.completeRemoval(store.operator, CHUNK, true)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldReplaceTheStockWhenTheTopologyChanges() {
        startWithStock(REPLICAS);
        final long wellSpread = prefetchedOn(1) / MIB;

        store.moveNode(1, "z", "other");
        store.runFor(3_000);

        assertThat(store.keeper.prefetchStatus().dropped()).isEqualTo(64 - wellSpread);
        assertThat(take(stock(), REPLICAS)).hasSizeGreaterThan(32).allMatch(extent -> extent.indexOf(1) >= 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHECK", "HOLD"})
    void shouldDropAffectedStockBeforeItAnswersAStopCheck(final StopMode mode) {
        startWithStock(REPLICAS);
        final List<Long> heldAtAnswers = new ArrayList<>();
        store.tap = new Store.Tap() {
            @Override
            public void onOffered(final UnsafeBuffer frame) {
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
                if (header.templateId() == ReportSpreadDecoder.TEMPLATE_ID) {
                    final ReportSpreadDecoder report = new ReportSpreadDecoder().wrapAndApplyHeader(frame, 0, header);
                    report.rows().forEach(_ -> {});
                    if (report.checks().count() > 0) {
                        heldAtAnswers.add(
                                SpaceAccess.INSTANCE.prefetchedBytes(store.keeper.ledger(), CHUNK, Store.THICK));
                    }
                }
            }
        };

        StopResult result = store.checkStop(1, mode, List.of(CHUNK));
        assertThat(result.answer()).isEqualTo(StopAnswer.PENDING);
        while (result.answer() == StopAnswer.PENDING) {
            store.runFor(100);
            result = store.checkStop(1, mode, List.of(CHUNK));
        }

        assertThat(result.answer()).isEqualTo(StopAnswer.YES);
        assertThat(heldAtAnswers).isNotEmpty().containsOnly(0L);
        assertThat(take(stock(), REPLICAS)).isNotEmpty().allMatch(extent -> extent.indexOf(CHUNK) < 0);
    }

    static Stream<Named<Consumer<Store>>> recoveries() {
        return Stream.of(
                Named.of("reconnect", Store::connect),
                Named.of("server restart", store -> store.restartServer(5_000)),
                Named.of("failover", store -> {
                    store.connect();
                    store.runFor(300);
                    store.failOver();
                }),
                Named.of("keeper restart", store -> store.restart(store.table.asOnDisk())));
    }

    @ParameterizedTest
    @MethodSource("recoveries")
    void shouldAllocateWhileTheServerIsUnreachable(final Consumer<Store> recovery) throws IOException {
        startWithStock(REPLICAS);
        warmUp(ExtentPolicy.of(THIN));
        store.disconnect();
        store.runFor(300_000);

        final List<Extent> thick = take(64, REPLICAS);
        take(40, THIN);
        store.delete(thick.getFirst().id());

        assertThat(allocate(ExtentPolicy.of(REPLICAS))).isNotDone();
        recovery.accept(store);
        for (int step = 0; step < 300; step++) {
            store.runFor(100);
            for (final SpaceRow row : store.queries().space()) {
                assertThat(row.thick() + row.thinNominal() + row.thickPending() + row.prefetched())
                        .isGreaterThanOrEqualTo(
                                store.table.extentsOn(row.chunk()).size() * MIB);
            }
        }
        awaitExactAccounts();
    }

    @Test
    void shouldCountAThinExtentInFullUntilItIsMeasured() {
        startWithStock(THIN);
        store.disks.all.values().forEach(disk -> disk.isUp = false);

        take(10, THIN);
        store.protocol.reportSpace();
        store.runFor(1_000);

        assertThat(total(SpaceRow::prefetched)).isEqualTo(54 * 3 * MIB);
        assertThat(total(SpaceRow::thinNominal)).isEqualTo(30 * MIB);
        assertThat(total(SpaceRow::allocated)).isEqualTo(64 * 3 * MIB);
    }

    @Test
    void shouldLeakNothingBeyondTheFirstReportAfterACrash() {
        startWithStock(REPLICAS);
        take(5, REPLICAS);

        store.restart(store.table.asOnDisk());
        store.runFor(2_000);

        assertThat(total(SpaceRow::allocated)).isEqualTo(15 * MIB);
        assertThat(new ManagerQueries(store.queries()).prefetched()).isEmpty();
    }

    @Test
    void shouldDropAStockThatTheServerHasForgotten() {
        startWithStock(REPLICAS);

        store.server.require(store.server.removeEm(store.operator, Store.EM));
        store.await("it is dropped", () -> store.keeper.prefetchStatus().dropped() == 64);

        store.runFor(5_000);
        assertThat(stock()).isEqualTo(64);
        awaitExactAccounts();
    }

    @Test
    void shouldKeepThePlacementIfTheTableFails() {
        startWithStock(REPLICAS);
        store.table.isFull = true;

        assertThat(allocate(ExtentPolicy.of(REPLICAS))).isCompletedExceptionally();

        assertThat(stock()).isEqualTo(64);
        awaitExactAccounts();
    }

    @Test
    void shouldIgnoreTheStockWhenBalancing() {
        start(6, 200 * MIB);
        store.fill(120, REPLICAS);
        store.runFor(600_000);
        final long moves = store.requestedForBalance;

        warmUp(ExtentPolicy.of(ExtentKind.replicas(Store.THICK, MIB, 1)).attachedTo(1));
        store.runFor(600_000);

        assertThat(prefetchedOn(1)).isGreaterThanOrEqualTo(50 * MIB);
        assertThat(store.requestedForBalance).isEqualTo(moves);
    }

    private AllocatedItem reserveForOther(final int extents) {
        store.server.require(store.server.connectEm(OTHER));
        final ReserveForAllocationWriter request = store.server.allocation(OTHER, 1);
        request.item(Store.THICK).extents(extents).replicas((short) 3);
        store.server.submit(request.encodedLength());
        return AllocatedItem.listOf(store.server.allocated()).getFirst();
    }

    @Test
    void shouldShrinkToNothingBeforeAnotherExtentManagerIsRefused() {
        start(3, 1_000 * MIB);
        warmUp(ExtentPolicy.of(REPLICAS));
        assertThat(stock()).isEqualTo(64);

        int granted = 0;
        for (; reserveForOther(10).result() == ResultCode.OK; granted += 10) {
            store.runFor(1_000);
        }

        assertThat(granted).isEqualTo(950);
        assertThat(stock()).isZero();
    }

    @Test
    void shouldReleaseStockForARequestThatNeedsItsSpace() {
        start(3, 1_000 * MIB);
        warmUp(ExtentPolicy.of(REPLICAS));

        assertThat(reserveForOther(950).reason()).isEqualTo(Reason.SPACE_UNSETTLED);
        store.runFor(3_000);

        assertThat(reserveForOther(950).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldNotPromiseTheStockOfAnUnresponsiveKeeper() {
        start(3, 1_000 * MIB);
        warmUp(ExtentPolicy.of(REPLICAS));
        store.disconnect();
        store.runFor(300_000);

        assertThat(reserveForOther(950).reason()).isEqualTo(Reason.CHUNKS_FULL);
        assertThat(reserveForOther(950 - 64).result()).isEqualTo(ResultCode.OK);
        take(64, REPLICAS);
    }

    @Test
    void shouldReleaseItsOwnUnreportedStockForALargerExtent() {
        start(3, 1_000 * MIB);
        store.keeper.prefetch(ExtentPolicy.of(REPLICAS), store.nowNs());
        store.await("the refill is sent", () -> !requestedExtents.isEmpty());

        final CompletableFuture<Extent> large =
                allocate(ExtentPolicy.of(ExtentKind.replicas(Store.THICK, 950 * MIB, 3)));
        store.await("it is answered", large::isDone);

        assertThat(large).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFillThePoolAsFarAsWithoutPrefetching(final boolean isThin) {
        start(3, 300 * MIB);
        final ExtentPolicy policy = ExtentPolicy.of(isThin ? THIN : REPLICAS);

        for (boolean fits = true; fits; ) {
            final CompletableFuture<Extent> result = allocate(policy);
            store.await("it is answered", result::isDone);
            fits = !result.isCompletedExceptionally();
            store.runFor(100);
        }

        assertThat(store.table.extents()).hasSize(isThin ? 900 : 285);
        assertThat(store.keeper.prefetchStatus().hits()).isGreaterThan(200);
        assertThat(stock()).isZero();
    }
}
