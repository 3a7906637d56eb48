package io.stowage.server.cluster.join;

import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.snapshot.StorageStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules by which a member joins its cluster, given what the others report at one moment.
 *
 * @param size the configured number of members, including this one.
 * @param peers the other members that currently reply, of any cluster.
 * @param lastKnown the last reply of each other member, however old.
 */
public record JoinRules(int size, PeerState own, List<PeerState> peers, List<PeerState> lastKnown) {
    public sealed interface Decision {}

    /** The member may not vote yet. */
    public record Wait(String awaited) implements Decision {}

    /**
     * The decision to start voting with the member's current log, which may be empty.
     *
     * @param mayLoseEntries whether acknowledged entries may be lost, because no majority has an intact log.
     */
    public record Join(ClusterIdentity identity, boolean mayLoseEntries) implements Decision {}

    /**
     * The decision to copy the state from the leader.
     *
     * @param term the leader's election term.
     * @param source the leader's member ID.
     */
    public record Fetch(ClusterIdentity identity, long term, int source) implements Decision {}

    /**
     * Decides whether a member with an empty, incomplete or unusable log copies the leader's state, joins with the log
     * that it has, or keeps waiting.
     *
     * @param hasWaitedForAll whether the startup timeout for all members to appear has passed.
     */
    public Decision decide(final boolean hasWaitedForAll) {
        final Optional<Fetch> leader = confirmedLeader();
        if (leader.isPresent()) {
            return leader.get();
        }
        final boolean isWaitOver = hasWaitedForAll || 1 + peers.size() == size;
        if (knowsNoHistory()) {
            return isWaitOver && reachesMajority()
                    ? new Join(own.identity(), false)
                    : new Wait("the other members, to learn whether the cluster has a log");
        }
        // Each of two members has every acknowledged entry, and neither can lead alone.
        final Optional<PeerState> intact =
                cluster().filter(peer -> peer.condition() == Condition.INTACT).findFirst();
        if (size == 2 && own.condition() != Condition.UNUSABLE && intact.isPresent()) {
            return new Join(intact.get().identity(), false);
        }
        final long affected =
                cluster().filter(peer -> peer.condition() != Condition.INTACT).count();
        if (size - affected >= majority()) {
            return new Wait("a leader that " + majority() + " other members confirm, to fetch the state from it");
        }
        if (!own.hasUsableLog() || cluster().filter(PeerState::hasUsableLog).count() < majority()) {
            return new Wait("a leader to fetch the state from; if fewer than " + majority()
                    + " members still have a log, run 'stowage cluster restore'");
        }
        // Members with more complete logs enter the election first, so that they can vote against the others.
        final boolean isNext = cluster().noneMatch(peer -> peer.hasBetterLogThan(own) && !peer.isVoting());
        return isWaitOver && isNext
                ? new Join(own.identity(), true)
                : new Wait("the other members, so that the most complete log wins");
    }

    /** Returns whether neither this member nor any that has replied has a log, so that to join is to form a cluster. */
    public boolean knowsNoHistory() {
        return !own.hasHistory()
                && lastKnown.stream().filter(own::isOfSameCluster).noneMatch(PeerState::hasHistory);
    }

    /**
     * Returns the leader to copy the state from, if a majority without this member confirms it; such a leader has every
     * acknowledged entry.
     */
    public Optional<Fetch> confirmedLeader() {
        final List<PeerState> led = peers.stream()
                .filter(own::isOfSameCluster)
                .filter(PeerState::hasLeader)
                .toList();
        for (final PeerState peer : led) {
            final List<PeerState> group = led.stream()
                    .filter(other -> other.term() == peer.term() && other.isOfSameCluster(peer))
                    .toList();
            final Optional<PeerState> leader = group.stream()
                    .filter(other -> other.activity() == Activity.LEADING)
                    .findFirst();
            if (leader.isPresent() && group.size() >= majority()) {
                return Optional.of(
                        new Fetch(peer.identity(), peer.term(), leader.get().member()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the highest election term in which this member, or any known member with the given cluster identity, has
     * voted. A member that lost its directory may already have voted in that term.
     */
    public long highestTerm(final ClusterIdentity identity) {
        return lastKnown.stream()
                .filter(peer -> peer.identity().matches(identity))
                .mapToLong(PeerState::votedTerm)
                .reduce(own.votedTerm(), Math::max);
    }

    /**
     * Returns whether this member, as leader of {@code term}, should step down: it and its followers are no majority,
     * and a leaderless member cannot follow it because it has voted in a later term.
     */
    boolean needsLaterVoter(final long term) {
        final List<PeerState> voters = peers.stream()
                .filter(own::isOfSameCluster)
                .filter(PeerState::isVoting)
                .toList();
        return voters.stream().anyMatch(peer -> !peer.hasLeader() && peer.votedTerm() > term)
                && 1
                                + voters.stream()
                                        .filter(peer -> peer.hasLeader() && peer.term() == term)
                                        .count()
                        < majority();
    }

    /**
     * Returns whether this member should restart to replace its damaged archive: a majority without it has a leader and
     * can supply the state. Members of that majority with superseded damage take turns, by ID.
     */
    public boolean mayLeaveForRepair() {
        final List<PeerState> suppliers = suppliers();
        final boolean isNext = !suppliers.contains(own)
                || suppliers.stream().noneMatch(peer -> peer.readableFrom() != 0 && peer.member() < own.member());
        return own.readableFrom() != 0 && isNext && canSupplyStateTo(own);
    }

    /** Returns whether a majority without the given member has a leader and a readable state. */
    public boolean canSupplyStateTo(final PeerState member) {
        return suppliers().stream()
                        .filter(other -> other.member() != member.member())
                        .count()
                >= majority();
    }

    private List<PeerState> suppliers() {
        return cluster()
                .filter(peer -> peer.hasLeader() && peer.condition() == Condition.INTACT)
                .filter(peer -> peer.readableFrom() != StorageStatus.NEEDS_SNAPSHOT)
                .toList();
    }

    /** Returns the cluster identity that a majority of the members shares, if it differs from this member's. */
    public Optional<ClusterIdentity> foreignMajority() {
        final List<PeerState> foreign =
                peers.stream().filter(peer -> !own.isOfSameCluster(peer)).toList();
        return foreign.stream()
                .filter(peer -> foreign.stream()
                                .filter(other -> other.identity().matches(peer.identity()))
                                .count()
                        >= majority())
                .map(PeerState::identity)
                .findFirst();
    }

    /**
     * Returns whether the election at startup need not wait for more members. That requires a majority voting with
     * intact logs, and that each remaining member is known to belong to another cluster or to need a copy of the
     * leader's log.
     */
    boolean hasAllVoters() {
        final Predicate<PeerState> isVoter = peer -> peer.condition() == Condition.INTACT && peer.isVoting();
        // A foreign member exits as soon as it has seen the majority.
        return cluster().count()
                                + lastKnown.stream()
                                        .filter(peer -> !own.isOfSameCluster(peer))
                                        .count()
                        == size
                && cluster().filter(isVoter).count() >= majority()
                && cluster()
                        .allMatch(peer ->
                                isVoter.test(peer) || (own.hasHistory() && peer.condition() != Condition.INTACT));
    }

    /**
     * Returns whether a majority votes with intact logs of a cluster that has run before, and nobody else votes. One of
     * them has each acknowledged entry, so the absent members are not needed.
     */
    boolean hasIntactMajority() {
        final List<PeerState> voters = cluster().filter(PeerState::isVoting).toList();
        return voters.size() >= majority()
                && voters.stream().allMatch(voter -> voter.condition() == Condition.INTACT && voter.hasHistory());
    }

    /** Returns whether a leader's newest snapshot is more than {@code bytes} beyond the end of this member's log. */
    public boolean trailsSnapshotBy(final long bytes) {
        return cluster().anyMatch(peer -> peer.activity() == Activity.LEADING && peer.logEnd() - own.logEnd() > bytes);
    }

    /** Returns whether this member and those that reply are a majority. */
    public boolean reachesMajority() {
        return cluster().count() >= majority();
    }

    /** Returns this member and the replying members of the same cluster. */
    public Stream<PeerState> cluster() {
        return Stream.concat(Stream.of(own), peers.stream().filter(own::isOfSameCluster));
    }

    public int majority() {
        return size / 2 + 1;
    }
}
