package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static io.stowage.client.keeper.PolicyCluster.TIERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.keeper.internal.calls.CallFailures;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.ChunksReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the keeper reports persistent failures to the server until they end. */
class KeeperFindingsTest {
    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;

    @AfterEach
    void close() {
        cluster.close();
    }

    private static void assertReported(final Store in, final TroubleKind kind, final long expected, final long found) {
        assertThat(new ClusterQueries(in.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::expected, TroubleRow::found)
                .containsExactly(tuple(kind, expected, found));
    }

    private void awaitNoFinding() {
        store.await(
                "the finding ends",
                () -> new ClusterQueries(store.queries()).troubles().isEmpty());
    }

    @Test
    void shouldReportSinksThatKeepFailing() {
        cluster.addNodes(3, 200, 50);
        final List<Long> ids = cluster.fill(10, ExtentPolicy.of(FAST));
        cluster.disks.of(1).refusesWrites = true;
        cluster.setPolicy(ids, ExtentPolicy.of(CODED));
        store.runFor(35_000);

        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.COPIES_FAILING, 10L));
        cluster.disks.of(1).refusesWrites = false;
        awaitNoFinding();
    }

    @Test
    void shouldReportBalanceMovesThatKeepFailing() {
        cluster.addNodes(3, 100, 0);
        cluster.fill(80, ExtentPolicy.of(Store.REPLICAS));
        cluster.addNodes(1, 100, 0);
        cluster.disks.of(4).refusesWrites = true;
        store.await("balance begins", () -> !cluster.disks.copies.isEmpty());
        store.runFor(90_000);

        assertReported(store, TroubleKind.CALLS_FAILING, ApplicationCall.COPY.value(), 4);
        cluster.disks.of(4).refusesWrites = false;
        awaitNoFinding();
    }

    @Test
    void shouldKeepReportingSinksAfterTheFailingExtentIsDeleted() throws IOException {
        cluster.addNodes(3, 200, 50);
        final List<Long> ids = cluster.fill(2, ExtentPolicy.of(FAST));
        cluster.disks.of(1).refusesWrites = true;
        cluster.setPolicy(ids.subList(0, 1), ExtentPolicy.of(CODED));
        store.runFor(60_000);
        store.delete(ids.getFirst());
        cluster.setPolicy(ids, ExtentPolicy.of(CODED));

        for (int second = 0; second < 20; second++) {
            store.runFor(1_000);
            assertThat(new ClusterQueries(store.queries()).troubles()).isNotEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"COPY", "POLICY", "LOOKUP", "DELETE"})
    void shouldReportACallThatFailsForEverySubjectInTurn(final ApplicationCall call) {
        final CallFailures failures = new CallFailures();
        for (int chunk = 1; chunk <= 5; chunk++) {
            failures.advance(TimeUnit.SECONDS.toNanos(5L * chunk));
            failures.onFailure(call, chunk);
        }

        assertThat(failures.worst(_ -> false).kind()).isEqualTo(call);
        failures.onSuccess(call, 6);
        assertThat(failures.worst(_ -> false)).isEqualTo(CallFailures.Call.NONE);
    }

    @Test
    void shouldReportATableThatCannotSaveNewExtents() {
        cluster.addNodes(3, 200, 50);
        store.table.isFull = true;
        for (int i = 0; i < 5; i++) {
            final var _ = cluster.allocate(TIERED);
            store.runFor(6_000);
        }

        assertReported(store, TroubleKind.CALLS_FAILING, ApplicationCall.SAVE.value(), cluster.lastId());
        awaitNoFinding();
    }

    @Test
    void shouldReportACallThatHangs() {
        cluster.addNodes(3, 200, 50);
        cluster.disks.extraDelayMs = 400_000;
        cluster.setPolicy(cluster.fill(1, ExtentPolicy.of(FAST)), ExtentPolicy.of(CODED));
        store.runFor(290_000);
        assertThat(new ClusterQueries(store.queries()).troubles()).isEmpty();
        store.runFor(30_000);

        assertReported(store, TroubleKind.CALLS_FAILING, ApplicationCall.CONVERT.value(), cluster.lastId());
        awaitNoFinding();
    }

    @Test
    void shouldReportAPolicyWhoseOnlyTierIsFull() {
        cluster.addNodes(3, 200, 10);
        final List<Long> ids = cluster.fill(12, ExtentPolicy.of(CODED));
        cluster.setPolicy(ids, ExtentPolicy.of(FAST));
        store.runFor(120_000);

        assertReported(store, TroubleKind.POLICY_NOT_APPLIED, PolicyObstacle.REFUSED.value(), 5);
        cluster.setPolicy(ids, TIERED);
        awaitNoFinding();
    }

    @Test
    void shouldReportAPolicyWhoseNodeOrZoneIsGone() throws IOException {
        cluster.addNodes(4, 200, 50);
        final List<Long> ids =
                cluster.fill(3, ExtentPolicy.of(FAST).attachedTo(4).preferZone(cluster.zoneOf(1)));
        store.runFor(20_000);
        assertThat(new ClusterQueries(store.queries()).troubles()).isEmpty();

        store.server.require(store.server.removeChunk(store.operator, 4));
        store.runFor(120_000);
        store.server.require(store.server.completeRemoval(store.operator, 4, true));
        store.runFor(20_000);

        assertReported(store, TroubleKind.POLICY_NOT_APPLIED, PolicyObstacle.UNKNOWN_LOCATION.value(), 3);
        assertThat(store.errors).singleElement().asString().contains("names node 4");
        cluster.setPolicy(ids, ExtentPolicy.of(FAST).attachedTo(1));
        awaitNoFinding();

        cluster.setPolicy(ids.subList(0, 1), ExtentPolicy.of(FAST).preferZone(77));
        store.runFor(20_000);

        assertReported(store, TroubleKind.POLICY_NOT_APPLIED, PolicyObstacle.UNKNOWN_LOCATION.value(), 1);
        assertThat(store.errors).hasSize(2).last().asString().contains("names zone 77");
        store.delete(ids.getFirst());
        awaitNoFinding();
    }

    @Test
    void shouldNameThePinnedShareOnlyIfThereIsFreeSpace() {
        cluster.addNodes(3, 200, 20);
        cluster.fill(10, ExtentPolicy.of(PINNED));
        assertPinnedRefused("raise PRIORITIZED_SHARE_PPM");

        cluster.fill(9, ExtentPolicy.of(FAST));
        assertPinnedRefused("too few chunks have enough free space");
    }

    private void assertPinnedRefused(final String message) {
        final CompletableFuture<Extent> refused = cluster.allocate(ExtentPolicy.of(PINNED));
        store.await("it is refused", refused::isDone);
        assertThat(refused.exceptionNow())
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        StowageException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.CHUNKS_FULL));
    }

    @Test
    void shouldReportPoliciesBelowFeatureLevelFour() {
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                if (new MessageHeaderDecoder().wrap(frame, 0).templateId() == ChunksReplyEncoder.TEMPLATE_ID) {
                    new ChunksReplyEncoder()
                            .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                            .safetyVersion(0);
                }
            }
        };
        cluster.addNodes(3, 200, 50);
        cluster.fill(2, ExtentPolicy.of(CODED));
        cluster.fill(3, ExtentPolicy.of(FAST).attachedTo(1));
        cluster.fill(4, TIERED);
        store.runFor(20_000);

        assertReported(store, TroubleKind.POLICY_NOT_APPLIED, PolicyObstacle.FEATURE_LEVEL.value(), 7);
        assertThat(store.errors).singleElement().asString().contains("feature level 4");
        store.tap = new Store.Tap() {};
        awaitNoFinding();
    }

    @Test
    void shouldReportPoliciesThatNeedTieredDisks() {
        final MemoryTable table = new MemoryTable() {
            @Override
            public ExtentPolicy policy(final Extent extent) {
                return ExtentPolicy.of(PINNED);
            }
        };
        try (Store plain = new Store(3, new MemoryDisks(new Random(1)), table, _ -> {})) {
            plain.fill(5, Store.REPLICAS);
            plain.runFor(10_000);

            assertReported(plain, TroubleKind.POLICY_NOT_APPLIED, PolicyObstacle.NO_CONVERSIONS.value(), 5);
        }
    }
}
