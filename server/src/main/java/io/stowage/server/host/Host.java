package io.stowage.server.host;

import io.aeron.CommonContext;
import io.stowage.engine.Engine;
import io.stowage.server.admin.AdminLogin;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.audit.AuditLog;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaFilesWatch;
import io.stowage.server.driver.SystemLimits;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.http.Route;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.DiskProbe;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.lifecycle.HeapWatch;
import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerErrorLog;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.lifecycle.ServingChecks;
import io.stowage.server.lifecycle.StallWatch;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.session.FileWatch;
import io.stowage.server.snapshot.DiskSpace;
import io.stowage.server.snapshot.SnapshotSchedule;
import io.stowage.server.tls.ListenerHost;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.server.tls.TlsListener;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The infrastructure common to a standalone server and a cluster member: data directory, error log, admin listener,
 * reloading of secrets, and snapshots. {@code ServerAssembly} and {@code MemberAssembly} open these in the order of the
 * methods below, and add the request and reply paths. Resources are closed in reverse order, also after a failed start.
 *
 * <p>One thread opens a host; any thread may read or close it.
 */
public final class Host {
    private static final long SPACE_CHECK_INTERVAL_MS = 200;
    private static final long TASK_CLOSE_TIMEOUT_MS = 10_000;

    private final HostContext<?> ctx;
    private final ResourceStack opened = new ResourceStack();
    private final HostStatus status = new HostStatus();
    private final ErrorRelay errors;
    private final AuthenticationMonitor authenticationMonitor;
    private final DiskFaults diskFaults;
    private final DiskSpace disk;
    private final ServingChecks checks;
    private @Nullable AdminServer admin;
    private @Nullable AuditLog auditLog;
    private Map<String, Route> pages = Map.of();
    private volatile @Nullable DiskProbe probe;
    private volatile @Nullable ServerSummary summary;
    private volatile boolean isClosing;

    private Host(final HostContext<?> ctx) {
        this.ctx = ctx;
        this.errors = new ErrorRelay(ctx.errorHandler());
        this.diskFaults = new DiskFaults(ctx.directory());
        this.disk = new DiskSpace(ctx.directory(), ctx.journal(), ctx.snapshots(), ctx.membership() != null);
        this.authenticationMonitor = new AuthenticationMonitor(ctx.sessions(), errors);
        this.checks = new ServingChecks(
                cause -> errors.onError(diagnose("it cannot serve, and gave up waiting for " + cause)));
        status.reloadFailsWhen(() -> authenticationMonitor.credentials().hasReloadFailed());
    }

    /**
     * Creates the infrastructure of a server, passes it to {@code assembly} to start the remaining components, and
     * returns that function's result. If that fails, closes everything opened so far and throws.
     */
    public static <A> A start(final HostContext<?> ctx, final Function<Host, A> assembly) {
        final Host host = new Host(ctx);
        try {
            return assembly.apply(host);
        } catch (final RuntimeException | Error e) {
            final HostFailedException reported = host.failure();
            final HostFailedException cause = reported == null ? host.diskFaults.causeOf(e) : reported;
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

    /** Registers a resource to be closed with the host, and returns it. */
    public <T extends AutoCloseable> T keep(final T resource) {
        return opened.keep(resource);
    }

    /** Locks and validates the data directory (see {@link HostDirectory}), then reclaims disk space if it is low. */
    public JournalDirectoryLock openDirectory() {
        final JournalDirectoryLock lock = HostDirectory.open(ctx, opened);
        disk.reclaimAtStart(lock);
        status.storage.onBackup(HostDirectory.number(ctx.directory().resolve(HostDirectory.LAST_BACKUP)));
        return lock;
    }

    /**
     * Opens the error log, rotating that of the previous run, and the admin listener, which then reports what startup
     * is waiting for.
     */
    public void openMonitoring() {
        // On a full disk, a write to the mapped file would fail later, at an arbitrary place.
        if (disk.freeBytes() < ServerErrorLog.LENGTH
                && diskFaults.isFull()
                && Files.notExists(ctx.directory().resolve(ServerErrorLog.PREVIOUS_FILE))) {
            throw diskFaults.failure(new ServerException("no space for " + ServerErrorLog.FILE));
        }
        errors.log(keep(ServerErrorLog.open(ctx.directory(), ctx.journal().epochClock())));
        probe = keep(DiskProbe.start(ctx.directory(), errors));
        keep(authenticationMonitor.start());
        if (ctx.tlsEndpoint() != null || ctx.admin() != null) {
            status.enableEventHistory();
        }
        auditLog = keep(AuditLog.start(ctx.directory()));
        final AdminSettings served = ctx.admin() == null && ctx.tlsEndpoint() != null ? ctx.tlsPages() : ctx.admin();
        if (served != null) {
            pages = AdminServer.routes(status, served);
        }
        admin = AdminServer.open(ctx.admin(), ctx.needsAdminLogin() ? AdminLogin.before(pages, ctx.sessions()) : pages);
        if (admin != null) {
            keep(admin);
        }
        final AdminServer probes = AdminServer.openProbes(ctx.config().smallNumber(Key.ADMIN_PROBE_PORT), status);
        if (probes != null) {
            keep(probes);
        }
    }

    /**
     * Starts to reclaim disk space and to watch the engine's thread.
     *
     * @param progress  any number that keeps changing while that thread is healthy.
     * @param isBusy    whether a backlog or slow disks explain a stall in the {@link #checks}.
     * @param onFailure stops the host; called with the first {@link HostFailedException} that any part reports, or has reported.
     */
    public void supervise(
            final LongSupplier progress, final BooleanSupplier isBusy, final Consumer<HostFailedException> onFailure) {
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
        status.stalledAt(
                () -> stalls.isStalled() ? "the engine's thread, which is blocked; check the disk" : checks.cause());
        final Runnable watchdog = () -> {
            stalls.check();
            checks.check(isClosing || stalls.isStalled() || isBusy.getAsBoolean());
        };
        repeat(new PeriodicTask(
                "stowage-stall-watch", Math.ceilDiv(timeoutMs, StallWatch.CHECKS_PER_TIMEOUT), watchdog, errors));
        repeat(PeriodicTask.shared(SPACE_CHECK_INTERVAL_MS, disk::reclaim, errors));
        repeat(PeriodicTask.shared(5_000, HeapWatch::check, errors));
        repeat(PeriodicTask.shared(1_000, () -> HostDirectory.saveBackupTime(ctx.directory(), status.storage), errors));
    }

    private void repeat(final PeriodicTask task) {
        keep(() -> task.close(TASK_CLOSE_TIMEOUT_MS));
        task.start();
    }

    /**
     * Returns the exception that best explains why a component has stopped or stalled: a fatal error already reported,
     * deleted media driver files, a hanging disk, or a full disk. If none applies, {@code symptom} becomes the message.
     */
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
        final DiskProbe current = probe;
        if (current != null && current.isUnresponsive()) {
            return new HostFailedException(
                    "a flush to the disk of " + ctx.directory() + " has not completed in time, and " + symptom, null);
        }
        return diskFaults.isFull() ? diskFaults.failure(unexplained) : unexplained;
    }

    /** Returns the first fatal error that a component has reported, or null. */
    public @Nullable HostFailedException failure() {
        return errors.failure();
    }

    /** Returns an error handler that logs errors, and also stops the server if the error is a failed file operation. */
    public ErrorHandler storageErrors() {
        return diskFaults.escalatingTo(errors);
    }

    /** Returns the writer of audit lines, which {@link #openMonitoring} starts. */
    public AuditLog auditLog() {
        return Objects.requireNonNull(auditLog);
    }

    public ServingChecks checks() {
        return checks;
    }

    /** Returns the probe of the disk, which {@link #openMonitoring} starts. */
    public DiskProbe diskProbe() {
        return Objects.requireNonNull(probe);
    }

    public DiskSpace disk() {
        return disk;
    }

    /** Starts to reload the secrets whenever their file changes. Does nothing if there is no secrets file. */
    public void watchSecrets() {
        final FileWatch watch = ctx.sessions().watchSecrets();
        if (watch != null) {
            authenticationMonitor.watch(keep(watch));
        }
    }

    /**
     * Opens the TLS listener, if one is configured. Call after opening the other services, so that it is closed first.
     *
     * @param channel the channel on which the SDK reaches this host through the host's own media driver.
     */
    public void openTls(
            final UUID clusterId,
            final String channel,
            final ListenerHost.Leadership leadership,
            final ListenerHost.@Nullable ChunkWay chunks,
            final @Nullable RelayLink relay) {
        final TlsEndpoint endpoint = ctx.tlsEndpoint();
        if (endpoint != null) {
            final ListenerHost listenerContext = new ListenerHost(ctx, clusterId, channel, leadership, chunks, errors);
            listenerContext.events(status.events());
            listenerContext.pages(pages);
            listenerContext.storage(status.storage);
            listenerContext.engineThread(status.queries()::visit);
            final TlsListener listener = keep(TlsListener.open(endpoint.address(), listenerContext, relay));
            authenticationMonitor.watch(listener);
            status.tls(listener);
            listener.addTo(checks);
        }
    }

    /** Returns the TLS listener, or null if there is none. */
    public @Nullable TlsListener tls() {
        return status.tls();
    }

    /** Starts to write snapshots as the journal grows, unless snapshots are disabled. */
    public void scheduleSnapshots(
            final SnapshotSchedule.Source source,
            final LongSupplier position,
            final Consumer<JournalFailedException> onJournalFault) {
        if (ctx.snapshots().isOn()) {
            keep(new SnapshotSchedule(
                    ctx.directory(),
                    source,
                    ctx.snapshots(),
                    position,
                    disk::wantsJournalSnapshot,
                    errors,
                    onJournalFault));
        }
    }

    /** Logs the settings, and warns about low system limits and files that other users can read. */
    public void logSetup(final Logger logger) {
        logger.debug("{}", ctx);
        SystemLimits.read().warnings(ctx.sessions()).forEach(logger::warn);
        OwnerOnly.warnings(ctx.directory()).forEach(logger::warn);
    }

    /** Records the engine's final position, command count and state hash. Call after the engine has stopped. */
    public void summarise(final Engine engine) {
        summary = new ServerSummary(engine.position(), engine.commands(), engine.stateHash());
    }

    /** Returns the status that the admin listener serves. */
    public HostStatus status() {
        return status;
    }

    public AuthenticationMonitor authenticationMonitor() {
        return authenticationMonitor;
    }

    /** Returns the handler for all errors. Only a {@link HostFailedException} stops the host. */
    public ErrorRelay errors() {
        return errors;
    }

    /** Returns the URL of the admin listener, or null if it is disabled. */
    public @Nullable String adminUrl() {
        return admin == null ? null : admin.url();
    }

    /** Returns a summary of the engine's final state, or null until the engine has stopped. */
    public @Nullable ServerSummary summary() {
        return summary;
    }

    public boolean isClosing() {
        return isClosing;
    }

    /**
     * Closes all resources, even if some fail to close, and throws the first failure. A second call does nothing.
     *
     * @param kind "server" or "member", for the error message.
     * @param onClosed runs when everything is closed, also after a failure.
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
