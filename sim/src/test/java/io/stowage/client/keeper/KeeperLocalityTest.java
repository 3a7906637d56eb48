package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.ATTACHMENT_MS;
import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PERIOD_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.keeper.PolicyCluster.Change;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.BalanceState;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that replicas are placed on their volume's node and follow it with few moves, which balancing does not undo.
 */
class KeeperLocalityTest {
    private static final ExtentPolicy REPLICAS = ExtentPolicy.of(Store.REPLICAS);

    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;
    private final Random random = new Random(1);
    private int moves;
    private int returns;

    @AfterEach
    void close() {
        assertThat(store.errors).isEmpty();
        cluster.close();
    }

    /**
     * Adds {@code count} racks of {@code nodes} nodes each, divided among the zones. Every second node has twice the
     * capacity.
     */
    private void addRacks(final int count, final int nodes, final int zones) {
        for (int rack = 0; rack < count; rack++) {
            store.zone = "z" + rack * zones / count;
            store.rack = "r" + rack;
            for (int i = 0; i < nodes; i++) {
                cluster.addNodes(1, cluster.disks.all.size() % 2 == 0 ? 150 : 300, 50);
            }
        }
    }

    private boolean isLocal(final long id) {
        return Extents.isCurrentOn(store.extent(id), cluster.policyOf(id).attachedNode());
    }

    private long inZone(final long id, final int zone) {
        return store.extent(id).currentChunks().stream()
                .filter(chunk -> cluster.zoneOf(chunk) == zone)
                .count();
    }

    /** Runs until nothing has moved for longer than any delay. */
    private void settle() {
        int seen = -1;
        for (int round = 0; seen != cluster.changes.size(); round++) {
            assertThat(round).as("rounds until the moves end").isLessThan(20);
            seen = cluster.changes.size();
            store.runFor(ATTACHMENT_MS + 4 * PERIOD_MS);
        }
    }

    /**
     * Runs until the moves end. Asserts that they number at most {@code factor} times the minimum, that at most the
     * given percentage return to an earlier chunk, and that none follows for a hundred balance periods.
     */
    private void assertFewMoves(final double factor, final double returnsPercent) {
        settleWithFewMoves(factor);
        assertFewReturns(returnsPercent);
    }

    private void assertFewReturns(final double percent) {
        assertThat(100.0 * returns / moves)
                .as("percent of moves back to an earlier chunk")
                .isLessThanOrEqualTo(percent);
    }

    private void settleWithFewMoves(final double factor) {
        final List<Extent> before = List.copyOf(store.table.extents());
        cluster.changes.clear();
        settle();
        final long bound = minMoves(before);
        System.out.println(cluster.changes.size() + " moves, at least " + bound);
        assertThat((double) cluster.changes.size()).as("moves").isBetween((double) bound, factor * bound);
        final Set<List<Long>> left = new HashSet<>();
        moves += cluster.changes.size();
        for (final Change change : cluster.changes) {
            final long id = change.after().id();
            assertThat(chunkOnlyIn(change.before(), change.after()))
                    .as("the source of %s", change)
                    .isNotEqualTo(cluster.policyOf(id).attachedNode());
            returns += left.contains(List.of(id, (long) chunkOnlyIn(change.after(), change.before()))) ? 1 : 0;
            left.add(List.of(id, (long) chunkOnlyIn(change.before(), change.after())));
        }

        final int copies = cluster.disks.copies.size();
        store.runFor(100 * PERIOD_MS);
        assertThat(cluster.disks.copies).hasSize(copies);
        assertThat(new MoveQueries(store.queries()).balance().pools())
                .allMatch(row -> row.state() == BalanceState.EVEN);
        cluster.awaitConsistent();
    }

    private static int chunkOnlyIn(final Extent in, final Extent notIn) {
        return in.currentChunks().stream()
                .filter(chunk -> notIn.indexOf(chunk) < 0)
                .findAny()
                .orElseThrow();
    }

    /**
     * Returns a lower bound on the moves needed to get from the given layouts to the current ones. Each move has one
     * destination. A chunk has received at least the replicas that became local on it, and at least its growth plus the
     * replicas that a local one in its rack displaced from it. Anything that a chunk received beyond its growth took
     * further moves to leave it.
     */
    private long minMoves(final List<Extent> before) {
        final long[] pulled = new long[cluster.disks.all.size() + 1];
        final long[] displaced = new long[cluster.disks.all.size() + 1];
        final long[] growth = new long[cluster.disks.all.size() + 1];
        final boolean hasRacks = !cluster.rackOf(1).equals(cluster.rackOf(cluster.disks.all.size()));
        for (final Extent was : before) {
            final int node = cluster.policyOf(was.id()).attachedNode();
            final boolean isPulled = isLocal(was.id()) && was.indexOf(node) < 0;
            pulled[node] += isPulled ? 1 : 0;
            store.extent(was.id()).currentChunks().forEach(chunk -> growth[chunk]++);
            for (final int chunk : was.currentChunks()) {
                growth[chunk]--;
                displaced[chunk] +=
                        isPulled && hasRacks && cluster.rackOf(chunk).equals(cluster.rackOf(node)) ? 1 : 0;
            }
        }
        long arrivals = 0;
        long atOneChunk = 0;
        for (final int chunk : cluster.disks.all.keySet()) {
            arrivals += Math.max(pulled[chunk], growth[chunk] + displaced[chunk]);
            atOneChunk = Math.max(atOneChunk, pulled[chunk] + Math.max(0, pulled[chunk] - growth[chunk]));
        }
        return Math.max(arrivals, atOneChunk);
    }

    @Test
    void shouldPlaceNewExtentsOnTheAttachedNodeAndInThePreferredZone() {
        addRacks(4, 3, 2);
        final int zone = cluster.zoneOf(8);

        final List<Long> replicated = cluster.fill(40, REPLICAS.attachedTo(8).preferZone(zone));
        final List<Long> coded =
                cluster.fill(40, ExtentPolicy.of(CODED).attachedTo(8).preferZone(zone));
        settle();

        assertThat(replicated).allMatch(this::isLocal).allMatch(id -> inZone(id, zone) == 2);
        assertThat(coded).allMatch(id -> inZone(id, zone) == 2).anyMatch(id -> !isLocal(id));
        assertThat(store.keeper.policyStatus()).isEqualTo(new PolicyStatus(0, 0, 0, 0, 0, 0, 40, 40));
        assertThat(store.spread().locality().local()).isEqualTo(40);
    }

    @Test
    void shouldKeepTheLocalReplicaInConversions() {
        addRacks(3, 3, 1);
        final List<Long> ids = cluster.fill(20, ExtentPolicy.of(FAST).attachedTo(4));

        for (final ExtentKind kind : List.of(Store.REPLICAS, FAST)) {
            cluster.setPolicy(ids, ExtentPolicy.of(kind).attachedTo(4));
            cluster.awaitKind(ids, kind);
            assertThat(ids).allMatch(this::isLocal);
        }
    }

    @Test
    void shouldRebuildOnTheAttachedNode() {
        addRacks(1, 9, 1);
        final List<Long> ids = cluster.fill(60, REPLICAS);
        store.settings.attachmentDelayNs = Long.MAX_VALUE;
        cluster.setPolicy(ids, REPLICAS.attachedTo(2));
        final List<Long> affected = ids.stream()
                .filter(id -> Extents.isCurrentOn(store.extent(id), 1))
                .toList();

        cluster.disks.of(1).isUp = false;
        store.await("they are rebuilt", () -> store.table.extentsOn(1).isEmpty());

        assertThat(affected).isNotEmpty().allMatch(this::isLocal);
    }

    @Test
    void shouldIgnoreANodeAndAZoneThatDoNotExist() {
        addRacks(1, 4, 1);

        cluster.fill(10, REPLICAS.attachedTo(99).preferZone(99));
        cluster.disks.of(1).isUp = false;
        store.await("they are rebuilt", () -> store.table.extentsOn(1).isEmpty());

        cluster.awaitConsistent();
        assertThat(store.errors).singleElement().asString().contains("names node 99");
        store.errors.clear();
    }

    @ParameterizedTest
    @CsvSource({"1, 9, 0", "1, 9, 150", "3, 4, 0", "3, 4, 200", "6, 4, 300"})
    @Tag("slow")
    void shouldFollowOneLargeVolume(final int rackCount, final int nodes, final int otherExtents) {
        addRacks(rackCount, nodes, 1);
        final List<Long> volume = cluster.fill(150, REPLICAS.attachedTo(2));
        cluster.fill(otherExtents, REPLICAS);
        settle();

        cluster.setPolicy(volume, REPLICAS.attachedTo(8));

        assertFewMoves(1.2, 0.5);
        assertThat(volume).allMatch(this::isLocal);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6})
    void shouldMoveNothingForAVolumeThatIsAwayBriefly(final int node) {
        addRacks(1, 9, 1);
        final List<Long> volume = cluster.fill(150, REPLICAS.attachedTo(2));
        settle();
        cluster.changes.clear();

        cluster.setPolicy(volume, REPLICAS.attachedTo(node));
        store.runFor(ATTACHMENT_MS - 2 * PERIOD_MS);
        cluster.setPolicy(volume, REPLICAS.attachedTo(2));
        settle();

        assertThat(cluster.changes.size()).isZero();
    }

    @Test
    void shouldDropMovesRequestedBeforeTheVolumeReturned() {
        addRacks(1, 9, 1);
        final List<Long> volume = cluster.fill(10, REPLICAS.attachedTo(2));
        cluster.setPolicy(volume, REPLICAS.attachedTo(8));
        store.await("moves are asked for", () -> store.requestedRepositions > 0);

        cluster.setPolicy(volume, REPLICAS.attachedTo(2));
        settle();

        assertThat(cluster.disks.copies.size()).isZero();
    }

    @Test
    void shouldBalanceAVolumeThatStaysDetached() {
        addRacks(1, 9, 1);
        final List<Long> volume = cluster.fill(150, REPLICAS.attachedTo(2));
        settle();

        cluster.setPolicy(volume, REPLICAS);
        settle();

        assertThat(store.table.extentsOn(2)).hasSizeLessThan(90);
    }

    private List<Long> fillFromAllNodes(final int percent) {
        final List<Long> ids = new ArrayList<>();
        for (int left = 24 * 225 * percent / 300; left > 0; left -= 5) {
            ids.addAll(cluster.fill(5, REPLICAS.attachedTo(1 + random.nextInt(24))));
        }
        settle();
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 65})
    @Tag("slow")
    void shouldFollowManyVolumes(final int percent) {
        addRacks(6, 4, 1);
        final List<Long> ids = fillFromAllNodes(percent);

        // One round may have only 130 moves, too few to measure half a percent.
        for (int round = 0; round < 6; round++) {
            for (final long id : ids) {
                if (random.nextInt(10) < 3) {
                    cluster.setPolicy(List.of(id), REPLICAS.attachedTo(1 + random.nextInt(24)));
                }
            }
            settleWithFewMoves(1.2);
        }

        assertFewReturns(0.5);
    }

    @Test
    void shouldFillFourNodesWithAllVolumesOnlyToTheLimit() {
        addRacks(6, 4, 1);
        final List<Integer> hosts = List.of(1, 6, 11, 16);
        for (final long id : fillFromAllNodes(30)) {
            cluster.setPolicy(List.of(id), REPLICAS.attachedTo(hosts.get(random.nextInt(4))));
        }

        // Balancing moves other replicas off the four nodes, and may by chance choose a chunk that their extent has
        // left.
        assertFewMoves(1.4, 1);
        assertThat(store.table.extentsOn(1)).hasSizeBetween(95, 105);
        assertThat(store.spread().locality().remote()).isPositive();
    }

    @Test
    void shouldFollowAChangedZoneWithOneMoveForEachExtent() {
        addRacks(6, 4, 2);
        final int zone = cluster.zoneOf(24);
        final List<Long> all = cluster.fill(300, REPLICAS.preferZone(cluster.zoneOf(1)));
        final List<Long> switched = all.subList(0, 150);
        settle();
        cluster.changes.clear();

        cluster.setPolicy(switched, REPLICAS.preferZone(zone));
        settle();

        assertThat(switched).allMatch(id -> inZone(id, zone) == 2);
        assertThat(cluster.changes.size()).isBetween(150, 157);
    }
}
