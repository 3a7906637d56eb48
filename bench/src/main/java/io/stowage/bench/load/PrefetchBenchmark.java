package io.stowage.bench.load;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.server.config.IdleStrategyKind;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Times one keeper's prefetched allocations under JMH, including its refills from a server that syncs its journal. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class PrefetchBenchmark {
    /** As in the comparison with the peers. A larger fleet takes too long to register for each iteration. */
    private static final int CHUNKS = 1_000;

    private @Nullable RunDirectory directory;
    private @Nullable DurableServer server;
    private @Nullable ExtentKeeper keeper;
    private long nextId;

    public PrefetchBenchmark() {}

    /** Starts each iteration with an empty table, which would otherwise outgrow the heap. */
    @Setup(Level.Iteration)
    public void connect() {
        directory = new RunDirectory(null);
        server = new DurableServer(directory.path(), new FleetShape(CHUNKS), 1, IdleStrategyKind.BACKOFF);
        keeper = server.connectKeeper(KeeperAllocator.STOCK);
        for (nextId = 0; nextId < KeeperAllocator.STOCK; ) {
            allocate();
        }
    }

    /** Stops the server, and deletes its files. */
    @TearDown(Level.Iteration)
    public void close() {
        CloseHelper.closeAll(server, directory);
    }

    /** Allocates an extent with three replicas. */
    @Benchmark
    public Extent allocate() {
        final CompletableFuture<Extent> extent =
                Objects.requireNonNull(keeper).allocate(nextId++, KeeperAllocator.POLICY);
        for (boolean isDue = nextId % KeeperAllocator.CALLS_PER_POLL == 0; isDue || !extent.isDone(); isDue = false) {
            Objects.requireNonNull(server).requireInTime(0);
            keeper.poll();
        }
        return extent.join();
    }
}
