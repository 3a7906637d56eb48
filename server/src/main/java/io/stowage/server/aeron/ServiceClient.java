package io.stowage.server.aeron;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.lifecycle.Wakeups;
import java.io.Serial;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Creates the service's Aeron client, with a custom lock that avoids a temporary deadlock on close.
 *
 * <p>A client that has timed out closes itself, and holds its lock while it waits up to 15 s for the service thread to
 * end. That thread needs the lock to end ({@code ClusteredServiceAgent.abort} and {@code onClose}, Aeron 1.51). The
 * custom lock is therefore not held once the client is closed, when everything that it guards refuses to work anyway.
 * The client still unmaps nothing before the service has ended.
 */
public final class ServiceClient {
    private ServiceClient() {}

    public static Aeron connect(final String aeronDirectory, final Wakeups wakeups, final ErrorHandler errorHandler) {
        final LockUntilClosed lock = new LockUntilClosed();
        final Aeron aeron = wakeups.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .epochClock(new DriverTime(aeronDirectory))
                .clientName("clustered-service")
                .clientLock(lock)
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .errorHandler(errorHandler)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        lock.client = aeron;
        return aeron;
    }

    private static final class LockUntilClosed extends ReentrantLock {
        @Serial
        private static final long serialVersionUID = 1L;

        private transient volatile @Nullable Aeron client;

        /**
         * Acquires the lock. If the client is closed, it only waits for any call in progress and releases the lock
         * again.
         */
        @Override
        public void lock() {
            super.lock();
            final Aeron known = client;
            if (known != null && known.isClosed()) {
                super.unlock();
            }
        }

        @Override
        public void unlock() {
            if (isHeldByCurrentThread()) {
                super.unlock();
            }
        }
    }
}
