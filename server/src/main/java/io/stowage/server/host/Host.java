package io.stowage.server.host;

import io.aeron.CommonContext;
import io.stowage.engine.Engine;
import io.stowage.server.HostContext;
import io.stowage.server.HostFailedException;
import io.stowage.server.ServerException;
import io.stowage.server.ServerSummary;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.door.DoorHost;
import io.stowage.server.door.TlsEndpoint;
import io.stowage.server.driver.MediaFilesWatch;
import io.stowage.server.driver.SystemLimits;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.lifecycle.DiskFailureWatch;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerErrorLog;
import io.stowage.server.lifecycle.StallWatch;
import io.stowage.server.session.SecretsWatch;
import io.stowage.server.snapshot.DiskSpace;
import io.stowage.server.snapshot.SnapshotSchedule;
import io.stowage.server.tls.TlsDoor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What a server and a member of a cluster both have around their engine: the directory, the error log, the admin port, the watch on the
 * secrets, snapshots of the journal. {@code ServerAssembly} and {@code MemberAssembly} open these, in the order below, and add where
 * entries come from and who may answer. Whatever is kept here is closed in the opposite order, whether the start succeeded or not.
 *
 * <p>Opened by one thread; read and closed by any.
 */
public final class Host {
    private static final long SPACE_CHECK_INTERVAL_MS = 200;
    private static final long TASK_CLOSE_TIMEOUT_MS = 10_000;

    private final HostContext<?> ctx;
    private final ResourceStack opened = new ResourceStack();
    private final HostStatus status = new HostStatus();
    private final ErrorRelay errors;
    private final DoorWatch doors;
    private final DiskFaults diskFaults;
    private final DiskSpace disk;
    private @Nullable AdminServer admin;
    private volatile @Nullable DiskFailureWatch probe;
    private volatile @Nullable ServerSummary summary;
    private volatile boolean isClosing;

    private Host(final HostContext<?> ctx) {
        this.ctx = ctx;
        this.errors = new ErrorRelay(ctx.errorHandler());
        this.diskFaults = new DiskFaults(ctx.directory());
        this.disk = new DiskSpace(ctx.directory(), ctx.journal(), ctx.snapshots(), ctx instanceof ClusterMemberContext);
        this.doors = new DoorWatch(ctx.sessions(), errors);
        status.reloadFailsWhen(() -> doors.credentials().hasReloadFailed());
    }

    /** Has an assembly built on a new host; where that fails, closes what it has opened so far. */
    public static <A> A start(final HostContext<?> ctx, final Function<Host, A> assembly) {
        final Host host = new Host(ctx);
        try {
            return assembly.apply(host);
        } catch (final RuntimeException | Error e) {
            final HostFailedException reported = host.failure();
            final HostFailedException cause = reported == null ? host.diskFaults.behind(e) : reported;
            host.isClosing = true;
            try {
                host.errors.onError(cause == null ? new HostFailedException(String.valueOf(e.getMessage()), e) : cause);
            } finally {
                host.opened.closeAll(e);
            }
            if (cause != null) {
                throw cause;
            }
            throw e;
        }
    }

    /** Keeps a resource until the host is closed. */
    public <T extends AutoCloseable> T keep(final T resource) {
        return opened.keep(resource);
    }

    /** Takes the directory, or refuses it: see {@link HostDirectory}. Then reclaims space if the disk is short of it. */
    public JournalDirectoryLock openDirectory() {
        final JournalDirectoryLock lock = HostDirectory.open(ctx, opened);
        disk.reclaimAtStart(lock);
        return lock;
    }

    /** Opens the error log, which sets that of the run before aside, and the admin port, which tells from now on what the start waits for. */
    public void openMonitoring() {
        // A mapped file that finds no blocks fails later, at an arbitrary place.
        if (disk.freeBytes() < ServerErrorLog.LENGTH
                && diskFaults.isFull()
                && Files.notExists(ctx.directory().resolve(ServerErrorLog.PREVIOUS_FILE))) {
            throw diskFaults.failure(new ServerException("no space for " + ServerErrorLog.FILE));
        }
        errors.log(keep(ServerErrorLog.open(ctx.directory(), ctx.journal().epochClock())));
        probe = keep(DiskFailureWatch.start(ctx.directory(), errors));
        keep(doors.start());
        if (ctx.tlsEndpoint() != null) {
            status.keepEvents();
        }
        admin = AdminServer.open(ctx.admin(), status);
        if (admin != null) {
            keep(admin);
        }
    }

    /**
     * Starts to reclaim disk space and to watch the engine's thread.
     *
     * @param progress  any number that keeps changing while that thread is healthy.
     * @param onFailure stops the host; called with the first {@link HostFailedException} that any part reports, or has reported.
     */
    public void supervise(final LongSupplier progress, final Consumer<HostFailedException> onFailure) {
        errors.onFailure(failure -> {
            if (!isClosing) {
                onFailure.accept(failure);
            }
        });
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(ctx.media().livenessTimeoutNs());
        final StallWatch stalls = new StallWatch(
                progress,
                () -> errors.onError(diagnose("the engine's thread has been blocked for "
                        + StallWatch.TIMEOUTS_UNTIL_STOP * timeoutMs + " ms; check the disk")));
        status.stallsWhen(stalls::isStalled);
        repeat("stowage-stall-watch", Math.ceilDiv(timeoutMs, StallWatch.CHECKS_PER_TIMEOUT), stalls::check);
        repeat("stowage-disk-space", SPACE_CHECK_INTERVAL_MS, disk::reclaim);
    }

    private void repeat(final String threadName, final long intervalMs, final Runnable work) {
        final PeriodicTask task = new PeriodicTask(threadName, intervalMs, work, errors);
        keep(() -> task.close(TASK_CLOSE_TIMEOUT_MS));
        task.start();
    }

    /** Looks for the cause when a part has stopped without giving one. If none is found, the symptom is the message. */
    public HostFailedException diagnose(final String symptom) {
        final HostFailedException reported = failure();
        if (reported != null) {
            return reported;
        }
        final HostFailedException unexplained = new HostFailedException(symptom, null);
        final String media = ctx.media().aeronDirectoryName();
        if (!CommonContext.newCncFile(media).exists()) {
            return MediaFilesWatch.removed(media);
        }
        final DiskFailureWatch current = probe;
        if (current != null && current.isUnresponsive()) {
            return new HostFailedException(
                    "a flush to the disk of " + ctx.directory() + " has not completed in time, and " + symptom, null);
        }
        return diskFaults.isFull() ? diskFaults.failure(unexplained) : unexplained;
    }

    /** The first fatal error that a part has reported, or null. */
    public @Nullable HostFailedException failure() {
        return errors.failure();
    }

    /** As {@link #errors()}, but a failed file operation stops the host. */
    public ErrorHandler storageErrors() {
        return diskFaults.escalatingTo(errors);
    }

    /** The free space of the data directory's disk. */
    public DiskSpace disk() {
        return disk;
    }

    /** Takes new secrets whenever their file changes, if they come from one. */
    public void watchSecrets() {
        final Path file = ctx.sessions().secretsFile();
        if (file != null) {
            doors.watch(
                    keep(SecretsWatch.start(file, !ctx.sessions().secrets().isEmpty(), ctx.sessions()::renewSecrets)));
        }
    }

    /**
     * Opens the door for TLS, if one is configured. Last of all that serves, so that it is the first to be closed.
     *
     * @param channel on which the SDK reaches this host through its own media driver.
     */
    public void openTls(
            final UUID clusterId,
            final String channel,
            final DoorHost.Leadership leadership,
            final DoorHost.@Nullable ChunkWay chunks) {
        final TlsEndpoint endpoint = ctx.tlsEndpoint();
        if (endpoint != null) {
            final DoorHost behind = new DoorHost(ctx, clusterId, channel, leadership, chunks, errors);
            behind.events(status.events());
            final TlsDoor door = keep(TlsDoor.open(endpoint.address(), behind));
            doors.watch(door);
            status.tls(door);
        }
    }

    /** The door for TLS; null: there is none. */
    public @Nullable TlsDoor tls() {
        return status.tls();
    }

    /** Makes snapshots from the journal as it grows, unless they are switched off. */
    public void scheduleSnapshots(final LongSupplier position, final Consumer<JournalFailedException> onJournalFault) {
        if (ctx.snapshots().isOn()) {
            keep(SnapshotSchedule.start(
                    ctx.directory(),
                    ctx.limits(),
                    ctx.snapshots(),
                    position,
                    disk::wantsJournalSnapshot,
                    errors,
                    onJournalFault));
        }
    }

    /** Logs the settings, and warns of limits of the machine and of files that others can read. */
    public void logSetup(final Logger logger) {
        logger.debug("{}", ctx);
        SystemLimits.read().warnings(ctx.sessions()).forEach(logger::warn);
        OwnerOnly.warnings(ctx.directory()).forEach(logger::warn);
    }

    /** Notes where an engine stands, once nothing is applied to it any more. */
    public void summarise(final Engine engine) {
        summary = new ServerSummary(engine.position(), engine.commands(), engine.stateHash());
    }

    /** What the admin port tells. */
    public HostStatus status() {
        return status;
    }

    /** What is wrong at its doors. */
    public DoorWatch doors() {
        return doors;
    }

    /** Takes all errors. Only a {@link HostFailedException} stops the host. */
    public ErrorRelay errors() {
        return errors;
    }

    /** Where metrics and readiness are served; null: nowhere. */
    public @Nullable String adminUrl() {
        return admin == null ? null : admin.url();
    }

    /** Where its engine stood when it stopped; null before. */
    public @Nullable ServerSummary summary() {
        return summary;
    }

    public boolean isClosing() {
        return isClosing;
    }

    /**
     * Closes everything, whatever fails on the way, and throws the first failure. A second call does nothing.
     *
     * @param kind     "server" or "member", for the message.
     * @param onClosed run when all is closed, also after a failure.
     */
    public synchronized void close(final String kind, final Runnable onClosed) {
        if (isClosing) {
            return;
        }
        isClosing = true;
        status.leadsWhen(() -> false);
        status.waitsFor(() -> "a restart: it is shutting down");
        final Throwable failed = opened.closeAll(null);
        onClosed.run();
        switch (failed) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default ->
                throw new ServerException("the " + kind + " did not stop cleanly: " + failed.getMessage(), failed);
        }
    }
}
