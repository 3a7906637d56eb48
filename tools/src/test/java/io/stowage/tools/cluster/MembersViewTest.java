package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.internal.access.MemberAnswer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the leader and each member's role are derived from the members' responses, including missing responses. */
class MembersViewTest {
    private static final int NONE = MemberAnswer.NONE;

    @Test
    void shouldBeHealthyOnlyIfAllMembersRespond() {
        final MembersView all = MembersView.of(List.of(answer(0, 1, 4), answer(1, 1, 4), answer(2, 1, 4)), Set.of());
        final MembersView two =
                MembersView.of(List.of(answer(0, 1, 4), answer(1, 1, 4), answer(2, NONE, NONE)), Set.of());

        assertThat(all.leader()).isEqualTo(1);
        assertThat(all.areAllMembersUp()).isTrue();
        assertThat(two.rows()).extracting(MembersView.Row::role).containsExactly("FOLLOWER", "LEADER", "SILENT");
        assertThat(two.hasLeader()).isTrue();
        assertThat(two.areAllMembersUp()).isFalse();
    }

    @Test
    void shouldReportNoLeaderIfTheLeaderIsUnresponsive() {
        final MembersView view =
                MembersView.of(List.of(answer(0, 1, 4), answer(1, NONE, NONE), answer(2, NONE, NONE)), Set.of());

        assertThat(view.leader()).isEqualTo(NONE);
        assertThat(view.hasLeader()).isFalse();
    }

    @Test
    void shouldPreferTheLeaderOfTheNewestTerm() {
        final MembersView view = MembersView.of(List.of(answer(0, 0, 4), answer(1, 1, 5), answer(2, 1, 5)), Set.of());

        assertThat(view.leader()).isEqualTo(1);
        assertThat(view.rows()).extracting(MembersView.Row::role).containsExactly("JOINING", "LEADER", "FOLLOWER");
    }

    @Test
    void shouldDistinguishAJoiningLocalMemberFromAnUnresponsiveOne() {
        final MembersView view = MembersView.of(List.of(answer(0, NONE, NONE), answer(1, NONE, NONE)), Set.of(0));

        assertThat(view.rows()).extracting(MembersView.Row::role).containsExactly("JOINING", "SILENT");
        assertThat(view.hasLeader()).isFalse();
    }

    private static MemberAnswer answer(final int member, final int leader, final long term) {
        return new MemberAnswer(member, "host" + member + ":5710", leader, term);
    }
}
