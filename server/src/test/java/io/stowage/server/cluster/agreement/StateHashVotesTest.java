package io.stowage.server.cluster.agreement;

import static io.stowage.server.cluster.agreement.StateHashVotes.Outcome.*;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateHashVotesTest {
    private static final long POSITION = 4_096;
    private static final long MINE = 0xA;
    private static final long OTHER = 0xB;
    private static final long RULES = 1;
    private static final long OTHER_ONES = 2;

    private final StateHashVotes votes = new StateHashVotes(3, 0, RULES);

    @Test
    void shouldAgreeOnceWithAMajority() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, MINE, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, MINE, RULES)).isEqualTo(OPEN);
    }

    @Test
    void shouldDifferFromAMajorityThatHasAnotherHash() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(0, POSITION, OTHER, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER, RULES)).isEqualTo(DIFFERS);
        assertThat(votes.ownHash()).isEqualTo(MINE);
        assertThat(votes.majorityHash()).isEqualTo(OTHER);
    }

    @Test
    void shouldGoOnWhereOneOtherDiffers() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(0, POSITION, OTHER, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, MINE, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, MINE, RULES)).isEqualTo(AGREED);
    }

    @Test
    void shouldNoticeThatNobodyHasTheSame() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, OTHER + 1, RULES)).isEqualTo(SCATTERED);
    }

    @Test
    void shouldTakeTheFirstWordOfAMember() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(1, POSITION, MINE, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, OTHER, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(2, POSITION, OTHER, RULES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(AGREED);
    }

    @Test
    void shouldIgnoreWhatItCannotCompare() {
        votes.open(POSITION, MINE);
        assertThat(votes.vote(0, POSITION + 1, OTHER, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(-1, POSITION, OTHER, RULES)).isEqualTo(IGNORED);

        for (int i = 1; i <= StateHashVotes.REMEMBERED; i++) {
            votes.open(POSITION + i, MINE);
        }
        assertThat(votes.vote(0, POSITION, OTHER, RULES)).isEqualTo(IGNORED);
        assertThat(votes.vote(0, POSITION + 1, MINE, RULES)).isEqualTo(OPEN);
    }

    @Test
    void shouldGoWhereAMajorityHasOtherRules() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(1, POSITION, MINE, OTHER_ONES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, MINE, OTHER_ONES)).isEqualTo(OTHER_RULES);
    }

    @Test
    void shouldStayWithTheMajorityWhereOneHasOtherRules() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(1, POSITION, MINE, OTHER_ONES)).isEqualTo(OPEN);
        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, MINE, RULES)).isEqualTo(OPEN);
    }

    /** All members were restarted with new limits, and replay their earlier votes. */
    @Test
    void shouldNotMindTheRulesOfAnEarlierStart() {
        votes.open(POSITION, MINE);

        assertThat(votes.vote(0, POSITION, MINE, OTHER_ONES)).isEqualTo(OPEN);
        assertThat(votes.vote(1, POSITION, MINE, OTHER_ONES)).isEqualTo(AGREED);
        assertThat(votes.vote(2, POSITION, MINE, OTHER_ONES)).isEqualTo(OPEN);
    }

    /**
     * The other members voted with the old limits while this one was down. Its own vote, with the new limits, comes in
     * a later term.
     */
    @Test
    void shouldNotMindTheRulesThatOthersHadInAnEarlierTerm() {
        votes.open(POSITION, MINE);
        assertThat(votes.vote(1, POSITION, MINE, OTHER_ONES)).isEqualTo(OPEN);
        assertThat(votes.vote(2, POSITION, MINE, OTHER_ONES)).isEqualTo(AGREED);

        votes.beginTerm();

        assertThat(votes.vote(0, POSITION, MINE, RULES)).isEqualTo(OPEN);
    }
}
