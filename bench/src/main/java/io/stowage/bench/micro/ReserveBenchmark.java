package io.stowage.bench.micro;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Times the reservation of an extent with three thick replicas, including encoding, accounting and decoding. The
 * cluster is half full. About 1,024 grants stay open, so that a free does not hit the cache lines of the latest
 * reservation.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ReserveBenchmark {
    private static final int BURST = 1_024;
    private static final int WINDOW = 1_024;
    private static final int BATCH = 100;

    public ReserveBenchmark() {}

    /** JMH state that gives each benchmark thread its own engine. */
    @State(Scope.Thread)
    public static class EngineState {
        /** The number of chunks in the cluster. */
        @Param({"100", "1000", "10000"})
        public int chunks;

        private @Nullable ReserveRig rig;

        public EngineState() {}

        /** Starts an engine with a half-full cluster. */
        @Setup(Level.Trial)
        public void build() {
            rig = new ReserveRig(chunks, WINDOW + BURST);
        }

        /** Frees the engine's memory. Must not allocate, because JMH would count that in the last iteration. */
        @TearDown(Level.Trial)
        public void close() {
            rig().close();
        }

        final ReserveRig rig() {
            return Objects.requireNonNull(rig);
        }
    }

    /** State for bursts of reservations, which are freed between invocations without being timed. */
    @State(Scope.Thread)
    public static class Burst extends EngineState {
        public Burst() {}

        /**
         * Frees all reserved extents but one, so that the extent manager always has an outstanding reservation, as in
         * production.
         */
        @TearDown(Level.Invocation)
        public void giveBack() {
            final ReserveRig rig = rig();
            while (rig.outstanding() > 1) {
                rig.free(1);
            }
        }
    }

    /** JMH state that keeps about 1,024 reservations outstanding. */
    @State(Scope.Thread)
    public static class Window extends EngineState {
        public Window() {}

        @Override
        public void build() {
            super.build();
            rig().reserve(WINDOW / 4);
            while (rig().outstanding() < WINDOW) {
                rig().reserve(1);
            }
        }
    }

    /** Reserves one extent per request. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void reserve(final Burst burst) {
        final ReserveRig rig = burst.rig();
        for (int i = 0; i < BURST; i++) {
            rig.reserve(1);
        }
    }

    /** Reserves one extent, and frees the oldest outstanding one. */
    @Benchmark
    public void reserveAndFree(final Window window) {
        final ReserveRig rig = window.rig();
        rig.reserve(1);
        rig.free(1);
    }

    /** Reserves 100 extents in one request, and frees 100 in another. The time is per extent. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void reserveAndFreeBatch(final Window window) {
        final ReserveRig rig = window.rig();
        rig.reserve(BATCH);
        rig.free(BATCH);
    }
}
