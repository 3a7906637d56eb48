package io.stowage.server.cluster.lifecycle;

/**
 * The settings on which a member's decisions depend. {@code ElectionContext} explains the timeouts.
 *
 * @param size the number of members.
 * @param bootstrap when empty members form a new cluster.
 * @param fetchBytes how far a log must be behind the leader's snapshot for a fetch to be faster than catching up.
 * @param directory the data directory, for messages.
 * @param members the member list, for messages.
 */
public record MemberSettings(
        int id,
        int size,
        long electionTimeoutNs,
        long queryTimeoutNs,
        long startupTimeoutNs,
        long longestCandidateTimeoutNs,
        long longestJoinTimeoutNs,
        Bootstrap bootstrap,
        long fetchBytes,
        String directory,
        String members) {
    /** When a member without a log takes part in forming a new cluster. */
    public enum Bootstrap {
        /** When a majority is empty, and the others have not replied within the startup timeout. */
        WITH_MAJORITY,
        /** When all members reply, and all are empty. */
        WITH_ALL,
        /** Never, because the member is known to have served before. */
        NEVER
    }

    int majority() {
        return size / 2 + 1;
    }
}
