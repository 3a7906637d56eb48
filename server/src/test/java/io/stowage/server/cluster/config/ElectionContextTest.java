package io.stowage.server.cluster.config;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionContextTest {
    /**
     * The configured values of each row are valid in release 0.3, whose defaults for the three times are 2000, 200 and
     * 1000 ms.
     */
    @ParameterizedTest
    @CsvSource({
        "     ,     ,     ,  1000,  100,  100",
        "10000,     ,     , 10000,  100, 1000",
        "60000,     ,     , 60000,  100, 1000",
        " 2000,     ,     ,  2000,  100,  200",
        "  250,     ,     ,   250,   25,  100",
        "     ,   20,     ,  1000,   20,  100",
        "     ,  150,     ,  1500,  150,  150",
        "     , 1999,     ,  2000, 1999,  200",
        "     ,     , 5000,  1000,  100, 5000",
        " 1000,  500,   10,  1000,  500,   10"
    })
    void shouldDeriveUnsetTimesSoThatReleasedConfigurationsStart(
            final @Nullable Long setTimeoutMs,
            final @Nullable Long setHeartbeatMs,
            final @Nullable Long setCandidateMs,
            final long timeoutMs,
            final long heartbeatMs,
            final long candidateMs) {
        final HostConfig config = new HostConfig();
        set(config, Key.CLUSTER_ELECTION_TIMEOUT, setTimeoutMs);
        set(config, Key.CLUSTER_HEARTBEAT_INTERVAL, setHeartbeatMs);
        set(config, Key.CLUSTER_CANDIDATE_TIMEOUT, setCandidateMs);
        set(config, Key.CLUSTER_STARTUP_CANVASS_TIMEOUT, 2 * (setTimeoutMs == null ? 2_000 : setTimeoutMs));
        final ElectionContext elections = new ElectionContext(config);

        elections.conclude();

        assertThat(LongStream.of(
                                elections.electionTimeoutNs(),
                                elections.heartbeatIntervalNs(),
                                elections.candidateTimeoutNs())
                        .map(NANOSECONDS::toMillis))
                .containsExactly(timeoutMs, heartbeatMs, candidateMs);
    }

    private static void set(final HostConfig config, final Key key, final @Nullable Long ms) {
        if (ms != null) {
            config.set(key, MILLISECONDS.toNanos(ms));
        }
    }
}
