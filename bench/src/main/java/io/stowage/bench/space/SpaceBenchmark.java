package io.stowage.bench.space;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
 * Times each space accounting update and query as a whole command, from encoding to reply. Reservations name a
 * preferred chunk that accepts them, so the cost of choosing a chunk is excluded.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SpaceBenchmark {
    private static final int BURST = 1_024;

    public SpaceBenchmark() {}

    /** A small and a large cluster in one JVM. Iterations alternate between them, so noise affects both equally. */
    @State(Scope.Thread)
    public static class Cluster {
        /** The chunk counts of the small and the large cluster. */
        @Param("100x10000")
        public String sizes = "";

        /** Selects the chunks that commands access. */
        @Param({"SAME", "ALL"})
        public Touch touch = Touch.SAME;

        private final List<SpaceFixture> fixtures = new ArrayList<>();
        private int turn = -1;

        public Cluster() {}

        /** Builds both clusters. */
        @Setup(Level.Trial)
        public void build() {
            for (final String size : sizes.split("x", -1)) {
                fixtures.add(new SpaceFixture(Integer.parseInt(size), touch));
            }
        }

        /** Switches to the other cluster, starting with the small one. */
        @Setup(Level.Iteration)
        public void takeTurns() {
            turn = (turn + 1) % fixtures.size();
        }

        /** Frees the engines' memory. */
        @TearDown(Level.Trial)
        public void close() {
            fixtures.forEach(SpaceFixture::close);
        }

        final SpaceFixture fixture() {
            return fixtures.get(turn);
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

    /** State for timing thick reservations, which are freed between invocations. */
    @State(Scope.Thread)
    public static class ThickReserved extends Burst {
        public ThickReserved() {}

        /** Frees the reservations that the last benchmark invocation made. */
        @TearDown(Level.Invocation)
        public void giveBack() {
            for (int i = 0; i < BURST; i++) {
                fixture().free(pair(i), SpaceFixture.THICK);
            }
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

    /** State for timing frees of reservations that are made between invocations. */
    @State(Scope.Thread)
    public static class GivenBack extends Burst {
        public GivenBack() {}

        /** Makes the reservations that the next benchmark invocation frees. */
        @Setup(Level.Invocation)
        public void reserve() {
            for (int i = 0; i < BURST; i++) {
                fixture().reserve(next(i), SpaceFixture.THICK);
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

    /** Queries a chunk's space, and returns its free bytes. */
    @Benchmark
    public long view(final Cluster cluster) {
        return cluster.fixture().view();
    }

    /**
     * Sends a chunk's keepalive with changed usage for both tiers, and returns the log position (fence) from the reply.
     */
    @Benchmark
    public long keepAlive(final Cluster cluster) {
        return cluster.fixture().keepAlive();
    }

    /** Reserves one thick segment per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void reserveThick(final ThickReserved burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().reserve(burst.next(i), SpaceFixture.THICK);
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

    /** Frees one segment per operation. */
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void free(final GivenBack burst) {
        for (int i = 0; i < BURST; i++) {
            burst.fixture().free(burst.pair(i), SpaceFixture.THICK);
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

    /** Sends a full space report. {@link SpaceReport} shows its time per row. */
    @Benchmark
    public void report(final Cluster cluster) {
        cluster.fixture().report();
    }
}
