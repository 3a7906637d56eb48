package io.stowage.server.aeron;

import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_CATCHUP_AWAIT;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.INIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;

class CatchUpBackoffTest {
    private final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));
    private final ConsensusModule.Context module = new ConsensusModule.Context()
            .leaderHeartbeatTimeoutNs(TimeUnit.SECONDS.toNanos(3))
            .electionStateCounter(new Counter(counters, counters.allocate("step")));
    private final CatchUpBackoff backoff = new CatchUpBackoff(module);

    @Test
    void shouldDoubleOnlyAfterAFailedAttemptAndResetWhenJoined() {
        assertThat(secondsAfter(INIT, CANVASS, FOLLOWER_LOG_REPLICATION, CANVASS))
                .isEqualTo(3);
        assertThat(secondsAfter(FOLLOWER_LOG_REPLICATION, INIT, CANVASS)).isEqualTo(6);
        assertThat(secondsAfter(FOLLOWER_CATCHUP_AWAIT, INIT, CANVASS)).isEqualTo(10);
        assertThat(secondsAfter(CLOSED, INIT, CANVASS)).isEqualTo(3);
    }

    private long secondsAfter(final ElectionState... steps) {
        for (final ElectionState step : steps) {
            module.electionStateCounter().set(step.code());
            backoff.accept(0);
        }
        return TimeUnit.NANOSECONDS.toSeconds(module.leaderHeartbeatTimeoutNs());
    }
}
