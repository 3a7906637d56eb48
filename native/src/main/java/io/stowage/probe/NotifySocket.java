package io.stowage.probe;

import io.stowage.probe.linux.UnixDatagram;
import java.io.IOException;

/** The socket on which systemd receives the state of a service, as {@code sd_notify(3)} describes. */
@FunctionalInterface
public interface NotifySocket {
    /**
     * Sends assignments such as {@code READY=1}, one on each line.
     *
     * @throws IOException if they were not delivered
     */
    void send(String state) throws IOException;

    /** Returns the socket that a value of the environment variable {@code NOTIFY_SOCKET} names. */
    static NotifySocket at(final String name) {
        return state -> UnixDatagram.send(name, state);
    }
}
