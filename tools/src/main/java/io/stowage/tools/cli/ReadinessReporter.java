package io.stowage.tools.cli;

import io.stowage.probe.NotifySocket;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd that a service has started, and what it is waiting for. Startup ends when the service is ready or
 * after a time limit, so that a long replay or an absent majority neither blocks nor fails {@code systemctl start}. Does nothing without {@code NOTIFY_SOCKET}. Thread-safe.
 */
public final class ReadinessReporter implements AutoCloseable {
    /** The longest wait for the first {@link #report}, while the data directory is loaded. */
    static final long LOAD_LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    /** The longest wait from then on, which usually is for other machines. */
    static final long WAIT_LIMIT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOGGER = LoggerFactory.getLogger(ReadinessReporter.class);
    private static final long INTERVAL_MS = 1_000;

    private final @Nullable NotifySocket socket;
    private final NanoClock clock;
    private final PeriodicTask loading =
            new PeriodicTask("stowage-readiness", INTERVAL_MS, this::publish, this::onError);
    private String awaited = "the data directory to be loaded";
    private long deadlineNs;
    private @Nullable String published;
    private boolean hasStarted;
    private boolean hasWarned;

    ReadinessReporter(final @Nullable NotifySocket socket, final NanoClock clock) {
        this.socket = socket;
        this.clock = clock;
        deadlineNs = clock.nanoTime() + LOAD_LIMIT_NS;
    }

    /** Starts to report, on a thread of its own until the first {@link #report}. */
    public static ReadinessReporter start() {
        final String name = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
        if (name.isEmpty()) {
            return new ReadinessReporter(null, System::nanoTime);
        }
        final ReadinessReporter reporter = new ReadinessReporter(NotifySocket.at(name), System::nanoTime);
        reporter.loading.start();
        return reporter;
    }

    /**
     * Reports the state if it has changed. Call this regularly once the service runs.
     *
     * @param notReadyReason what the service is waiting for, or an empty string if it is ready.
     */
    public synchronized void report(final String notReadyReason) {
        if (!loading.isEnded()) {
            loading.end();
            deadlineNs = clock.nanoTime() + WAIT_LIMIT_NS;
        }
        awaited = notReadyReason;
        publish();
    }

    /** Ends startup before a deliberate exit, which systemd would otherwise treat as a failure and restart. */
    public synchronized void endStartup() {
        deadlineNs = clock.nanoTime();
        publish();
    }

    synchronized void publish() {
        final boolean endsStartup = !hasStarted && (awaited.isEmpty() || clock.nanoTime() - deadlineNs >= 0);
        if (socket == null || (!endsStartup && awaited.equals(published))) {
            return;
        }
        final String status = awaited.isEmpty() ? "ready" : "waiting for " + awaited.replace('\n', ' ');
        try {
            socket.send("STATUS=" + status + (endsStartup ? "\nREADY=1" : ""));
            published = awaited;
            hasStarted |= endsStartup;
        } catch (final IOException e) {
            onError(e);
        }
    }

    private synchronized void onError(final Throwable error) {
        if (!hasWarned) {
            hasWarned = true;
            LOGGER.warn("cannot report readiness to systemd, and will retry: {}", error.getMessage());
        }
    }

    /** Clears the status, which systemd would go on showing for the stopped service. */
    @Override
    public synchronized void close() {
        loading.end();
        if (socket != null && published != null) {
            try {
                socket.send("STATUS=");
            } catch (final IOException e) {
                LOGGER.debug("the status in systemd was not cleared", e);
            }
        }
    }
}
