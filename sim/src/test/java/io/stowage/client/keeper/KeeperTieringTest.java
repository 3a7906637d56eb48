package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.NORMAL_IDLE_MS;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static io.stowage.client.keeper.PolicyCluster.SLOW_IDLE_MS;
import static io.stowage.client.keeper.PolicyCluster.TIERED;
import static io.stowage.client.keeper.PolicyCluster.WINDOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Tier;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when extents sink and are elevated. The PERFORMANCE tier holds 200 extents, so each fills half a percent of it.
 */
@Tag("slow")
class KeeperTieringTest {
    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;

    @BeforeEach
    void addNodes() {
        cluster.addNodes(12, 200, 50);
    }

    @AfterEach
    void close() {
        assertThat(store.errors).isEmpty();
        cluster.close();
    }

    /** Creates extents in the CAPACITY tier, gives them a policy with both tiers, and returns their ids. */
    private List<Long> addSunkExtents(final int count) {
        final List<Long> ids = cluster.fill(count, ExtentPolicy.of(CODED));
        cluster.setPolicy(ids, TIERED);
        return ids;
    }

    private SpreadRow.Tiering reported() {
        return new SpreadQueries(store.queries())
                .spread().stream()
                        .filter(row -> row.tier() == Tier.PERFORMANCE)
                        .map(SpreadRow::tiering)
                        .findFirst()
                        .orElse(SpreadRow.Tiering.NONE);
    }

    @Test
    void shouldSinkNothingWhileTheTierIsNearlyEmpty() {
        cluster.fill(58, TIERED);

        store.runFor(3 * SLOW_IDLE_MS);

        assertThat(cluster.tiers().drain()).isEqualTo(DrainMode.OFF);
        assertThat(cluster.disks.conversions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"80, SLOW, " + SLOW_IDLE_MS, "130, NORMAL, " + NORMAL_IDLE_MS})
    void shouldSinkOnlyAfterTheModesIdleTime(final int count, final DrainMode mode, final long idleMs) {
        final List<Long> all = cluster.fill(count, TIERED);
        final List<Long> idle = all.subList(0, 5);
        final List<Long> used = all.subList(5, count);

        cluster.use(used, idleMs - 5_000);
        assertThat(cluster.tiers().drain()).isEqualTo(mode);
        assertThat(cluster.disks.conversions).isEmpty();
        cluster.use(used, 20_000);

        assertThat(cluster.ofKind(all, CODED)).isEqualTo(idle);
        assertThat(store.keeper.policyStatus().sunk()).isEqualTo(5);
        cluster.awaitConsistent();
    }

    @Test
    void shouldSinkTheLeastRecentlyUsedUntilTheTierIsNoLongerFull() {
        final List<Long> used = cluster.fill(100, TIERED);
        final List<Long> idle = cluster.fill(55, TIERED);
        cluster.use(used, 5_000);
        cluster.fill(10, TIERED);

        store.await("the mode is FAST", () -> cluster.tiers().drain() == DrainMode.FAST);
        cluster.use(used, 90_000);

        assertThat(cluster.tiers().drain()).isNotEqualTo(DrainMode.FAST);
        assertThat(cluster.converted()).isNotEmpty().isSubsetOf(idle);
        cluster.awaitConsistent();
    }

    @Test
    void shouldConvertNoExtentOfASteadyWorkingSetTwice() {
        final List<Long> working = new ArrayList<>(addSunkExtents(50));
        working.addAll(cluster.fill(60, TIERED));

        // Besides the working set, write three times the tier's size and never use it again.
        for (int i = 0; i < 150; i++) {
            cluster.fill(4, TIERED);
            cluster.use(working, i < 20 ? 10_000 : 2_000);
        }
        cluster.use(working, 2 * SLOW_IDLE_MS);

        assertThat(cluster.converted().size())
                .isGreaterThan(500)
                .isEqualTo(Set.copyOf(cluster.converted()).size());
        assertThat(cluster.ofKind(working, FAST)).isEqualTo(working);
        cluster.awaitConsistent();
    }

    @Test
    void shouldSinkOnlyInThePoolThatIsFull() {
        final List<Long> inDefaultPool = cluster.fill(20, TIERED);
        store.server.require(store.server.submit(store.server
                .begin(new CreatePoolEncoder(), store.operator)
                .name("hot")
                .encodedLength()));
        store.pool = "hot";
        cluster.addNodes(3, 200, 20);
        final int hot = cluster.location(13).pool();
        final ExtentPolicy policy = ExtentPolicy.tiered(inPool(FAST, hot), inPool(CODED, hot));

        final List<Long> inHotPool = cluster.fill(17, policy);
        store.runFor(3_000);
        assertThat(cluster.disks.conversions).as("begun by the next heartbeat").isNotEmpty();
        store.runFor(2 * SLOW_IDLE_MS);

        assertThat(cluster.converted()).isNotEmpty().isSubsetOf(inHotPool);
        assertThat(cluster.ofKind(inDefaultPool, FAST)).isEqualTo(inDefaultPool);
        assertThat(inHotPool)
                .allMatch(id -> store.extent(id).currentChunks().stream().allMatch(chunk -> chunk > 12));
        cluster.awaitConsistent();
    }

    private static ExtentKind inPool(final ExtentKind kind, final int pool) {
        return new ExtentKind(kind.spaceClass(), kind.segmentBytes(), kind.segments(), kind.dataShards(), pool, 0);
    }

    @Test
    void shouldElevateWhatIsUsedInThreeSuccessiveWindows() {
        final List<Long> all = addSunkExtents(10);
        final List<Long> hot = all.subList(0, 4);

        cluster.use(hot, WINDOW_MS);
        assertThat(cluster.disks.conversions).isEmpty();
        cluster.use(hot, WINDOW_MS + 10_000);

        assertThat(cluster.ofKind(all, FAST)).isEqualTo(hot);
        assertThat(store.keeper.policyStatus().elevated()).isEqualTo(4);
        cluster.awaitConsistent();
    }

    @Test
    void shouldElevateNothingForScansThatAreShorterThanAWindow() {
        final List<Long> all = addSunkExtents(10);

        // The scans begin at every phase of a window, and leave at least one window out.
        for (int scan = 0; scan < 20; scan++) {
            cluster.use(all, WINDOW_MS - 1_000);
            store.runFor(2 * WINDOW_MS);
        }

        assertThat(cluster.disks.conversions).isEmpty();
    }

    @Test
    void shouldStopElevatingAtSeventyPercentWithoutCausingSinks() {
        final List<Long> all = addSunkExtents(190);
        cluster.onChange = _ -> assertThat(cluster.fastPercent()).isLessThanOrEqualTo(70);

        cluster.use(all, 2 * SLOW_IDLE_MS);

        assertThat(cluster.ofKind(all, FAST)).hasSize(140);
        assertThat(cluster.converted()).doesNotHaveDuplicates();
        cluster.awaitConsistent();
    }

    @Test
    void shouldForgetAccessesAtARestart() {
        final List<Long> fast = cluster.fill(80, TIERED);
        final List<Long> slow = addSunkExtents(5);
        store.runFor(SLOW_IDLE_MS - WINDOW_MS - 5_000);
        cluster.use(slow, WINDOW_MS);

        store.restart(store.table.asOnDisk());
        cluster.use(slow, WINDOW_MS);
        store.runFor(SLOW_IDLE_MS - WINDOW_MS - 5_000);

        assertThat(cluster.disks.conversions).isEmpty();
        store.await("they sink", () -> !cluster.ofKind(fast, CODED).isEmpty());
    }

    @Test
    void shouldNeverSinkPinnedExtents() {
        final List<Long> pinned = cluster.fill(80, ExtentPolicy.of(PINNED));
        final List<Long> others = cluster.fill(85, TIERED);

        store.runFor(3 * SLOW_IDLE_MS);

        assertThat(cluster.converted()).isNotEmpty().isSubsetOf(others);
        assertThat(cluster.ofKind(pinned, PINNED)).isEqualTo(pinned);
        cluster.awaitConsistent();
    }

    @Test
    void shouldAllocateInTheCapacityTierWhenTheFastOneIsFullUnlessPinned() {
        store.configure(ConfigKey.SINK_LIMIT_PER_CHUNK, 0);

        final List<Long> all = cluster.fill(220, TIERED);
        final CompletableFuture<Extent> pinned = cluster.allocate(ExtentPolicy.of(PINNED));
        store.await("it is answered", pinned::isDone);

        assertThat(cluster.ofKind(all, FAST)).hasSizeBetween(160, 200);
        assertThat(cluster.ofKind(all, CODED)).hasSizeGreaterThanOrEqualTo(20);
        assertThat(pinned.exceptionNow()).isInstanceOf(StowageException.class);
        assertThat(cluster.disks.conversions).as("without a quota").isEmpty();
        store.await(
                "the backlog is reported",
                () -> reported().sinkBytes()
                        == 3 * Store.MIB * cluster.ofKind(all, FAST).size());
    }

    @Test
    void shouldReportRefusedSinksAndResumeWhenSpaceIsFreed() throws Exception {
        final List<Long> ballast = new ArrayList<>();
        for (final ExtentKind kind : List.of(ExtentKind.replicas(Store.THICK, 10 * Store.MIB, 3), CODED)) {
            while (true) {
                final CompletableFuture<Extent> next = cluster.allocate(ExtentPolicy.of(kind));
                store.await("it is answered", next::isDone);
                if (next.isCompletedExceptionally()) {
                    break;
                }
                ballast.add(next.join().id());
            }
        }
        cluster.fill(165, TIERED);

        store.await("the refusals are reported", () -> reported().sinksRefused() > 0);
        assertThat(cluster.disks.conversions).isEmpty();
        for (final long id : ballast) {
            store.delete(id);
        }

        store.await("they sink", () -> cluster.fastPercent() < 77);
        store.await("no refusal is reported", () -> reported().sinksRefused() == 0);
        cluster.awaitConsistent();
    }

    @Test
    void shouldKeepWithinTheQuotas() {
        store.configure(ConfigKey.SINK_LIMIT_PER_CHUNK, 1);
        store.configure(ConfigKey.ELEVATE_LIMIT, 2);
        final List<Long> ids = cluster.fill(40, ExtentPolicy.of(FAST));

        cluster.setPolicy(ids, ExtentPolicy.of(CODED));
        store.await("all have sunk", () -> {
            assertThat(cluster.disks.running)
                    .extracting(each -> each.sources().getFirst().id())
                    .doesNotHaveDuplicates();
            return cluster.ofKind(ids, FAST).isEmpty();
        });
        cluster.setPolicy(ids, ExtentPolicy.of(FAST));
        store.await("all are elevated", () -> {
            assertThat(cluster.disks.running).hasSizeLessThanOrEqualTo(2);
            return cluster.ofKind(ids, CODED).isEmpty();
        });

        cluster.awaitConsistent();
    }
}
