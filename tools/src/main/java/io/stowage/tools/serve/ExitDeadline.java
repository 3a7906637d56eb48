package io.stowage.tools.serve;

import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Logs;
import io.stowage.tools.cli.ProcessOutput;
import io.stowage.tools.cli.Terminal;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Halts the process if a failed server does not shut down in time, as on a disk that no longer responds. Only a process that has exited is
 * restarted by its supervisor. The thread starts beforehand, because the failure may be a lack of memory.
 */
final class ExitDeadline implements ErrorHandler, AutoCloseable {
    private static final long TIMEOUT_MS = 15_000;

    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final CountDownLatch failedOrClosed = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    private ExitDeadline() {}

    /**
     * Starts a watchdog thread that halts the process if shutdown takes over 15 seconds after a fatal server error.
     * {@code kind} is "server" or "member", for the error message.
     */
    static ExitDeadline start(final String kind, final Terminal terminal) {
        return start(TIMEOUT_MS, cause -> {
            try {
                Logs.off();
                terminal.error("stowage: shutdown did not finish within " + TIMEOUT_MS + " ms; exiting anyway");
                terminal.error("stowage: the " + kind + " stopped: "
                        + String.valueOf(cause.getMessage()).replace('\n', ' '));
                terminal.flush();
                ProcessOutput.drain();
            } finally {
                Runtime.getRuntime().halt(ExitCode.FAILED);
            }
        });
    }

    static ExitDeadline start(final long timeoutMs, final Consumer<Throwable> halt) {
        final ExitDeadline deadline = new ExitDeadline();
        Thread.ofPlatform().daemon().name("stowage-exit-deadline").start(() -> deadline.await(timeoutMs, halt));
        return deadline;
    }

    @Override
    public void onError(final Throwable error) {
        if (error instanceof HostFailedException && failure.compareAndSet(null, error)) {
            failedOrClosed.countDown();
        }
    }

    private void await(final long timeoutMs, final Consumer<Throwable> halt) {
        try {
            failedOrClosed.await();
            final Throwable cause = failure.get();
            if (cause != null && !closed.await(timeoutMs, TimeUnit.MILLISECONDS)) {
                halt.accept(cause);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Cancels the deadline once the server has shut down. After a failure it also turns logging off, so that the cause
     * is the last line printed.
     */
    @Override
    public void close() {
        closed.countDown();
        failedOrClosed.countDown();
        if (failure.get() != null) {
            Logs.off();
        }
    }
}
