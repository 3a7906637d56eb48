package io.stowage.bench.placement.own;

import com.sun.management.ThreadMXBean;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.engine.state.Tables;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Times Stowage's placement requests, including encoding, accounting and decoding. Reservations are dropped between
 * timed slices, so every decision sees nearly the same state. The batch with the least garbage is reported, because
 * recompilation adds garbage only to some batches.
 */
final class EngineTiming {
    static final double USED_SHARE = 0.4;
    /** The fraction of the free space that may be reserved before reservations are dropped. */
    private static final double DRIFT_SHARE = 0.02;

    /**
     * The maximum decisions per chunk before reservations are dropped. It keeps the number of reserved segments per
     * chunk independent of the cluster size.
     */
    private static final long DECISIONS_PER_CHUNK = 10;

    private static final int WARM_UP_BATCHES = 100;
    private static final long WARM_UP_NS = 3_000_000_000L;
    private static final long MAX_BATCH_NS = 3_000_000_000L;

    /**
     * The minimum duration of a timed batch, about that of the faster competing policies. Shorter batches would be
     * dominated by noise.
     */
    private static final long MIN_BATCH_NS = 100_000_000L;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Locations locations = new Locations();
    private final EngineCluster own;
    private final @Nullable ChunkChoice choice;
    private final RequestShape shape;
    private final int slice;
    private long failures;
    private long ns;
    private long cpuNs;
    private long bytes;

    private EngineTiming(
            final EngineCluster own, final @Nullable Tables copy, final RequestShape shape, final int slice) {
        choice = copy == null ? null : new ChunkChoice(copy);
        this.own = own;
        this.shape = shape;
        this.slice = slice;
    }

    /**
     * Times decisions on a cluster in which {@code fullPercent} percent of the chunks are full, and the others 40 %
     * used.
     */
    static Timing run(
            final Cluster cluster,
            final int fullPercent,
            final RequestShape shape,
            final int decisions,
            final int batches) {
        final long[] used = new long[cluster.size()];
        long freeBytes = 0;
        for (final ClusterChunk chunk : cluster.chunks()) {
            final long capacity = chunk.capacityBytes();
            used[chunk.index()] = chunk.isFull(fullPercent) ? capacity : (long) (capacity * USED_SHARE);
            freeBytes += capacity - used[chunk.index()];
        }
        final long most = (long) (freeBytes * DRIFT_SHARE / (shape.segments() * shape.segmentBytes()));
        final long slice = Math.max(1, Math.min(most, DECISIONS_PER_CHUNK * cluster.size()));
        final int requests = Math.toIntExact(Math.ceilDiv(slice, shape.extentsPerRequest()));
        try (EngineCluster own = new EngineCluster(cluster, 0)) {
            own.fill(used);

            try (Tables copy = shape.name().equals(RequestShape.CHOICE) ? own.copyTables() : null) {
                final Timing timing = new EngineTiming(own, copy, shape, requests * shape.extentsPerRequest())
                        .measure(cluster.size(), fullPercent, decisions, batches);
                own.verify();
                return timing;
            }
        }
    }

    private Timing measure(final int chunks, final int fullPercent, final int decisions, final int batches) {
        warmUp((long) WARM_UP_BATCHES * decisions);
        failures = 0;
        final double[] nsPerDecision = new double[batches];
        final double[] cpuNsPerDecision = new double[batches];
        final double[] bytesPerDecision = new double[batches];
        long measured = 0;
        for (int batch = 0; batch < batches; batch++) {
            ns = 0;
            cpuNs = 0;
            bytes = 0;
            int done = 0;
            for (; ns < MIN_BATCH_NS || (done < decisions && ns < MAX_BATCH_NS); done += slice) {
                slice();
            }
            nsPerDecision[batch] = (double) ns / done;
            cpuNsPerDecision[batch] = (double) cpuNs / done;
            bytesPerDecision[batch] = (double) bytes / done;
            measured += done;
        }
        return new Timing(
                shape.name(),
                null,
                true,
                chunks,
                fullPercent,
                measured,
                failures,
                Numbers.median(nsPerDecision),
                Arrays.stream(nsPerDecision).min().orElseThrow(),
                Numbers.median(cpuNsPerDecision),
                Arrays.stream(bytesPerDecision).min().orElseThrow(),
                Arrays.stream(nsPerDecision).boxed().toList());
    }

    private void warmUp(final long decisions) {
        final long start = System.nanoTime();
        for (long done = 0; done < decisions && System.nanoTime() - start < WARM_UP_NS; done += slice) {
            slice();
        }
    }

    private void slice() {
        final long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        final long cpuNsBefore = THREADS.getCurrentThreadCpuTime();
        final long nsBefore = System.nanoTime();
        final int granted = choice == null ? decide() : choice.choose(shape, slice);
        ns += System.nanoTime() - nsBefore;
        cpuNs += THREADS.getCurrentThreadCpuTime() - cpuNsBefore;
        bytes += THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
        failures += slice - granted;
        if (choice == null) {
            own.dropReserved();
        }
    }

    /** Requests the {@code slice} extents of one timed interval, and returns how many were granted. */
    private int decide() {
        int segments = 0;
        for (int done = 0; done < slice; done += shape.extentsPerRequest()) {
            own.reserve(shape, locations);
            segments += locations.count();
        }
        return segments / shape.segments();
    }
}
