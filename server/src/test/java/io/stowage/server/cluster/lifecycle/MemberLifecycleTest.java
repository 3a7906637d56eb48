package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.snapshot.StorageStatus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests work that never ends, which the simulation does not have. Member 0 leads, and its archive is damaged. */
class MemberLifecycleTest {
    private final List<String> calls = new ArrayList<>();

    private final MemberActions hangingMarkers = (MemberActions) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MemberActions.class}, (_, action, _) -> {
                calls.add(action.getName());
                return action.getName().startsWith("mark")
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(true);
            });

    @Test
    void shouldGiveUpTheLeadershipWhileTheMarkerOfARepairHangs() {
        final MemberLifecycle lifecycle = new MemberLifecycle(
                new MemberSettings(0, 3, 1, 1, 1, 1, false, 1, "", ""),
                hangingMarkers,
                new LeadershipTransfer(() -> {}),
                new Candidacy(1),
                new StorageStatus(),
                0);
        final PeerView peers = new PeerView(true, List.of(follower(1), follower(2)), Map.of(), 0, "");
        final MemberObservation.Consensus leading = new MemberObservation.Consensus(ElectionState.CLOSED, true, 0, 0);
        final PeerState damaged = member(0, Activity.LEADING, StorageStatus.NEEDS_SNAPSHOT);
        final MemberObservation seen = new MemberObservation(true, damaged, "", leading, peers, List.of(), "", 0);

        for (int second = 0; second < 40; second++) {
            lifecycle.doWork(TimeUnit.SECONDS.toNanos(second), seen);
        }

        assertThat(lifecycle.status().state()).isEqualTo(MemberState.STOPPING);
        assertThat(calls).containsExactly("start", "markIncomplete", "leave");
    }

    private static PeerView.Reply follower(final int id) {
        return new PeerView.Reply(member(id, Activity.FOLLOWING, 0), Long.MAX_VALUE, "");
    }

    private static PeerState member(final int id, final Activity activity, final long readableFrom) {
        return new PeerState(
                id, new ClusterIdentity(new UUID(1, 2), 0, 0), Condition.INTACT, activity, 1, 0, 1, readableFrom, 0);
    }
}
