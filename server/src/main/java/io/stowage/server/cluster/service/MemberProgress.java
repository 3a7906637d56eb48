package io.stowage.server.cluster.service;

import io.aeron.cluster.service.Cluster;
import io.stowage.server.cluster.log.SnapshotCost;
import java.util.concurrent.atomic.AtomicLong;

/** A member's role, leader and log positions, published by the service thread for other threads to read. */
public final class MemberProgress {
    public static final int NO_LEADER = -1;

    public final SnapshotCost snapshotCost = new SnapshotCost();

    private volatile Cluster.Role role = Cluster.Role.FOLLOWER;
    private volatile long roleSinceNs;
    private volatile int leaderMember = NO_LEADER;
    private volatile long leaderTermId = -1;
    private final AtomicLong position = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong logPosition = new AtomicLong();

    public Cluster.Role role() {
        return role;
    }

    void role(final Cluster.Role value) {
        roleSinceNs = System.nanoTime();
        role = value;
    }

    /**
     * Returns the {@link System#nanoTime} of the last role change. Read it after {@link #role}. It also changes on
     * re-election, because the leader is a follower in between.
     */
    public long roleSinceNs() {
        return roleSinceNs;
    }

    public int leaderMember() {
        return leaderMember;
    }

    /**
     * Returns the leadership term whose start the service last read from the log, or -1 if it has read none since this
     * member started.
     */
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

    /**
     * Returns the position up to which the replicated log has been processed, including queries and refused commands.
     * It may lag slightly.
     */
    public long logPosition() {
        return logPosition.get();
    }

    void logPosition(final long value) {
        logPosition.setRelease(value);
    }

    public long commands() {
        return commands.get();
    }

    /** Publishes the engine's position and command count. It uses release writes, because it is on the hot path. */
    void applied(final long newPosition, final long newCommands) {
        position.setRelease(newPosition);
        commands.setRelease(newCommands);
    }
}
