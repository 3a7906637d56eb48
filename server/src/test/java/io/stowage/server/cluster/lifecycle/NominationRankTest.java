package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NominationRankTest {
    private static final List<Integer> MEMBERS = List.of(7, 0, 2, 9, 4);
    private static final int LOST_LEADER = 4;

    @Test
    void shouldBeginAfterTheLostLeader() {
        assertThat(ranks(_ -> true, _ -> false, 7, 9, 0, 2)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void shouldNotWaitForAMemberThatAbstains() {
        assertThat(ranks(_ -> true, member -> member == 7, 9, 0, 2)).containsExactly(0, 1, 2);
    }

    @Test
    void shouldNotWaitForMembersThatCannotWin() {
        assertThat(ranks(member -> member < 7, _ -> false, 0, 2)).containsExactly(0, 1);
    }

    private static int[] ranks(final IntPredicate couldWin, final IntPredicate abstains, final int... members) {
        return IntStream.of(members)
                .map(own -> NominationRank.of(own, LOST_LEADER, MEMBERS, couldWin, abstains))
                .toArray();
    }
}
