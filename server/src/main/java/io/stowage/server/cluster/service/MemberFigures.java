package io.stowage.server.cluster.service;

import io.aeron.cluster.service.Cluster;
import java.util.concurrent.atomic.AtomicLong;

/** What other threads may see of a member. Written by the service's thread. */
public final class MemberFigures {
    public static final int NO_LEADER = -1;

    private volatile Cluster.Role role = Cluster.Role.FOLLOWER;
    private volatile long roleSinceNs;
    private volatile int leaderMember = NO_LEADER;
    private volatile long leaderTermId = -1;
    private final AtomicLong position = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong logPosition = new AtomicLong();
    private volatile long firstLogPosition;

    public Cluster.Role role() {
        return role;
    }

    void role(final Cluster.Role value) {
        roleSinceNs = System.nanoTime();
        role = value;
    }

    /** When the role last changed, by {@link System#nanoTime}. Read it after {@link #role}. A re-elected leader is a follower in between. */
    public long roleSinceNs() {
        return roleSinceNs;
    }

    public int leaderMember() {
        return leaderMember;
    }

    /** The term in which {@link #leaderMember} was elected; -1 if the log has not named one since the start. */
    public long leaderTermId() {
        return leaderTermId;
    }

    void leader(final int member, final long termId) {
        leaderMember = member;
        leaderTermId = termId;
    }

    public long position() {
        return position.get();
    }

    /** How far the cluster's log was applied, queries and what was refused included; others see it a little later. */
    public long logPosition() {
        return logPosition.get();
    }

    void logPosition(final long value) {
        logPosition.setRelease(value);
    }

    /** Where in the cluster's log this member began: that of its snapshot; 0: none. */
    public long firstLogPosition() {
        return firstLogPosition;
    }

    void firstLogPosition(final long value) {
        firstLogPosition = value;
        logPosition.setRelease(value);
    }

    public long commands() {
        return commands.get();
    }

    /** On the hot path: others see it a little later. */
    void applied(final long newPosition, final long newCommands) {
        position.setRelease(newPosition);
        commands.setRelease(newCommands);
    }
}
