package io.stowage.client.keeper.internal.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.internal.replicas.CopyWindows.Route;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CopyWindowsTest {
    private final CopyWindows windows = new CopyWindows(Runnable::run);
    private final Queue<CompletableFuture<Boolean>> running = new ArrayDeque<>();
    private long nowNs;

    @Test
    void shouldYieldToUsersWhoseLatencyRisesAndRecoverAfterwards() {
        runFor(10, 1);
        keepCopying(1, 2, 20);

        runFor(20, 1);
        assertThat(running).hasSize(8);
        runFor(5, 50);
        assertThat(running).hasSize(1);
        runFor(20, 1);
        assertThat(running).hasSize(8);
    }

    @Test
    void shouldNotStarveABlockBetweenTwoBusyDisks() {
        keepCopying(1, 3, 20);
        keepCopying(4, 2, 20);

        final CompletableFuture<Boolean> between = copy(1, 2);
        for (int ended = 0; ended < 200; ended++) {
            running.remove().complete(true);
        }

        assertThat(between).isCompleted();
    }

    @Test
    void shouldStartABlockFirstIfAWriteWaitsForIt() {
        keepCopying(1, 2, 100);
        final CompletableFuture<Boolean> awaited = copy(7, 1, 2);

        windows.hurry(7);
        for (int ended = 0; ended < 9; ended++) {
            running.remove().complete(true);
        }

        assertThat(awaited).isCompleted();
    }

    @Test
    void shouldLetOtherDisksPassOneThatHangs() {
        for (int block = 0; block < 100; block++) {
            final var _ = copy(2 + block % 10, 1);
        }
        assertThat(running).hasSize(8);

        final var _ = copy(2, 3);

        assertThat(running).hasSize(9);
    }

    /** Each interval ends the running blocks, and has one reply to a user. */
    private void runFor(final int intervals, final long latencyMs) {
        for (int i = 0; i < intervals; i++) {
            windows.onUserReply(chunk(1), TimeUnit.MILLISECONDS.toNanos(latencyMs));
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            windows.poll(nowNs);
            for (int count = running.size(); count > 0; count--) {
                running.remove().complete(true);
            }
        }
    }

    private void keepCopying(final int source, final int destination, final int blocks) {
        for (int block = 0; block < blocks; block++) {
            final var _ = copy(source, destination).thenRun(() -> keepCopying(source, destination, 1));
        }
    }

    private CompletableFuture<Boolean> copy(final int source, final int destination) {
        return copy(1, source, destination);
    }

    private CompletableFuture<Boolean> copy(final long extent, final int source, final int destination) {
        return windows.run(extent, chunk(source), List.of(chunk(destination)), 1 << 20, Route.DIRECT, () -> {
            final CompletableFuture<Boolean> block = new CompletableFuture<>();
            running.add(block);
            return block;
        });
    }

    private static Chunk chunk(final int id) {
        return new Chunk(id, "10.0.0." + id, 1, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
    }
}
