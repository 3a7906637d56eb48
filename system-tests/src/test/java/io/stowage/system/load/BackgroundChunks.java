package io.stowage.system.load;

import io.stowage.client.ChunkClient;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Runs SDK chunk clients on a background thread. On the test's thread their keepalives would stop whenever it waits for
 * a process or command, and on a busy machine for so long that the server refuses allocations.
 */
public final class BackgroundChunks implements AutoCloseable {
    private static final long PAUSE_MS = 2;

    private final List<Chunk> chunks;
    private final CompletableFuture<Void> loop;
    private volatile boolean isClosed;

    /** Starts to connect one client for each context, replacing the context's listener. */
    public BackgroundChunks(final List<ChunkClient.Context> contexts) {
        chunks = contexts.stream().map(Chunk::new).toList();
        loop = CompletableFuture.runAsync(
                this::run, Thread.ofPlatform().name("chunks").daemon()::start);
    }

    /** Waits until every client is in the state ALIVE. */
    public void awaitAlive() {
        await("the chunks did not come up", chunk -> chunk.state == ChunkState.ALIVE);
    }

    /**
     * Waits until a keepalive of every chunk is acknowledged, and returns the longest gap between a chunk's
     * acknowledgements since the last call, in nanoseconds.
     */
    long awaitKeepAlives() {
        final long startNs = System.nanoTime();
        await("the chunks' keepalives no longer arrive", chunk -> chunk.lastAckNs - startNs >= 0);
        return chunks.stream()
                .mapToLong(chunk -> chunk.longestGapNs.getAndSet(0))
                .max()
                .orElse(0);
    }

    /** Stops the thread and closes the clients. Rethrows any failure of the thread. */
    @Override
    public void close() {
        isClosed = true;
        try {
            loop.join();
        } finally {
            CloseHelper.closeAll(chunks.stream().map(chunk -> chunk.client).toList());
        }
    }

    private void run() {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(PAUSE_MS);
        while (!isClosed) {
            int workCount = 0;
            for (final Chunk chunk : chunks) {
                workCount += chunk.poll();
            }
            idle.idle(workCount);
        }
    }

    private void await(final String failureMessage, final Predicate<Chunk> condition) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(PAUSE_MS);
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        while (!chunks.stream().allMatch(condition)) {
            if (loop.isCompletedExceptionally()) {
                throw new AssertionError(failureMessage, loop.exceptionNow());
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError(failureMessage + ": "
                        + chunks.stream().map(chunk -> chunk.state).toList());
            }
            idle.idle();
        }
    }

    /** A chunk client, with copies of its state that the test's thread can read safely. */
    private static final class Chunk implements ChunkListener {
        private final ChunkClient client;
        private final AtomicLong longestGapNs = new AtomicLong();
        private volatile long lastAckNs = System.nanoTime();
        private volatile ChunkState state;

        Chunk(final ChunkClient.Context context) {
            client = ChunkClient.asyncConnect(context.listener(this));
            state = client.state();
        }

        int poll() {
            final int workCount = client.poll();
            state = client.state();
            return workCount;
        }

        @Override
        public void onAck(
                final long fence, final Health health, final AdminState adminState, final Isolation isolation) {
            final long nowNs = System.nanoTime();
            longestGapNs.accumulateAndGet(nowNs - lastAckNs, Math::max);
            lastAckNs = nowNs;
        }
    }
}
