package io.stowage.bench.daemons;

import io.stowage.client.blocking.BlockingOperator;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Connects as an operator and queries the status every few seconds, on its own thread, and records the longest time
 * taken.
 */
final class StatusWatch implements Agent, AutoCloseable {
    private static final long PAUSE_MS = 5_000;

    private final Supplier<BlockingOperator> operators;
    private final AgentRunner runner;
    private volatile long longestNs;

    StatusWatch(final Supplier<BlockingOperator> operators) {
        this.operators = operators;
        runner = new AgentRunner(new SleepingMillisIdleStrategy(PAUSE_MS), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    /** Returns the longest time to connect and query the status. */
    long longestMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestNs);
    }

    @Override
    public int doWork() {
        final long startNs = System.nanoTime();
        try (BlockingOperator operator = operators.get()) {
            operator.status();
        } finally {
            longestNs = Math.max(longestNs, System.nanoTime() - startNs);
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "bench-operator";
    }

    @Override
    public void close() {
        runner.close();
    }
}
