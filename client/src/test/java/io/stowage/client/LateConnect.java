package io.stowage.client;

import io.stowage.client.scripted.Waiting;
import java.util.concurrent.atomic.AtomicLong;

/** An attempt to connect whose time is over once it has come to a step, and not before: however busy the machine is. */
final class LateConnect {
    private LateConnect() {}

    /**
     * Connects in vain.
     *
     * @param context with a time to connect; it is told a clock.
     * @param waiting polls what must be polled meanwhile.
     */
    static void at(final ConnectState step, final SessionContext context, final Waiting waiting) {
        final AtomicLong clock = new AtomicLong();
        try (AsyncConnect connect = StowageClient.asyncConnect(context.nanoClock(clock::get))) {
            waiting.until("the attempt ends at " + step, () -> {
                if (connect.state() == step) {
                    clock.set(context.connectTimeoutNs());
                }
                return connect.poll() != null;
            });
        }
    }
}
