package io.stowage.server.cluster.leadership;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import org.jspecify.annotations.Nullable;

/**
 * The restartable part of a member: engine, journal, service and consensus module. It can leave and rejoin the cluster,
 * rebuilding the engine from snapshot and log, while the directory, media driver and archive stay open.
 *
 * <p>Only one thread at a time may join, leave or close. Any thread may call the getters.
 */
public final class MemberCore implements AutoCloseable {
    /** Starts a member's engine, journal, service and consensus module. */
    @FunctionalInterface
    public interface Launcher {
        /** Opens the components and registers them for closing. Returns the consensus module, which is opened last. */
        ConsensusModule launch(ResourceStack opened);
    }

    private final Launcher launcher;
    private ResourceStack opened = new ResourceStack();
    private volatile @Nullable ConsensusCounters counters;
    private volatile @Nullable Aeron aeron;
    private volatile boolean isActive;
    private volatile boolean hadLeader;

    public MemberCore(final Launcher launcher) {
        this.launcher = launcher;
    }

    /**
     * Returns whether the member is joining or has joined the cluster, and has not begun to leave. While true, the
     * termination of an Aeron agent is unexpected.
     */
    public boolean isActive() {
        return isActive;
    }

    /**
     * Returns whether the consensus module's Aeron client has closed although the member is not leaving, as after a
     * media driver timeout. The module's agents then end, and not all of them report it.
     */
    public boolean hasEnded() {
        final Aeron current = aeron;
        return isActive && current != null && current.isClosed();
    }

    /**
     * Starts the member's engine, journal, service and consensus module, which join the cluster. On failure, closes
     * those already opened and rethrows.
     */
    public void join() {
        isActive = true;
        final ResourceStack fresh = new ResourceStack();
        try {
            final ConsensusModule launched = launcher.launch(fresh);
            opened = fresh;
            counters = ConsensusCounters.of(launched.context());
            aeron = launched.context().aeron();
        } catch (final RuntimeException | Error e) {
            isActive = false;
            fresh.closeAll(e);
            throw e;
        }
    }

    /**
     * Leaves the cluster by closing the member's consensus module, service, journal and engine. The other members
     * notice immediately.
     */
    public void leave() {
        isActive = false;
        counters = null;
        aeron = null;
        switch (opened.closeAll(null)) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case Throwable e ->
                throw new ServerException("the member did not leave the cluster cleanly: " + e.getMessage(), e);
        }
    }

    /** Returns the commit position of the replicated log in bytes, or 0 while out of the cluster. */
    public long commitPosition() {
        final ConsensusCounters current = counters;
        return current == null ? 0 : current.commitPosition();
    }

    /** Returns whether the member is in the cluster and its election has ended. */
    public boolean hasLeader() {
        final ConsensusCounters current = counters;
        final boolean hasLeader = current != null && !current.isElecting();
        if (hasLeader && !hadLeader) {
            hadLeader = true;
        }
        return hasLeader;
    }

    /** Returns whether {@link #hasLeader}, which the member's watches poll, has ever been true. */
    public boolean hasEverHadLeader() {
        return hadLeader || hasLeader();
    }

    /** Returns the term of the current leader, or -1 during an election and while out of the cluster. */
    public long currentTerm() {
        final ConsensusCounters current = counters;
        return current == null || current.isElecting() ? Aeron.NULL_VALUE : current.term();
    }

    /** Returns whether the consensus module is the leader, even if the service has not noticed yet. */
    public boolean isLeading() {
        final ConsensusCounters current = counters;
        return current != null && current.isLeading();
    }

    /** Returns the election state: CLOSED for a leader or follower, and INIT while out of the cluster. */
    public ElectionState electionStep() {
        final ConsensusCounters current = counters;
        return current == null ? ElectionState.INIT : current.electionStep();
    }

    /**
     * Returns the number of snapshots that the consensus module has completed since this member last joined the
     * cluster, or 0 while out of it.
     */
    public long snapshotCount() {
        final ConsensusCounters current = counters;
        return current == null ? 0 : current.snapshots();
    }

    /** Requests a snapshot on all members. Returns false if the consensus module is busy, or does not lead. */
    public boolean requestSnapshot(final int featureLevel) {
        final ConsensusCounters current = counters;
        return current != null && current.requestSnapshot(featureLevel);
    }

    @Override
    public void close() {
        leave();
    }
}
