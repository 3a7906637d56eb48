package io.stowage.server.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JoinWatchTest {
    private final JoinWatch watch = new JoinWatch(TimeUnit.SECONDS.toNanos(2), 0);
    private final List<String> verdicts = new ArrayList<>();
    private long second;
    private long position;

    @Test
    void shouldReportAndThenBeginAgainWithEverMorePatience() {
        stand(ElectionState.FOLLOWER_CATCHUP, 180);

        assertThat(verdicts)
                .containsExactly(
                        "20 REPORT", "40 REPORT", "60 BEGIN_AGAIN", "80 REPORT", "160 REPORT", "180 BEGIN_AGAIN");
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "INIT",
                "CANVASS",
                "CANDIDATE_BALLOT",
                "FOLLOWER_BALLOT",
                "LEADER_REPLAY",
                "LEADER_READY",
                "FOLLOWER_LOG_REPLICATION"
            })
    void shouldOnlyReportWhereItWaitsForOthersOrLeads(final ElectionState step) {
        stand(step, 100);
        stand(ElectionState.FOLLOWER_REPLAY, 10);

        assertThat(verdicts).containsExactly("20 REPORT", "40 REPORT", "80 REPORT");
    }

    @Test
    void shouldBeginAgainIfNobodyFollowsTheWinnerOfABallot() {
        stand(ElectionState.LEADER_LOG_REPLICATION, 60);

        assertThat(verdicts).endsWith("60 BEGIN_AGAIN");
    }

    @Test
    void shouldNoticeAMemberThatGoesRoundInCircles() {
        for (int round = 0; round < 30; round++) {
            stand(ElectionState.CANVASS, 1);
            stand(ElectionState.FOLLOWER_CATCHUP_AWAIT, 2);
        }

        assertThat(verdicts).endsWith("90 BEGIN_AGAIN");
    }

    @Test
    void shouldLeaveAloneAMemberThatGetsOnOrFollowsOrWasFrozen() {
        for (int round = 0; round < 30; round++) {
            position++;
            stand(ElectionState.FOLLOWER_REPLAY, 10);
        }
        second += 3_600;
        stand(ElectionState.FOLLOWER_REPLAY, 1);
        stand(ElectionState.CLOSED, 100);

        assertThat(verdicts).isEmpty();
    }

    private void stand(final ElectionState step, final int seconds) {
        for (int i = 0; i < seconds; i++) {
            final JoinWatch.Verdict verdict = watch.look(step, position, TimeUnit.SECONDS.toNanos(++second));
            if (verdict != JoinWatch.Verdict.WAIT) {
                verdicts.add(second + " " + verdict);
            }
        }
    }
}
