package io.stowage.server.cluster.lifecycle;

import java.util.Locale;

/** The states of a member's life. */
public enum MemberState {
    /** It has checked its log, and collects the first replies of the others. */
    STARTING,
    /** It may not vote, because its log may lack entries that it has acknowledged, or is far behind. */
    WAITING,
    /** It copies the leader's snapshot and log into a staging directory. */
    FETCHING,
    /** It replaces its log with that copy. */
    INSTALLING,
    /** It may vote, and starts its engine and consensus module. */
    LOADING,
    /** Its log has filled the disk. It gives the log up if the others have a leader. */
    OUT_OF_SPACE,
    /** It takes part in an election. */
    ELECTING,
    /** It has found a leader, and copies or replays the log to follow it. */
    CATCHING_UP,
    FOLLOWING,
    LEADING,
    /** It has given up the leadership, and stays out of the cluster until another member leads. */
    HANDING_OVER,
    /** It records on its disk what the next start has to do. */
    STOPPING,
    /** The final state. */
    STOPPED;

    public boolean hasLeader() {
        return this == FOLLOWING || this == LEADING;
    }

    /** Returns the name for logs and metrics, such as {@code catching_up}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
