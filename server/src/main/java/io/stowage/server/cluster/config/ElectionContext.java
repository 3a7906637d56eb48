package io.stowage.server.cluster.config;

import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.host.HostContext;
import java.util.concurrent.TimeUnit;

/**
 * A member's election timeouts, which {@link Key} documents. Unset values are derived from those that are set. The
 * names follow Raft: the election timeout is Aeron Cluster's "leader heartbeat timeout", and the candidate timeout is
 * its "election timeout".
 */
public final class ElectionContext {
    private static final int HEARTBEATS_PER_TIMEOUT = 10;

    /**
     * The upper limit of a derived election timeout. It was the default up to release 0.3, so configurations of those
     * releases stay valid.
     */
    private static final long LONGEST_DERIVED_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long LONGEST_BALLOT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORTEST_QUERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final HostConfig config;

    public ElectionContext(final HostConfig config) {
        this.config = config;
    }

    public ElectionContext electionTimeoutNs(final long value) {
        config.set(Key.CLUSTER_ELECTION_TIMEOUT, value);
        return this;
    }

    public long electionTimeoutNs() {
        final long timeoutNs = config.number(Key.CLUSTER_ELECTION_TIMEOUT);
        if (config.isSet(Key.CLUSTER_ELECTION_TIMEOUT)) {
            return timeoutNs;
        }
        return HEARTBEATS_PER_TIMEOUT
                * Math.clamp(
                        config.number(Key.CLUSTER_HEARTBEAT_INTERVAL),
                        timeoutNs / HEARTBEATS_PER_TIMEOUT,
                        LONGEST_DERIVED_TIMEOUT_NS / HEARTBEATS_PER_TIMEOUT);
    }

    public long heartbeatIntervalNs() {
        final long intervalNs = config.number(Key.CLUSTER_HEARTBEAT_INTERVAL);
        return config.isSet(Key.CLUSTER_HEARTBEAT_INTERVAL)
                ? intervalNs
                : Math.min(intervalNs, electionTimeoutNs() / HEARTBEATS_PER_TIMEOUT);
    }

    public ElectionContext candidateTimeoutNs(final long value) {
        config.set(Key.CLUSTER_CANDIDATE_TIMEOUT, value);
        return this;
    }

    public long candidateTimeoutNs() {
        final long timeoutNs = config.number(Key.CLUSTER_CANDIDATE_TIMEOUT);
        return config.isSet(Key.CLUSTER_CANDIDATE_TIMEOUT)
                ? timeoutNs
                : Math.clamp(electionTimeoutNs() / HEARTBEATS_PER_TIMEOUT, timeoutNs, LONGEST_BALLOT_NS);
    }

    /**
     * Returns the candidate timeout that the other waiting times allow for: one second, or the initial timeout if that is
     * longer. On slow machines, the backoff can exceed it.
     */
    public long longestCandidateTimeoutNs() {
        return Math.max(candidateTimeoutNs(), LONGEST_BALLOT_NS);
    }

    /**
     * Returns how long to wait for a member's reply outside an election: the election timeout, but at least two
     * seconds, since this wait costs no availability.
     */
    public long queryTimeoutNs() {
        return Math.max(electionTimeoutNs(), SHORTEST_QUERY_TIMEOUT_NS);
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
