package io.stowage.bench.cluster;

import io.stowage.server.config.Key;
import java.util.concurrent.TimeUnit;

/**
 * How long members wait for each other.
 *
 * @param electionTimeoutNs  silence of the leader after which the others elect, nanoseconds.
 * @param candidateTimeoutNs time that a candidate waits for the others, nanoseconds.
 * @param livenessNs         silence after which drivers, their clients and sessions are taken for dead, nanoseconds.
 */
public record MemberTimes(long electionTimeoutNs, long candidateTimeoutNs, long livenessNs) {
    /** As members have them by default: a death is noticed. */
    public static final MemberTimes DEFAULT = new MemberTimes(
            Key.CLUSTER_ELECTION_TIMEOUT.defaultNumber(),
            Key.CLUSTER_CANDIDATE_TIMEOUT.defaultNumber(),
            Key.MEDIA_LIVENESS_TIMEOUT.defaultNumber());

    /** For members that stand still while the others have their turn: nobody may take that for death. */
    static final MemberTimes OF_TURNS =
            new MemberTimes(TimeUnit.SECONDS.toNanos(60), TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(120));

    /** What a start without the rest waits for, at least twice the election timeout. */
    long startupCanvassTimeoutNs() {
        return Math.max(TimeUnit.SECONDS.toNanos(20), 2 * electionTimeoutNs);
    }
}
