package io.stowage.server.cluster.start;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.aeron.FrameChecksums;
import io.stowage.server.aeron.PublicationTimers;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.join.JoinGate;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogRetention;
import io.stowage.server.cluster.log.OwnArchive;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.service.StowageService;
import io.stowage.server.cluster.session.ArchiveAccess;
import io.stowage.server.cluster.session.ClusterAuthenticator;
import io.stowage.server.cluster.session.ClusterAuthorisation;
import io.stowage.server.cluster.session.MemberCredentials;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.session.SessionQuotas;
import io.stowage.server.snapshot.StorageStatus;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Translates a member's settings into those of Aeron's archive, service container and consensus module. */
final class AeronContexts {
    /**
     * Aeron Cluster's application version. Members with incompatible engines have different major versions, and refuse
     * each other.
     */
    private static final int RULES_VERSION = SemanticVersion.compose(4, 0, 0);

    /**
     * The value of Aeron's {@code fileSyncLevel} that flushes each write. The log is flushed only if so configured.
     * Votes, terms and the catalog always are: they change rarely, and without them a member cannot start after a power
     * loss.
     */
    private static final int FORCED = 1;

    private static final int NOT_FORCED = 0;

    /**
     * The stream for the archive's responses to the consensus module. The service has a separate one, so that each
     * receives only its own.
     */
    private static final int CONSENSUS_ARCHIVE_STREAM = MemberStreams.CONSENSUS_ARCHIVE_RESPONSE;

    private static final int SERVICE_ARCHIVE_STREAM = CONSENSUS_ARCHIVE_STREAM + 1;

    /** How often a member without a leader sends its log position; one that misses it waits for the next. */
    private static final long ELECTION_STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A snapshot is sent to other machines in the frames that it was recorded with. */
    private static final String SNAPSHOT_CHANNEL = "aeron:ipc?alias=snapshot|mtu=" + Protocol.MTU_LENGTH;

    private static final String MARK_DIRECTORY = "marks";

    private final ClusterMemberContext ctx;
    private final MemberEndpoints.Member me;
    private final LogFiles files;
    private final ArchiveAccess archiveAccess;
    private final MemberIdleStrategies idle;
    private MediaDriver.@Nullable Context driver;

    AeronContexts(final ClusterMemberContext ctx) {
        this.ctx = ctx;
        this.me = ctx.members().member(ctx.memberId());
        this.files = new LogFiles(ctx.directory());
        this.idle = new MemberIdleStrategies(ctx);
        this.archiveAccess = new ArchiveAccess(ctx.sessions(), () -> !ctx.canProveItself());
    }

    MediaDriver.Context driver(final MediaDriver.Context settings) {
        driver = settings;
        return idle.configure(settings);
    }

    /** Lets the leader send more while a follower flushes, if the system allows socket buffers that hold it. */
    private String logWindow() {
        final MediaDriver.Context started = Objects.requireNonNull(driver);
        return "|rcv-wnd=" + Math.max(started.initialWindowLength(), started.socketRcvbufLength() / 4);
    }

    PublicationTimers timers() {
        return idle.timers();
    }

    AeronArchive.Context ownArchive() {
        return idle.configure(RecordedLog.localContext(ctx.media().aeronDirectoryName()))
                .credentialsSupplier(archiveAccess.ownCredentials());
    }

    OwnArchive backgroundArchive() {
        return new OwnArchive(this::ownArchive, ctx.media().wakeups(), idle.awaiting());
    }

    /**
     * Connects the archive's client. Aeron's own would yield while it waits for the media driver, as at the start of each
     * recording. On a busy machine, the thread that flushes the log would then lose its core for tens of milliseconds.
     */
    Aeron archiveClient(final ErrorHandler errors) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clientName("archive")
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .awaitingIdleStrategy(idle.awaiting())
                .errorHandler(errors)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
    }

    Archive.Context archive(final Aeron client, final ErrorRelay errors, final StorageStatus storage) {
        final Archive.Context archive = new Archive.Context();
        return archive.aeron(client)
                .ownsAeronClient(true)
                .errorCounter(client.addCounter(AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID, "Archive Errors"))
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .archiveDir(files.archive().toFile())
                .markFileDir(markFiles())
                .controlChannel("aeron:udp?endpoint=" + me.archive())
                .authenticatorSupplier(
                        () -> archiveAccess.authenticator(ctx.clusterId(), ctx.rulesHash(), ctx.sessions()))
                .authorisationServiceSupplier(() -> archiveAccess.onBackup(storage::onBackup))
                .archiveClientContext(new AeronArchive.Context()
                        .controlMtuLength(Protocol.MTU_LENGTH)
                        .errorHandler(errors)
                        .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions())))
                .replicationChannel("aeron:udp?endpoint=" + me.host() + ":0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(idle.of(archive))
                .segmentFileLength(ctx.log().segmentBytes())
                .fileSyncLevel(ctx.syncLevel() == SyncLevel.BATCH ? FORCED : NOT_FORCED)
                .catalogFileSyncLevel(FORCED)
                .recordChecksum(FrameChecksums::onRecord)
                .replayChecksum(FrameChecksums.onReplay(() -> storage.wantsScrub.set(true)))
                .lowStorageSpaceThreshold(LogRetention.ARCHIVE_MIN_FREE_BYTES);
    }

    ClusteredServiceContainer.Context container(final Aeron client, final StowageService service) {
        return new ClusteredServiceContainer.Context()
                .aeron(client)
                .ownsAeronClient(true)
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clusterDir(files.cluster().toFile())
                .markFileDir(markFiles())
                .archiveContext(ownArchive().controlResponseStreamId(SERVICE_ARCHIVE_STREAM))
                .clusteredService(service)
                .snapshotChannel(SNAPSHOT_CHANNEL)
                .isRespondingService(false)
                .appVersion(RULES_VERSION)
                .idleStrategySupplier(idle.of(service));
    }

    ConsensusModule.Context consensus(
            final long rulesHash, final BooleanSupplier hasState, final JoinGate gate, final RelayLink relay) {
        final ClusterAuthenticator authenticator = new ClusterAuthenticator(
                ctx.clusterId(), rulesHash, ctx.sessions(), ctx.members().areLoopback(), hasState);
        authenticator.initialRules(gate::initialRules);
        final ConsensusModule.Context module = new ConsensusModule.Context();
        return module.aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clusterDir(files.cluster().toFile())
                .markFileDir(markFiles())
                .archiveContext(ownArchive().controlResponseStreamId(CONSENSUS_ARCHIVE_STREAM))
                .clusterMemberId(ctx.memberId())
                .clusterMembers(ctx.members().clusterMembers())
                .ingressChannel("aeron:udp")
                .snapshotChannel(SNAPSHOT_CHANNEL)
                .egressChannel("aeron:udp?term-length=64k")
                .consensusChannel("aeron:udp?term-length=128k")
                .logChannel("aeron:udp?term-length=" + ctx.log().termLength() + logWindow())
                .replicationChannel("aeron:udp?endpoint=" + me.host() + ":0")
                .fileSyncLevel(FORCED)
                .clusterClock(new SlewingClock(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE))
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .maxConcurrentSessions(SessionQuotas.totalLimit(ctx.sessions().maxSessions())
                        + ctx.members().size()
                        + ClusterAuthenticator.SPARE_HANDSHAKES)
                .sessionTimeoutNs(ctx.sessions().sessionTimeoutNs())
                .leaderHeartbeatTimeoutNs(ctx.elections().electionTimeoutNs())
                .leaderHeartbeatIntervalNs(ctx.elections().heartbeatIntervalNs())
                // The backoff replaces this value. Should Aeron ever ignore that, failover is slow but still possible.
                .electionTimeoutNs(ctx.elections().longestCandidateTimeoutNs())
                .electionStatusIntervalNs(ELECTION_STATUS_INTERVAL_NS)
                .startupCanvassTimeoutNs(ctx.elections().startupCanvassTimeoutNs())
                .authenticatorSupplier(() -> authenticator)
                .authorisationServiceSupplier(ClusterAuthorisation::new)
                .appVersion(RULES_VERSION)
                .idleStrategySupplier(idle.of(module, relay));
    }

    /**
     * Lets the TLS listener send commands through shared memory; call it after each duty cycle. A leader subscribes to
     * them at the end of its election. Afterwards the same setting would let any remote client name an internal stream
     * as its response channel, so it is on only during elections, when no client is served.
     */
    static void allowLocalIngress(final ConsensusModule.Context module) {
        module.isIpcIngressAllowed(module.electionStateCounter().get() != ElectionState.CLOSED.code());
    }

    /**
     * Deletes the mark files of a closed service and consensus module. Aeron would copy their errors, which include every
     * election, to new files at each rejoin. The member's own error log has the same entries.
     */
    void deleteCoreMarkFiles() {
        IoUtil.deleteIfExists(new File(markFiles(), ClusterMarkFile.FILENAME));
        IoUtil.deleteIfExists(new File(markFiles(), ClusterMarkFile.markFilenameForService(0)));
    }

    private File markFiles() {
        return Path.of(ctx.media().aeronDirectoryName(), MARK_DIRECTORY).toFile();
    }
}
