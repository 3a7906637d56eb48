package io.stowage.bench.daemons;

import io.stowage.client.blocking.BlockingOperator;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Records when the server first reports all chunks as healthy. It polls on its own thread, so that delays injected into
 * the chunk daemons' thread do not distort that time.
 */
final class HealthWatch implements Agent, AutoCloseable {
    private static final long PAUSE_MS = 200;

    private final BlockingOperator operator;
    private final int chunks;
    private final AgentRunner runner;
    private volatile long allHealthyNs;
    private volatile boolean areAllHealthy;

    /** Starts a thread that polls until {@code chunks} chunks are healthy. Takes ownership of {@code operator}. */
    HealthWatch(final BlockingOperator operator, final int chunks) {
        this.operator = operator;
        this.chunks = chunks;
        runner = new AgentRunner(new SleepingMillisIdleStrategy(PAUSE_MS), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    boolean areAllHealthy() {
        return areAllHealthy;
    }

    /**
     * Returns the {@link System#nanoTime()} at which all chunks were first healthy. Valid once {@link #areAllHealthy()}
     * is true.
     */
    long allHealthyNs() {
        return allHealthyNs;
    }

    @Override
    public int doWork() {
        if (!areAllHealthy && operator.status().healthy() == chunks) {
            allHealthyNs = System.nanoTime();
            areAllHealthy = true;
            operator.close();
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "bench-health";
    }

    @Override
    public void onClose() {
        operator.close();
    }

    @Override
    public void close() {
        runner.close();
    }
}
