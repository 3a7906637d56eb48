package io.stowage.client.internal.address;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.IpAddresses;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs DNS look-ups on background threads, so that a slow name server never blocks a polling thread.
 */
@SuppressWarnings("doclint:missing")
public final class Lookup {
    private static final long IDLE_THREAD_SECONDS = 3;

    /** Runs each pending look-up on its own thread, so that one that hangs does not delay the others. */
    static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("stowage-lookup").factory());

    private Lookup() {}

    /** Returns whether resolving a host may need a DNS query: false for {@code localhost} and literal addresses. */
    public static boolean needsNameService(final String host) {
        return !host.equalsIgnoreCase("localhost") && !isAddress(host);
    }

    /**
     * Returns the result of a look-up, or null while it is running.
     *
     * @throws StowageException if the look-up failed.
     */
    public static <T> @Nullable T poll(final Future<T> result) {
        return switch (result.state()) {
            case RUNNING -> null;
            case SUCCESS -> result.resultNow();
            case FAILED, CANCELLED ->
                throw result.exceptionNow() instanceof final StowageException failure
                        ? failure
                        : new StowageException("DNS lookup failed: " + result.exceptionNow());
        };
    }

    static boolean isAddress(final String host) {
        return IpAddresses.literal(host) != null;
    }
}
