package io.stowage.server.cluster.join;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.config.Key;
import io.stowage.server.encryption.EncryptionWatch;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.snapshot.StorageStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the other members for their state, and stops this member if it belongs to another cluster, another process runs
 * with its ID, its address has changed, or it cannot catch up with the log. A leader or an active follower is stopped
 * only for repair.
 */
final class MembershipWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MembershipWatch.class);
    private static final long INTERVAL_MS = 100;
    private static final long SETTLED_PAUSE_MS = 400;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    /** How long a member may be without a leader before it checks whether its log is too far behind. */
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(3);

    /** Fetching the state takes about as long as catching up on this much log. */
    private static final long FETCH_BYTES = 64 << 20;

    /** A member that applies this much between two checks is replaying, which frequent checks would slow down. */
    private static final long REPLAYING_BYTES = 128 << 10;

    private final ClusterMemberContext ctx;
    private final LogFiles files;
    private final OwnState own;
    private final ConsensusFilter filter;
    private final Participant member;
    final PeerProbe probe;
    private final ArchiveProbe archives;
    private final CountDownLatch firstRounds;
    private final EncryptionWatch encryption;
    private final PeriodicTask task = new PeriodicTask("stowage-membership", INTERVAL_MS, this::check, this::onError);
    private final DamageRepair repair = new DamageRepair();
    private final Set<Integer> reportedForeign = new HashSet<>();
    private volatile boolean hasAllVoters;
    private volatile long hadLeaderAtNs = System.nanoTime();
    private long hadNoDuplicateAtNs = System.nanoTime();
    private long hadAddressAtNs = System.nanoTime();
    private long checkedLogAtNs = System.nanoTime();
    private final long startNs = System.nanoTime();
    private long applied;
    private boolean hasReadOrigin;
    private boolean hasReportedGap;

    MembershipWatch(
            final ClusterMemberContext ctx,
            final OwnState own,
            final ConsensusFilter filter,
            final Participant member,
            final PeerProbe probe,
            final ErrorHandler errors) {
        this.ctx = ctx;
        this.files = new LogFiles(ctx.directory());
        this.own = own;
        this.filter = filter;
        this.member = member;
        this.probe = probe;
        // The key exchange may use up the first round.
        firstRounds = new CountDownLatch(probe.encryption().isEnabled() ? 2 : 1);
        encryption = new EncryptionWatch(probe.encryption(), ctx.directory());
        archives = new ArchiveProbe(ctx, this::needsArchiveOf, errors);
    }

    MembershipWatch start() {
        archives.start();
        task.start();
        task.wake();
        return this;
    }

    /**
     * Returns the rules for joining the cluster, bound to the states that the other members last reported. Thread-safe.
     */
    JoinRules rules() {
        final Map<Integer, Boolean> earlier = new HashMap<>();
        archives.logs().forEach((id, log) -> earlier.put(id, log.recordingId() != RecordedLog.NO_RECORDING));
        final List<PeerState> current = probe.current();
        final List<PeerState> lastKnown =
                probe.lastReplies().stream().map(PeerMessage::state).toList();
        lastKnown.forEach(peer -> earlier.remove(peer.member()));
        return new JoinRules(ctx.members().size(), own.get(), current, lastKnown, earlier);
    }

    /**
     * Returns whether, at the last check, the election at startup had no further voters to wait for: see
     * {@link JoinRules#hasAllVoters}. Thread-safe.
     */
    boolean hasAllVoters() {
        return hasAllVoters;
    }

    /** Returns whether no majority replies, although the time for the members to start has passed. Thread-safe. */
    boolean isMajorityOverdue() {
        return System.nanoTime() - startNs > ctx.elections().startupCanvassTimeoutNs() && !rules().reachesMajority();
    }

    /**
     * Returns the limits for a new cluster that suit every member seen so far, or empty if they are no majority, or if
     * one holds the feature level or runs an earlier release. Thread-safe.
     */
    Optional<LoggedLimits> initialLimits() {
        Optional<LoggedLimits> common = Optional.ofNullable(own.offer);
        int count = 1;
        for (final PeerMessage reply : probe.lastReplies()) {
            if (own.get().isOfSameCluster(reply.state())) {
                final LoggedLimits offer = reply.offer();
                common = offer == null ? Optional.empty() : common.map(offer::min);
                count++;
            }
        }
        return count > ctx.members().size() / 2 && rules().earlier().isEmpty() ? common : Optional.empty();
    }

    /** Waits for the first replies, and returns whether fetching the state would be faster than catching up. */
    boolean isFarBehind() {
        for (int ms = 0; ms < 1_000 && firstRounds.getCount() > 0; ms++) {
            LockSupport.parkNanos(1_000_000);
        }
        final boolean isKeepSet = ctx.config().isSet(Key.CLUSTER_LOG_KEEP_BYTES);
        return rules().trailsSnapshotBy(
                        Math.max(FETCH_BYTES, isKeepSet ? ctx.log().keepBytes() : 0));
    }

    private boolean needsArchiveOf(final int id) {
        final PeerState state = own.get();
        final Optional<PeerState> peer =
                rules().lastKnown().stream().filter(each -> each.member() == id).findFirst();
        return state.activity() == PeerState.Activity.WAITING
                ? peer.isEmpty()
                : System.nanoTime() - hadLeaderAtNs > CATCH_UP_NS
                        && peer.map(each -> each.isVoting() && state.isOfSameCluster(each))
                                .orElse(true);
    }

    private void check() {
        try {
            filter.onFeatureLevel(member.featureLevel());
            probe.queryAll(own.get(), filter.mtuLength);
            firstRounds.countDown();
            encryption.check();
            final JoinRules rules = rules();
            hasAllVoters = rules.hasAllVoters();
            filter.terms()
                    .review(
                            rules.confirmedLeader().map(leader -> leader.term()),
                            rules::needsLaterVoter,
                            System.nanoTime());
            reportForeignMembers(rules);
            if (repair.review(rules, member.storage(), System.nanoTime())) {
                if (rules.own().condition() == Condition.INTACT) {
                    files.markIncomplete(DamageRepair.CAUSE);
                }
                throw new ServerException(
                        DamageRepair.CAUSE + "; start it again, and it fetches the state from the leader");
            }
            rules.cluster().forEach(peer -> member.storage().onBackup(peer.lastBackupMs()));
            if (rules.own().hasLeader()) {
                hadLeaderAtNs = System.nanoTime();
                hadNoDuplicateAtNs = hadLeaderAtNs;
                hadAddressAtNs = hadLeaderAtNs;
                onCaughtUp(rules);
                task.pause(SETTLED_PAUSE_MS);
            } else {
                requireSameCluster(rules);
                requireNoDuplicate();
                requireCurrentAddress();
                requireCatchUpPossible(rules);
                final long before = applied;
                applied = member.appliedPosition();
                if (before > 0 && applied - before > REPLAYING_BYTES) {
                    task.pause(SETTLED_PAUSE_MS);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void reportForeignMembers(final JoinRules rules) {
        for (final PeerState peer : rules.peers()) {
            if (rules.own().isOfSameCluster(peer)) {
                reportedForeign.remove(peer.member());
            } else if (reportedForeign.add(peer.member())) {
                LOGGER.warn("member {} is ignored: it belongs to {}", peer.member(), describe(peer.identity()));
            }
        }
    }

    private String describe(final ClusterIdentity other) {
        if (!other.cluster().equals(ctx.clusterId())) {
            return "cluster " + other.cluster() + ", not " + ctx.clusterId();
        }
        return "another cluster with the same UUID (one of the two was "
                + (other.restore() == own.get().identity().restore()
                        ? "formed again from empty directories)"
                        : "created by 'cluster restore' or 'cluster adopt')");
    }

    private void onCaughtUp(final JoinRules rules) throws IOException {
        if (rules.own().condition() == Condition.INCOMPLETE) {
            files.markCaughtUp();
            own.markIntact();
        }
        final ClusterIdentity identity = rules.own().identity();
        if (identity.origin() != 0 || member.commitPosition() == 0) {
            return;
        }
        int origin = rules.peers().stream()
                .filter(peer ->
                        peer.hasLeader() && peer.term() == rules.own().term() && identity.matches(peer.identity()))
                .mapToInt(peer -> peer.identity().origin())
                .filter(known -> known != 0)
                .findFirst()
                .orElse(0);
        if (origin == 0 && !hasReadOrigin) {
            hasReadOrigin = true;
            origin = files.firstEntryChecksum();
        }
        if (origin != 0) {
            final ClusterIdentity complete = new ClusterIdentity(identity.cluster(), identity.restore(), origin);
            complete.write(files);
            own.identity(complete);
        }
    }

    private void requireSameCluster(final JoinRules rules) {
        if (probe.refusingCount() > ctx.members().size() / 2) {
            throw new ServerException(
                    "a majority of the members belongs to another cluster, or rejects the secret of member "
                            + ctx.memberId() + ": either " + ctx.directory()
                            + " is the wrong data directory, or it needs the file 'secrets' from another member");
        }
        final Optional<ClusterIdentity> theirs = rules.foreignMajority();
        if (theirs.isPresent()) {
            throw new ServerException(
                    "a majority of the members belongs to " + describe(theirs.get()) + ", so " + ctx.directory()
                            + " is the wrong data directory; to join them, start with a directory that has only that cluster's files for member "
                            + ctx.memberId());
        }
    }

    /**
     * Throws if the other members have reported a second process with this member's ID for over six seconds. Does not
     * block. The delay is needed because a process that has just ended is still reported for a while.
     */
    private void requireNoDuplicate() {
        final Optional<String> duplicate = probe.duplicateAddress();
        if (duplicate.isEmpty()) {
            hadNoDuplicateAtNs = System.nanoTime();
        } else if (System.nanoTime() - hadNoDuplicateAtNs > 2 * ConsensusFilter.DUPLICATE_TIMEOUT_NS) {
            throw new ServerException("member " + ctx.memberId() + " is already running at " + duplicate.get()
                    + ", and two processes must never run as one member; stop and disable one of them");
        }
    }

    /** Sockets cannot be bound again, so a new address needs a restart. The delay leaves a planned move to {@code MoveWatch}. */
    private void requireCurrentAddress() throws IOException {
        final InetAddress current = probe.newLocalAddress();
        if (current == null) {
            hadAddressAtNs = System.nanoTime();
        } else if (System.nanoTime() - hadAddressAtNs > CATCH_UP_NS) {
            throw new ServerException("the name of member " + ctx.memberId() + " now resolves to "
                    + current.getHostAddress() + ", but it listens at "
                    + probe.address().getHostAddress() + "; start it again to use the new address");
        }
    }

    /**
     * Marks the log as unusable and throws, so that the next start copies the state, if a majority-confirmed leader has
     * deleted entries that this member lacks. Aeron Cluster would request them forever. If only other members have
     * deleted them, logs a warning once.
     */
    private void requireCatchUpPossible(final JoinRules rules) throws IOException {
        final Map<Integer, Long> starts = new HashMap<>();
        archives.logs().forEach((id, log) -> starts.put(id, log.start()));
        rules.peers().stream()
                .filter(peer -> peer.readableFrom() != StorageStatus.NEEDS_SNAPSHOT)
                .forEach(peer -> starts.computeIfPresent(peer.member(), (_, at) -> Math.max(at, peer.readableFrom())));
        if (!rules.own().isVoting()
                || System.nanoTime() - checkedLogAtNs < CATCH_UP_NS
                || starts.values().stream().allMatch(start -> start == 0)) {
            return;
        }
        checkedLogAtNs = System.nanoTime();
        final long end;
        try (AeronArchive archive = AeronArchive.connect(member.archive())) {
            end = RecordedLog.in(archive).end();
        } catch (final AeronException busy) {
            return;
        }
        final Set<Integer> ahead = starts.entrySet().stream()
                .filter(start -> start.getValue() > end)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (end < 0 || ahead.isEmpty()) {
            return;
        }
        final String cause = "its log ends at position " + end + ", and members " + ahead
                + " have deleted the entries that follow, or cannot read them";
        if (rules.confirmedLeader()
                .filter(leader -> ahead.containsAll(leader.sources()))
                .isPresent()) {
            throw JoinGate.abandonLog(files, cause);
        }
        if (!hasReportedGap) {
            hasReportedGap = true;
            LOGGER.warn(
                    "member {} may be unable to catch up until the others have a leader without it: {}",
                    ctx.memberId(),
                    cause);
        }
    }

    private void onError(final Throwable error) {
        if (!task.isEnded()) {
            task.end();
            member.fail(error);
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        archives.close();
    }
}
