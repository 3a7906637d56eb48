package io.stowage.client.blocking;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The way of a query to an engine and back, for {@link BlockingQueries#over}. */
@FunctionalInterface
public interface QueryChannel {
    /**
     * Sends a query and waits for its reply. Throws where none comes.
     *
     * @param frame  message header and query, at offset 0; its command header is all zeros, and the channel's to fill in.
     * @param length of the frame, bytes.
     * @return the reply at offset 0, valid until the next call.
     */
    DirectBuffer ask(MutableDirectBuffer frame, int length);
}
