package io.stowage.server.cluster;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.service.MemberProgress;
import io.stowage.server.cluster.start.MemberAssembly;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.tls.TlsListener;
import org.jspecify.annotations.Nullable;

/**
 * One member of a cluster in this process: media driver, archive, consensus module, and the engine as their service.
 *
 * <pre>{@code
 * try (ClusterMember member = ClusterMember.launch(new ClusterMemberContext()
 *         .directory(dir).clusterId(cluster).members("0=host0:5710,1=host1:5710,2=host2:5710").memberId(0))) {
 *     barrier.await();
 * }
 * }</pre>
 *
 * <p>Runs on threads of its own. All methods may be called from any thread.
 */
public final class ClusterMember implements AutoCloseable {
    /** The value of {@link #leaderMember()} while no leader is known. */
    public static final int NO_LEADER = MemberProgress.NO_LEADER;

    private final MemberAssembly assembly;

    private ClusterMember(final MemberAssembly assembly) {
        this.assembly = assembly;
    }

    /**
     * Starts a member. Returns without waiting for recovery or for an election, which needs other members.
     *
     * @param context the settings, which are concluded here and cannot be reused.
     * @return the member, to be closed by the caller.
     * @throws ServerException if a problem must be fixed first; the message says which.
     * @throws io.stowage.server.journal.JournalException if the directory is in use or not writable.
     */
    public static ClusterMember launch(final ClusterMemberContext context) {
        return new ClusterMember(MemberAssembly.start(context.conclude()));
    }

    public ClusterMemberContext context() {
        return assembly.context();
    }

    public int memberId() {
        return assembly.context().memberId();
    }

    /**
     * Returns whether the member is running. It stops on {@link #close()}, after a fatal error, or when it is moved to
     * another machine.
     */
    public boolean isRunning() {
        return assembly.isRunning();
    }

    /** Returns whether the member awaits its first leader. False if no majority has appeared within the startup timeout. */
    public boolean isStarting() {
        return assembly.isStarting();
    }

    /** Returns what the member is waiting for, or an empty string if it is ready. */
    public String notReadyReason() {
        return assembly.host().status().notReadyReason();
    }

    /** Returns the fatal error that stopped the member, or null. */
    public @Nullable Throwable failure() {
        return assembly.failure();
    }

    /**
     * Returns the member's new host if it stopped because a member list assigned it to another machine, or null
     * otherwise.
     */
    public @Nullable String movedTo() {
        return assembly.movedTo();
    }

    /** Returns whether this member is the leader, which answers clients. */
    public boolean isLeader() {
        return assembly.isLeader();
    }

    /**
     * Returns the member ID of the last known leader, which may be outdated during an election or replay, or
     * {@link #NO_LEADER} if none is known.
     */
    public int leaderMember() {
        return assembly.leaderMember();
    }

    /** Returns the end position of the last applied entry, in journal bytes as on a standalone server. */
    public long position() {
        return assembly.memberProgress().position();
    }

    /** Returns the number of entries ever applied to the state, including those before the loaded snapshot. */
    public long commands() {
        return assembly.memberProgress().commands();
    }

    /**
     * Returns the commit position of Aeron Cluster's log in bytes, which is not comparable to {@link #position()}. It
     * is 0 while this member is out of the cluster, as before it joins or during a leadership transfer.
     */
    public long commitPosition() {
        return assembly.commitPosition();
    }

    /**
     * Returns the number of snapshots that the consensus module has completed since this member last joined the
     * cluster.
     */
    public long snapshotCount() {
        return assembly.snapshotCount();
    }

    /**
     * Requests a snapshot on all members, through the replicated log. It is complete when {@link #snapshotCount()}
     * increases.
     *
     * @return false if this member is not the leader or is busy; call the leader, or retry.
     */
    public boolean takeSnapshot() {
        return assembly.takeSnapshot();
    }

    /**
     * Returns the base URL for metrics, health and readiness, such as {@code http://localhost:5710}, or null if there
     * is no admin listener.
     */
    public @Nullable String adminUrl() {
        return assembly.host().adminUrl();
    }

    /** Returns the TCP port of the TLS listener, or -1 if there is none. */
    public int tlsPort() {
        final TlsListener listener = assembly.host().tls();
        return listener == null ? -1 : listener.port();
    }

    /** Returns the media driver's directory, through which local clients connect. */
    public String aeronDirectoryName() {
        return assembly.context().media().aeronDirectoryName();
    }

    /** Returns a summary of the final state, or null before {@link #close()}. */
    public @Nullable ServerSummary summary() {
        return assembly.host().summary();
    }

    /** Stops the member and releases its journal, directory and media driver. The other members continue without it. */
    @Override
    public void close() {
        assembly.close();
    }
}
