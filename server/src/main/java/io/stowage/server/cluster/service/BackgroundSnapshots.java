package io.stowage.server.cluster.service;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.FrozenState;
import io.stowage.server.aeron.AeronSnapshot;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.OwnArchive;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member's snapshots while it serves (decision 0094). The service thread only freezes the state, and another
 * thread records it. Confined to the service thread, and closed by another after that has ended.
 */
public final class BackgroundSnapshots implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundSnapshots.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

    private record Running(Thread thread, long position, long beganNs) {}

    private final LogFiles files;
    private final MemberHost host;
    private final SnapshotListing listing;
    private final SnapshotRecorder recorder;
    private long nextSessionId = 1;
    private long term;
    private boolean isWanted;
    private @Nullable Running running;

    public BackgroundSnapshots(
            final ClusterMemberContext ctx,
            final MemberHost host,
            final SnapshotListing listing,
            final OwnArchive archive) {
        files = new LogFiles(ctx.directory());
        this.host = host;
        this.listing = listing;
        recorder = new SnapshotRecorder(archive);
    }

    /** Continues from the snapshot that the member has just loaded. */
    void onLoaded(final long termId) {
        term = termId;
        try (RecordingLog index = new RecordingLog(files.cluster().toFile(), false)) {
            final long part = index.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID).recordingId;
            nextSessionId = AeronSnapshot.nextSessionIdIn(
                    Objects.requireNonNull(new ArchiveCatalog(files.archive()).recording(part)));
        } catch (final IOException e) {
            throw new ServerException("the cluster's snapshot cannot be read (" + e + "); check the disk", e);
        }
    }

    void onTerm(final long termId) {
        term = termId;
    }

    void onSessionOpen(final long sessionId) {
        nextSessionId = Math.max(nextSessionId, sessionId + 1);
    }

    /** Asks for a snapshot. If one is running, the next begins after it, and so later than on the other members. */
    void request() {
        isWanted = true;
    }

    boolean isDue() {
        return isWanted && running == null;
    }

    /** Call at the end of a log entry. */
    void begin(
            final Cluster cluster, final Engine engine, final ClusterSessions sessions, final Map<Long, Long> timers) {
        isWanted = false;
        final AeronSnapshot state = new AeronSnapshot(
                cluster.logPosition(),
                term,
                cluster.time(),
                cluster.context().appVersion(),
                nextSessionId,
                List.copyOf(cluster.clientSessions()),
                timers);
        final String channel = cluster.context().snapshotChannel();
        final FrozenState tables = engine.freeze();
        final Consumer<MemberSnapshotWriter.Sink> own = MemberSnapshotWriter.later(tables, sessions);
        running = new Running(
                Thread.ofPlatform().daemon().name("stowage-snapshot").start(() -> {
                    try (tables) {
                        record(state, channel, own);
                    } catch (final RuntimeException | OutOfMemoryError e) {
                        onFailure(e);
                    }
                }),
                state.position(),
                System.nanoTime());
    }

    private void record(
            final AeronSnapshot state, final String channel, final Consumer<MemberSnapshotWriter.Sink> own) {
        try (AeronArchive archive = recorder.connect()) {
            final long servicePart = recorder.record(
                    archive, channel, ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, sink -> {
                        state.writeServiceStart(sink::onFrame);
                        own.accept(sink);
                    });
            final long modulePart = recorder.record(
                    archive,
                    channel,
                    ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
                    sink -> state.writeModule(sink::onFrame));
            final CompletableFuture<Boolean> isListed = listing.list(state, servicePart, modulePart);
            recorder.await(isListed::isDone);
            if (isListed.join()) {
                DurableFiles.forceTree(files.recordingLog());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onFailure(final Throwable failure) {
        if (!recorder.isCancelled()) {
            LOGGER.error("no snapshot was made: {}", failure.toString());
            host.errorHandler().onError(failure);
        }
    }

    /** Notices the end of a snapshot. After a failure too, the next is due only when the log has grown again. */
    void work(final long nowNs) {
        if (running != null && !running.thread.isAlive()) {
            host.status().storage.snapshotPosition.accumulateAndGet(running.position, Math::max);
            host.progress().snapshotCost.onBackgroundSnapshot(nowNs, nowNs - running.beganNs);
            listing.onEnded(running.position);
            running = null;
        }
    }

    @Override
    public void close() {
        recorder.cancel();
        try {
            if (running != null) {
                running.thread.join(CLOSE_TIMEOUT);
            }
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
