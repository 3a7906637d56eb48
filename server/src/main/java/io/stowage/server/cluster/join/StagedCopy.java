package io.stowage.server.cluster.join;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.TermHistory;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/** A copy of the leader's snapshot and log, which is made in a staging directory and then replaces a member's own. */
public final class StagedCopy {
    private static final int QUERY_ROUNDS = 10;

    /** The copy is useless without the identity of its source, so that member gets more time. */
    private static final int SOURCE_QUERY_ROUNDS = 100;

    private final LogFiles target;
    private final LogFiles staged;
    private boolean isInstalling;

    /**
     * Prepares to stage a copy of the leader's log in the given data directory, deleting what an interrupted copy left
     * there.
     */
    public StagedCopy(final Path directory) {
        target = new LogFiles(directory);
        staged = new LogFiles(directory.resolve(DiskSpace.STAGING_DIRECTORY));
        discard();
    }

    public LogCopy start(final LogCopySource source) {
        return new LogCopy(staged.directory(), source);
    }

    /**
     * Replaces the log of the stopped member with ID {@code member} by the finished copy. Queries the other members
     * first, and stores the highest term in which they have voted and the cluster identity of member {@code source},
     * from which the log was copied.
     */
    public void install(
            final MemberEndpoints members,
            final int member,
            final int source,
            final MemberNameResolver names,
            final MemberEncryption encryption)
            throws IOException {
        verify();
        final PeerState own = new PeerState(
                member,
                new ClusterIdentity(new UUID(0, 0), 0, 0),
                LogState.Condition.EMPTY,
                PeerState.Activity.WAITING,
                LogState.NO_TERM,
                0,
                LogState.NO_TERM,
                0,
                0);
        try (PeerProbe probe = new PeerProbe(members, member, names, encryption, TimeUnit.MINUTES.toNanos(1))) {
            for (int round = 0; isAnotherRoundDue(round, probe.current(), members.size() - 1, source); round++) {
                probe.queryAll(own, 0);
            }
            final List<PeerState> peers = probe.current();
            final ClusterIdentity identity = peers.stream()
                    .filter(peer -> peer.member() == source)
                    .findFirst()
                    .orElseThrow(
                            () -> new ServerException(
                                    "nothing was installed, because member " + source
                                            + " does not answer on its consensus port; check that it runs version 0.8 or later, and that no firewall is in the way"))
                    .identity();
            install(identity, new JoinRules(members.size(), own, peers, peers).highestTerm(identity), names.list());
        }
    }

    private static boolean isAnotherRoundDue(
            final int round, final List<PeerState> replies, final int others, final int source) {
        final boolean hasSource = replies.stream().anyMatch(peer -> peer.member() == source);
        return replies.size() < others && round < (hasSource ? QUERY_ROUNDS : SOURCE_QUERY_ROUNDS);
    }

    /**
     * Replaces the member's log with the copy, and stores the cluster identity and member hosts with it. The member
     * will not vote in terms up to {@code votedTerm}. A crash at any step leaves the old log, an empty member, or the
     * new log.
     */
    void install(final ClusterIdentity identity, final long votedTerm, final ListedHosts hosts) throws IOException {
        TermHistory.complete(staged);
        identity.write(staged);
        staged.abstainUpTo(votedTerm);
        if (hosts.generation() > 0) {
            MemberListFile.write(staged.directory(), hosts);
        }
        isInstalling = true;
        move(target.cluster(), staged.directory().resolve("old-cluster"));
        move(target.archive(), staged.directory().resolve("old-archive"));
        move(staged.archive(), target.archive());
        move(staged.cluster(), target.cluster());
        isInstalling = false;
        discard();
    }

    /** Runs log recovery on the finished copy, and throws unless it is intact. */
    LogState verify() {
        final LogState copied = LogRecovery.run(staged.directory(), null);
        if (copied.condition() != LogState.Condition.INTACT) {
            throw new ServerException("the copy cannot be used, because " + copied.cause());
        }
        return copied;
    }

    /** Returns whether the member's own log may have been moved into the staging directory, and not replaced. */
    boolean isInstalling() {
        return isInstalling;
    }

    void discard() {
        if (!isInstalling) {
            IoUtil.delete(staged.directory().toFile(), true);
        }
    }

    private void move(final Path from, final Path to) throws IOException {
        if (Files.exists(from)) {
            Files.move(from, to);
            DurableFiles.forceDirectory(target.directory());
        }
    }
}
