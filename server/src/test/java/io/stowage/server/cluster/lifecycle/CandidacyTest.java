package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.List;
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

    @Test
    void shouldTakePartAtOnceWhenItsSuccessorHasFailed() {
        loseLeadership(Condition.INTACT);

        // The failed leader's last reply has not expired yet.
        review(member(1, Condition.INTACT, Activity.LEADING, 1), electing(2, Condition.INTACT));

        assertThat(candidacy.abstains(false, true, now)).isFalse();
    }

    @Test
    void shouldWaitForANewLeaderThatIsNotConfirmedYet() {
        loseLeadership(Condition.INTACT);

        review(member(1, Condition.INTACT, Activity.LEADING, 2), electing(2, Condition.INTACT));

        assertThat(candidacy.abstains(false, true, now)).isTrue();
    }

    @Test
    void shouldCountAVoterAsGoneOnlyIfItStaysSilent() {
        loseLeadership(Condition.INTACT);
        final List<PeerState> known = List.of(electing(1, Condition.INTACT), electing(2, Condition.INTACT));
        final JoinRules oneReply = new JoinRules(3, electing(0, Condition.INTACT), known.subList(0, 1), known);

        candidacy.review(oneReply, now);
        assertThat(candidacy.abstains(false, true, now)).isTrue();

        candidacy.review(oneReply, now + 4);
        assertThat(candidacy.abstains(false, false, now + 4)).isFalse();
    }

    @Test
    void shouldAbstainInTheDutyCycleInWhichItLosesTheLeadership() {
        review(electing(1, Condition.INTACT), electing(2, Condition.INTACT));
        assertThat(candidacy.abstains(true, false, now)).isTrue();

        review(electing(1, Condition.INTACT), electing(2, Condition.INCOMPLETE));
        assertThat(candidacy.abstains(true, false, now)).isFalse();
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
        review(electing(1, Condition.INTACT), electing(2, ofLastMember));
        candidacy.abstains(true, false, now);
        return candidacy.abstains(false, true, now);
    }

    private void review(final PeerState... replies) {
        final List<PeerState> peers = List.of(replies);
        candidacy.review(new JoinRules(3, electing(0, Condition.INTACT), peers, peers), now);
    }

    private static PeerState electing(final int member, final Condition log) {
        return member(member, log, Activity.ELECTING, 1);
    }

    private static PeerState member(final int member, final Condition log, final Activity activity, final long term) {
        return new PeerState(member, new ClusterIdentity(new UUID(1, 2), 0, 0), log, activity, term, 0, term, 0, 0);
    }
}
