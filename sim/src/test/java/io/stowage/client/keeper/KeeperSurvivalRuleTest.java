package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.TIERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.client.keeper.PolicyCluster.Change;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.store.Store;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the keeper follows a pool's survival rule, and a policy's strict spread. */
class KeeperSurvivalRuleTest {
    private static final ExtentPolicy THREE = replicas(3);
    private static final ExtentPolicy WIDE = ExtentPolicy.of(ExtentKind.erasureCode(Store.THICK, Store.MIB, 4, 2));

    private final PolicyCluster cluster = new PolicyCluster(1, settings -> settings.appliesReplicaCounts = true);
    private final Store store = cluster.store;

    @AfterEach
    void close() {
        cluster.close();
    }

    private static ExtentPolicy replicas(final int count) {
        return ExtentPolicy.of(kindOf(count));
    }

    private static ExtentKind kindOf(final int replicas) {
        return ExtentKind.replicas(Store.THICK, Store.MIB, replicas);
    }

    private void addRack(final String rack, final int nodes, final long capacityMib) {
        store.rack = rack;
        cluster.addNodes(nodes, capacityMib, 0);
    }

    private void require(final SurvivalRule rule) {
        store.configure(ConfigKey.SURVIVE_LOSS_OF, rule.value());
    }

    private void setUp(final String rack, final boolean isUp) {
        IntStream.rangeClosed(1, cluster.disks.all.size())
                .filter(node -> cluster.rackOf(node).equals(rack))
                .forEach(node -> cluster.disks.of(node).isUp = isUp);
    }

    private void switchOff(final String rack) {
        store.configure(ConfigKey.RECOVER_DELAY_MS, 3_600_000);
        setUp(rack, false);
        store.await(
                "the keeper knows",
                () -> cluster.disks.all.values().stream()
                        .allMatch(disk -> disk.isUp
                                || !Objects.requireNonNull(store.keeper.chunk(disk.chunk))
                                        .isAlive()));
    }

    private long mostInOneRack(final Extent extent) {
        return Collections.max(PolicyCluster.chunks(extent).stream()
                .collect(Collectors.groupingBy(cluster::rackOf, Collectors.counting()))
                .values());
    }

    private List<Long> mostInOneRack(final List<Long> ids) {
        return ids.stream().map(store::extent).map(this::mostInOneRack).toList();
    }

    private SurvivalRuleRow counts() {
        store.runFor(3_000);
        store.await("it is reported", () -> store.spread().known());
        return new SpreadQueries(store.queries()).survivalRules().getFirst();
    }

    private StowageException refusalOf(final ExtentPolicy policy) {
        final CompletableFuture<Extent> result = cluster.allocate(policy);
        store.await("it is answered", result::isDone);
        assertThat(result).isCompletedExceptionally();
        return (StowageException) result.exceptionNow();
    }

    private void prefetch(final ExtentPolicy policy) {
        store.keeper.prefetch(policy, store.nowNs());
        store.runFor(5_000);
        assertThat(store.keeper.stocks()).isNotEmpty().allMatch(stock -> stock.extents() >= 20);
    }

    private void assertObstacle(final PolicyObstacle obstacle) {
        assertThat(new ClusterQueries(store.queries()).troubles())
                .anyMatch(row -> row.kind() == TroubleKind.POLICY_NOT_APPLIED && row.expected() == obstacle.value());
    }

    @Test
    void shouldCountExtentsByWhereTheirSegmentsAre() {
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 3_600_000);
        addRack("a", 3, 200);
        cluster.fill(7, THREE);
        addRack("b", 3, 200);
        cluster.fill(20, THREE);
        assertThat(counts().unmet()).isZero();

        require(SurvivalRule.RACK);
        assertThat(counts().unmet()).isEqualTo(7);

        switchOff("b");
        assertThat(counts()).matches(row -> row.rule() == SurvivalRule.RACK && row.unmet() == 7 && row.unknown() == 0);
        assertThat(store.spread().racks().none()).isEqualTo(27);
    }

    @Test
    void shouldFirstMoveWhatDoesNotMeetTheRuleWhenARackReturns() {
        store.configure(ConfigKey.BALANCE_START_PPM, 1_000_000);
        addRack("a", 3, 1_000);
        addRack("b", 3, 1_000);
        addRack("c", 3, 1_000);
        require(SurvivalRule.RACK);
        switchOff("c");
        cluster.fill(300, THREE);
        switchOff("b");
        final List<Long> unmet = cluster.fill(20, THREE);
        store.runFor(120_000);
        assertThat(counts().unmet()).isEqualTo(20);

        setUp("b", true);
        setUp("c", true);
        store.runFor(10_000);

        assertThat(mostInOneRack(unmet)).allMatch(most -> most <= 2);
        assertThat(cluster.changes.subList(0, 20)).allMatch(change -> mostInOneRack(change.before()) == 3);
        assertThat(counts().unmet()).isZero();
    }

    @Test
    void shouldRepairAboveTheHighWaterMark() {
        store.configure(ConfigKey.HIGH_WATER_PPM, 100_000);
        addRack("a", 3, 200);
        final List<Long> ids = cluster.fill(30, THREE);
        addRack("b", 1, 40);

        require(SurvivalRule.RACK);

        store.await("all meet the rule", () -> !mostInOneRack(ids).contains(3L));
    }

    @Test
    void shouldNotAskForAMajorityThatTheRuleForbids() {
        for (final String name : List.of("a", "b", "c")) {
            store.zone = name;
            addRack(name, 4, 200);
        }
        require(SurvivalRule.RACK);
        store.runFor(10_000);

        final List<Long> ids = cluster.fill(10, WIDE.preferZone(cluster.zoneOf(1)));
        store.runFor(60_000);

        assertThat(mostInOneRack(ids)).containsOnly(2L);
        assertThat(store.requestedRepositions).isZero();
        assertThat(store.spread().repair()).isEqualTo(BalanceState.EVEN);
    }

    @Test
    void shouldDropAReplicaThatTheRuleDoesNotNeed() {
        store.configure(ConfigKey.BALANCE_START_PPM, 1_000_000);
        addRack("a", 2, 200);
        addRack("b", 1, 200);
        require(SurvivalRule.RACK);
        final List<Long> ids = cluster.fill(10, THREE);
        // Without the rule, the replica on an isolated chunk would go first.
        store.server.require(store.server.isolate(store.operator, 3, true));
        store.runFor(2_000);

        cluster.setPolicy(ids, replicas(2));
        cluster.awaitKind(ids, kindOf(2));

        assertThat(cluster.changes).map(Change::after).allMatch(extent -> extent.indexOf(3) >= 0);
    }

    @Test
    void shouldKeepTwoReplicasWhileThereIsARule() {
        addRack("a", 3, 200);
        require(SurvivalRule.NODE);
        final List<Long> ids = cluster.fill(5, THREE);

        cluster.setPolicy(ids, replicas(1));
        store.runFor(60_000);

        assertThat(cluster.ofKind(ids, kindOf(2))).isEqualTo(ids);
        assertObstacle(PolicyObstacle.SURVIVAL_RULE);
        assertThat(store.errors).singleElement().asString().contains("SURVIVE_LOSS_OF");

        require(SurvivalRule.NONE);
        cluster.awaitKind(ids, kindOf(1));
    }

    @Test
    void shouldNameTheRuleAndTheFullDomainInARefusal() {
        addRack("a", 3, 200);
        addRack("b", 1, 10);
        require(SurvivalRule.RACK);
        cluster.fill(9, THREE);

        assertThat(refusalOf(THREE))
                .matches(refusal -> refusal.reason() == Reason.SURVIVAL_DOMAIN_FULL)
                .hasMessageContaining("the loss of a rack (SURVIVE_LOSS_OF), but the rack of node 4 is full");
        assertThat(refusalOf(replicas(1)))
                .matches(refusal -> refusal.reason() == Reason.SURVIVAL_IMPOSSIBLE)
                .hasMessageContaining("the loss of a rack (SURVIVE_LOSS_OF)");
    }

    @Test
    void shouldReplaceStockedShardsButNotReplicasOfTheSameWidthWhenTheRuleIsSet() {
        store.enablePrefetching();
        addRack("a", 4, 4_000);
        addRack("b", 4, 4_000);
        prefetch(WIDE);
        prefetch(replicas(6));

        require(SurvivalRule.RACK);
        store.runFor(3_000);

        // Three segments in each rack leave a replica, but not four shards.
        assertThat(store.keeper.stocks())
                .hasSize(2)
                .allMatch(stock -> (stock.extents() == 0) == (stock.kind().dataShards() > 0));
        assertThat(refusalOf(WIDE).reason()).isEqualTo(Reason.SURVIVAL_IMPOSSIBLE);
    }

    @Test
    void shouldReplaceTheStockOfAnOutageWhenTheRackReturns() {
        store.enablePrefetching();
        addRack("a", 3, 4_000);
        addRack("b", 3, 4_000);
        require(SurvivalRule.RACK);
        switchOff("b");
        prefetch(THREE);

        setUp("b", true);
        store.runFor(5_000);
        final int changes = cluster.changes.size();

        assertThat(mostInOneRack(cluster.fill(20, THREE))).containsOnly(2L);
        assertThat(cluster.changes).hasSize(changes);
    }

    @Test
    void shouldSpreadAStockBetterThanTheRuleDemandsWhenARackReturns() {
        store.enablePrefetching();
        List.of("a", "b", "c").forEach(rack -> addRack(rack, 4, 4_000));
        require(SurvivalRule.NODE);
        cluster.fill(1, THREE);
        switchOff("c");
        prefetch(THREE);

        setUp("c", true);
        store.runFor(10_000);

        assertThat(store.keeper.stocks()).allMatch(stock -> stock.extents() > 0);
        assertThat(cluster.allocate(THREE)).isCompletedWithValueMatching(extent -> mostInOneRack(extent) == 1);
    }

    /** Adds three PERFORMANCE nodes in three racks, and three CAPACITY nodes in one. */
    private List<Long> fillAboveACapacityTierInOneRack(final ExtentPolicy policy) {
        for (final String rack : List.of("a", "b", "c")) {
            store.rack = rack;
            cluster.addNodes(1, 0, 200);
        }
        addRack("a", 3, 400);
        return cluster.fill(5, policy);
    }

    @Test
    void shouldNotConvertAgainstTheRule() {
        require(SurvivalRule.RACK);
        final List<Long> ids = fillAboveACapacityTierInOneRack(TIERED);

        cluster.setPolicy(ids, ExtentPolicy.of(CODED));
        store.runFor(60_000);

        assertThat(cluster.converted()).isEmpty();
        assertThat(store.keeper.policyStatus().refusedSinks()).isEqualTo(ids.size());
        store.await(
                "the job names the rule",
                () -> store.keeper.jobs(ids.getFirst()).toString().contains("loss of a rack (SURVIVE_LOSS_OF)"));
    }

    @Test
    void shouldRebuildInTheOtherTierDespiteTheRuleAndStrictSpread() {
        require(SurvivalRule.RACK);
        final List<Long> ids = fillAboveACapacityTierInOneRack(TIERED.strictSpread(true));

        cluster.disks.of(2).isUp = false;

        cluster.awaitKind(ids, CODED);
    }

    @Test
    void shouldNotConvertAgainstStrictSpread() {
        final List<Long> ids = fillAboveACapacityTierInOneRack(TIERED);

        cluster.setPolicy(ids.subList(0, 3), ExtentPolicy.of(CODED).strictSpread(true));
        cluster.setPolicy(ids.subList(3, 5), ExtentPolicy.of(CODED));
        store.runFor(60_000);

        assertThat(cluster.converted()).containsExactlyInAnyOrderElementsOf(ids.subList(3, 5));
    }

    @Test
    void shouldAllocateNothingWithStrictSpreadWhileARackIsDown() {
        store.enablePrefetching();
        final ExtentPolicy strict = THREE.strictSpread(true);
        List.of("a", "b", "c").forEach(rack -> addRack(rack, 2, 4_000));
        prefetch(strict);
        switchOff("c");
        store.keeper.prefetch(THREE, store.nowNs());
        store.runFor(5_000);

        final CompletableFuture<Extent> refused = cluster.allocate(strict);
        assertThat(cluster.allocate(THREE)).isCompleted();
        store.runFor(30_000);
        assertThat(refused).isNotDone();

        setUp("c", true);
        store.await("it is granted", refused::isDone);
        assertThat(mostInOneRack(refused.join())).isEqualTo(1);
    }

    @Test
    void shouldKeepAStrictStockAboveTheHighWaterMark() {
        store.enablePrefetching();
        store.configure(ConfigKey.HIGH_WATER_PPM, 100_000);
        final ExtentPolicy strict = THREE.strictSpread(true);
        addRack("a", 2, 40_000);
        addRack("b", 2, 40_000);
        addRack("c", 1, 2_000);
        cluster.fill(250, strict);
        store.keeper.prefetch(strict, store.nowNs());
        store.runFor(60_000);
        final long dropped = store.keeper.prefetchStatus().dropped();

        store.runFor(60_000);

        assertThat(store.keeper.prefetchStatus().dropped()).isEqualTo(dropped);
        assertThat(cluster.allocate(strict)).isCompletedWithValueMatching(extent -> mostInOneRack(extent) == 1);
    }
}
