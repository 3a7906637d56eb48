package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Member 0 has started without an intact log, and there is no leader. */
class JoinWaitTest {
    private static final long LONG_AFTER_START_NS = 1_000;

    private final JoinWait joinWait =
            new JoinWait(new MemberSettings(0, 3, 1, 1, 1, 1, 10, MemberSettings.Bootstrap.WITH_ALL, 1, "", ""), 0);

    @Test
    void shouldKeepALogThatAwaitsARepairWhateverItsMessageSays() {
        assertThat(keepsLog("a reworded message", true)).isTrue();
    }

    @Test
    void shouldNotKeepAnotherLogBecauseOfItsMessage() {
        assertThat(keepsLog(LogState.REPAIR_CAUSE, false)).isFalse();
    }

    @Test
    void shouldFormNoClusterOfEmptyMembersAfterItHasServed() {
        assertThat(decideAmongEmptyMembers(MemberSettings.Bootstrap.WITH_ALL)).isInstanceOf(JoinRules.Join.class);
        assertThat(decideAmongEmptyMembers(MemberSettings.Bootstrap.NEVER)).isInstanceOf(JoinRules.Wait.class);
    }

    private static JoinRules.Decision decideAmongEmptyMembers(final MemberSettings.Bootstrap bootstrap) {
        final List<PeerState> peers = List.of(empty(1), empty(2));
        final MemberObservation.Consensus idle = new MemberObservation.Consensus(ElectionState.INIT, false, 0, 0);
        final MemberObservation seen =
                new MemberObservation(true, empty(0), "empty", false, idle, PeerView.NONE, List.of(), "", 0);
        return new JoinWait(new MemberSettings(0, 3, 1, 1, 1, 1, 10, bootstrap, 1, "", ""), 0)
                .decide(seen, new JoinRules(3, empty(0), peers, peers), LONG_AFTER_START_NS);
    }

    private static PeerState empty(final int member) {
        final ClusterIdentity identity = new ClusterIdentity(new UUID(1, 2), 0, 0);
        return new PeerState(member, identity, Condition.EMPTY, Activity.WAITING, -1, -1, -1, 0, 0);
    }

    private boolean keepsLog(final String cause, final boolean awaitsRepair) {
        final ClusterIdentity identity = new ClusterIdentity(new UUID(1, 2), 0, 0);
        final PeerState own = new PeerState(0, identity, Condition.INCOMPLETE, Activity.WAITING, 1, 0, 1, 0, 0);
        final MemberObservation.Consensus idle = new MemberObservation.Consensus(ElectionState.INIT, false, 0, 0);
        final MemberObservation seen =
                new MemberObservation(true, own, cause, awaitsRepair, idle, PeerView.NONE, List.of(), "", 0);
        final JoinRules alone = new JoinRules(3, own, List.of(), List.of());
        return joinWait.shouldKeepCompleteLog(seen, alone, LONG_AFTER_START_NS);
    }
}
