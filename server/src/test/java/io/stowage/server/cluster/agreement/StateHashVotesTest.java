package io.stowage.server.cluster.agreement;

import static io.stowage.server.cluster.agreement.StateHashVotes.Outcome.*;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateHashVotesTest {
    private static final long POSITION = 4_096;
    private static final long OWN_HASH = 0xA;
    private static final long OTHER_HASH = 0xB;
    private static final long RULES = 1;
    private static final long DIFFERENT_RULES = 2;

    private final StateHashVotes votes = new StateHashVotes(3, 0, () -> RULES);

    @Test
    void shouldAgreeOnceWithAMajority() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OWN_HASH, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
    }

    @Test
    void shouldDifferFromAMajorityThatHasAnotherHash() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(0, POSITION, OTHER_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER_HASH, RULES)).isEqualTo(DIFFERS);
        assertThat(votes.ownHash()).isEqualTo(OWN_HASH);
        assertThat(votes.majorityHash()).isEqualTo(OTHER_HASH);
    }

    @Test
    void shouldAgreeIfOnlyOneVoteDiffers() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(0, POSITION, OTHER_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, OWN_HASH, RULES)).isEqualTo(AGREED);
    }

    @Test
    void shouldDetectThatAllHashesDiffer() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, OTHER_HASH + 1, RULES)).isEqualTo(NO_MAJORITY);
    }

    @Test
    void shouldCountOnlyFirstVoteOfAMember() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(1, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER_HASH, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(2, POSITION, OTHER_HASH, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(AGREED);
    }

    @Test
    void shouldIgnoreVotesOfUnknownPositionOrMember() {
        votes.open(POSITION, OWN_HASH);
        assertThat(votes.vote(0, POSITION + 1, OTHER_HASH, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(-1, POSITION, OTHER_HASH, RULES)).isEqualTo(IGNORED);

        for (int i = 1; i <= StateHashVotes.MAX_BALLOTS; i++) {
            votes.open(POSITION + i, OWN_HASH);
        }
        assertThat(votes.vote(0, POSITION, OTHER_HASH, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(0, POSITION + 1, OWN_HASH, RULES)).isEqualTo(OPEN);
    }

    @Test
    void shouldDetectMajorityWithDifferentRules() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(1, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(SETTINGS_DIFFER);
    }

    @Test
    void shouldTolerateOneMemberWithDifferentRules() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(1, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
    }

    /** All members were restarted with new limits, and replay their earlier votes. */
    @Test
    void shouldIgnoreRulesFromBeforeRestart() {
        votes.open(POSITION, OWN_HASH);

        assertThat(votes.vote(0, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(OPEN);
    }

    /**
     * The other members voted with the old limits while this one was down. Its own vote, with the new limits, comes in
     * a later term.
     */
    @Test
    void shouldIgnoreRulesFromEarlierTerm() {
        votes.open(POSITION, OWN_HASH);
        assertThat(votes.vote(1, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, OWN_HASH, DIFFERENT_RULES)).isEqualTo(AGREED);

        votes.beginTerm();

        assertThat(votes.vote(0, POSITION, OWN_HASH, RULES)).isEqualTo(OPEN);
    }
}
