package io.stowage.bench.cluster;

import io.stowage.server.config.Key;
import java.util.concurrent.TimeUnit;

/**
 * The timeouts of cluster members.
 *
 * @param electionTimeoutNs the time without a leader heartbeat after which an election starts.
 * @param candidateTimeoutNs the time that a candidate waits for votes.
 * @param livenessNs the time after which unresponsive drivers, clients and sessions are disconnected.
 */
public record MemberTimeouts(long electionTimeoutNs, long candidateTimeoutNs, long livenessNs) {
    /** The production defaults. */
    public static final MemberTimeouts DEFAULT = new MemberTimeouts(
            Key.CLUSTER_ELECTION_TIMEOUT.defaultNumber(),
            Key.CLUSTER_CANDIDATE_TIMEOUT.defaultNumber(),
            Key.MEDIA_LIVENESS_TIMEOUT.defaultNumber());

    /** Returns how long a starting member waits for the others: twice the election timeout, but at least 20 seconds. */
    long startupCanvassTimeoutNs() {
        return Math.max(TimeUnit.SECONDS.toNanos(20), 2 * electionTimeoutNs);
    }
}
