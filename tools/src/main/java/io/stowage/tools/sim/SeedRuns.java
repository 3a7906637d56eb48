package io.stowage.tools.sim;

import io.stowage.common.text.ToolException;
import io.stowage.sim.simulation.SimulationResult;
import java.util.OptionalLong;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs many simulations on worker threads, and delivers their results on the calling thread. */
final class SeedRuns {
    private static final long POLL_MS = 100;

    private final LinkedBlockingQueue<SimulationResult> finished = new LinkedBlockingQueue<>();
    private final AtomicReference<@Nullable ToolException> error = new AtomicReference<>();
    private final AtomicInteger working = new AtomicInteger();
    private final Supplier<OptionalLong> seeds;
    private final LongFunction<SimulationResult> simulation;
    private final BooleanSupplier shouldContinue;

    /**
     * Creates the runner without starting it.
     *
     * @param seeds supplies the next seed, or empty at the end; never called concurrently.
     * @param simulation runs one seed; called concurrently.
     */
    SeedRuns(
            final Supplier<OptionalLong> seeds,
            final LongFunction<SimulationResult> simulation,
            final BooleanSupplier shouldContinue) {
        this.seeds = seeds;
        this.simulation = simulation;
        this.shouldContinue = shouldContinue;
    }

    /**
     * Runs simulations on worker threads until the seeds are exhausted, a stop is requested, or one throws, which is
     * then reported as a {@link ToolException}.
     *
     * @param observer receives each result on the calling thread.
     * @param between called there frequently, for progress output.
     */
    void run(final int threads, final Consumer<SimulationResult> observer, final Runnable between) {
        working.set(threads);
        for (int i = 1; i <= threads; i++) {
            Thread.ofPlatform().name("stowage-sim-" + i).daemon().start(this::work);
        }
        boolean ended = false;
        while (!ended || !finished.isEmpty()) {
            ended = working.get() == 0;
            final SimulationResult result = await();
            if (result != null) {
                observer.accept(result);
            }
            between.run();
        }
        final ToolException first = error.get();
        if (first != null) {
            throw first;
        }
    }

    private @Nullable SimulationResult await() {
        try {
            return finished.poll(working.get() == 0 ? 0 : POLL_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ToolException("interrupted", e);
        }
    }

    private void work() {
        try {
            OptionalLong seed = next();
            while (seed.isPresent()) {
                runSeed(seed.getAsLong());
                seed = next();
            }
        } finally {
            working.decrementAndGet();
        }
    }

    private void runSeed(final long seed) {
        try {
            finished.add(simulation.apply(seed));
        } catch (final RuntimeException | Error defect) {
            error.compareAndSet(
                    null,
                    new ToolException(
                            "seed " + seed + " broke the simulator itself: " + defect + " (--verbose shows where)",
                            defect));
        }
    }

    private OptionalLong next() {
        synchronized (seeds) {
            return shouldContinue.getAsBoolean() && error.get() == null ? seeds.get() : OptionalLong.empty();
        }
    }
}
