package io.stowage.scenario;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ClusterStatus;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Runs scenarios against a real server, through an operator session that may act for extent managers and chunks. The
 * server has its own clock, so a tick line waits in real time.
 */
public final class ServerTarget implements ScenarioTarget {
    private static final long POLL_INTERVAL_MS = 10;
    private static final long LONGEST_WAIT_MS = 86_400_000;

    private final BlockingOperator operator;

    /**
     * Creates the target.
     *
     * @param operator a connected client, which is closed with this target.
     */
    public ServerTarget(final BlockingOperator operator) {
        this.operator = operator;
    }

    @Override
    public DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
        return operator.call(frame, 0, length);
    }

    @Override
    public void tick(final long millis, final long stepMs) {
        if (millis > LONGEST_WAIT_MS) {
            throw new BadLine("field 'tick' must be at most " + LONGEST_WAIT_MS
                    + " with --connect, because the runner waits in real time, found " + millis);
        }
        final long startNs = System.nanoTime();
        for (long leftMs = millis; leftMs > 0; leftMs = millis - (System.nanoTime() - startNs) / 1_000_000) {
            operator.poll();
            pause(Math.min(leftMs, POLL_INTERVAL_MS));
        }
    }

    @Override
    public long position() {
        return status().position();
    }

    @Override
    public long timestampMs() {
        return status().timeMs();
    }

    @Override
    public void close() {
        operator.close();
    }

    private ClusterStatus status() {
        return operator.status();
    }

    private static void pause(final long millis) {
        try {
            Thread.sleep(millis);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a tick of the scenario", interrupted);
        }
    }
}
