package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.snapshot.StorageStatus;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests when a damaged follower postpones a hand-over. Member 0 leads, member 1 is damaged, and all are reachable. */
class HandOverTest {
    private static final long UNDAMAGED = 0;

    private final LeadershipTransfer transfer = new LeadershipTransfer(() -> {});
    private final MemberActions twoFollowers = (MemberActions) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {MemberActions.class},
            (_, _, _) -> CompletableFuture.completedFuture(Set.of(1, 2)));
    private final HandOver handOver = new HandOver(
            new MemberSettings(0, 3, 1, 1, 1, 1, 10, MemberSettings.Bootstrap.WITH_ALL, 1, "", ""),
            twoFollowers,
            transfer);

    @Test
    void shouldRefuseATransferWhileAFollowerIsAboutToRestart() {
        transfer.request();

        leaves(UNDAMAGED, "");

        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.REFUSED);
    }

    @Test
    void shouldNotWaitForARepairThatCannotBegin() {
        transfer.request();

        leaves(StorageStatus.NEEDS_SNAPSHOT, "");

        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.GRANTED);
    }

    @Test
    void shouldNotWaitForARepairIfItServesNobody() {
        assertThat(leaves(UNDAMAGED, "the log")).isTrue();
    }

    private boolean leaves(final long leaderReadableFrom, final String stalledStage) {
        final PeerState own = member(0, Activity.LEADING, leaderReadableFrom);
        final List<PeerState> peers = List.of(
                member(1, Activity.FOLLOWING, StorageStatus.NEEDS_SNAPSHOT), member(2, Activity.FOLLOWING, UNDAMAGED));
        final MemberObservation.Consensus leading = new MemberObservation.Consensus(ElectionState.CLOSED, true, 0, 0);
        final MemberObservation seen =
                new MemberObservation(true, own, "", false, leading, PeerView.NONE, List.of(), stalledStage, 0);
        return handOver.poll(seen, new JoinRules(3, own, peers, peers), 0).isPresent();
    }

    private static PeerState member(final int id, final Activity activity, final long readableFrom) {
        return new PeerState(
                id, new ClusterIdentity(new UUID(1, 2), 0, 0), Condition.INTACT, activity, 1, 0, 1, readableFrom, 0);
    }
}
