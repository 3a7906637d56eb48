package io.stowage.client.internal.session;

import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.tls.Standbys;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.RestartProbe;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking attempt to open a session. Call {@link #poll} until it returns a {@link OpenSession} or throws.
 *
 * <p>Not thread-safe. Close it to cancel the attempt.
 */
@SuppressWarnings("doclint:missing")
public final class ConnectAttempt implements AutoCloseable {
    private final SessionResources resources;
    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final CommandIdentity identity;
    private final boolean closesResources;
    private final RestartProbe restartProbe = new RestartProbe();
    private final TransportConnect connect;

    public ConnectAttempt(
            final SessionResources resources,
            final CommandIdentity identity,
            final Standbys standbys,
            final boolean closesResources,
            final Deadline deadline) {
        this.resources = resources;
        settings = resources.settings();
        aeron = resources.aeron();
        this.identity = identity;
        this.closesResources = closesResources;
        try {
            connect = resources.connect(identity, standbys, deadline);
        } catch (final RuntimeException failure) {
            releaseResources();
            throw failure;
        }
    }

    /** Starts opening a session that owns its resources and is never replaced. May wait for the media driver. */
    public static ConnectAttempt ofSingleSession(final SessionResources resources) {
        final SessionSettings settings = resources.settings();
        final Deadline deadline = Deadline.after(settings, settings.connectTimeoutNs());
        resources.conclude(deadline);
        return new ConnectAttempt(resources, settings.newIdentity(), Standbys.NONE, true, deadline);
    }

    /** {@return the current step of the connection attempt} */
    public ConnectState state() {
        return connect.state();
    }

    /**
     * Advances the connection attempt without blocking.
     *
     * @return the session once it is open, otherwise null.
     * @throws StowageException if the session is refused or the attempt times out; all its resources are then closed.
     */
    public @Nullable OpenSession poll() {
        if (hasEnded()) {
            throw new IllegalStateException("the connection attempt has ended: " + connect.state());
        }
        aeron.poll();
        try {
            final Transport transport = step();
            return transport == null ? null : new OpenSession(resources, identity, transport, closesResources);
        } catch (final StowageException failure) {
            releaseResources();
            throw failure;
        }
    }

    /**
     * Advances the connection attempt once; returns the transport if the session is open, otherwise null. If the Aeron
     * client is closed, throws an exception that says so instead of the failure that this caused.
     */
    private @Nullable Transport step() {
        restartProbe.onRequest();
        if (restartProbe.tryStartProbe(settings.nanoClock().nanoTime())) {
            aeron.closeIfDriverReplaced();
        }
        try {
            if (!aeron.isClosed()) {
                return connect.poll();
            }
        } catch (final RuntimeException failure) {
            if (!aeron.isClosed()) {
                throw failure;
            }
        }
        CloseHelper.quietClose(connect);
        throw new StowageException("no session on " + settings.channel() + ": " + aeron.closedText());
    }

    /**
     * Cancels the attempt and closes its resources. Does nothing once {@link #poll} has returned a session. Idempotent.
     */
    @Override
    public void close() {
        if (!hasEnded()) {
            connect.close();
            releaseResources();
        }
    }

    private boolean hasEnded() {
        return connect.state() == ConnectState.DONE || connect.state() == ConnectState.FAILED;
    }

    private void releaseResources() {
        if (closesResources) {
            CloseHelper.close(settings.errorHandler(), resources);
        }
    }
}
