package io.stowage.server.aeron;

import static io.aeron.cluster.ElectionState.CANDIDATE_BALLOT;
import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_BALLOT;
import static io.aeron.cluster.ElectionState.LEADER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.NOMINATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.ElectionContext;
import io.stowage.server.config.HostConfig;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;

class BallotBackoffTest {
    private final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));
    private final ConsensusModule.Context module =
            new ConsensusModule.Context().electionStateCounter(new Counter(counters, counters.allocate("step")));
    private final LongConsumer dutyCycle = BallotBackoff.of(module, new ElectionContext(new HostConfig()));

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
                .isEqualTo(1_000);
    }

    @Test
    void shouldStartTheNextElectionWithTheConfiguredTimeout() {
        assertThat(millisAfter(CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, LEADER_LOG_REPLICATION))
                .isEqualTo(200);
        assertThat(millisAfter(CLOSED, CANVASS)).isEqualTo(100);
    }

    private long millisAfter(final ElectionState... steps) {
        for (final ElectionState step : steps) {
            module.electionStateCounter().set(step.code());
            dutyCycle.accept(0);
        }
        return TimeUnit.NANOSECONDS.toMillis(module.electionTimeoutNs());
    }
}
