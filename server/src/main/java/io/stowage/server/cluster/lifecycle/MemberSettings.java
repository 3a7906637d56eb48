package io.stowage.server.cluster.lifecycle;

/**
 * The settings on which a member's decisions depend. {@code ElectionContext} explains the timeouts.
 *
 * @param size the number of members.
 * @param bootstrapNeedsAll whether a new cluster waits for all members, however long that takes.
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
        boolean bootstrapNeedsAll,
        long fetchBytes,
        String directory,
        String members) {
    int majority() {
        return size / 2 + 1;
    }
}
