package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.output.Numbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One system in the {@link DurableBenchmark}, with its results per round. */
final class MeasuredSystem implements AutoCloseable {
    private final String name;
    private final boolean isDurable;
    private final Allocator allocator;
    private final Map<Demand, List<Turn>> turns = new HashMap<>();

    /**
     * Wraps a system's allocator. If {@code isDurable} is set, every measurement is checked for enough log records and
     * syncs.
     */
    MeasuredSystem(final String name, final boolean isDurable, final Allocator allocator) {
        this.name = name;
        this.isDurable = isDurable;
        this.allocator = allocator;
    }

    String name() {
        return name;
    }

    boolean isDurable() {
        return isDurable;
    }

    /** Returns the extents per second of each round. */
    double[] rates(final Demand demand) {
        return turns(demand).stream().mapToDouble(Turn::extentsPerSecond).toArray();
    }

    void takeTurn(final Demand demand, final long sliceNs) {
        final Turn turn = allocator.measure(demand, sliceNs);
        if (isDurable && !allocator.isDurable(turn, demand)) {
            throw new BenchException(name + " answered for " + turn.extents() + " extents (" + demand.text() + ") with "
                    + turn.records() + " records and " + turn.syncs() + " syncs of its log, which is not durable");
        }
        turns(demand).add(turn);
    }

    /** Discards the warm-up results. */
    void reset() {
        turns.clear();
    }

    /**
     * Summarises this system's rounds under the workload {@code demand}. Ratios are computed within each round, because
     * noise varies between rounds.
     *
     * @param prefetching Stowage with prefetching, whose rate is divided by this system's, or null to omit that ratio.
     */
    DurableReport.Figures figures(final Demand demand, final @Nullable MeasuredSystem prefetching) {
        final List<Turn> all = turns(demand);
        final double[] rates = rates(demand);
        return new DurableReport.Figures(
                name,
                isDurable,
                demand,
                Numbers.median(rates),
                prefetching == null ? null : prefetching.medianRatio(demand, rates),
                all.stream().mapToLong(Turn::extents).sum(),
                all.stream().mapToLong(Turn::records).sum(),
                all.stream().mapToLong(Turn::syncs).sum());
    }

    private double medianRatio(final Demand demand, final double[] otherRates) {
        return Numbers.median(IntStream.range(0, otherRates.length)
                .mapToDouble(round -> turns(demand).get(round).extentsPerSecond() / otherRates[round])
                .toArray());
    }

    private List<Turn> turns(final Demand demand) {
        return turns.computeIfAbsent(demand, _ -> new ArrayList<>());
    }

    @Override
    public void close() {
        allocator.close();
    }
}
