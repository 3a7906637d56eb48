package io.stowage.tools.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Controls the lifetime of a long-running command, which ends on a signal (Ctrl-C, SIGTERM) or at its time limit. After
 * a signal the JVM waits up to 20 seconds for {@link #close()}, so that resources are closed in order.
 */
public final class Running implements AutoCloseable {
    private static final long CLOSE_LIMIT_SECONDS = 20;
    private static final long IDLE_MS = 5;

    private final AtomicBoolean isStopRequested = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::onShutdown, "stowage-shutdown");
    private final IdleStrategy idle = new SleepingMillisIdleStrategy(IDLE_MS);
    private final double seconds;
    private final long startNs;
    private volatile @Nullable Thread sleepingThread;

    private Running(final double seconds) {
        this.seconds = seconds;
        startNs = System.nanoTime();
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Installs the shutdown hook and starts the timer.
     *
     * @param seconds the time limit, or null to run until a signal.
     * @param command the command line, for reporting an invalid limit.
     * @return an instance that must be closed after all other resources.
     */
    public static Running until(final @Nullable Double seconds, final CommandLine command) {
        if (seconds != null && !(seconds > 0)) {
            throw new ParameterException(command, "--seconds must be above 0, not " + seconds);
        }
        return new Running(seconds == null ? Double.POSITIVE_INFINITY : seconds);
    }

    /** Sleeps briefly if {@code workCount} is 0, so that an idle loop uses little CPU. */
    public void idle(final int workCount) {
        idle.idle(workCount);
    }

    /** Sleeps for the given time, or until the command should stop. */
    public void sleep(final long ns) {
        final double leftNs = (seconds - elapsedSeconds()) * TimeUnit.SECONDS.toNanos(1);
        sleepingThread = Thread.currentThread();
        if (!isStopRequested.get()) {
            LockSupport.parkNanos((long) Math.min((double) ns, leftNs));
        }
    }

    /** Returns false once a stop was requested, the time limit has passed, or the thread is interrupted. */
    public boolean shouldContinue() {
        return !isStopRequested.get()
                && elapsedSeconds() < seconds
                && !Thread.currentThread().isInterrupted();
    }

    /** Requests a stop, as a signal would. */
    public void requestStop() {
        isStopRequested.set(true);
        LockSupport.unpark(sleepingThread);
    }

    public double elapsedSeconds() {
        return (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    /** Signals that cleanup is complete, so that the process may exit. */
    @Override
    public void close() {
        closed.countDown();
        if (!isStopRequested.get()) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException shuttingDown) {
                isStopRequested.set(true);
            }
        }
    }

    private void onShutdown() {
        requestStop();
        try {
            if (!closed.await(CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS)) {
                System.err.println(
                        "stowage: shutdown did not finish within " + CLOSE_LIMIT_SECONDS + " s; exiting anyway");
            }
            ProcessOutput.drain();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
