package io.stowage.server.cluster.leadership;

import static io.aeron.cluster.ElectionState.CANDIDATE_BALLOT;
import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_BALLOT;
import static io.aeron.cluster.ElectionState.LEADER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.NOMINATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import org.junit.jupiter.api.Test;

class BallotBackoffTest {
    private final BallotBackoff backoff = new BallotBackoff(100, 1_000);

    @Test
    void shouldDoubleAfterEachLostBallotUpToTheLimit() {
        assertThat(after(CANVASS, CANVASS, NOMINATE, CANDIDATE_BALLOT, CANDIDATE_BALLOT))
                .isEqualTo(100);
        assertThat(after(CANVASS, CANVASS)).isEqualTo(200);
        assertThat(after(CANDIDATE_BALLOT, FOLLOWER_BALLOT, CANVASS)).isEqualTo(400);
        assertThat(after(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, CANVASS)).isEqualTo(1_000);
    }

    @Test
    void shouldStartTheNextElectionWithTheConfiguredTimeout() {
        assertThat(after(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, LEADER_LOG_REPLICATION))
                .isEqualTo(200);
        assertThat(after(CLOSED, CANVASS)).isEqualTo(100);
    }

    private long after(final ElectionState... steps) {
        long timeoutNs = 0;
        for (final ElectionState step : steps) {
            timeoutNs = backoff.timeoutNs(step);
        }
        return timeoutNs;
    }
}
