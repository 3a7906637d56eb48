package io.stowage.client.blocking;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A synchronous transport that sends a query to an engine and returns the reply, for use with
 * {@link BlockingQueries#over}.
 */
@FunctionalInterface
public interface QueryChannel {
    /**
     * Sends a query and blocks until its reply arrives. Throws if there is no reply.
     *
     * @param frame the message header and query, at offset 0. The command header is all zeros; the implementation fills
     *     it in.
     * @param length the length of the frame in bytes.
     * @return the reply at offset 0, valid until the next call.
     */
    DirectBuffer ask(MutableDirectBuffer frame, int length);
}
