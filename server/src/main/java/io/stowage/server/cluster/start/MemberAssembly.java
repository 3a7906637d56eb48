package io.stowage.server.cluster.start;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.DiskFaults;
import io.stowage.server.EmbeddedDriver;
import io.stowage.server.ErrorRelay;
import io.stowage.server.Host;
import io.stowage.server.HostDirectory;
import io.stowage.server.HostFailedException;
import io.stowage.server.LimitsFile;
import io.stowage.server.ResourceStack;
import io.stowage.server.ServerException;
import io.stowage.server.UdpEndpoint;
import io.stowage.server.VitalThreads;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.cluster.agreement.StateHashPublisher;
import io.stowage.server.cluster.datagram.MemberDoor;
import io.stowage.server.cluster.leadership.BallotBackoff;
import io.stowage.server.cluster.leadership.HandOver;
import io.stowage.server.cluster.leadership.HandOverHost;
import io.stowage.server.cluster.leadership.MaintenanceWatch;
import io.stowage.server.cluster.leadership.MemberCore;
import io.stowage.server.cluster.log.ArchiveEnds;
import io.stowage.server.cluster.log.ClusterSnapshotSchedule;
import io.stowage.server.cluster.log.LogReach;
import io.stowage.server.cluster.log.LogRetention;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.members.LeaderWatch;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.cluster.members.MemberNames;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.cluster.members.MoveWatch;
import io.stowage.server.cluster.members.PeerWatch;
import io.stowage.server.cluster.service.MemberFailure;
import io.stowage.server.cluster.service.MemberFigures;
import io.stowage.server.cluster.service.MemberHost;
import io.stowage.server.cluster.service.MemberJournal;
import io.stowage.server.cluster.service.StowageService;
import io.stowage.server.cluster.session.ArchiveAccess;
import io.stowage.server.cluster.session.ClusterAuthenticator;
import io.stowage.server.cluster.session.ClusterAuthorisation;
import io.stowage.server.cluster.session.MemberCredentials;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.cluster.status.StatusExchange;
import io.stowage.server.door.DoorHost;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalRetention;
import io.stowage.server.journal.SyncLevel;
import io.stowage.server.session.SessionShares;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.File;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts a member together on a {@link Host}, in the order in which things may fail cheaply: directory, media driver, archive, service,
 * consensus module. Its entries come from the cluster's log, and it answers only while it leads.
 *
 * <p>Mark files lie beside the media driver's files, whose owner is known to be gone when this process holds the directory's lock: a
 * member that was killed can start at once.
 */
public final class MemberAssembly implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberAssembly.class);

    /** Members whose engines decide by other rules have another major version, and refuse each other. */
    private static final int RULES_VERSION = SemanticVersion.compose(4, 0, 0);

    /**
     * Aeron's levels of {@code fileSyncLevel}. What is written with each command is forced where the configuration says so; votes, terms
     * and the list of recordings change so seldom that they always are: without them a member does not start after a loss of power.
     */
    private static final int FORCED = 1;

    private static final int LEFT_TO_THE_KERNEL = 0;

    /** On which the archive answers this process; the consensus module and the service hear only what is theirs. */
    private static final int CONSENSUS_ARCHIVE_STREAM = AeronArchive.Configuration.controlResponseStreamId() + 100;

    private static final int SERVICE_ARCHIVE_STREAM = CONSENSUS_ARCHIVE_STREAM + 1;

    /** As far behind as this a member under load may be. */
    private static final long CAUGHT_UP_BYTES = 16 << 20;

    /** How often a member without a leader sends its log position; one that misses it waits for the next. */
    private static final long ELECTION_STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final String CLUSTER = "cluster";
    private static final String MARK_DIRECTORY = "marks";

    private final ClusterMemberContext ctx;
    private final Host host;
    private final ErrorRelay errors;
    private final JournalDirectoryLock lock;
    private final ArchiveAccess archiveAccess;
    private final MemberFailure failure;
    private final MemberFigures figures = new MemberFigures();
    private final MemberHost shared;
    private final MemberCore core;
    private volatile boolean hasEnded;
    private volatile @Nullable String movedTo;

    private MemberAssembly(final ClusterMemberContext ctx, final Host host) {
        this.ctx = ctx;
        this.host = host;
        this.errors = host.errors();
        this.failure = new MemberFailure(errors);
        this.lock = host.openDirectory();
        this.archiveAccess = new ArchiveAccess(ctx.sessions(), this::isArchiveOpenToReaders);
        final MemberNames names = new MemberNames(ctx.members(), MemberListFile.read(ctx.directory()));
        final MoveWatch moves = new MoveWatch(ctx, names, directory(CLUSTER), this::isLeader, this::onMoved);
        final HostStatus status = host.status();
        status.cluster(ctx.clusterId());
        status.endedBy(failure::cause);
        status.leadsWhen(this::isLeader);
        host.openMonitoring();
        new SnapshotStore(ctx.directory()).deleteUnfinished();

        host.keep(EmbeddedDriver.launch(ctx.media(), ctx.sessions(), errors, settings -> settings.nameResolver(names)));
        ArchiveEnds.mend(directory("archive"));
        host.keep(Archive.launch(archiveContext(errors)));
        final long logEnd = LogReach.requireWhole(this::ownArchive, directory(CLUSTER), ctx);
        final LogRetention retention =
                new LogRetention(ctx, host, this::ownArchive, this::snapshotCount, this::isLeader);
        retention.reclaimAtStart();
        this.shared = new MemberHost(
                failure,
                figures,
                new MemberStatuses(),
                new HandOver(),
                new MaintenanceWatch(ctx.node(), names.address(ctx.memberId())),
                names,
                host.keep(StateHashPublisher.start(ctx, names)),
                openDoor(names),
                status,
                host.doors(),
                errors);
        this.core = host.keep(new MemberCore(this::launch));
        failure.leavesWhen(() -> !core.isIn());
        host.supervise(this::progress, this::onFailure);
        core.join();
        status.waitsFor(this::obstacle);
        HostDirectory.keepMemberNumber(ctx.directory(), ctx.memberId());
        keepLimits();
        logStart();
        host.keep(HandOverHost.start(
                ctx,
                directory(CLUSTER),
                shared.handOver(),
                core,
                shared.statuses(),
                figures::logPosition,
                failure::stop,
                this::onTerminated));
        host.keep(moves.start());
        host.keep(LeaderWatch.start(ctx.media().aeronDirectoryName(), core::hasLeader, errors));
        host.watchSecrets();
        host.keep(LogReach.start(ctx, this::ownArchive, logEnd, this::onUnreachable));
        host.keep(retention.start());
        if (ctx.snapshots().isOn()) {
            host.keep(ClusterSnapshotSchedule.start(
                    ctx.snapshots().intervalBytes(),
                    host.disk(),
                    grownBytes -> retention.wantsSnapshot()
                            || (grownBytes >= ctx.log().segmentBytes() / 2 && isAnyDiskNearlyFull()),
                    figures::logPosition,
                    figures::firstLogPosition,
                    this::snapshotCount,
                    this::takeSnapshot,
                    errors));
        }
        if (ctx.isJournalOn()) {
            // A suspended journal has no files, and so nothing to take a snapshot of.
            host.scheduleSnapshots(
                    () -> JournalRetention.hasJournal(ctx.directory()) ? figures.position() : 0,
                    fault -> errors.onError(new DiskFaults(ctx.directory()).failure(fault)));
        }
        final MemberDoor door = shared.door();
        if (ctx.tlsEndpoint() != null) {
            host.openTls(
                    ctx.clusterId(),
                    "cluster:" + ctx.memberId() + '=' + me().ingress(),
                    new MemberLeadership(this, host.keep(PeerWatch.start(ctx, errors))),
                    door == null ? null : new DoorHost.ChunkWay(door.link(), door));
        }
        host.keep(StatusExchange.start(ctx, host, shared.statuses(), core::hasLeader, figures::logPosition));
    }

    private String obstacle() {
        if (!core.isIn()) {
            return "another member to become leader, before it rejoins";
        }
        if (!core.hasLeader()) {
            return "a leader: a majority of the members " + ctx.members() + " must run and reach each other";
        }
        final long behind = core.commitPosition() - figures.logPosition();
        return behind < CAUGHT_UP_BYTES ? "" : "the log: " + behind + " committed bytes are not applied yet";
    }

    private @Nullable MemberDoor openDoor(final MemberNames names) {
        final MemberDoor door = MemberDoor.open(ctx, names.address(ctx.memberId()), figures::position, errors);
        if (door == null) {
            return null;
        }
        host.status().overflowCount(door::overflowCount);
        return host.keep(door);
    }

    /** The cluster's own snapshot is where the new ones begin to count, and this member keeps its copy. */
    private void keepLimits() {
        final Limits before = LimitsFile.read(ctx.directory());
        if (before != null && !before.equals(ctx.limits())) {
            final SnapshotStore store = new SnapshotStore(ctx.directory());
            store.changeLimits(store.newestPosition());
        }
        LimitsFile.keep(ctx.directory(), ctx.limits());
    }

    /** What takes part in the cluster, anew each time that this member joins. */
    private ConsensusModule launch(final ResourceStack joined) {
        final Path first = ctx.firstState();
        final Engine engine = joined.keep(
                first != null && LogReach.isEmpty(directory(CLUSTER))
                        ? FirstState.load(first, ctx.limits())
                        : new Engine(ctx.limits()));
        // journal.sync is for the cluster's log, which has all that this journal has.
        final MemberJournal journal = joined.keep(new MemberJournal(
                () -> ctx.journal().copy().syncLevel(SyncLevel.PROCESS).errorHandler(errors),
                lock,
                errors,
                host.disk(),
                engine));
        joined.keep(() -> host.summarise(engine));
        final Aeron client = joined.keep(ServiceClient.connect(ctx.media().aeronDirectoryName(), errors));
        joined.keep(ClusteredServiceContainer.launch(containerContext(client, engine, journal)));
        return joined.keep(ConsensusModule.launch(consensusContext()));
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

    public MemberFigures figures() {
        return figures;
    }

    public boolean isRunning() {
        return !hasEnded && !host.isClosing() && failure.cause() == null;
    }

    @Nullable
    public Throwable failure() {
        return failure.cause();
    }

    /** The service learns of its role later than the consensus module, which accepts no session during an election. */
    public boolean isLeader() {
        return isRunning() && figures.role() == Cluster.Role.LEADER && core.hasLeader();
    }

    /** The log names a leader where its term begins. A member that started from a later snapshot has to ask its consensus module. */
    public int leaderMember() {
        final int logged = figures.leaderMember();
        final ClusterMembership asked = logged == MemberFigures.NO_LEADER && core.hasLeader()
                ? MembersQuery.ask(
                        directory(CLUSTER),
                        TimeUnit.NANOSECONDS.toMillis(ctx.elections().queryTimeoutNs()))
                : null;
        return asked == null ? logged : asked.leaderMemberId;
    }

    public long commitPosition() {
        return core.commitPosition();
    }

    public long snapshotCount() {
        return core.snapshotCount();
    }

    public boolean takeSnapshot() {
        return isLeader() && core.toggle(ClusterControl.ToggleState.SNAPSHOT);
    }

    @Nullable
    public String movedTo() {
        return movedTo;
    }

    @Override
    public void close() {
        host.close("member", () -> LOGGER.info("member {} stopped: {}", ctx.memberId(), host.summary()));
    }

    private AeronArchive.Context ownArchive() {
        return RecordedLog.localContext(ctx.media().aeronDirectoryName()).credentialsSupplier(archiveAccess.own());
    }

    /** Members of version 0.1, and those whose secrets have none for members, cannot prove themselves to an archive, and have to read it to catch up. */
    private boolean isArchiveOpenToReaders() {
        return lock.mark().level() < RulesLevel.V0_2 || !ctx.canProveItself();
    }

    private Archive.Context archiveContext(final ErrorRelay errors) {
        return new Archive.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .archiveDir(directory("archive"))
                .markFileDir(markFiles())
                .controlChannel("aeron:udp?endpoint=" + me().archive())
                .authenticatorSupplier(
                        () -> archiveAccess.authenticator(ctx.clusterId(), ctx.rulesHash(), ctx.sessions()))
                .authorisationServiceSupplier(() -> archiveAccess)
                .archiveClientContext(new AeronArchive.Context()
                        .errorHandler(errors)
                        .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions())))
                .replicationChannel("aeron:udp?endpoint=" + me().host() + ":0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .segmentFileLength(ctx.log().segmentBytes())
                .fileSyncLevel(ctx.syncLevel() == SyncLevel.BATCH ? FORCED : LEFT_TO_THE_KERNEL)
                .catalogFileSyncLevel(FORCED)
                .recordChecksum(ArchiveEnds.CHECKSUM)
                .lowStorageSpaceThreshold(LogRetention.ARCHIVE_MIN_FREE_BYTES)
                .threadFactory(new VitalThreads(errors, host::isClosing, this::termination))
                .errorHandler(host.storageErrors());
    }

    private ClusteredServiceContainer.Context containerContext(
            final Aeron client, final Engine engine, final MemberJournal journal) {
        return new ClusteredServiceContainer.Context()
                .aeron(client)
                .ownsAeronClient(true)
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clusterDir(directory(CLUSTER))
                .markFileDir(markFiles())
                .archiveContext(ownArchive().controlResponseStreamId(SERVICE_ARCHIVE_STREAM))
                .clusteredService(new StowageService(ctx, engine, journal, shared))
                .isRespondingService(false)
                .appVersion(RULES_VERSION)
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .threadFactory(coreThreads())
                .errorHandler(host.storageErrors())
                .terminationHook(this::onTerminated);
    }

    private ConsensusModule.Context consensusContext() {
        final UUID clusterId = ctx.clusterId();
        final boolean isLocal = ctx.members().areLoopback();
        return new ConsensusModule.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clusterDir(directory(CLUSTER))
                .markFileDir(markFiles())
                .archiveContext(ownArchive().controlResponseStreamId(CONSENSUS_ARCHIVE_STREAM))
                .clusterMemberId(ctx.memberId())
                .clusterMembers(ctx.members().clusterMembers())
                .ingressChannel("aeron:udp")
                .egressChannel("aeron:udp?term-length=64k")
                .logChannel("aeron:udp?term-length=" + ctx.log().termLength())
                .replicationChannel("aeron:udp?endpoint=" + me().host() + ":0")
                .fileSyncLevel(FORCED)
                .clusterClock(new SlewingClock(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE))
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .maxConcurrentSessions(SessionShares.atMost(ctx.sessions().maxSessions())
                        + ctx.members().size()
                        + ClusterAuthenticator.SPARE_HANDSHAKES)
                .sessionTimeoutNs(ctx.sessions().sessionTimeoutNs())
                .leaderHeartbeatTimeoutNs(ctx.elections().electionTimeoutNs())
                .leaderHeartbeatIntervalNs(ctx.elections().heartbeatIntervalNs())
                // The backoff replaces this value. Should Aeron ever ignore that, failover is slow but still possible.
                .electionTimeoutNs(ctx.elections().longestCandidateTimeoutNs())
                .electionStatusIntervalNs(ELECTION_STATUS_INTERVAL_NS)
                .clusterTimeConsumerSupplier(module -> BallotBackoff.of(module, ctx.elections()))
                .startupCanvassTimeoutNs(ctx.elections().startupCanvassTimeoutNs())
                .authenticatorSupplier(() -> new ClusterAuthenticator(
                        clusterId, ctx.rulesHash(), ctx.sessions(), isLocal, () -> figures.position() > 0))
                .authorisationServiceSupplier(ClusterAuthorisation::new)
                .appVersion(RULES_VERSION)
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .threadFactory(coreThreads())
                .errorHandler(host.storageErrors())
                .terminationHook(this::onTerminated);
    }

    private MemberEndpoints.Member me() {
        return ctx.members().member(ctx.memberId());
    }

    private File directory(final String name) {
        return ctx.directory().resolve(name).toFile();
    }

    private File markFiles() {
        return Path.of(ctx.media().aeronDirectoryName(), MARK_DIRECTORY).toFile();
    }

    private void onUnreachable(final ServerException why) {
        failure.stop(why);
        onTerminated();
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

    /** A member that leaves to come back ends its agents too, which is no end. */
    private void onTerminated() {
        if (core.isIn() && failure.cause() == null && movedTo == null && !host.isClosing()) {
            errors.onError(termination());
        }
        if (core.isIn() || failure.cause() != null) {
            end();
        }
    }

    /** Only the leader can start the snapshot that lets a follower delete its log. */
    private boolean isAnyDiskNearlyFull() {
        return shared.statuses().current(System.nanoTime()).stream().anyMatch(MemberStatus::isDiskNearlyFull);
    }

    private void onFailure(final HostFailedException why) {
        failure.stop(why);
        end();
    }

    private HostFailedException termination() {
        return host.diagnose(
                "Aeron Cluster terminated this member (thread "
                        + Thread.currentThread().getName()
                        + "), as it does after a stall of more than media.liveness-timeout; see 'stowage errors', then restart it");
    }

    private ThreadFactory coreThreads() {
        return new VitalThreads(errors, () -> !core.isIn() || hasEnded || host.isClosing(), this::termination);
    }

    /** Stays the same only while committed entries wait to be applied. */
    private long progress() {
        final long applied = figures.logPosition();
        return core.hasLeader() && core.commitPosition() > applied ? applied : System.nanoTime();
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
        if (!ctx.members().areLoopback()) {
            LOGGER.warn(UdpEndpoint.OPEN_NETWORK);
        }
    }
}
