package io.stowage.bench.daemons;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ClusterStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Polls the status on its own thread, also across a failover. */
final class HealthWatch {
    final CompletableFuture<Long> allHealthyNs = new CompletableFuture<>();

    private final CompletableFuture<Integer> mostLost;
    private volatile boolean isFinishing;

    HealthWatch(final Supplier<BlockingOperator> operators, final int chunks) {
        mostLost = CompletableFuture.supplyAsync(
                () -> run(operators, chunks), Thread.ofPlatform().daemon()::start);
    }

    /** Returns the most chunks that were LOST at once, after one more successful query. */
    CompletableFuture<Integer> finish() {
        isFinishing = true;
        return mostLost.orTimeout(2, TimeUnit.MINUTES);
    }

    private int run(final Supplier<BlockingOperator> operators, final int chunks) {
        int lost = 0;
        for (; ; LockSupport.parkNanos(200_000_000)) {
            try (BlockingOperator operator = operators.get()) {
                for (; ; LockSupport.parkNanos(200_000_000)) {
                    final ClusterStatus status = operator.status();
                    lost = Math.max(lost, status.lost());
                    if (status.healthy() == chunks) {
                        allHealthyNs.complete(System.nanoTime());
                    }
                    if (isFinishing) {
                        return lost;
                    }
                }
            } catch (final StowageException failover) {
                // Connect again.
            }
        }
    }
}
