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
 * Times an extent manager's updates of the space accounting, each as a whole command from encoding to reply. They visit
 * the chunks in random order. Reservations name a preferred chunk that accepts them, so the choice of a chunk is excluded.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SpaceBenchmark {
    private static final int BURST = 1_024;

    public SpaceBenchmark() {}

    /** JMH state with an engine in which 64 extent managers have reported on every chunk. */
    @State(Scope.Thread)
    public static class Cluster {
        /** The number of chunks in the cluster. */
        @Param({"100", "1000", "10000"})
        public int chunks;

        private @Nullable SpaceFixture fixture;

        public Cluster() {}

        /** Builds the cluster. */
        @Setup(Level.Trial)
        public void build() {
            fixture = new SpaceFixture(chunks);
        }

        /** Frees the engine's memory. */
        @TearDown(Level.Trial)
        public void close() {
            fixture().close();
        }

        final SpaceFixture fixture() {
            return Objects.requireNonNull(fixture);
        }
    }

    /**
     * JMH state that remembers the (extent manager, chunk) pairs of one invocation's 1,024 operations, for untimed
     * setup or cleanup.
     */
    @State(Scope.Thread)
    public static class Burst extends Cluster {
        private final int[] pairs = new int[BURST];

        public Burst() {}

        final int next(final int i) {
            pairs[i] = fixture().next();
            return pairs[i];
        }

        final int pair(final int i) {
            return pairs[i];
        }
    }

    /** State for timing thin reservations, which are freed between invocations. */
    @State(Scope.Thread)
    public static class ThinReserved extends Burst {
        public ThinReserved() {}

        /** Frees the reservations that the last benchmark invocation made. */
        @TearDown(Level.Invocation)
        public void giveBack() {
            for (int i = 0; i < BURST; i++) {
                fixture().free(pair(i), SpaceFixture.THIN);
            }
        }
    }

    /**
     * JMH state for timing changes of segments from thick to thin provisioning, which are undone between invocations.
     */
    @State(Scope.Thread)
    public static class Thinned extends Burst {
        public Thinned() {}

        /** Restores thick provisioning for the segments that the last benchmark invocation made thin. */
        @TearDown(Level.Invocation)
        public void restore() {
            for (int i = 0; i < BURST; i++) {
                fixture().becomeThick(pair(i));
            }
        }
    }

    /** State for timing reservations of move destinations, which are freed between invocations. */
    @State(Scope.Thread)
    public static class RxReserved extends Burst {
        public RxReserved() {}

        /** Frees the move destinations that the last benchmark invocation reserved. */
        @TearDown(Level.Invocation)
        public void giveBack() {
            for (int i = 0; i < BURST; i++) {
                fixture().freeRx(pair(i));
            }
        }
    }

    /** State for timing the release of move destinations, which are reserved between invocations. */
    @State(Scope.Thread)
    public static class RxGivenBack extends Burst {
        public RxGivenBack() {}

        /** Reserves the move destinations that the next benchmark invocation frees. */
        @Setup(Level.Invocation)
        public void reserve() {
            for (int i = 0; i < BURST; i++) {
                fixture().reposition(next(i));
            }
        }
    }

    /** Reserves one thin segment per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void reserveThin(final ThinReserved burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().reserve(burst.next(i), SpaceFixture.THIN);
        }
    }

    /** Sends an incremental usage update for one chunk. */
    @Benchmark
    public void delta(final Cluster cluster) {
        cluster.fixture().delta();
    }

    /** Converts one thick segment to thin per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void updateProvision(final Thinned burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().becomeThin(burst.next(i));
        }
    }

    /** Reserves the destination of one segment move per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void reserveRx(final RxReserved burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().reposition(burst.next(i));
        }
    }

    /** Frees the reserved destination of one segment move per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void freeRx(final RxGivenBack burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().freeRx(burst.pair(i));
        }
    }

    /** Sends a full space report, which has two rows for each chunk. */
    @Benchmark
    public void report(final Cluster cluster) {
        cluster.fixture().report();
    }
}
