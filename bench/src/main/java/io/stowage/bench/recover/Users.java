package io.stowage.bench.recover;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.Replicas;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Reads and writes random blocks of the extents that a loss degrades, at a fixed rate, whether or not replies come. */
final class Users {
    static final int REQUESTS_PER_SECOND = 1_000;

    private static final int BLOCK_BYTES = 4 << 10;

    private final Timeline timeline;
    private final Replicas replicas;
    private final int extents;
    private final Runnable wake;
    private final SplittableRandom random;
    private final byte[] block = new byte[BLOCK_BYTES];
    private Histogram latencies = new Histogram(3);
    private @Nullable Throwable failure;

    Users(final Timeline timeline, final Replicas replicas, final int extents, final long seed, final Runnable wake) {
        this.timeline = timeline;
        this.replicas = replicas;
        this.extents = extents;
        this.wake = wake;
        random = new SplittableRandom(seed);
        timeline.after(0, this::request);
    }

    private void request() {
        final long id = random.nextLong(1, extents + 1);
        final long offset = BLOCK_BYTES * random.nextLong(Scenario.SEGMENT_BYTES / BLOCK_BYTES);
        final long startNs = timeline.nowNs();
        final CompletableFuture<?> result =
                random.nextBoolean() ? replicas.read(id, offset, BLOCK_BYTES) : replicas.write(id, offset, block);
        final CompletableFuture<?> _ = result.whenComplete((_, cause) -> {
            latencies.recordValue(timeline.nowNs() - startNs);
            failure = cause == null ? failure : cause;
        });
        wake.run();
        timeline.after((long) (random.nextExponential() * 1e9 / REQUESTS_PER_SECOND), this::request);
    }

    /** Returns the latencies since the last call, in nanoseconds. */
    Histogram takeLatencies() {
        if (failure != null) {
            throw new BenchException("a user's request has failed: " + failure, failure);
        }
        final Histogram taken = latencies;
        latencies = new Histogram(3);
        return taken;
    }
}
