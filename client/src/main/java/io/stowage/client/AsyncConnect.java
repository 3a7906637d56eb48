package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking attempt to open a session. Call {@link #poll} until it returns a {@link StowageClient} or throws.
 *
 * <p>Not thread-safe. Close it to cancel the attempt.
 */
public final class AsyncConnect implements AutoCloseable {
    private final SessionContext context;
    private final CommandIdentity identity;
    private final boolean closesContext;
    private final RestartProbe restartProbe = new RestartProbe();
    private final TransportConnect connect;

    AsyncConnect(
            final SessionContext context,
            final CommandIdentity identity,
            final boolean closesContext,
            final Deadline deadline) {
        this.context = context;
        this.identity = identity;
        this.closesContext = closesContext;
        try {
            connect = ServerChannel.connect(context, identity, deadline);
        } catch (final RuntimeException failure) {
            releaseContext();
            throw failure;
        }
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
    public @Nullable StowageClient poll() {
        if (hasEnded()) {
            throw new IllegalStateException("the connection attempt has ended: " + connect.state());
        }
        context.pollAeron();
        try {
            final Transport transport = step();
            return transport == null ? null : new StowageClient(context, identity, transport, closesContext);
        } catch (final StowageException failure) {
            releaseContext();
            throw failure;
        }
    }

    /**
     * Advances the connection attempt once; returns the transport if the session is open, otherwise null. If the Aeron
     * client is closed, throws an exception that says so instead of the failure that this caused.
     */
    private @Nullable Transport step() {
        restartProbe.onRequest();
        if (restartProbe.tryStartProbe(context.nanoClock().nanoTime())) {
            context.closeAeronIfDriverReplaced();
        }
        try {
            if (!context.isAeronClosed()) {
                return connect.poll();
            }
        } catch (final RuntimeException failure) {
            if (!context.isAeronClosed()) {
                throw failure;
            }
        }
        CloseHelper.quietClose(connect);
        throw new StowageException("no session on " + context.channel() + ": " + context.closedAeronText());
    }

    /**
     * Cancels the attempt and closes its resources. Does nothing once {@link #poll} has returned a session. Idempotent.
     */
    @Override
    public void close() {
        if (!hasEnded()) {
            connect.close();
            releaseContext();
        }
    }

    private boolean hasEnded() {
        return connect.state() == ConnectState.DONE || connect.state() == ConnectState.FAILED;
    }

    private void releaseContext() {
        if (closesContext) {
            CloseHelper.close(context.errorHandler(), context);
        }
    }
}
