package io.stowage.server.ingress;

import org.agrona.DirectBuffer;

/** Receives validated requests. */
public interface RequestSink {
    /** Returns whether a command or query of this length can be added now. */
    boolean canAccept(int length);

    /**
     * Adds a command, which must fit.
     *
     * @param sessionId the sender's session, or 0 for the server's own entries.
     */
    void addCommand(long sessionId, DirectBuffer source, int offset, int length);

    /** Adds a query; it must fit. */
    void addQuery(long sessionId, DirectBuffer source, int offset, int length);
}
