package io.stowage.client;

import io.stowage.client.internal.session.ConnectAttempt;
import io.stowage.client.internal.session.OpenSession;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking attempt to open a session. Call {@link #poll} until it returns a {@link StowageClient} or throws.
 *
 * <p>Not thread-safe. Close it to cancel the attempt.
 */
public final class AsyncConnect implements AutoCloseable {
    private final ConnectAttempt attempt;

    AsyncConnect(final ConnectAttempt attempt) {
        this.attempt = attempt;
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
        return session == null ? null : new StowageClient(session);
    }

    /**
     * Cancels the attempt and closes its resources. Does nothing once {@link #poll} has returned a session. Idempotent.
     */
    @Override
    public void close() {
        attempt.close();
    }
}
