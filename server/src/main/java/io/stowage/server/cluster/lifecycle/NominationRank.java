package io.stowage.server.cluster.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Orders the candidates for a lost leader's succession, so that one can begin its ballot at once and no ballot is split.
 * The order starts after the lost leader's ID, so repeated hand-overs reach every member.
 */
public final class NominationRank {
    private NominationRank() {}

    /**
     * Returns how many members nominate themselves before member {@code own}.
     *
     * @param couldWin whether a member takes part in the election, with a log as complete as that of {@code own}.
     * @param abstains whether a member is no candidate; see {@link Candidacy}.
     */
    public static int of(
            final int own,
            final int lostLeader,
            final List<Integer> members,
            final IntPredicate couldWin,
            final IntPredicate abstains) {
        final List<Integer> order = new ArrayList<>(members);
        Collections.sort(order);
        Collections.rotate(order, -order.indexOf(lostLeader) - 1);
        return (int) order.subList(0, order.indexOf(own)).stream()
                .filter(member -> couldWin.test(member) && !abstains.test(member))
                .count();
    }
}
