package io.stowage.bench.placement.own;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterFile;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The JMH benchmark of Stowage's placement, with encoding, accounting and decoding. Its operation is one extent. */
@State(Scope.Thread)
public class EnginePlacement {
    /** The extents of one invocation, which takes long enough for a fixture around it. */
    private static final int EXTENTS = 100_032;

    /** The file that lists the chunks. */
    @Param("")
    public String cluster = "";

    @Param(RequestShape.BATCHED)
    public String policy = "";

    private final Locations locations = new Locations();
    private @Nullable EngineCluster engine;

    public EnginePlacement() {}

    @Setup
    public void fill() {
        final Cluster chunks = ClusterFile.read(Path.of(cluster));
        final EngineCluster own = new EngineCluster(chunks, 0);
        own.fill(chunks.chunks().stream()
                .mapToLong(chunk -> (long) (chunk.capacityBytes() * EngineTiming.USED_SHARE))
                .toArray());
        engine = own;
    }

    @Benchmark
    @OperationsPerInvocation(EXTENTS)
    public void place() {
        final EngineCluster own = Objects.requireNonNull(engine);
        final RequestShape shape = RequestShape.named(policy);
        for (int done = 0; done < EXTENTS; done += shape.extentsPerRequest()) {
            own.reserve(shape, locations);
            if (locations.count() != shape.extentsPerRequest() * shape.segments()) {
                throw new BenchException("a reservation was refused");
            }
        }
    }

    /** Keeps the state nearly the same for every decision, as it is for the peers, which reserve nothing. */
    @TearDown(Level.Invocation)
    public void dropReservations() {
        Objects.requireNonNull(engine).dropReserved();
    }

    @TearDown
    public void verify() {
        try (EngineCluster own = Objects.requireNonNull(engine)) {
            own.verify();
        }
    }
}
