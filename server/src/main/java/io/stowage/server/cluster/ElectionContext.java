package io.stowage.server.cluster;

import io.stowage.server.HostContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import java.util.concurrent.TimeUnit;

/**
 * How long members wait for each other. The names are Raft's: Aeron Cluster calls the election timeout "leader heartbeat timeout", and
 * "election timeout" what is the candidate timeout here. {@link Key} explains each.
 */
public final class ElectionContext {
    private final HostConfig config;

    ElectionContext(final HostConfig config) {
        this.config = config;
    }

    public ElectionContext electionTimeoutNs(final long value) {
        config.set(Key.CLUSTER_ELECTION_TIMEOUT, value);
        return this;
    }

    public long electionTimeoutNs() {
        return config.number(Key.CLUSTER_ELECTION_TIMEOUT);
    }

    public long heartbeatIntervalNs() {
        return config.number(Key.CLUSTER_HEARTBEAT_INTERVAL);
    }

    public ElectionContext candidateTimeoutNs(final long value) {
        config.set(Key.CLUSTER_CANDIDATE_TIMEOUT, value);
        return this;
    }

    public long candidateTimeoutNs() {
        return config.number(Key.CLUSTER_CANDIDATE_TIMEOUT);
    }

    public ElectionContext startupCanvassTimeoutNs(final long value) {
        config.set(Key.CLUSTER_STARTUP_CANVASS_TIMEOUT, value);
        return this;
    }

    public long startupCanvassTimeoutNs() {
        return config.number(Key.CLUSTER_STARTUP_CANVASS_TIMEOUT);
    }

    void conclude() {

        HostContext.require(
                heartbeatIntervalNs() > 0 && electionTimeoutNs() > heartbeatIntervalNs(),
                "the election timeout (" + millis(electionTimeoutNs())
                        + ", cluster.election-timeout) must be longer than the heartbeat interval ("
                        + millis(heartbeatIntervalNs()) + ", cluster.heartbeat-interval), which must be positive");
        HostContext.require(
                candidateTimeoutNs() > 0,
                "the candidate timeout must be positive, not " + millis(candidateTimeoutNs()));
        HostContext.require(
                startupCanvassTimeoutNs() >= 2 * electionTimeoutNs(),
                "the time that a starting member waits for all others (" + millis(startupCanvassTimeoutNs())
                        + ", cluster.startup-canvass-timeout) must be at least twice the election timeout ("
                        + millis(electionTimeoutNs()) + ", cluster.election-timeout)");
    }

    private static String millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns) + " ms";
    }
}
