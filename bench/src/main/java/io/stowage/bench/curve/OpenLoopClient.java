package io.stowage.bench.curve;

import java.util.function.IntConsumer;

/**
 * A client that sends requests without waiting for replies. One thread sends. The client passes the number of each
 * answered request to a listener, on any thread.
 */
public interface OpenLoopClient extends AutoCloseable {
    /** The limit of every system's client. It is the SDK's default. */
    int MAX_IN_FLIGHT = 1_024;

    /** Sends a request, or returns false if the client cannot take one now. */
    boolean send(int number);

    /** Writes any requests that the client has buffered. Throws if a request has failed. */
    default void flush() {}

    @Override
    default void close() {}

    /** Returns the idle baseline, which answers each request at once. */
    static OpenLoopClient idle(final IntConsumer onReply) {
        return number -> {
            onReply.accept(number);
            return true;
        };
    }
}
