package io.stowage.server.tls;

import io.stowage.client.StowageClient;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.codecs.Role;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a client's session that did not open was the server's fault, by opening one through the same
 * consensus module, log and service. It does nothing while any TLS client gets replies. Polled on the listener thread.
 */
final class SessionProbe implements AutoCloseable {
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(3);

    private final ListenerHost host;
    private @Nullable AsyncConnect attempt;
    private long dueNs = System.nanoTime() + DELAY_NS;
    private volatile boolean isProbing;

    SessionProbe(final ListenerHost host) {
        this.host = host;
    }

    /** Returns a number that stops changing from the first attempt until one succeeds. Thread-safe. */
    long progress() {
        return isProbing ? 0 : System.nanoTime();
    }

    void poll(final long nowNs) {
        if (!host.awaitsEngine() || !host.isLeading()) {
            dueNs = nowNs + DELAY_NS;
            if (isProbing) {
                isProbing = false;
                close();
            }
        } else if (nowNs - dueNs >= 0) {
            isProbing = true;
            host.context().media().wakeups().onControlActivity();
            try {
                attempt = attempt == null ? new AsyncConnect(host.newSession(Role.OPERATOR)) : attempt;
                final StowageClient opened = attempt.poll();
                if (opened == null) {
                    return;
                }
                isProbing = false;
                host.awaitsEngine(false);
                opened.close();
            } catch (final RuntimeException failed) {
                host.errors().onError(failed);
            }
            dueNs = nowNs + DELAY_NS;
            close();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(attempt);
        attempt = null;
    }
}
