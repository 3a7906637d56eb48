package io.stowage.server.ingress;

import org.agrona.DirectBuffer;

/** Takes requests that have passed the screen. */
public interface RequestSink {
    /** Whether a request fits, be it a command or a query: false if it has to wait. */
    boolean hasRoom(int length);

    /**
     * Adds a command; it must fit.
     *
     * @param sessionId that sent it; 0 for the host.
     */
    void addCommand(long sessionId, DirectBuffer source, int offset, int length);

    /** Adds a query; it must fit. */
    void addQuery(long sessionId, DirectBuffer source, int offset, int length);
}
