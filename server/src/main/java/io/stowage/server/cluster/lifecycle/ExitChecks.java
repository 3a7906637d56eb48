package io.stowage.server.cluster.lifecycle;

import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.StorageStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the reasons why a member without a leader would wait forever, and should exit instead. They never apply to a leader
 * or follower, so a wrong report cannot stop a member that serves.
 */
final class ExitChecks {
    private static final Logger LOGGER = LoggerFactory.getLogger(ExitChecks.class);

    /** A process that has just ended is still reported as a duplicate for half of this time. */
    private static final long DUPLICATE_NS = 2 * PeerView.DUPLICATE_TIMEOUT_NS;

    /** The delay leaves a planned move to {@code MoveWatch}. */
    private static final long ADDRESS_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long GAP_CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);

    /** The starts of the others' logs are read first, so that a log which grows meanwhile does not seem to have a gap. */
    private record GapCheck(Map<Integer, Long> starts, CompletableFuture<Long> end) {}

    private final MemberSettings settings;
    private final MemberActions actions;
    private long hadNoDuplicateAtNs;
    private long hadAddressAtNs;
    private long checkedGapAtNs;
    private @Nullable GapCheck gapCheck;
    private boolean hasReportedGap;

    ExitChecks(final MemberSettings settings, final MemberActions actions, final long nowNs) {
        this.settings = settings;
        this.actions = actions;
        reset(nowNs);
    }

    /** Restarts the waiting times. */
    void reset(final long nowNs) {
        hadNoDuplicateAtNs = nowNs;
        hadAddressAtNs = nowNs;
        checkedGapAtNs = nowNs;
        gapCheck = null;
    }

    /** Throws if this process is not the member that the others expect. */
    void requireMembership(final MemberObservation seen, final JoinRules rules, final long nowNs) {
        requireSameCluster(seen.peers(), rules);
        requireNoDuplicate(seen.peers(), nowNs);
        requireCurrentAddress(seen.peers(), nowNs);
    }

    private void requireSameCluster(final PeerView peers, final JoinRules rules) {
        if (peers.refusing() >= settings.majority()) {
            throw new ServerException(
                    "a majority of the members belongs to another cluster, or rejects the secret of member "
                            + settings.id() + ": either " + settings.directory()
                            + " is the wrong data directory, or it needs the file 'secrets' from another member");
        }
        final Optional<ClusterIdentity> theirs = rules.foreignMajority();
        if (theirs.isPresent()) {
            throw new ServerException("a majority of the members belongs to "
                    + rules.own().identity().describeOther(theirs.get()) + ", so " + settings.directory()
                    + " is the wrong data directory; to join them, start with a directory that has only that cluster's files for member "
                    + settings.id());
        }
    }

    private void requireNoDuplicate(final PeerView peers, final long nowNs) {
        final Optional<String> duplicate = peers.duplicateAddress(nowNs);
        if (duplicate.isEmpty()) {
            hadNoDuplicateAtNs = nowNs;
        } else if (nowNs - hadNoDuplicateAtNs > DUPLICATE_NS) {
            throw new ServerException("member " + settings.id() + " is already running at " + duplicate.get()
                    + ", and two processes must never run as one member; stop and disable one of them");
        }
    }

    /** Sockets cannot be bound again, so a new address needs a restart. */
    private void requireCurrentAddress(final PeerView peers, final long nowNs) {
        if (peers.addressChange().isEmpty()) {
            hadAddressAtNs = nowNs;
        } else if (nowNs - hadAddressAtNs > ADDRESS_NS) {
            throw new ServerException("the name of member " + settings.id() + " " + peers.addressChange()
                    + "; start it again to use the new address");
        }
    }

    /**
     * Describes the gap if a confirmed leader has deleted entries that this member lacks. Aeron Cluster would request them
     * forever. Without such a leader the log may still be needed, so a gap is only logged.
     */
    Optional<String> findLogGap(final MemberObservation seen, final JoinRules rules, final long nowNs) {
        final GapCheck check = gapCheck;
        if (check == null) {
            beginGapCheck(seen.peers(), rules, nowNs);
            return Optional.empty();
        }
        if (!check.end.isDone()) {
            return Optional.empty();
        }
        gapCheck = null;
        final long end = check.end.getNow(-1L);
        final Set<Integer> ahead = check.starts.entrySet().stream()
                .filter(start -> start.getValue() > end)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (end < 0 || ahead.isEmpty()) {
            return Optional.empty();
        }
        final String gap = "its log ends at position " + end + ", and members " + ahead
                + " have deleted the entries that follow, or cannot read them";
        if (isLeaderAmong(ahead, rules)) {
            return Optional.of(gap);
        }
        if (!hasReportedGap) {
            hasReportedGap = true;
            LOGGER.warn(
                    "member {} may be unable to catch up until the others have a leader without it: {}",
                    settings.id(),
                    gap);
        }
        return Optional.empty();
    }

    private static boolean isLeaderAmong(final Set<Integer> members, final JoinRules rules) {
        return rules.confirmedLeader()
                .filter(leader -> members.contains(leader.source()))
                .isPresent();
    }

    private void beginGapCheck(final PeerView peers, final JoinRules rules, final long nowNs) {
        if (nowNs - checkedGapAtNs < GAP_CHECK_INTERVAL_NS) {
            return;
        }
        final Map<Integer, Long> starts = new HashMap<>(peers.logStarts());
        for (final PeerState peer : rules.peers()) {
            if (peer.readableFrom() != StorageStatus.NEEDS_SNAPSHOT) {
                starts.computeIfPresent(peer.member(), (_, start) -> Math.max(start, peer.readableFrom()));
            }
        }
        if (starts.values().stream().anyMatch(start -> start != 0)) {
            checkedGapAtNs = nowNs;
            gapCheck = new GapCheck(starts, actions.readLogEnd());
        }
    }
}
