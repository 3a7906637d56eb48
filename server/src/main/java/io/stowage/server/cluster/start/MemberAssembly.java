package io.stowage.server.cluster.start;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.engine.Engine;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.aeron.CatchUpBackoff;
import io.stowage.server.aeron.LeaderPacing;
import io.stowage.server.aeron.ServiceClient;
import io.stowage.server.cluster.agreement.MemberLimits;
import io.stowage.server.cluster.agreement.StateHashPublisher;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.datagram.MemberDatagramListener;
import io.stowage.server.cluster.join.JoinGate;
import io.stowage.server.cluster.join.Participant;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.leadership.LogProgress;
import io.stowage.server.cluster.leadership.MaintenanceWatch;
import io.stowage.server.cluster.leadership.MemberCore;
import io.stowage.server.cluster.lifecycle.Candidacy;
import io.stowage.server.cluster.lifecycle.MemberLifecycle;
import io.stowage.server.cluster.lifecycle.MemberObservation;
import io.stowage.server.cluster.lifecycle.MemberState;
import io.stowage.server.cluster.log.ClusterSnapshotSchedule;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogRetention;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.OwnArchive;
import io.stowage.server.cluster.log.Scrubber;
import io.stowage.server.cluster.members.LeaderWatch;
import io.stowage.server.cluster.members.MemberAddresses;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.cluster.members.MoveWatch;
import io.stowage.server.cluster.members.PeerWatch;
import io.stowage.server.cluster.service.BackgroundSnapshots;
import io.stowage.server.cluster.service.MemberFailure;
import io.stowage.server.cluster.service.MemberHost;
import io.stowage.server.cluster.service.MemberJournal;
import io.stowage.server.cluster.service.MemberProgress;
import io.stowage.server.cluster.service.SnapshotListing;
import io.stowage.server.cluster.service.StowageService;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.cluster.status.StateFile;
import io.stowage.server.cluster.status.StatusExchange;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.encryption.EncryptionWatch;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.host.Host;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalRetention;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.lifecycle.VitalThreads;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.snapshot.StorageStatus;
import io.stowage.server.tls.ListenerHost;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and starts a cluster member on a {@link Host}. Steps that can fail quickly come first: directory, media
 * driver, archive, service, consensus module.
 *
 * <p>Aeron's mark files are kept in the media driver's directory, whose previous owner is known to be gone once this
 * process has locked the data directory. A killed member can therefore restart immediately.
 */
public final class MemberAssembly implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberAssembly.class);

    /** A backlog of this size explains why a session does not open in time. */
    private static final long BUSY_BYTES = 64 << 10;

    private static final int SMALLEST_FAULT_TOLERANT_SIZE = 3;
    private static final String CLUSTER = "cluster";

    private final ClusterMemberContext ctx;
    private final Host host;
    private final ErrorRelay errors;
    private final JournalDirectoryLock lock;
    private final AeronContexts contexts;
    private final OwnArchive ownArchive;
    private final MemberNameResolver names;
    private final MoveWatch moves;
    private final MemberEncryption encryption;
    private final JoinGate gate;
    private final @Nullable MemberDatagramListener datagramListener;
    private final MemberFailure failure;
    private final MemberProgress memberProgress = new MemberProgress();
    private final MemberStatuses statuses = new MemberStatuses();
    private final LeadershipTransfer transfer = new LeadershipTransfer(this::wakeLifecycle);
    private final RelayLink relay = new RelayLink();
    private final LeaderExitWatch exitWatch;
    private final Candidacy candidacy;
    private final LifecycleRunner lifecycle;
    private final MemberCore core = new MemberCore(this::launch);
    private volatile @Nullable MemberHost shared;

    private volatile boolean hasEnded;
    private volatile @Nullable String movedTo;

    private MemberAssembly(final ClusterMemberContext ctx, final Host host) {
        this.ctx = ctx;
        this.host = host;
        this.errors = host.errors();
        this.failure = new MemberFailure(errors);
        this.lock = host.openDirectory();
        this.contexts = new AeronContexts(ctx);
        this.ownArchive = contexts.backgroundArchive();
        this.names = new MemberNameResolver(ctx.members(), MemberListFile.read(ctx.directory()));
        host.keep(MemberAddresses.start(ctx, names));
        this.moves = new MoveWatch(ctx, names, directory(CLUSTER), this::isLeader, this::onMoved);
        final HostStatus status = host.status();
        status.cluster(ctx.clusterId());
        status.endedBy(failure::cause);
        status.leadsWhen(this::isLeader);
        ctx.sessions().access().persistIn(ctx.directory().resolve(CLUSTER).resolve("revocations"));
        ctx.sessions().access().onLookup(ctx.media().wakeups().service()::wake);
        status.queries().onSubmit(ctx.media().wakeups().service()::wake);
        this.encryption = MemberEncryption.ofMember(
                EncryptionWatch.effectiveMode(ctx.encryption(), ctx.directory()),
                ctx.sessions().access()::peerSecrets,
                ctx.members(),
                ctx.memberId());
        status.encryption(encryption);
        host.authenticationMonitor().membersEncryptedWhen(encryption::isRequired);
        host.openMonitoring();
        new SnapshotStore(ctx.directory()).deleteUnfinished();

        final Voter voter = new Voter();
        this.gate = new JoinGate(ctx, names, encryption, voter, host.storageErrors());
        gate.adoptTermLength();
        status.driver(host.keep(EmbeddedDriver.launch(
                ctx.media(),
                ctx.sessions(),
                errors,
                gate.filter(),
                settings -> contexts.driver(settings).nameResolver(names))));
        LogBufferSpace.shortage(ctx).ifPresent(shortage -> {
            throw new ServerException(shortage);
        });
        this.datagramListener = openDatagramListener(names);
        host.keep(gate);
        this.exitWatch = host.keep(new LeaderExitWatch(ctx, names, gate, errors));
        final MemberWorkers workers =
                host.keep(new MemberWorkers(ctx, gate, core, contexts::ownArchive, this::wakeLifecycle));
        this.candidacy = new Candidacy(ctx.elections().electionTimeoutNs());
        this.lifecycle = host.keep(new LifecycleRunner(
                new MemberLifecycle(
                        LifecycleRunner.settings(ctx), workers, transfer, candidacy, status.storage, System.nanoTime()),
                this::observe,
                cause -> {
                    voter.fail(cause);
                    onTerminated();
                }));
        status.member(
                () -> lifecycle.status().state().label(),
                () -> lifecycle.status().recentElections());
        failure.leavesWhen(() -> !core.isActive());
        gate.queryMembers();
        host.supervise(this::progress, this::isBusy, this::onFailure);
        final LogProgress log = new LogProgress(ctx.tickIntervalMs());
        final BooleanSupplier ticks = () -> isLeader() && memberProgress.position() > 0;
        final String stalled = "the log, which commits nothing; check the members' disks and network, and its MTU";
        host.checks().add(stalled, () -> log.sample(ticks.getAsBoolean(), commitPosition(), System.nanoTime()));
        host.keep(LeaderWatch.start(ctx.media().aeronDirectoryName(), core::hasLeader, errors));
        host.keep(new StateFile(ctx.media().aeronDirectoryName(), status::memberState, errors));
        host.watchSecrets();
        if (ctx.isJournalOn()) {
            // A suspended journal has no files, and so nothing to take a snapshot of.
            host.scheduleSnapshots(
                    progress -> SnapshotMaker.copy(ctx.directory(), status.storage, progress),
                    () -> JournalRetention.hasJournal(ctx.directory()) ? memberProgress.position() : 0,
                    fault -> errors.onError(new DiskFaults(ctx.directory()).failure(fault)));
        }

        if (ctx.tlsEndpoint() != null) {
            host.openTls(
                    ctx.clusterId(),
                    "cluster:" + ctx.memberId() + '=' + me().ingress(),
                    new MemberLeadership(this, host.keep(PeerWatch.start(ctx, errors))),
                    datagramListener == null
                            ? null
                            : new ListenerHost.ChunkWay(datagramListener.link(), datagramListener),
                    relay);
            if (ctx.members().size() >= SMALLEST_FAULT_TOLERANT_SIZE) {
                exitWatch.start(Objects.requireNonNull(host.tls()).port());
            }
        }
        logStart();
        lifecycle.runFirstSteps(ctx.members().size() == 1);
        if (lifecycle.status().state() == MemberState.WAITING) {
            gate.bindPort();
        }
        workers.detach();
        lifecycle.start();
        status.waitsFor(() -> lifecycle.status().awaited());
        status.startsWhile(this::isStarting);
    }

    /**
     * Starts the archive, engine, consensus module and their background tasks, once the member may vote in elections.
     */
    private final class Voter implements Participant {
        @Override
        public void start(final ResourceStack opened) {
            // The member may have fetched another log since its start.
            gate.adoptTermLength();
            final Aeron client = opened.keep(contexts.archiveClient(host.storageErrors()));
            final Archive archive = opened.keep(Archive.launch(contexts.archive(client, errors, storage())
                    .threadFactory(new VitalThreads(errors, host::isClosing, MemberAssembly.this::termination))
                    .errorHandler(host.storageErrors())));
            ctx.media().wakeups().addOwnClient(archive.context().aeron());
            opened.keep(ownArchive);
            final LogRetention retention =
                    new LogRetention(ctx, host, ownArchive, core::snapshotCount, MemberAssembly.this::isLeader);
            retention.reclaimAtStart();

            shared = new MemberHost(
                    failure,
                    memberProgress,
                    statuses,
                    transfer,
                    new MaintenanceWatch(ctx.node(), names.address(ctx.memberId())),
                    names,
                    opened.keep(StateHashPublisher.start(ctx, names, core::hasLeader)),
                    core::currentTerm,
                    datagramListener,
                    relay,
                    host.status(),
                    host.authenticationMonitor(),
                    errors);
            HostDirectory.writeMemberNumber(ctx.directory(), ctx.memberId());
            opened.keep(core).join();
            opened.keep(moves.start());
            opened.keep(retention.start());
            opened.keep(new ClusterSnapshotSchedule(
                    ctx,
                    host,
                    memberProgress.snapshotCost,
                    retention,
                    () -> statuses.current(System.nanoTime()),
                    memberProgress::logPosition,
                    MemberAssembly.this::takeSnapshot));
            opened.keep(new Scrubber(
                    new LogFiles(ctx.directory()),
                    host,
                    archive.context().aeron(),
                    () -> !core.hasEverHadLeader(),
                    failure::stop));
            opened.keep(StatusExchange.start(
                    ctx,
                    host,
                    statuses,
                    gate.versions()::onStatusReport,
                    core::hasLeader,
                    memberProgress::logPosition));
        }

        @Override
        public void fail(final Throwable cause) {
            if (!host.isClosing()) {
                // This names the disk if it is the cause, and the first failure is the one that is reported.
                host.storageErrors().onError(cause);
                failure.stop(cause instanceof AeronException e ? StartFailure.of(ctx.memberId(), e) : cause);
            }
        }

        @Override
        public StorageStatus storage() {
            return host.status().storage;
        }

        @Override
        public int featureLevel() {
            return lock.mark().level();
        }

        @Override
        public long appliedPosition() {
            return memberProgress.logPosition();
        }

        @Override
        public long commitPosition() {
            return core.commitPosition();
        }

        @Override
        public void onObservation() {
            wakeLifecycle();
        }
    }

    private void wakeLifecycle() {
        lifecycle.wake();
    }

    private MemberObservation observe() {
        if (core.hasEnded() && isRunning()) {
            onTerminated();
        }
        final LogState log = gate.log();
        return new MemberObservation(
                isRunning(),
                gate.ownState(),
                log.cause(),
                log.awaitsRepair(),
                new MemberObservation.Consensus(
                        core.electionStep(), core.isLeading(), core.commitPosition(), memberProgress.logPosition()),
                gate.peers(),
                statuses.current(System.nanoTime()),
                host.checks().isUnfit() ? host.checks().cause() : "",
                System.currentTimeMillis());
    }

    /** Runs in each duty cycle of the consensus module. */
    private void applyCandidacy(final ConsensusModule.Context module, final long nowMs) {
        final boolean isLeader = module.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
        final boolean isElecting = module.electionStateCounter().getPlain() != ElectionState.CLOSED.code();
        gate.abstention().set(module, candidacy.abstains(isLeader, isElecting, TimeUnit.MILLISECONDS.toNanos(nowMs)));
    }

    private @Nullable MemberDatagramListener openDatagramListener(final MemberNameResolver names) {
        final MemberDatagramListener datagramListener =
                MemberDatagramListener.open(ctx, names.address(ctx.memberId()), memberProgress::position, errors);
        if (datagramListener == null) {
            return null;
        }
        host.status().overflowCount(datagramListener::overflowCount);
        return host.keep(datagramListener);
    }

    /**
     * Starts a new engine, journal, service and consensus module, each time that this member joins the cluster, and
     * adds them to {@code joined} for closing.
     */
    private ConsensusModule launch(final ResourceStack joined) {
        final Path first = ctx.firstState();
        final Engine engine = joined.keep(
                first != null && !HostDirectory.hasClusterState(ctx.directory())
                        ? FirstState.load(first, ctx.limits())
                        : new Engine(ctx.limits()));
        final MemberLimits limits = new MemberLimits(ctx, engine, lock.mark().level());

        // journal.sync is for the cluster's log, which has all that this journal has.
        final MemberJournal journal = joined.keep(new MemberJournal(
                () -> ctx.journal().copy().syncLevel(SyncLevel.PROCESS).errorHandler(errors),
                lock,
                errors,
                host.disk(),
                host.status().storage,
                engine));
        engine.auditListener(host.auditLog());
        joined.keep(() -> host.summarise(engine));
        final Aeron client = joined.keep(ServiceClient.connect(
                ctx.media().aeronDirectoryName(), ctx.media().wakeups(), errors));
        contexts.deleteCoreMarkFiles();
        final MemberHost own = Objects.requireNonNull(shared);
        final LeaderPacing pacing = new LeaderPacing(memberProgress::logPosition, relay);
        final SnapshotListing listing = new SnapshotListing(pacing);
        final BackgroundSnapshots snapshots = joined.keep(new BackgroundSnapshots(ctx, own, listing, ownArchive));
        joined.keep(ClusteredServiceContainer.launch(
                contexts.container(client, new StowageService(ctx, engine, limits, journal, snapshots, own))
                        .threadFactory(coreThreads())
                        .errorHandler(host.storageErrors())
                        .terminationHook(this::onTerminated)));
        joined.keep(gate::onLeft);
        joined.keep(candidacy::onLeft);
        final Failover failover = joined.keep(new Failover(ctx, exitWatch, gate::abstains, contexts.timers()));
        final ConsensusModule launched = joined.keep(gate.launch(
                contexts.consensus(limits.rulesHash(), () -> memberProgress.position() > 0, gate, relay)
                        .clusterTimeConsumerSupplier(module -> new CatchUpBackoff(module)
                                .andThen(time -> failover.onCycle(module))
                                .andThen(time -> pacing.onCycle(module, time))
                                .andThen(time -> listing.onCycle(module))
                                .andThen(time -> AeronContexts.allowLocalIngress(module))
                                .andThen(time -> applyCandidacy(module, time))
                                .andThen(gate.observer(module, () -> statuses.flushNs(ctx.memberId()))))
                        .threadFactory(coreThreads())
                        .random(failover.nominationDelays())
                        .errorHandler(gate::onConsensusError)
                        .terminationHook(this::onTerminated),
                pacing,
                failover::onLaunch));
        ctx.media().wakeups().addOwnClient(launched.context().aeron());
        return launched;
    }

    public static MemberAssembly start(final ClusterMemberContext ctx) {
        try {
            return Host.start(ctx, host -> new MemberAssembly(ctx, host));
        } catch (final AeronException e) {
            throw StartFailure.of(ctx.memberId(), e);
        }
    }

    public ClusterMemberContext context() {
        return ctx;
    }

    public Host host() {
        return host;
    }

    public MemberProgress memberProgress() {
        return memberProgress;
    }

    public boolean isStarting() {
        return isRunning() && lifecycle.status().isStarting();
    }

    public boolean isRunning() {
        return !hasEnded && !host.isClosing() && failure.cause() == null;
    }

    @Nullable
    public Throwable failure() {
        return failure.cause();
    }

    /**
     * Returns whether this member is the leader. It also checks the consensus module, which learns of an election
     * before the service does, and accepts no sessions during one.
     */
    public boolean isLeader() {
        return isRunning() && memberProgress.role() == Cluster.Role.LEADER && core.hasLeader();
    }

    /**
     * Returns the member ID of the last known leader, or -1 if there is none. If the service has read no start of a
     * term from the log, as after loading a snapshot, this may block to query the consensus module.
     */
    public int leaderMember() {
        final int logged = memberProgress.leaderMember();
        final ClusterMembership membership = logged == MemberProgress.NO_LEADER && core.hasLeader()
                ? MembersQuery.query(
                        directory(CLUSTER),
                        TimeUnit.NANOSECONDS.toMillis(ctx.elections().queryTimeoutNs()))
                : null;
        return membership == null ? logged : membership.leaderMemberId;
    }

    public long commitPosition() {
        return core.commitPosition();
    }

    public long snapshotCount() {
        return core.snapshotCount();
    }

    public boolean takeSnapshot() {
        return isLeader() && core.requestSnapshot(lock.mark().level());
    }

    @Nullable
    public String movedTo() {
        return movedTo;
    }

    @Override
    public void close() {
        host.close("member", () -> LOGGER.info("member {} stopped: {}", ctx.memberId(), host.summary()));
    }

    private MemberEndpoints.Member me() {
        return ctx.members().member(ctx.memberId());
    }

    private File directory(final String name) {
        return ctx.directory().resolve(name).toFile();
    }

    private void onMoved(final String machine) {
        movedTo = machine;
        end();
    }

    private void end() {
        hasEnded = true;
        if (!host.isClosing()) {
            ctx.terminationHook().run();
        }
    }

    /**
     * Stops the member when an Aeron agent terminates, unless the member has deliberately left the cluster and has not
     * failed.
     */
    private void onTerminated() {
        if (core.isActive() && failure.cause() == null && movedTo == null && !host.isClosing()) {
            errors.onError(termination());
        }
        if (core.isActive() || failure.cause() != null) {
            end();
        }
    }

    private void onFailure(final HostFailedException why) {
        failure.stop(why);
        end();
    }

    private HostFailedException termination() {
        return host.diagnose("Aeron Cluster terminated this member (thread "
                + Thread.currentThread().getName()
                + "), as it does after a stall of more than media.liveness-timeout; see 'stowage errors', then restart it"
                + LogBufferSpace.shortage(ctx)
                        .map(". Another possible cause: "::concat)
                        .orElse(""));
    }

    private ThreadFactory coreThreads() {
        return new VitalThreads(errors, () -> !core.isActive() || hasEnded || host.isClosing(), this::termination);
    }

    /**
     * Returns a value that stops changing only if the service stalls: the applied log position while there is a leader
     * and committed entries await applying, and otherwise the current time.
     */
    private long progress() {
        final long applied = memberProgress.logPosition();
        return core.hasLeader() && core.commitPosition() > applied ? applied : System.nanoTime();
    }

    private boolean isBusy() {
        return core.commitPosition() - memberProgress.logPosition() > BUSY_BYTES
                || LogProgress.waitsForDisk(
                        statuses.current(System.nanoTime()),
                        ctx.memberId(),
                        ctx.members().size());
    }

    private void logStart() {
        LOGGER.info(
                "member {} of cluster {} starts in {}: clients reach it at {}, schema version {}",
                ctx.memberId(),
                ctx.clusterId(),
                ctx.directory(),
                me().ingress(),
                MessageHeaderDecoder.SCHEMA_VERSION);
        LOGGER.info(
                "member {} waits up to {} ms for all other members to start, then continues with a majority",
                ctx.memberId(),
                TimeUnit.NANOSECONDS.toMillis(ctx.elections().startupCanvassTimeoutNs()));
        LOGGER.info(
                "election timeout {} ms, heartbeat interval {} ms, candidate timeout {} ms",
                TimeUnit.NANOSECONDS.toMillis(ctx.elections().electionTimeoutNs()),
                TimeUnit.NANOSECONDS.toMillis(ctx.elections().heartbeatIntervalNs()),
                TimeUnit.NANOSECONDS.toMillis(ctx.elections().candidateTimeoutNs()));
        host.logSetup(LOGGER);
        if (ctx.sessions().secrets().isEmpty()) {
            LOGGER.warn(
                    "no secrets are configured: any local user is accepted in any role; run 'stowage init --add-secrets'");
        } else if (ctx.members().size() > 1 && ctx.sessions().secrets().isSharedByMembers()) {
            LOGGER.warn("the members share one secret, so each could impersonate another: give each its own, as"
                    + " 'stowage init --members' does; docs/operating/security.md explains how to rotate secrets");
        }
        if (encryption.isRequired() && ctx.encryption() != EncryptionMode.REQUIRED) {
            LOGGER.warn(
                    "this member requires encryption, but would forget that if it were wiped: set cluster.encryption = required");
        }
        if (!ctx.members().areLoopback() && !encryption.isRequired()) {
            LOGGER.warn(UdpEndpoint.UNENCRYPTED_WARNING);
        }
    }
}
