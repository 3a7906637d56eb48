package io.stowage.server.door;

import io.netty.channel.Channel;

/** Serves the connections of the door that did not ask for frames. Handed to the host by whoever can read JSON. */
public interface HttpsSide extends AutoCloseable {
    /**
     * Adds its handlers to a connection whose TLS is agreed. On the door's thread, which must not wait. Unless {@link Caller#admit} is called
     * in time, the door closes the connection; from then on this side has to end it when it is idle.
     */
    void accept(Channel channel, Caller caller);

    /** Before the door's connections are closed. */
    @Override
    void close();
}
