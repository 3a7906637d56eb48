package io.stowage.client.internal.connection;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The default idle strategy of a session. While a reply is due over TLS, it blocks on the socket for up to 10 ms.
 * Otherwise it backs off to 1 ms.
 */
@SuppressWarnings("doclint:missing")
public final class ReplyIdleStrategy implements IdleStrategy {
    private static final long MAX_WAIT_MS = 10;

    private final IdleStrategy backoff =
            new BackoffIdleStrategy(10, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MILLISECONDS.toNanos(1));
    private TlsConnection.@Nullable Stream stream;

    /** Sets the stream of the current TLS session. */
    public void watch(final TlsConnection.Stream current) {
        stream = current;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (stream == null || !stream.awaitReply(MAX_WAIT_MS)) {
            backoff.idle();
        }
    }

    @Override
    public void reset() {
        backoff.reset();
    }
}
