package io.stowage.server.cluster.join;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.encryption.EncryptionWatch;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the other members on its own thread, and publishes the {@link PeerView}. It also adopts what a member learns from
 * them: their addresses, the cluster's origin, and the time of the last backup.
 */
final class PeerObserver implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeerObserver.class);
    private static final long INTERVAL_MS = 100;
    private static final long SETTLED_PAUSE_MS = 400;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    /** How long a member may be without a leader before it checks whether its log is too far behind. */
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(3);

    /** A member that applies this much between two checks is replaying, which frequent checks would slow down. */
    private static final long REPLAYING_BYTES = 128 << 10;

    private final ClusterMemberContext ctx;
    private final LogFiles files;
    private final OwnState own;
    private final ConsensusFilter filter;
    private final Participant member;
    final PeerProbe probe;
    private final ArchiveProbe archives;
    private final EncryptionWatch encryption;
    private final PeriodicTask task = new PeriodicTask("stowage-peers", INTERVAL_MS, this::check, this::onError);
    private final Set<Integer> reportedForeign = new HashSet<>();
    private volatile boolean hasAllVoters;
    private volatile boolean hasIntactMajority;
    private volatile long hadLeaderAtNs = System.nanoTime();
    private volatile PeerView view = PeerView.NONE;
    private long rounds;
    private long applied;
    private boolean hasReadOrigin;

    PeerObserver(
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
        encryption = new EncryptionWatch(probe.encryption(), ctx.directory());
        archives = new ArchiveProbe(ctx, this::needsArchiveOf, errors);
    }

    PeerObserver start() {
        archives.start();
        task.start();
        task.wake();
        return this;
    }

    /** Thread-safe. */
    PeerView view() {
        return view;
    }

    /** Starts the next round now. Thread-safe. */
    void wake() {
        task.wake();
    }

    private JoinRules rules() {
        return view.rules(ctx.members().size(), own.get(), System.nanoTime());
    }

    /**
     * Returns whether, at the last check, the election at startup had no further voters to wait for: see
     * {@link JoinRules#hasAllVoters}. Thread-safe.
     */
    boolean hasAllVoters() {
        return hasAllVoters;
    }

    /** Returns {@link JoinRules#hasIntactMajority} as of the last check, during an election. Thread-safe. */
    boolean hasIntactMajority() {
        return hasIntactMajority;
    }

    /** Returns the level and limits for a new cluster that suit every member seen so far. Thread-safe. */
    InitialRules initialRules() {
        final Set<Integer> tooOld = filter.versions().tooOld();
        final List<@Nullable InitialRules> offers = new ArrayList<>();
        for (final PeerMessage reply : probe.lastReplies()) {
            if (own.get().isOfSameCluster(reply.state())
                    && !tooOld.contains(reply.state().member())) {
                offers.add(reply.offer());
            }
        }
        return own.offer.commonWith(offers, ctx.members().size());
    }

    private boolean needsArchiveOf(final int id) {
        final PeerState state = own.get();
        final Optional<PeerState> peer =
                rules().lastKnown().stream().filter(each -> each.member() == id).findFirst();
        return state.activity() != PeerState.Activity.WAITING
                && System.nanoTime() - hadLeaderAtNs > CATCH_UP_NS
                && peer.map(each -> each.isVoting() && state.isOfSameCluster(each))
                        .orElse(true);
    }

    private void check() {
        try {
            filter.versions().onFeatureLevel(member.featureLevel());
            probe.queryAll(own.get(), filter.mtuLength);
            publish();
            encryption.check();
            final JoinRules rules = rules();
            hasAllVoters = !rules.own().hasLeader() && rules.hasAllVoters();
            hasIntactMajority = !rules.own().hasLeader() && rules.hasIntactMajority();
            filter.terms()
                    .review(
                            rules.confirmedLeader().map(leader -> leader.term()),
                            rules::needsLaterVoter,
                            System.nanoTime());
            reportForeignMembers(rules);
            rules.cluster().forEach(peer -> member.storage().onBackup(peer.lastBackupMs()));
            if (rules.own().hasLeader()) {
                hadLeaderAtNs = System.nanoTime();
                learnOrigin(rules);
                task.pause(SETTLED_PAUSE_MS);
            } else {
                member.onObservation();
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
                LOGGER.warn(
                        "member {} is ignored: it belongs to {}",
                        peer.member(),
                        rules.own().identity().describeOther(peer.identity()));
            }
        }
    }

    private void publish() throws IOException {
        final PeerState state = own.get();
        // Before the view, because a fetch needs the leader's address. A voting member reads the addresses from its
        // log.
        if (state.activity() == PeerState.Activity.WAITING) {
            probe.adoptAddresses(state);
        }
        for (final PeerMessage reply : probe.replies()) {
            if (reply.offer() != null && state.isOfSameCluster(reply.state())) {
                filter.versions().onOffer(reply.state().member(), reply.offer().level());
            }
        }
        final Map<Integer, Long> logStarts = new HashMap<>();
        archives.logs().forEach((id, log) -> logStarts.put(id, log.start()));
        final InetAddress moved = state.hasLeader() ? null : probe.newLocalAddress();
        final String addressChange = moved == null
                ? ""
                : "now resolves to " + moved.getHostAddress() + ", but it listens at "
                        + probe.address().getHostAddress();
        // The key exchange may use up the first round.
        final boolean isFirstRoundOver = ++rounds >= (probe.encryption().isEnabled() ? 2 : 1);
        final Set<Integer> reported = view.tooOld();
        view = new PeerView(
                isFirstRoundOver,
                probe.timedReplies(),
                filter.versions().tooOld(),
                logStarts,
                probe.refusingCount(),
                addressChange);
        if (!reported.containsAll(view.tooOld())) {
            LOGGER.error("{}", view.refusal());
        }
    }

    private void learnOrigin(final JoinRules rules) throws IOException {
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
