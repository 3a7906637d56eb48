import java.util.*;
import java.util.concurrent.*;
import org.agrona.concurrent.NanoClock;

class DiskQueues {
    private final Map<Integer, CompletableFuture<?>> tails = new ConcurrentHashMap<>();
    private final Map<CompletableFuture<?>, Long> startsNs = new ConcurrentHashMap<>();
    private final Executor executor;
    private final NanoClock clock;

    DiskQueues(Executor executor, NanoClock clock) { this.executor = executor; this.clock = clock; }

    <T> CompletableFuture<T> submit(int chunk, Callable<T> request) {
        var result = new CompletableFuture<T>();
        startsNs.put(result, clock.nanoTime());
        Runnable task = () -> {
            try { if (!result.isDone()) result.complete(request.call()); } catch (Exception failure) { result.completeExceptionally(failure); }
        };
        tails.compute(chunk, (id, tail) -> tail == null ? CompletableFuture.runAsync(task, executor) : tail.thenRunAsync(task, executor));
        return result;
    }

    void expire() {
        startsNs.forEach((result, startNs) -> {
            if (clock.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(10)) result.completeExceptionally(new TimeoutException());
            if (result.isDone()) startsNs.remove(result);
        });
    }
}
