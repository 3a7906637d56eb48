package io.stowage.client.internal.access;

/**
 * One cluster member's reply to a probe for the current leader.
 *
 * @param member the member id.
 * @param endpoint the host:port at which the member was probed.
 * @param leader the id of the leader according to this member, which may be its own; {@link #NONE} if it did not reply
 *     in time.
 * @param term the latest leadership term that the member knows; {@link #NONE} if it did not reply.
 */
public record MemberAnswer(int member, String endpoint, int leader, long term) {
    /** The value of {@code leader} and {@code term} for a member that did not reply. */
    public static final int NONE = -1;

    /**
     * Returns whether the member replied.
     *
     * @return false if it is down, is taking part in an election, or is unreachable from here.
     */
    public boolean isHeard() {
        return leader != NONE;
    }

    /**
     * Returns whether the member considers itself the leader.
     *
     * @return true also for a leader that is partitioned from the others and has not noticed yet.
     */
    public boolean isLeader() {
        return isHeard() && leader == member;
    }
}
