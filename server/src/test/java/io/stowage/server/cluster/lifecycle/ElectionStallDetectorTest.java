package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ElectionStallDetectorTest {
    private ElectionStallDetector detector = new ElectionStallDetector(TimeUnit.SECONDS.toNanos(2), 0, 0);
    private final List<String> verdicts = new ArrayList<>();
    private long second;
    private long position;

    @Test
    void shouldReportAndRejoinWithGrowingDelays() {
        remainIn(ElectionState.FOLLOWER_CATCHUP, 180);

        assertThat(verdicts)
                .containsExactly("20 REPORT", "40 REPORT", "60 REJOIN", "80 REPORT", "160 REPORT", "180 REJOIN");
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "INIT",
                "CANVASS",
                "CANDIDATE_BALLOT",
                "FOLLOWER_BALLOT",
                "LEADER_REPLAY",
                "FOLLOWER_LOG_REPLICATION"
            })
    void shouldOnlyReportWhileWaitingForOthersOrLeading(final ElectionState step) {
        remainIn(step, 100);
        remainIn(ElectionState.FOLLOWER_REPLAY, 10);

        assertThat(verdicts).containsExactly("20 REPORT", "40 REPORT", "80 REPORT");
    }

    @Test
    void shouldRejoinIfElectedLeaderGetsNoFollowers() {
        remainIn(ElectionState.LEADER_LOG_REPLICATION, 60);

        assertThat(verdicts).endsWith("60 REJOIN");
    }

    @Test
    void shouldGiveFollowersTimeToJoinAfterASlowReplication() {
        remainIn(ElectionState.LEADER_LOG_REPLICATION, 50);
        remainIn(ElectionState.LEADER_READY, 30);

        assertThat(verdicts).containsExactly("20 REPORT", "40 REPORT", "80 REJOIN");
    }

    @Test
    void shouldDetectElectionLoopWithoutProgress() {
        for (int round = 0; round < 30; round++) {
            remainIn(ElectionState.CANVASS, 1);
            remainIn(ElectionState.FOLLOWER_CATCHUP_AWAIT, 2);
        }

        assertThat(verdicts).endsWith("90 REJOIN");
    }

    @Test
    void shouldIgnoreMemberThatProgressesFollowsOrWasPaused() {
        for (int round = 0; round < 30; round++) {
            position++;
            remainIn(ElectionState.FOLLOWER_REPLAY, 10);
        }
        second += 3_600;
        remainIn(ElectionState.FOLLOWER_REPLAY, 1);
        remainIn(ElectionState.CLOSED, 100);

        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldAllowTheStartupTimeoutOnlyInTheFirstElection() {
        detector = new ElectionStallDetector(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(60), 0);
        remainIn(ElectionState.CANVASS, 99);
        remainIn(ElectionState.CLOSED, 1);
        remainIn(ElectionState.CANVASS, 10);

        assertThat(verdicts).containsExactly("10 STARTING", "70 REPORT", "110 REPORT");
    }

    @Test
    void shouldNotWaitForMinutesWithALongElectionTimeout() {
        detector = new ElectionStallDetector(TimeUnit.SECONDS.toNanos(10), 0, 0);
        remainIn(ElectionState.FOLLOWER_REPLAY, 60);
        assertThat(verdicts).containsExactly("60 REJOIN");
    }

    private void remainIn(final ElectionState step, final int seconds) {
        for (int i = 0; i < seconds; i++) {
            final ElectionStallDetector.Verdict verdict =
                    detector.check(step, position, TimeUnit.SECONDS.toNanos(++second));
            if (verdict != ElectionStallDetector.Verdict.WAIT) {
                verdicts.add(second + " " + verdict);
            }
        }
    }
}
