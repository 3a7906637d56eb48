package io.stowage.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/** Collects client latencies and event loop pauses for one phase of the snapshot benchmark, over all rounds. */
final class LoadedPhase {
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final double NS_PER_MILLI = 1e6;

    private final String name;
    private final RateLoop loop;
    private final Histogram latencies = Sample.histogram();
    private final List<Double> pausesMs = new ArrayList<>();
    private long commands;

    LoadedPhase(final String name, final RateLoop loop) {
        this.name = name;
        this.loop = loop;
    }

    /**
     * Generates load in 250 ms slices, at least one, until {@code goesOn} returns false. Records the latencies, and the
     * longest event loop pause from {@code pauses}.
     */
    void run(final Traffic traffic, final PauseMeter pauses, final BooleanSupplier goesOn) {
        do {
            final Sample sample = loop.run(traffic, SLICE_NS);
            latencies.add(sample.latenciesNs());
            commands += sample.commands();
        } while (goesOn.getAsBoolean());
        pausesMs.add(pauses.longestNs() / NS_PER_MILLI);
    }

    SnapshotReport.Phase figures() {
        final List<Double> sorted = pausesMs.stream().sorted().toList();
        return new SnapshotReport.Phase(
                name,
                sorted.get(sorted.size() / 2),
                sorted.getLast(),
                latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99),
                latencies.getValueAtPercentile(99.9),
                latencies.getMaxValue(),
                commands);
    }
}
