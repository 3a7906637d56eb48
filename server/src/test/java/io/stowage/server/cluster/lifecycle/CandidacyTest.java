package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the lengths of the backoff, and its exceptions. The election timeout is one unit of time. */
class CandidacyTest {
    private final Candidacy candidacy = new Candidacy(1);
    private long now;

    @Test
    void shouldDoubleTheBackoffUpToALimitAndForgetItAfterACalmTime() {
        assertThat(IntStream.range(0, 7).mapToLong(_ -> backoff()))
                .containsExactly(10L, 20L, 40L, 80L, 160L, 320L, 320L);
        now += 320;
        assertThat(backoff()).isEqualTo(10);
    }

    @Test
    void shouldTakePartOnceTheOthersHaveFailedToElect() {
        loseLeadership(Condition.INTACT);

        assertThat(candidacy.abstains(false, true, now + 2)).isTrue();
        assertThat(candidacy.abstains(false, true, now + 3)).isFalse();
    }

    @Test
    void shouldNotLeaveTheElectionToMembersThatMayHaveLostEntries() {
        assertThat(loseLeadership(Condition.INCOMPLETE)).isFalse();
    }

    @Test
    void shouldNotBackOffAfterAHandOver() {
        backoff();
        candidacy.abstains(true, false, now);
        candidacy.onLeft();

        assertThat(candidacy.abstains(false, true, now)).isFalse();
    }

    private long backoff() {
        final long lostAt = now;
        loseLeadership(Condition.INTACT);
        while (candidacy.abstains(false, false, now)) {
            now++;
        }
        return now - lostAt;
    }

    private boolean loseLeadership(final Condition ofLastMember) {
        final List<PeerState> peers = List.of(electing(1, Condition.INTACT), electing(2, ofLastMember));
        candidacy.review(new JoinRules(3, electing(0, Condition.INTACT), peers, peers, Map.of()));
        candidacy.abstains(true, false, now);
        return candidacy.abstains(false, true, now);
    }

    private static PeerState electing(final int member, final Condition log) {
        return new PeerState(member, new ClusterIdentity(new UUID(1, 2), 0, 0), log, Activity.ELECTING, 1, 0, 1, 0, 0);
    }
}
