package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.snapshot.StorageStatus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests work that never ends, which the simulation does not have. Member 0 has won the last election. */
class MemberLifecycleTest {
    private final List<String> calls = new ArrayList<>();

    private final MemberActions hangingMarkers = (MemberActions) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MemberActions.class}, (_, action, _) -> {
                calls.add(action.getName());
                return action.getName().startsWith("mark")
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(true);
            });

    private final MemberLifecycle lifecycle = new MemberLifecycle(
            new MemberSettings(0, 3, 1, 1, 1, 1, 10, MemberSettings.Bootstrap.WITH_ALL, 1, "", ""),
            hangingMarkers,
            new LeadershipTransfer(() -> {}),
            new Candidacy(1),
            new StorageStatus(),
            0);

    @Test
    void shouldGiveUpTheLeadershipWhileTheMarkerOfARepairHangs() {
        final PeerView peers = new PeerView(true, List.of(follower(1), follower(2)), Set.of(), Map.of(), 0, "");
        final MemberObservation.Consensus leading = new MemberObservation.Consensus(ElectionState.CLOSED, true, 0, 0);
        final PeerState damaged = member(0, Activity.LEADING, StorageStatus.NEEDS_SNAPSHOT);
        final MemberObservation seen =
                new MemberObservation(true, damaged, "", false, leading, peers, List.of(), "", 0);

        for (int second = 0; second < 40; second++) {
            lifecycle.doWork(TimeUnit.SECONDS.toNanos(second), seen);
        }

        assertThat(lifecycle.status().state()).isEqualTo(MemberState.STOPPING);
        assertThat(calls).containsExactly("start", "markForRepair", "leave");
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER_LOG_REPLICATION", "LEADER_READY"})
    void shouldLetTheOthersElectIfTheyCannotFollowIt(final ElectionState step) {
        assertThat(awaitFollowers(step, 2, 0)).contains(MemberState.HANDING_OVER);
        assertThat(calls).as("it stays out longer than after other hand-overs").containsExactly("start", "leave");
    }

    @Test
    void shouldRejoinAtOnceIfTheOthersNeedIt() {
        assertThat(awaitFollowers(ElectionState.LEADER_READY, 1, 0)).doesNotContain(MemberState.HANDING_OVER);
        assertThat(calls).startsWith("start", "leave", "rejoin");
    }

    @Test
    void shouldWaitForAFollowerThatReplaysItsLog() {
        awaitFollowers(ElectionState.LEADER_READY, 2, 100);

        assertThat(calls).containsExactly("start");
    }

    @Test
    void shouldNameTheMembersThatAreTooOldWhileItHasNoLeader() {
        final PeerView peers = new PeerView(true, List.of(follower(1), follower(2)), Set.of(2, 1), Map.of(), 0, "");
        final MemberObservation.Consensus canvass = new MemberObservation.Consensus(ElectionState.CANVASS, false, 0, 0);
        final PeerState own = member(0, Activity.ELECTING, 0);

        for (int step = 0; step < 3; step++) {
            lifecycle.doWork(0, new MemberObservation(true, own, "", false, canvass, peers, List.of(), "", 0));
        }

        assertThat(lifecycle.status().state()).isEqualTo(MemberState.ELECTING);
        assertThat(lifecycle.status().awaited())
                .contains("member 1 and member 2 may neither vote nor lead", "stop all members and upgrade them");
    }

    /** Stays in a step for 40 election timeouts, and returns the member's states. */
    private Set<MemberState> awaitFollowers(final ElectionState step, final int voters, final long replayRate) {
        final List<PeerView.Reply> replies = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new PeerView.Reply(member(id, Activity.ELECTING, 0), Long.MAX_VALUE, ""))
                .toList();
        final PeerView peers = new PeerView(true, replies, Set.of(), Map.of(), 0, "");
        final PeerState own = member(0, Activity.ELECTING, 0);
        final MemberObservation.Consensus won = new MemberObservation.Consensus(step, false, 0, 0);
        final Set<MemberState> states = EnumSet.noneOf(MemberState.class);
        for (long now = 0; now < 40; now++) {
            final MemberStatus follower =
                    new MemberStatus(1, false, now * replayRate, 0, 0, 0, 0, 0, false, 0, false, 0, true);
            lifecycle.doWork(now, new MemberObservation(true, own, "", false, won, peers, List.of(follower), "", 0));
            states.add(lifecycle.status().state());
        }
        return states;
    }

    private static PeerView.Reply follower(final int id) {
        return new PeerView.Reply(member(id, Activity.FOLLOWING, 0), Long.MAX_VALUE, "");
    }

    private static PeerState member(final int id, final Activity activity, final long readableFrom) {
        return new PeerState(
                id, new ClusterIdentity(new UUID(1, 2), 0, 0), Condition.INTACT, activity, 1, 0, 1, readableFrom, 0);
    }
}
