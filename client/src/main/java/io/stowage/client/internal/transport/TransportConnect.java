package io.stowage.client.internal.transport;

import io.stowage.client.StowageException;
import org.jspecify.annotations.Nullable;

/** Opens a session over one kind of transport, step by step. Never blocks. */
@SuppressWarnings("doclint:missing")
public interface TransportConnect extends AutoCloseable {
    /** Returns the current step of the connection attempt. */
    ConnectState state();

    /**
     * Advances the connection attempt without blocking.
     *
     * @return the transport once the server has accepted the session, otherwise null.
     * @throws StowageException if the session is refused or the attempt times out; all its resources are then closed.
     */
    @Nullable
    Transport poll();

    /**
     * Cancels the attempt and closes its resources, except for a transport that {@link #poll} has returned. Idempotent.
     */
    @Override
    void close();
}
