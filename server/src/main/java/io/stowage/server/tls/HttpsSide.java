package io.stowage.server.tls;

import io.netty.channel.Channel;

/** Serves the TLS connections that did not negotiate the binary protocol. The JSON API module implements it. */
public interface HttpsSide extends AutoCloseable {
    /**
     * Adds the HTTP handlers to a connection after its TLS handshake. Runs on the listener thread, and must not block.
     * The listener closes the connection unless {@link Caller#admit} is called in time; after that call, the
     * implementation must close it when idle.
     */
    void accept(Channel channel, Caller caller);

    /** Stops serving. Called before the listener closes its connections. */
    @Override
    void close();
}
