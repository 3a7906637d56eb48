package io.stowage.client.scripted;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Waits for a condition while running a task, such as polling a fake server. As an idle strategy, it runs the same task
 * inside the SDK's blocking calls.
 */
public final class PollingWaiter implements IdleStrategy {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final Runnable onIdle;

    public PollingWaiter(final Runnable onIdle) {
        this.onIdle = onIdle;
    }

    public void until(final String description, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("timed out waiting until " + description);
            }
            idle();
        }
    }

    @Override
    public void idle(final int workCount) {
        idle();
    }

    @Override
    public void idle() {
        onIdle.run();
        LockSupport.parkNanos(PAUSE_NS);
    }

    @Override
    public void reset() {}

    @Override
    public String alias() {
        return "test";
    }
}
