package io.stowage.server.cluster.join;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.HostPort;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.log.LossMarker;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.session.MemberCredentials;
import io.stowage.server.config.Key;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until a member without an intact log may vote, and fetches the state for it if {@link JoinRules} say so. */
final class PendingJoin {
    private static final Logger LOGGER = LoggerFactory.getLogger(PendingJoin.class);
    private static final long CHECK_INTERVAL_MS = 50;
    private static final long RETRY_PAUSE_MS = 1_000;
    private static final long COPY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SECRET_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LOG_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    /** The ID of an unused Aeron stream, subscribed to only in order to bind the consensus port. */
    private static final int PLACEHOLDER_STREAM = 5_791;

    private final ClusterMemberContext ctx;
    private final OwnState own;
    private final MemberNameResolver names;
    private final PeerProbe probe;
    private final MembershipWatch watch;
    private final long startNs = System.nanoTime();
    private volatile String awaited = "the other members";
    private long awaitedSinceNs = startNs;
    private String logged = "";
    private boolean hasWarnedOfMajority;

    PendingJoin(
            final ClusterMemberContext ctx,
            final OwnState own,
            final MemberNameResolver names,
            final PeerProbe probe,
            final MembershipWatch watch) {
        this.ctx = ctx;
        this.own = own;
        this.names = names;
        this.probe = probe;
        this.watch = watch;
    }

    /**
     * Binds the consensus port until the returned client is closed, so that this member answers other members' state
     * queries before its consensus module runs.
     */
    static Aeron bindPort(final ClusterMemberContext ctx, final ErrorHandler errors) {
        final Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clientName("stowage-join")
                .errorHandler(errors));
        try {
            aeron.addSubscription(
                    "aeron:udp?endpoint=" + ctx.members().member(ctx.memberId()).consensus(), PLACEHOLDER_STREAM);
            return aeron;
        } catch (final RuntimeException e) {
            aeron.close();
            throw e;
        }
    }

    /** Returns what the member is waiting for. Thread-safe. */
    String awaited() {
        return awaited;
    }

    /**
     * Blocks until the member may vote, fetching the leader's state if necessary. Returns false if the task was ended
     * first.
     */
    boolean await(final PeriodicTask task) throws IOException {
        do {
            final JoinRules rules = watch.rules();
            if (!hasWarnedOfMajority && watch.isMajorityOverdue()) {
                hasWarnedOfMajority = true;
                LOGGER.warn(
                        "member {} reaches no majority of the members (members that reply: {}); start them, and check hosts, ports and firewalls",
                        ctx.memberId(),
                        replying(rules));
            }
            if ((isIntact() || own.log().cause().equals(DamageRepair.CAUSE))
                    && rules.confirmedLeader().isEmpty()) {
                if (System.nanoTime() - startNs < 3 * ctx.elections().electionTimeoutNs()) {
                    continue;
                }
                LOGGER.warn("member {} keeps its log, because the others have no leader", ctx.memberId());
                new LogFiles(ctx.directory()).markCaughtUp();
                own.markIntact();
                return true;
            }
            switch (decide(rules)) {
                case JoinRules.Wait wait ->
                    report(wait.awaited() + " (" + own.log().cause() + "; members that reply: " + replying(rules)
                            + ")");
                case JoinRules.Join join -> {
                    join(join, rules);
                    return true;
                }
                case JoinRules.Fetch leader -> {
                    // For one election timeout, the leader may still count this member's previous process in its
                    // majority.
                    if (System.nanoTime() - startNs > ctx.elections().electionTimeoutNs()
                            && (fetch(leader, task) || (isIntact() && !task.isEnded()))) {
                        return true;
                    }
                }
            }
        } while (task.pause(CHECK_INTERVAL_MS));
        return false;
    }

    /** A member with an intact log fetches the state only to save time, and starts with that log if it cannot. */
    private boolean isIntact() {
        return own.log().condition() == Condition.INTACT;
    }

    private JoinRules.Decision decide(final JoinRules rules) {
        for (final PeerMessage reply : probe.replies()) {
            if (reply.state().hasLeader() && rules.own().isOfSameCluster(reply.state())) {
                names.accept(reply.hosts());
            }
        }
        final Optional<String> duplicate = probe.duplicateAddress();
        final boolean mayProceed = System.nanoTime() - startNs > ctx.elections().startupCanvassTimeoutNs()
                && (rules.own().hasHistory() || !ctx.config().isTrue(Key.CLUSTER_BOOTSTRAP_NEEDS_ALL));
        return duplicate.isPresent()
                ? new JoinRules.Wait("the end of another process that runs as this member, at " + duplicate.get())
                : rules.decide(mayProceed);
    }

    private static String replying(final JoinRules rules) {
        final String ids = Stream.concat(
                        rules.peers().stream().map(PeerState::member), rules.earlier().keySet().stream())
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return ids.isEmpty() ? "none" : ids;
    }

    private void report(final String what) {
        if (!what.equals(awaited)) {
            awaited = what;
            awaitedSinceNs = System.nanoTime();
        } else if (!what.equals(logged) && System.nanoTime() - awaitedSinceNs > LOG_DELAY_NS) {
            logged = what;
            LOGGER.info("member {} does not vote yet, and waits for {}", ctx.memberId(), what);
        }
    }

    private void join(final JoinRules.Join join, final JoinRules rules) throws IOException {
        if (join.mayLoseEntries()) {
            LOGGER.warn(
                    "a majority of the members may have lost log entries, so the most complete log wins, and the newest commands may be lost; member {} votes although {}",
                    ctx.memberId(),
                    own.log().cause());
            LossMarker.write(ctx.directory());
        }
        if (own.log().condition() == Condition.EMPTY) {
            final LogFiles files = new LogFiles(ctx.directory());
            files.abstainUpTo(rules.highestTerm(join.identity()));
            join.identity().write(files);
            own.identity(join.identity());
            own.markIntact();
        }
    }

    /**
     * Throws if the source member rejects this member's secret. The copy itself needs only the operator's secret, so a
     * member with a wrong secret would otherwise join, and fail in a later election.
     */
    private void requireAcceptedSecret(final int source) {
        if (!isIntact()
                && ctx.canProveItself()
                && RecordedLog.rejects(RecordedLog.remoteContext(
                                ctx.media().aeronDirectoryName(),
                                ctx.members().member(source).archive(),
                                ctx.members().member(ctx.memberId()).host(),
                                SECRET_TIMEOUT_NS)
                        .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions())))) {
            throw new ServerException(
                    "member " + source + " rejects the secret of member " + ctx.memberId()
                            + ", which a rotation, restore or adopt may have replaced; copy the file 'secrets' from another member");
        }
    }

    private boolean fetch(final JoinRules.Fetch leader, final PeriodicTask task) throws IOException {
        leader.sources().forEach(this::requireAcceptedSecret);
        awaited = "the state, which it is fetching from the leader";
        LOGGER.info(
                "member {} fetches the state from the leader, because {}",
                ctx.memberId(),
                isIntact() ? "its log is far behind" : own.log().cause());
        final StagedCopy staged = new StagedCopy(ctx.directory());
        try {
            if (isIntact()) {
                makeSpace();
            }
            if (!copy(staged, leader, task)) {
                return false;
            }
            final LogState copied = staged.verify();
            HostDirectory.writeMemberNumber(ctx.directory(), ctx.memberId());
            staged.install(leader.identity(), watch.rules().highestTerm(leader.identity()), names.list());
            own.identity(leader.identity());
            own.log(copied);
            LOGGER.info("member {} has fetched the state, up to log position {}", ctx.memberId(), copied.end());
            return true;
        } catch (final IOException | ServerException | AeronException e) {
            if (staged.isInstalling() || (e instanceof IOException && !isIntact())) {
                throw e;
            }
            LOGGER.warn("member {} could not fetch the state: {}", ctx.memberId(), e.getMessage());
            task.pause(RETRY_PAUSE_MS);
            return false;
        } finally {
            staged.discard();
        }
    }

    /**
     * Deletes this member's old log if disk space runs low while the leader's log is copied. That is safe, because a
     * majority confirms the leader without this member. Throws if there is no old log and the disk is full.
     */
    private void makeSpace() throws IOException {
        final long freeBytes = ctx.directory().toFile().getUsableSpace();
        if (freeBytes >= Math.max(ctx.journal().minFreeBytes(), DiskFaults.FULL_BYTES)) {
            return;
        }
        if (isIntact()) {
            throw new ServerException("its disk is nearly full");
        }
        final LogFiles files = new LogFiles(ctx.directory());
        if (own.log().condition() != Condition.EMPTY && Files.exists(files.archive())) {
            final String cause = "its log was deleted to make space for the leader's";
            LOGGER.warn("member {}: {}", ctx.memberId(), cause);
            files.markUnusable(cause);
            own.log(LogState.unusable(cause));
            IoUtil.delete(files.archive().toFile(), false);
        } else if (freeBytes < DiskFaults.FULL_BYTES) {
            throw new IOException("No space left on device");
        }
    }

    /**
     * Copies the leader's snapshot and log into the staging directory, and returns true once complete. Returns false if
     * the task ends, a majority no longer confirms that leader, or a second process with this member's ID appears.
     */
    private boolean copy(final StagedCopy staged, final JoinRules.Fetch leader, final PeriodicTask task)
            throws IOException {
        final LogCopySource source = new LogCopySource(
                leader.sources().stream().map(ctx.members()::member).toList(),
                names,
                true,
                ctx.sessions().secrets(),
                probe.encryption(),
                HostPort.bracketed(probe.address().getHostAddress()),
                ctx.log().segmentBytes(),
                COPY_TIMEOUT_NS);
        try (LogCopy copy = staged.start(source)) {
            while (!task.isEnded()
                    && decide(watch.rules()) instanceof JoinRules.Fetch current
                    && current.term() == leader.term()
                    && current.identity().matches(leader.identity())) {
                if (copy.isComplete()) {
                    return true;
                }
                if (copy.work() == 0) {
                    if (leader.term() != LogState.NO_TERM || copy.sourceMember() >= 0) {
                        makeSpace();
                    }
                    task.pause(1);
                }
            }
            return false;
        }
    }
}
