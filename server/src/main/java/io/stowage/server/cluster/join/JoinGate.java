package io.stowage.server.cluster.join;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.aeron.Abstention;
import io.stowage.server.aeron.BallotBackoff;
import io.stowage.server.aeron.GuardedModule;
import io.stowage.server.aeron.LeaderPacing;
import io.stowage.server.aeron.TermGuard;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.log.LossMarker;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.config.Key;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds what stands between a member and its vote: the condition of its log, the guards around its consensus module, and
 * its view of the others. It decides nothing; {@code MemberLifecycle} does. The methods that change the log block.
 */
public final class JoinGate implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(JoinGate.class);

    /** The ID of an unused Aeron stream, subscribed to only in order to bind the consensus port. */
    private static final int PLACEHOLDER_STREAM = 5_791;

    /** How many election timeouts a majority with intact logs waits by default for members that start with it. */
    private static final int INTACT_MAJORITY_TIMEOUTS = 5;

    /** Matches Aeron's message that it has truncated the log, which is the only way in which it reports that. */
    private static final Pattern TRUNCATION =
            Pattern.compile("Truncating Cluster Log.* this\\.commitPosition=(\\d+).* newPosition=(\\d+)");

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final MemberEncryption encryption;
    private final Participant member;
    private final ErrorHandler errors;
    private final LogFiles files;
    private final OwnState own;
    private final ConsensusFilter filter;
    private final TermGuard terms;
    private final ResourceStack opened = new ResourceStack();
    private final long startNs = System.nanoTime();
    private volatile @Nullable PeerObserver watch;
    private @Nullable Aeron port;

    /**
     * Checks and repairs the member's log on disk. This must happen before the media driver starts and deletes the
     * counters of the last run.
     */
    public JoinGate(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final MemberEncryption encryption,
            final Participant member,
            final ErrorHandler errors) {
        this.ctx = ctx;
        this.names = names;
        this.encryption = encryption;
        this.member = member;
        this.errors = errors;
        files = new LogFiles(ctx.directory());
        final LogState log = LogRecovery.run(ctx.directory(), ctx.media().aeronDirectoryName());
        if (log.condition() == Condition.UNUSABLE && ctx.members().size() <= 2) {
            throw new ServerException("this member cannot start, because " + log.cause()
                    + "; run 'stowage cluster restore' on a backup or a data directory");
        }
        try {
            final ClusterIdentity identity = log.condition() == Condition.EMPTY
                    ? new ClusterIdentity(ctx.clusterId(), 0, 0)
                    : ClusterIdentity.read(files, ctx.clusterId());
            own = new OwnState(
                    ctx.memberId(),
                    identity,
                    log,
                    files.votedTerm().orElse(LogState.NO_TERM),
                    new InitialRules(ctx.upgradePolicy().firstLevel(), ctx.configuredLimits()),
                    member.storage());
        } catch (final IOException e) {
            throw failure(e);
        }
        terms = new TermGuard(
                ctx.elections().queryTimeoutNs() + ctx.elections().longestCandidateTimeoutNs(),
                canCandidateHide() ? BallotBackoff.LONGEST_NS : 0);
        filter = new ConsensusFilter(ctx.members(), own, names, terms, encryption);
        filter.versions().onFeatureLevel(member.featureLevel());
    }

    /** Makes the member size its buffers and commands for the log that it has, whatever the setting says. */
    public void adoptTermLength() {
        if (own.log().condition() == Condition.UNUSABLE) {
            return;
        }
        try {
            files.termLength().ifPresent(ctx.log()::recordedTermLength);
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Returns the filter to install in the member's media driver. */
    public DatagramFilter filter() {
        return filter;
    }

    /** Starts to query the other members in the background. The media driver must be running. */
    public void queryMembers() {
        try {
            final PeerProbe probe = opened.keep(new PeerProbe(
                    ctx.members(),
                    ctx.memberId(),
                    names,
                    encryption,
                    ctx.elections().queryTimeoutNs()));
            watch = opened.keep(new PeerObserver(ctx, own, filter, member, probe, errors).start());
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Binds the consensus port until the member starts, so that it answers the others' queries while it waits. */
    public void bindPort() {
        port = opened.keep(Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clientName("stowage-join")
                .errorHandler(member::fail)));
        port.addSubscription(
                "aeron:udp?endpoint=" + ctx.members().member(ctx.memberId()).consensus(), PLACEHOLDER_STREAM);
    }

    public PeerState ownState() {
        return own.get();
    }

    public LogState log() {
        return own.log();
    }

    public PeerView peers() {
        return Objects.requireNonNull(watch).view();
    }

    public MemberVersions versions() {
        return filter.versions();
    }

    public Abstention abstention() {
        return filter.abstention();
    }

    /** Returns whether another member's last reply said that it leaves elections to the others. */
    public boolean abstains(final int other) {
        return Objects.requireNonNull(watch).probe.abstains(other);
    }

    /** Opens a probe of another member's consensus port. */
    public LivenessProbe newProbe(final InetSocketAddress consensusPort) throws IOException {
        return new LivenessProbe(Objects.requireNonNull(watch).probe.address(), consensusPort, encryption, own::get);
    }

    public StateFetch newFetch() {
        return new StateFetch(ctx, own, names, Objects.requireNonNull(watch).probe);
    }

    /** Records the decision to vote with the present log. */
    public void keepLog(final JoinRules.Join join, final long votedTerm) throws IOException {
        if (join.mayLoseEntries()) {
            LOGGER.warn(
                    "a majority of the members may have lost log entries, so the most complete log wins, and the newest commands may be lost; member {} votes although {}",
                    ctx.memberId(),
                    own.log().cause());
            LossMarker.write(ctx.directory());
        }
        if (own.log().condition() == Condition.EMPTY) {
            files.abstainUpTo(votedTerm);
            join.identity().write(files);
            own.identity(join.identity());
            own.markIntact();
        }
    }

    public void markForRepair() throws IOException {
        files.markForRepair();
    }

    public void markIntact() throws IOException {
        files.markCaughtUp();
        own.markIntact();
    }

    /** Starts the member, which votes from then on. */
    public void open() throws IOException {
        files.beginRun(ctx.syncLevel());
        terms.onStart(files.votedTerm().orElse(LogState.NO_TERM));
        own.markStarting();
        member.start(opened);
        CloseHelper.close(port);
    }

    /** Returns the level and limits with which a new cluster starts. */
    public InitialRules initialRules() {
        return Objects.requireNonNull(watch).initialRules();
    }

    /**
     * Returns a callback to run in each duty cycle of the consensus module, which tracks its election state and terms.
     * It also shortens the module's startup wait for absent members: by the time since this gate was created, or to one
     * election timeout if those members are known not to vote.
     */
    public LongConsumer observer(final ConsensusModule.Context module, final LongSupplier flushNs) {
        final PeerObserver current = Objects.requireNonNull(watch);
        final long shortestNs = ctx.elections().electionTimeoutNs();
        final long remainingNs =
                Math.max(2 * shortestNs, ctx.elections().startupCanvassTimeoutNs() - (System.nanoTime() - startNs));
        final long withMajorityNs = ctx.config().isSet(Key.CLUSTER_STARTUP_CANVASS_TIMEOUT)
                ? remainingNs
                : Math.min(remainingNs, INTACT_MAJORITY_TIMEOUTS * shortestNs);
        final BallotBackoff ballots = new BallotBackoff(ctx.elections().candidateTimeoutNs(), flushNs);
        return time -> {
            if (own.observe(module)) {
                current.wake();
                member.onObservation();
            }
            terms.observe(module);
            module.electionTimeoutNs(
                    ballots.timeoutNs(ElectionState.get(module.electionStateCounter()), terms.hasMajority(), time));
            final long forAbsentNs = current.hasIntactMajority() ? withMajorityNs : remainingNs;
            module.startupCanvassTimeoutNs(current.hasAllVoters() ? shortestNs : forAbsentNs);
        };
    }

    /** Returns whether a majority can confirm a leader to a voter while its candidate's ballot is still open. */
    private boolean canCandidateHide() {
        return ctx.members().size() >= 5;
    }

    /** Launches the consensus module with the safety checks in place. Its context must have an {@link #observer}. */
    public ConsensusModule launch(
            final ConsensusModule.Context module, final LeaderPacing pacing, final Consumer<ConsensusModule> onLaunch) {
        return GuardedModule.launch(module, terms, encryption, pacing, onLaunch);
    }

    /** Keeps the others from counting on this member while its consensus module closes. Does not block. */
    public void onLeaving() {
        own.markLeaving();
    }

    /**
     * Records that the consensus module has been closed, so that this member reports itself to the others as starting.
     */
    public void onLeft() {
        own.markStarting();
        Objects.requireNonNull(watch).wake();
    }

    /**
     * Forwards an error of the consensus module, and stops the member to fetch the state again if committed entries
     * were truncated. That happens if a majority lost entries and elected a leader without this member: Aeron truncates
     * this member's log, but keeps the state, snapshots and terms built on the removed entries.
     */
    public void onConsensusError(final Throwable error) {
        errors.onError(error);
        final Matcher truncation = TRUNCATION.matcher(String.valueOf(error.getMessage()));
        if (!(error instanceof ClusterEvent) || !truncation.find()) {
            return;
        }
        final long end = Long.parseLong(truncation.group(2));
        try (RecordingLog terms = new RecordingLog(files.cluster().toFile(), false)) {
            final RecordingLog.Entry last = terms.findLastTerm();
            if (end < Long.parseLong(truncation.group(1)) || (last != null && end < last.termBaseLogPosition)) {
                final String cause = "it has entries beyond position " + end + " that the majority does not have";
                files.markUnusable(cause);
                member.fail(LogState.cannotCatchUp(cause));
            }
        } catch (final IOException e) {
            member.fail(failure(e));
        }
    }

    /** Returns the exception with which the member stops after a failed file or socket operation. */
    public ServerException failure(final IOException e) {
        final String advice = e instanceof BindException
                ? names.host(ctx.memberId())
                        + " must be an address of this machine; correct DNS, /etc/hosts or cluster.members"
                : "check the disk of " + ctx.directory();
        return new ServerException(
                "member " + ctx.memberId() + " cannot join the cluster (" + FileErrors.describe(e) + "): " + advice, e);
    }

    @Override
    public void close() {
        final Throwable failed = opened.closeAll(null);
        if (failed != null) {
            LangUtil.rethrowUnchecked(failed);
        }
    }
}
