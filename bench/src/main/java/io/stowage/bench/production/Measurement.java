package io.stowage.bench.production;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Processes;
import io.stowage.bench.load.Sample;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.production.ProductionOptions.Part;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The steps that both systems go through, in the same order and for the same times. */
final class Measurement {
    static final int MAX_DEPTH = 4_096;

    private static final int CLIENTS = 16;
    private static final List<Integer> DEPTHS = List.of(256, 1_024, MAX_DEPTH);

    private final Contender system;
    private final Consumer<String> progress;
    private final long warmUpNs;
    private final long durationNs;
    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    private final int leaderChanges;
    private long readyNs;

    Measurement(final Contender system, final ProductionOptions options, final Consumer<String> progress) {
        this.system = system;
        this.progress = progress;
        leaderChanges = options.rounds();
        warmUpNs = TimeUnit.SECONDS.toNanos(options.warmUpSeconds());
        durationNs = TimeUnit.SECONDS.toNanos(options.seconds());
    }

    /**
     * Starts the cluster and measures it.
     *
     * @param afterLoads takes further measurements while the members are warm.
     */
    Map<Figure, Double> run(final Set<Part> parts, final Supplier<Map<Figure, Double>> afterLoads) {
        start(Figure.FIRST_START);

        system.startKeepAlives();
        if (parts.contains(Part.IDLE)) {
            idle(Figure.NEW_MEMBER_CPU, warmUpNs / 3, durationNs);
            memory(Figure.IDLE_MEMORY, Processes::residentBytes);
            memory(Figure.IDLE_PSS, Processes::proportionalBytes);
        }
        if (parts.contains(Part.RESTART)) {
            restart(Figure.RESTART);
            system.startKeepAlives();
        }
        final Recovery recovery = new Recovery(system, warmUpNs, durationNs / 8, this::put);
        if (parts.contains(Part.SETTLED)) {
            final long minuteNs = 60 * recovery.secondNs();
            idle(Figure.SETTLED_CPU, readyNs + minuteNs - System.nanoTime(), minuteNs);
        }
        if (parts.contains(Part.RECONNECT)) {
            recovery.firstGrant(Figure.RECONNECT_GRANT);
        }
        if (parts.contains(Part.PIPELINED)) {
            pipeline();
        }
        if (parts.contains(Part.CLIENTS)) {
            put(Figure.CLIENTS, block(CLIENTS).commandsPerSecond());
        }
        if (parts.contains(Part.LATENCY)) {
            final Sample sample = block(1);
            put(Figure.MEDIAN, sample.percentileNs(50) / 1e6);
            put(Figure.P99, sample.percentileNs(99) / 1e6);
        }
        final boolean wasLoaded =
                Stream.of(Figure.PIPELINED, Figure.CLIENTS, Figure.MEDIAN).anyMatch(figures::containsKey);
        if (wasLoaded) {
            memory(Figure.LOADED_MEMORY, Processes::residentBytes);
            memory(Figure.LOADED_PSS, Processes::proportionalBytes);
        }
        if (parts.contains(Part.IDLE)) {
            idle(Figure.KEEPALIVE_CPU, warmUpNs / 3, durationNs);
            system.stopKeepAlives();
            idle(Figure.IDLE_CPU, warmUpNs / 3, durationNs);
            // The later rows need healthy chunks for their grants.
            system.startKeepAlives();
        }
        figures.putAll(afterLoads.get());
        if (parts.contains(Part.HANDOVER) && system instanceof StowageContender stowage) {
            outage(Figure.HAND_OVER_PAUSE, recovery, stowage::handOver);
        }
        if (parts.contains(Part.KILL)) {
            outage(Figure.KILL_OUTAGE, recovery, system::killLeader);
        }
        if (wasLoaded && parts.contains(Part.RESTART)) {
            restart(Figure.LOADED_RESTART);
        }
        for (final Part part : parts.stream().sorted().toList()) {
            if (part.compareTo(Part.CRASH) >= 0) {
                system.stopKeepAlives();
                system.startKeepAlives();
                underLoad(part, recovery);
            }
        }
        return figures;
    }

    private void underLoad(final Part part, final Recovery recovery) {
        if (part == Part.CRASH) {
            recovery.crash();
        } else if (part == Part.FOLLOWER) {
            recovery.catchUp(Figure.CATCH_UP, Figure.CATCH_UP_SHARE);
        } else if (part == Part.WIPED) {
            recovery.catchUp(Figure.WIPED_CATCH_UP, Figure.WIPED_SHARE);
        } else if (part == Part.LOADED_KILL) {
            outage(Figure.LOADED_KILL_OUTAGE, recovery, recovery::killLeaderUnderLoad);
        } else if (system instanceof StowageContender stowage) {
            if (part == Part.LARGE) {
                stowage.enlarge();
            }
            recovery.pauses(part == Part.LARGE ? Figure.LARGE_PAUSES : Figure.PAUSES, stowage.cluster.recordingLog());
        }
    }

    /** Records the median of several leader changes. */
    private void outage(final Figure figure, final Recovery recovery, final LongSupplier outageNs) {
        final double[] seconds = new double[leaderChanges];
        for (int round = 0; round < seconds.length; round++) {
            seconds[round] = outageNs.getAsLong() / 1e9;
            progress.accept("seconds without service: " + figure.text(seconds[round]));
            recovery.restoreMembers();
        }
        put(figure, Numbers.median(seconds));
    }

    private List<Process> processes() {
        return system.members().processes();
    }

    private void start(final Figure figure) {
        final long begunNs = System.nanoTime();
        system.start();
        readyNs = System.nanoTime();
        put(figure, (System.nanoTime() - begunNs) / 1e9);
        progress.accept("processes " + processes().stream().map(Process::pid).toList());
    }

    private void restart(final Figure figure) {
        system.stopKeepAlives();
        final long value = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        try (Contender.Writer writer = system.connect()) {
            writer.write(value);
            Processes.kill(processes());
        }
        start(figure);
        try (Contender.Writer reader = system.connect()) {
            if (reader.read() != value) {
                throw new BenchException("the last acknowledged write did not survive the restart");
            }
        }
    }

    private void idle(final Figure figure, final long delayNs, final long periodNs) {
        Wait.sleep(delayNs);
        final long begunNs = System.nanoTime();
        final double before = cpuSeconds();
        Wait.sleep(periodNs);
        put(figure, 100 * (cpuSeconds() - before) * 1e9 / (System.nanoTime() - begunNs));
    }

    private double cpuSeconds() {
        return processes().stream().mapToDouble(Processes::cpuSeconds).average().orElseThrow();
    }

    private void memory(final Figure figure, final ToDoubleFunction<Process> bytes) {
        put(figure, processes().stream().mapToDouble(bytes).max().orElseThrow() / (1 << 20));
    }

    private Sample block(final int clients) {
        progress.accept("starting blocking clients: " + clients);
        final Sample sample = BlockingLoad.run(system, clients, warmUpNs, durationNs);
        if (sample.commands() == 0) {
            throw new BenchException("no write completed in the measured time; raise --seconds");
        }
        return sample;
    }

    private void pipeline() {
        progress.accept("starting the pipeline");
        system.pipeline(DEPTHS.get(1), warmUpNs);
        for (final int depth : DEPTHS) {
            final double rate = system.pipeline(depth, durationNs / 2);
            progress.accept("depth " + depth + ", writes/s: " + Figure.PIPELINED.text(rate));
            if (rate > figures.getOrDefault(Figure.PIPELINED, 0.0)) {
                figures.put(Figure.PIPELINED, rate);
                figures.put(Figure.BEST_DEPTH, (double) depth);
            }
        }
    }

    private void put(final Figure figure, final double value) {
        figures.put(figure, value);
        progress.accept(figure.title() + ": " + figure.text(value));
    }
}
