package io.stowage.tools.connect;

import io.stowage.common.connect.NoAnswerException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets one command wait for a server that is starting. It says so once, and all its waits share one time limit. */
public final class StartupWait {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Consumer<String> notices;
    private final long limitNs;
    private BooleanSupplier shouldContinue = () -> true;
    private boolean hasBegun;
    private long deadlineNs;

    public StartupWait(final Consumer<String> notices, final long limitNs) {
        this.notices = notices;
        this.limitNs = limitNs;
    }

    /** Ends any wait early once the condition is false, as after a signal. */
    public void onlyWhile(final BooleanSupplier condition) {
        shouldContinue = condition;
    }

    /** Blocks while the server is starting, and throws {@link NoAnswerException} at the time limit. */
    void await(final BooleanSupplier isStarting) {
        while (isStarting.getAsBoolean()) {
            if (!pause(POLL_NS)) {
                throw new NoAnswerException("the server is still starting; see its log, or raise --timeout");
            }
        }
    }

    /** Repeats an attempt that gets no answer while the server is starting, and once more when it has started. */
    public <T> T retry(final BooleanSupplier isStarting, final Supplier<T> attempt) {
        return retry(false, isStarting, attempt);
    }

    /** The same, where the server may be known to be starting before the first attempt. */
    <T> T retry(final boolean isKnownToStart, final BooleanSupplier isStarting, final Supplier<T> attempt) {
        boolean wasStarting = isKnownToStart;
        while (true) {
            try {
                return attempt.get();
            } catch (final NoAnswerException unanswered) {
                final boolean isStillStarting = isStarting.getAsBoolean();
                if (!isStillStarting && !wasStarting) {
                    throw unanswered;
                }
                if (isStillStarting && !pause(RETRY_NS)) {
                    throw new NoAnswerException(
                            "the server is still starting, or waits for a majority of the members; see its log, or raise --timeout");
                }
                wasStarting = isStillStarting;
            }
        }
    }

    /** Returns whether a server begins to start within the given time. */
    static boolean beginsWithin(final long ns, final BooleanSupplier isStarting) {
        final long endNs = System.nanoTime() + ns;
        while (!isStarting.getAsBoolean()) {
            if (System.nanoTime() - endNs >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    private boolean pause(final long ns) {
        if (!hasBegun) {
            hasBegun = true;
            deadlineNs = System.nanoTime() + limitNs;
            notices.accept("the server is starting; waiting up to " + Math.ceilDiv(limitNs, TimeUnit.SECONDS.toNanos(1))
                    + " s");
        }
        LockSupport.parkNanos(ns);
        return System.nanoTime() - deadlineNs < 0
                && shouldContinue.getAsBoolean()
                && !Thread.currentThread().isInterrupted();
    }
}
