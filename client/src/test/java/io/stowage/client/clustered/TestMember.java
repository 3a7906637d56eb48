package io.stowage.client.clustered;

import io.aeron.AeronCounters;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * A running member of a test cluster: media driver, archive, consensus module and service. Small buffers and long
 * timeouts suit a shared machine.
 */
final class TestMember implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final String LOOPBACK_ANY_PORT = "aeron:udp?endpoint=localhost:0";
    private static final ErrorHandler IGNORE_ERRORS = error -> {};

    private final ClusteredMediaDriver node;
    private final ClusteredServiceContainer container;

    TestMember(final TestCluster cluster, final int id, final Path directory) {
        final String aeronDirectory = CommonContext.generateRandomDirName();
        final File clusterDirectory = directory.resolve("cluster").toFile();
        node = ClusteredMediaDriver.launch(
                driver(aeronDirectory),
                new Archive.Context()
                        .aeronDirectoryName(aeronDirectory)
                        .archiveDir(directory.resolve("archive").toFile())
                        .controlChannel("aeron:udp?endpoint=" + cluster.archiveEndpoint(id))
                        .replicationChannel(LOOPBACK_ANY_PORT)
                        .recordingEventsEnabled(false)
                        .segmentFileLength(1 << 20)
                        .threadingMode(ArchiveThreadingMode.SHARED)
                        .idleStrategySupplier(TestMember::idle)
                        .errorHandler(IGNORE_ERRORS),
                new ConsensusModule.Context()
                        .aeronDirectoryName(aeronDirectory)
                        .clusterDir(clusterDirectory)
                        .clusterMemberId(id)
                        .clusterMembers(cluster.members())
                        .ingressChannel("aeron:udp?term-length=64k")
                        .egressChannel("aeron:udp?term-length=64k")
                        .logChannel("aeron:udp?term-length=1m")
                        .replicationChannel(LOOPBACK_ANY_PORT)
                        .archiveContext(archiveClient())
                        .maxConcurrentSessions(cluster.maxSessions())
                        .sessionTimeoutNs(TimeUnit.SECONDS.toNanos(30))
                        .leaderHeartbeatTimeoutNs(cluster.electionTimeoutNs())
                        .startupCanvassTimeoutNs(2 * cluster.electionTimeoutNs())
                        .authenticatorSupplier(() -> new HandshakeAuthenticator(cluster.secret()))
                        .idleStrategySupplier(TestMember::idle)
                        .terminationHook(() -> {})
                        .errorHandler(IGNORE_ERRORS));
        container = ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
                .aeronDirectoryName(aeronDirectory)
                .clusterDir(clusterDirectory)
                .archiveContext(archiveClient())
                .clusteredService(new ScriptedService(cluster, id))
                .idleStrategySupplier(TestMember::idle)
                .terminationHook(() -> {})
                .errorHandler(IGNORE_ERRORS));
    }

    /**
     * Returns whether this member is in an election. If the leader stops during one, that is detected only after a
     * timeout.
     */
    boolean isElecting() {
        return node.consensusModule().context().electionStateCounter().get() != ElectionState.CLOSED.code();
    }

    /**
     * Closes the member. The media driver closes last, after it has signalled the end of the log stream to the other
     * members.
     */
    @Override
    public void close() {
        CloseHelper.closeAll(node.consensusModule(), container, node.archive());
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (isSending() && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        CloseHelper.close(node);
    }

    private boolean isSending() {
        final AtomicBoolean found = new AtomicBoolean();
        node.mediaDriver().context().countersManager().forEach((counter, type, key, label) -> {
            if (type == AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID) {
                found.set(true);
            }
        });
        return found.get();
    }

    private static MediaDriver.Context driver(final String aeronDirectory) {
        return new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectory)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle())
                .counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN)
                .ipcTermBufferLength(1 << 20)
                .publicationTermBufferLength(1 << 20)
                .termBufferSparseFile(true)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS))
                .clientLivenessTimeoutNs(TIMEOUT_NS)
                .publicationUnblockTimeoutNs(2 * TIMEOUT_NS)
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(50))
                .publicationLingerTimeoutNs(TimeUnit.MILLISECONDS.toNanos(300))
                .asyncExecutorEnabled(false)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .errorHandler(IGNORE_ERRORS);
    }

    private static AeronArchive.Context archiveClient() {
        return new AeronArchive.Context()
                .controlRequestChannel("aeron:ipc")
                .controlResponseChannel("aeron:ipc")
                .messageTimeoutNs(TIMEOUT_NS);
    }

    private static IdleStrategy idle() {
        return new BackoffIdleStrategy(1, 1, TimeUnit.MICROSECONDS.toNanos(10), TimeUnit.MILLISECONDS.toNanos(1));
    }
}
