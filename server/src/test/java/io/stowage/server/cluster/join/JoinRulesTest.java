package io.stowage.server.cluster.join;

import static io.stowage.server.cluster.join.PeerState.Activity.ELECTING;
import static io.stowage.server.cluster.join.PeerState.Activity.FOLLOWING;
import static io.stowage.server.cluster.join.PeerState.Activity.LEADING;
import static io.stowage.server.cluster.join.PeerState.Activity.WAITING;
import static io.stowage.server.cluster.log.LogState.Condition.EMPTY;
import static io.stowage.server.cluster.log.LogState.Condition.INCOMPLETE;
import static io.stowage.server.cluster.log.LogState.Condition.INTACT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.cluster.join.JoinRules.Fetch;
import io.stowage.server.cluster.join.JoinRules.Join;
import io.stowage.server.cluster.join.JoinRules.Wait;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.snapshot.StorageStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinRulesTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final ClusterIdentity NEW = new ClusterIdentity(CLUSTER, 0, 0);
    private static final ClusterIdentity OURS = new ClusterIdentity(CLUSTER, 7, 11);
    private static final ClusterIdentity BEFORE_RESTORE = new ClusterIdentity(CLUSTER, 0, 5);
    private static final ClusterIdentity OTHER = new ClusterIdentity(new UUID(3, 4), 0, 5);

    @Test
    void shouldCompareItsLogOnlyWithTheSnapshotOfItsOwnLeader() {
        final ClusterIdentity ours = new ClusterIdentity(new UUID(1, 1), 0, 0);
        final ClusterIdentity theirs = new ClusterIdentity(new UUID(2, 2), 0, 0);
        final PeerState own =
                new PeerState(0, ours, LogState.Condition.INTACT, PeerState.Activity.WAITING, 1, 100, 1, 0, 0);
        final List<PeerState> peers = List.of(
                new PeerState(1, ours, LogState.Condition.INTACT, PeerState.Activity.LEADING, 1, 300, 1, 0, 0),
                new PeerState(2, ours, LogState.Condition.INTACT, PeerState.Activity.FOLLOWING, 1, 900, 1, 0, 0),
                new PeerState(3, theirs, LogState.Condition.INTACT, PeerState.Activity.LEADING, 1, 900, 1, 0, 0));
        final JoinRules rules = new JoinRules(5, own, peers, peers);

        assertThat(rules.trailsSnapshotBy(199)).isTrue();
        assertThat(rules.trailsSnapshotBy(200)).isFalse();
    }

    @Test
    void shouldLeaveForRepairInTurnAndOnlyIfAMajorityCanSupplyTheState() {
        final long unreadable = StorageStatus.NEEDS_SNAPSHOT;
        assertThat(leaving(0, 0, 0)).isEmpty();
        assertThat(leaving(0, 64, 0)).containsExactly(1);
        assertThat(leaving(64, 64, 64)).containsExactly(0);
        assertThat(leaving(64, unreadable, 0)).containsExactly(1);
        assertThat(leaving(unreadable, unreadable, 0)).isEmpty();
        assertThat(leaving(64, 0)).as("with one member down").isEmpty();
    }

    private static List<Integer> leaving(final long... readableFrom) {
        final List<PeerState> all = IntStream.range(0, readableFrom.length)
                .mapToObj(id -> new PeerState(id, OURS, INTACT, FOLLOWING, 3, 0, 3, readableFrom[id], 0))
                .toList();
        return all.stream()
                .filter(own -> {
                    final List<PeerState> peers =
                            all.stream().filter(peer -> !peer.equals(own)).toList();
                    return new JoinRules(3, own, peers, peers).mayLeaveForRepair();
                })
                .map(PeerState::member)
                .toList();
    }

    @Test
    void shouldFormAClusterOfAllEmptyMembersAtOnceAndOfAMajorityAfterTheWait() {
        assertThat(rules(3, empty(0), empty(1), empty(2)).decide(false)).isEqualTo(new Join(NEW, false));
        assertThat(rules(3, empty(0), empty(1)).decide(false)).isInstanceOf(Wait.class);
        assertThat(rules(3, empty(0), empty(1)).decide(true)).isEqualTo(new Join(NEW, false));
        assertThat(rules(3, empty(0)).decide(true)).isInstanceOf(Wait.class);
    }

    @Test
    void shouldNotFormAClusterOnceAnyMemberHasShownALog() {
        final List<PeerState> seen = List.of(empty(1), intact(2, ELECTING, 3));

        assertThat(new JoinRules(3, empty(0), seen, seen).decide(true)).isInstanceOf(Wait.class);
        assertThat(new JoinRules(3, empty(0), List.of(empty(1)), seen).decide(true))
                .isInstanceOf(Wait.class);
    }

    @Test
    void shouldNeitherCountNorWaitForAMemberOfAnotherCluster() {
        assertThat(rules(3, empty(0), empty(1), of(OTHER, 2)).decide(false)).isEqualTo(new Join(NEW, false));
        assertThat(rules(3, empty(0), of(OTHER, 2)).decide(true)).isInstanceOf(Wait.class);
        assertThat(rules(3, empty(0), intact(1, LEADING, 3), of(BEFORE_RESTORE, 2))
                        .decide(true))
                .isInstanceOf(Wait.class);
    }

    @Test
    void shouldFetchOnlyFromALeaderThatAMajorityOfTheOthersConfirms() {
        final PeerState leader = intact(1, LEADING, 3);
        for (final PeerState own : List.of(empty(0), incomplete(0, WAITING, 100))) {
            assertThat(rules(3, own, leader, intact(2, FOLLOWING, 3)).decide(false))
                    .isEqualTo(new Fetch(OURS, 3, 1));
            assertThat(rules(3, own, leader).decide(true)).isInstanceOf(Wait.class);
            assertThat(rules(3, own, leader, intact(2, ELECTING, 3)).decide(true))
                    .isInstanceOf(Wait.class);
            assertThat(rules(3, own, leader, intact(2, FOLLOWING, 4)).decide(true))
                    .isInstanceOf(Wait.class);
            assertThat(rules(5, own, leader, intact(2, FOLLOWING, 3)).decide(true))
                    .isInstanceOf(Wait.class);
        }
    }

    @Test
    void shouldAbstainUpToTheTermOfAnyCandidate() {
        final PeerState candidate = new PeerState(4, OURS, INTACT, ELECTING, 3, 0, 9, 0, 0);
        final PeerState foreign = new PeerState(2, OTHER, INTACT, ELECTING, 50, 0, 50, 0, 0);

        assertThat(rules(5, empty(0), intact(1, LEADING, 3), foreign, candidate).highestTerm(OURS))
                .isEqualTo(9);
    }

    @Test
    void shouldLetTheBestLogEnterTheElectionFirstIfAMajorityMayHaveLostEntries() {
        final PeerState best = incomplete(0, WAITING, 300);
        final PeerState second = incomplete(1, WAITING, 200);
        final PeerState third = incomplete(2, WAITING, 100);

        assertThat(rules(3, best, second, third).decide(false)).isEqualTo(new Join(OURS, true));
        assertThat(rules(3, second, best, third).decide(true)).isInstanceOf(Wait.class);
        assertThat(rules(3, second, incomplete(0, ELECTING, 300), third).decide(false))
                .isEqualTo(new Join(OURS, true));
        assertThat(rules(3, second, third).decide(false)).isInstanceOf(Wait.class);
        assertThat(rules(3, second, third).decide(true)).isEqualTo(new Join(OURS, true));
    }

    @Test
    void shouldCountAnEmptyMemberAsHavingLostEntriesButNeverLetItVote() {
        final PeerState incomplete = incomplete(1, WAITING, 100);

        assertThat(rules(3, incomplete, empty(0), intact(2, ELECTING, 3)).decide(false))
                .isEqualTo(new Join(OURS, true));
        assertThat(rules(3, empty(0), incomplete, intact(2, ELECTING, 3)).decide(true))
                .isInstanceOf(Wait.class);
        assertThat(rules(3, incomplete, empty(0)).decide(true)).isInstanceOf(Wait.class);
    }

    @Test
    void shouldLetOneOfTwoMembersCatchUpFromTheOther() {
        assertThat(rules(2, empty(0), intact(1, ELECTING, 3)).decide(false)).isEqualTo(new Join(OURS, false));
    }

    @Test
    void shouldNeitherCountNorFetchFromMembersThatAreTooOldButRespectTheirLogs() {
        final List<PeerState> led = List.of(intact(1, LEADING, 3), intact(2, FOLLOWING, 3));
        assertThat(decideAmong(led, Set.of())).isInstanceOf(Fetch.class);
        assertThat(decideAmong(led, Set.of(1))).isInstanceOf(Wait.class);
        assertThat(decideAmong(led, Set.of(2))).isInstanceOf(Wait.class);

        assertThat(decideAmong(List.of(empty(1)), Set.of())).isInstanceOf(Join.class);
        assertThat(decideAmong(List.of(empty(1)), Set.of(1))).isInstanceOf(Wait.class);
        assertThat(decideAmong(List.of(empty(1), intact(2, ELECTING, 3)), Set.of(2)))
                .as("no new cluster replaces the one whose log an old member has")
                .isInstanceOf(Wait.class);
    }

    private static JoinRules.Decision decideAmong(final List<PeerState> peers, final Set<Integer> tooOld) {
        final List<PeerView.Reply> replies =
                peers.stream().map(peer -> new PeerView.Reply(peer, 1, "")).toList();
        return new PeerView(true, replies, tooOld, Map.of(), 0, "")
                .rules(3, empty(0), 0)
                .decide(true);
    }

    @Test
    void shouldStopOnlyForAMajorityThatSharesAnotherIdentity() {
        final PeerState own = intact(0, ELECTING, 3);

        assertThat(rules(3, own, of(BEFORE_RESTORE, 1), of(BEFORE_RESTORE, 2)).foreignMajority())
                .contains(BEFORE_RESTORE);
        assertThat(rules(3, own, of(OTHER, 1)).foreignMajority()).isEmpty();
        assertThat(rules(3, own, of(OTHER, 1), of(BEFORE_RESTORE, 2)).foreignMajority())
                .isEmpty();
        assertThat(rules(3, own, empty(1), empty(2)).foreignMajority()).isEmpty();
        assertThat(rules(3, own, empty(1), of(BEFORE_RESTORE, 2)).foreignMajority())
                .isEmpty();
    }

    @Test
    void shouldElectEarlyOnlyIfNoOtherMemberCanVote() {
        final PeerState own = intact(0, ELECTING, 3);

        assertThat(rules(3, own, intact(1, ELECTING, 3), empty(2)).hasAllVoters())
                .isTrue();
        assertThat(rules(3, own, intact(1, ELECTING, 3), of(OTHER, 2)).hasAllVoters())
                .isTrue();
        final List<PeerState> beforeItsExit = List.of(intact(1, ELECTING, 3), of(OTHER, 2));
        assertThat(new JoinRules(3, own, beforeItsExit.subList(0, 1), beforeItsExit).hasAllVoters())
                .isTrue();
        assertThat(rules(3, own, intact(1, ELECTING, 3)).hasAllVoters()).isFalse();
        assertThat(rules(3, own, incomplete(1, ELECTING, 1), incomplete(2, WAITING, 1))
                        .hasAllVoters())
                .isFalse();
    }

    @Test
    void shouldNotWaitLongForAbsentMembersIfAMajorityHasIntactLogs() {
        final PeerState own = intact(0, ELECTING, 3);

        assertThat(rules(3, own, intact(1, ELECTING, 2)).hasIntactMajority()).isTrue();
        assertThat(rules(5, own, intact(1, ELECTING, 2)).hasIntactMajority()).isFalse();
        assertThat(rules(3, own, incomplete(1, ELECTING, 1)).hasIntactMajority())
                .isFalse();
        assertThat(rules(3, own, of(OTHER, 1)).hasIntactMajority()).isFalse();
        assertThat(rules(3, own, intact(1, ELECTING, -1)).hasIntactMajority())
                .as("a voter without a log")
                .isFalse();
    }

    private static JoinRules rules(final int size, final PeerState own, final PeerState... peers) {
        return new JoinRules(size, own, List.of(peers), List.of(peers));
    }

    private static PeerState empty(final int member) {
        return new PeerState(member, NEW, EMPTY, WAITING, -1, 0, -1, 0, 0);
    }

    private static PeerState intact(final int member, final Activity activity, final long term) {
        return new PeerState(member, OURS, INTACT, activity, term, 1_000, term, 0, 0);
    }

    private static PeerState incomplete(final int member, final Activity activity, final long end) {
        return new PeerState(member, OURS, INCOMPLETE, activity, 3, end, 3, 0, 0);
    }

    private static PeerState of(final ClusterIdentity identity, final int member) {
        return new PeerState(member, identity, INTACT, FOLLOWING, 3, 1_000, 3, 0, 0);
    }
}
