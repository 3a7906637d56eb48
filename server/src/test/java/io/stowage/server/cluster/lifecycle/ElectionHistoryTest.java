package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ElectionHistoryTest {
    @Test
    void shouldCountEachLaterTermOnceWithinTheWindow() {
        final ElectionHistory history = new ElectionHistory();
        final ClusterIdentity cluster = new ClusterIdentity(new UUID(1, 2), 0, 0);
        final long[] termByMinute = {4, 4, 5, 5, 9};
        for (int minute = 0; minute < termByMinute.length; minute++) {
            history.onLeader(
                    new PeerState(0, cluster, Condition.INTACT, Activity.FOLLOWING, termByMinute[minute], 0, 0, 0, 0),
                    TimeUnit.MINUTES.toNanos(minute));
        }

        assertThat(IntStream.of(5, 13, 15).map(minute -> history.recent(TimeUnit.MINUTES.toNanos(minute))))
                .containsExactly(2, 1, 0);
    }
}
