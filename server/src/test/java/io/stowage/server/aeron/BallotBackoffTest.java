package io.stowage.server.aeron;

import static io.aeron.cluster.ElectionState.CANDIDATE_BALLOT;
import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_BALLOT;
import static io.aeron.cluster.ElectionState.LEADER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.NOMINATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BallotBackoffTest {
    private long flushMs;
    private long nowMs;
    private final BallotBackoff backoff = new BallotBackoff(100_000_000, () -> flushMs * 1_000_000);

    @Test
    void shouldDoubleAfterEachLostBallotUpToTheLimit() {
        assertThat(millisAfter(CANVASS, CANVASS, NOMINATE, CANDIDATE_BALLOT, CANDIDATE_BALLOT))
                .isEqualTo(100);
        assertThat(millisAfter(CANVASS, CANVASS)).isEqualTo(200);
        assertThat(millisAfter(CANDIDATE_BALLOT, FOLLOWER_BALLOT))
                .as("a voter outwaits the candidate")
                .isEqualTo(2 * 400);
        assertThat(millisAfter(FOLLOWER_BALLOT, CANVASS)).isEqualTo(800);
        assertThat(millisAfter(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, CANVASS))
                .isEqualTo(3_200);
        assertThat(millisAfter(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, CANVASS))
                .isEqualTo(10_000);
    }

    @Test
    void shouldResetOnlyAfterALeaderHasLasted() {
        assertThat(millisAfter(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, LEADER_LOG_REPLICATION))
                .isEqualTo(200);
        assertThat(millisAfter(CLOSED, CANVASS, CLOSED)).isEqualTo(200);
        nowMs += 10_000;
        assertThat(millisAfter(CANVASS)).isEqualTo(100);
    }

    @Test
    void shouldAllowForSlowFlushesWithoutDelayingAWinner() {
        flushMs = 250;
        assertThat(millisAfter(CANVASS, NOMINATE, CANDIDATE_BALLOT)).isEqualTo(1_000);
        assertThat(backoff.timeoutNs(CANDIDATE_BALLOT, true, nowMs)).isEqualTo(100_000_000);
    }

    private long millisAfter(final ElectionState... steps) {
        long timeoutNs = 0;
        for (final ElectionState step : steps) {
            timeoutNs = backoff.timeoutNs(step, false, nowMs);
        }
        return TimeUnit.NANOSECONDS.toMillis(timeoutNs);
    }
}
