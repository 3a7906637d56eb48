package io.stowage.client.internal.access;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.internal.session.ConnectAttempt;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.transport.ConnectState;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking attempt to open a session. Call {@link #poll} until it returns a {@link StowageClient} or throws.
 *
 * <p>Not thread-safe. Close it to cancel the attempt.
 */
@SuppressWarnings("doclint:missing")
public final class AsyncConnect implements AutoCloseable {
    private final ConnectAttempt attempt;

    /** Starts opening a session without waiting for the server. May wait for the media driver. */
    public AsyncConnect(final SessionContext context) {
        attempt = ConnectAttempt.ofSingleSession(ClientAccess.INSTANCE.resourcesOf(context));
    }

    /** {@return the current step of the connection attempt} */
    public ConnectState state() {
        return attempt.state();
    }

    /**
     * Advances the connection attempt without blocking.
     *
     * @return the session once it is open, otherwise null.
     * @throws StowageException if the session is refused or the attempt times out; all its resources are then closed.
     */
    public @Nullable StowageClient poll() {
        final OpenSession session = attempt.poll();
        return session == null ? null : ClientAccess.INSTANCE.newClient(session);
    }

    /**
     * Cancels the attempt and closes its resources. Does nothing once {@link #poll} has returned a session. Idempotent.
     */
    @Override
    public void close() {
        attempt.close();
    }
}
