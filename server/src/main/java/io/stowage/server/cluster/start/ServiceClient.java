package io.stowage.server.cluster.start;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.stowage.codecs.wire.DriverTime;
import java.io.Serial;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The service's client of Aeron: as Aeron's service container would make it, but for its lock.
 *
 * <p>A client that has timed out closes itself, and waits up to 15 s for the service's thread to end, holding its lock. That thread needs the
 * lock to end ({@code ClusteredServiceAgent.abort} and {@code onClose}, Aeron 1.51). So nobody keeps the lock of a closed client: all that it
 * guards refuses to work by then. The client still unmaps nothing before the service has ended.
 */
final class ServiceClient {
    private ServiceClient() {}

    static Aeron connect(final String aeronDirectory, final ErrorHandler errorHandler) {
        final LockUntilClosed lock = new LockUntilClosed();
        final Aeron aeron = Aeron.connect(new Aeron.Context()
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

        /** Also of a closed client it waits for a call that is under way. */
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
