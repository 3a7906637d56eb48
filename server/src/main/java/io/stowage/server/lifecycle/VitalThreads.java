package io.stowage.server.lifecycle;

import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/** Creates threads without which a host cannot serve, and stops the host when one of them ends unexpectedly. */
public final class VitalThreads implements ThreadFactory {
    private final ErrorHandler errors;
    private final BooleanSupplier isEndExpected;
    private final Supplier<HostFailedException> ended;

    /**
     * Creates a thread factory that reports a fatal error, naming the thread, if a thread throws, or returns while
     * {@code isEndExpected} is false.
     */
    public VitalThreads(final ErrorHandler errors, final BooleanSupplier isEndExpected) {
        this(
                errors,
                isEndExpected,
                () -> new HostFailedException(
                        "the thread " + Thread.currentThread().getName() + " ended unexpectedly; see 'stowage errors'",
                        null));
    }

    /**
     * Creates a thread factory that reports a fatal error if a thread throws, or returns while {@code isEndExpected} is
     * false. In the latter case, {@code ended} supplies the error.
     */
    public VitalThreads(
            final ErrorHandler errors, final BooleanSupplier isEndExpected, final Supplier<HostFailedException> ended) {
        this.errors = errors;
        this.isEndExpected = isEndExpected;
        this.ended = ended;
    }

    @Override
    public Thread newThread(final Runnable task) {
        return new Thread(() -> {
            try {
                task.run();
                if (!isEndExpected.getAsBoolean()) {
                    errors.onError(ended.get());
                }
            } catch (final Throwable error) {
                errors.onError(died(Thread.currentThread(), error));
            }
        });
    }

    /** Returns the failure to report for an uncaught exception. */
    public static HostFailedException died(final Thread thread, final Throwable error) {
        return new HostFailedException("the thread " + thread.getName() + " died of " + error, error);
    }
}
