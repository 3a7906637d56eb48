package io.stowage.bench.cluster;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.lifecycle.ResourceStack;
import java.io.File;
import java.nio.file.Path;
import org.agrona.ErrorHandler;

/**
 * A member of the echo cluster. Its Aeron components are configured as in Stowage's {@code MemberAssembly}, from the
 * same settings. It has no authenticator, and replies over Aeron Cluster's own publications, with Stowage's term
 * lengths.
 */
final class EchoMember implements AutoCloseable {
    private static final String MARK_DIRECTORY = "marks";

    private final ClusterMemberContext ctx;
    private final ResourceStack opened = new ResourceStack();
    private final ConsensusModule consensusModule;

    EchoMember(final MemberSettings settings) {
        ctx = settings.context().conclude();
        final ErrorHandler errors = Throwable::printStackTrace;
        try {
            opened.keep(
                    EmbeddedDriver.launch(ctx.media(), ctx.sessions(), errors, DatagramFilter.NONE, driver -> driver));
            opened.keep(Archive.launch(archiveContext(errors)));
            opened.keep(ClusteredServiceContainer.launch(containerContext(settings, errors)));
            consensusModule = opened.keep(ConsensusModule.launch(consensusContext(errors)));
        } catch (final RuntimeException | Error e) {
            opened.closeAll(e);
            throw e;
        }
    }

    long commitPosition() {
        return consensusModule.context().commitPositionCounter().get();
    }

    @Override
    public void close() {
        opened.closeAll(null);
    }

    private Archive.Context archiveContext(final ErrorHandler errors) {
        final MemberEndpoints.Member me = ctx.members().member(ctx.memberId());
        return new Archive.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .archiveDir(directory("archive"))
                .markFileDir(markFiles())
                .controlChannel("aeron:udp?endpoint=" + me.host() + ':' + (me.port() + MemberEndpoints.PORTS - 1))
                .replicationChannel("aeron:udp?endpoint=" + me.host() + ":0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .segmentFileLength(ctx.log().segmentBytes())
                .fileSyncLevel(fileSyncLevel())
                .catalogFileSyncLevel(fileSyncLevel())
                .errorHandler(errors);
    }

    private ClusteredServiceContainer.Context containerContext(
            final MemberSettings settings, final ErrorHandler errors) {
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .clusterDir(directory("cluster"))
                .markFileDir(markFiles())
                .clusteredService(new EchoService(settings.replies()))
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .errorHandler(errors)
                .terminationHook(ctx.terminationHook());
    }

    private ConsensusModule.Context consensusContext(final ErrorHandler errors) {
        return new ConsensusModule.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .clusterDir(directory("cluster"))
                .markFileDir(markFiles())
                .clusterMemberId(ctx.memberId())
                .clusterMembers(ctx.members().clusterMembers())
                .ingressChannel("aeron:udp")
                .egressChannel("aeron:udp?term-length=" + ctx.sessions().responseTermBufferLength())
                .logChannel("aeron:udp?term-length=" + ctx.log().termLength())
                .replicationChannel("aeron:udp?endpoint="
                        + ctx.members().member(ctx.memberId()).host() + ":0")
                .fileSyncLevel(fileSyncLevel())
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .maxConcurrentSessions(ctx.sessions().maxSessions())
                .sessionTimeoutNs(ctx.sessions().sessionTimeoutNs())
                .leaderHeartbeatTimeoutNs(ctx.elections().electionTimeoutNs())
                .leaderHeartbeatIntervalNs(ctx.elections().heartbeatIntervalNs())
                .electionTimeoutNs(ctx.elections().candidateTimeoutNs())
                .startupCanvassTimeoutNs(ctx.elections().startupCanvassTimeoutNs())
                .idleStrategySupplier(ctx.idleStrategySupplier())
                .errorHandler(errors)
                .terminationHook(ctx.terminationHook());
    }

    private int fileSyncLevel() {
        return ctx.syncLevel() == SyncLevel.BATCH ? 1 : 0;
    }

    private File directory(final String name) {
        return ctx.directory().resolve(name).toFile();
    }

    /**
     * Returns a mark file directory inside the driver's directory. That is deleted at start, so a killed member does
     * not appear to be still running.
     */
    private File markFiles() {
        return Path.of(ctx.media().aeronDirectoryName(), MARK_DIRECTORY).toFile();
    }
}
