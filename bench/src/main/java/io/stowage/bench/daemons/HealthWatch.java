package io.stowage.bench.daemons;

import io.stowage.client.blocking.BlockingOperator;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** An operator who notes when the server first calls all chunks healthy: daemons whose thread is late learn it later. Has a thread of its own. */
final class HealthWatch implements Agent, AutoCloseable {
    private static final long PAUSE_MS = 200;

    private final BlockingOperator operator;
    private final int chunks;
    private final AgentRunner runner;
    private volatile long allHealthyNs;
    private volatile boolean areAllHealthy;

    /** Takes over the operator, and closes it in the end. */
    HealthWatch(final BlockingOperator operator, final int chunks) {
        this.operator = operator;
        this.chunks = chunks;
        runner = new AgentRunner(new SleepingMillisIdleStrategy(PAUSE_MS), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    boolean areAllHealthy() {
        return areAllHealthy;
    }

    /** By {@link System#nanoTime()}, once they are. */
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
