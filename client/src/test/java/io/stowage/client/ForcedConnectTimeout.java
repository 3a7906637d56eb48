package io.stowage.client;

import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.scripted.PollingWaiter;
import java.util.concurrent.atomic.AtomicLong;

/** Makes a connection attempt time out at a chosen step, regardless of the machine's load. */
final class ForcedConnectTimeout {
    private ForcedConnectTimeout() {}

    /**
     * Starts to connect, and expires the timeout at {@code step} so that the attempt throws.
     *
     * @param context supplies the connect timeout; its clock is replaced.
     * @param waiter polls the test's other components in the meantime.
     */
    static void at(final ConnectState step, final SessionContext context, final PollingWaiter waiter) {
        final AtomicLong clock = new AtomicLong();
        try (AsyncConnect connect = new AsyncConnect(context.nanoClock(clock::get))) {
            waiter.until("the attempt ends at " + step, () -> {
                if (connect.state() == step) {
                    clock.set(context.connectTimeoutNs());
                }
                return connect.poll() != null;
            });
        }
    }
}
