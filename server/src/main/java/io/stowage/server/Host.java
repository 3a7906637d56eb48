package io.stowage.server;

import io.stowage.engine.Engine;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.door.DoorHost;
import io.stowage.server.door.TlsDoor;
import io.stowage.server.door.TlsEndpoint;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.session.SecretsWatch;
import io.stowage.server.snapshot.SnapshotSchedule;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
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
    private final HostContext<?> ctx;
    private final ResourceStack opened = new ResourceStack();
    private final HostStatus status = new HostStatus();
    private final ErrorRelay errors;
    private final DoorWatch doors;
    private @Nullable AdminServer admin;
    private volatile @Nullable ServerSummary summary;
    private volatile boolean isClosing;

    private Host(final HostContext<?> ctx) {
        this.ctx = ctx;
        this.errors = new ErrorRelay(ctx.errorHandler());
        this.doors = new DoorWatch(ctx.sessions(), errors);
        status.reloadFailsWhen(() -> doors.credentials().hasReloadFailed());
    }

    /** Has an assembly built on a new host; where that fails, closes what it has opened so far. */
    public static <A> A start(final HostContext<?> ctx, final Function<Host, A> assembly) {
        final Host host = new Host(ctx);
        try {
            return assembly.apply(host);
        } catch (final RuntimeException | Error e) {
            host.opened.closeAll(e);
            throw e;
        }
    }

    /** Keeps a resource until the host is closed. */
    public <T extends AutoCloseable> T keep(final T resource) {
        return opened.keep(resource);
    }

    /** Takes the directory, or refuses it: see {@link HostDirectory}. */
    public JournalDirectoryLock openDirectory() {
        return HostDirectory.open(ctx, opened);
    }

    /** Opens the error log, which sets that of the run before aside, and the admin port, which tells from now on what the start waits for. */
    public void openMonitoring() {
        errors.log(keep(ServerErrorLog.open(ctx.directory(), ctx.journal().epochClock())));
        keep(doors.start());
        if (ctx.tlsEndpoint() != null) {
            status.keepEvents();
        }
        admin = AdminServer.open(ctx.admin(), status);
        if (admin != null) {
            keep(admin);
        }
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
                    ctx.directory(), ctx.limits(), ctx.snapshots(), position, errors, onJournalFault));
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

    /** Takes what does not stop the host. */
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
