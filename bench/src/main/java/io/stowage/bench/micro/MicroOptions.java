package io.stowage.bench.micro;

import java.util.List;

/**
 * Options of a JMH run.
 *
 * @param chunks the fleet sizes.
 * @param include a regular expression that selects benchmarks by name.
 * @param forks the number of JVMs per row.
 * @param iterations the measured iterations per JVM, after as many for warm-up.
 * @param sharesMachine whether to allow concurrent JMH runs; only for smoke tests.
 */
public record MicroOptions(
        List<Integer> chunks, String include, int forks, int iterations, int iterationMillis, boolean sharesMachine) {
    /** Matches all benchmarks in this package. */
    public static final String ALL = "io\\.stowage\\.bench\\.micro\\..*";

    /** Returns options for a full measurement: three forks of five seconds at 100, 1,000 and 10,000 chunks. */
    public static MicroOptions full() {
        return new MicroOptions(List.of(100, 1_000, 10_000), ALL + "|" + MicroResult.PREFETCH, 3, 5, 1_000, false);
    }

    /** Returns options for one short fork at 100 chunks. It detects garbage, but its timings are not meaningful. */
    public static MicroOptions quick() {
        return new MicroOptions(List.of(100), ALL, 1, 3, 100, true);
    }

    /** Checks the options. */
    public MicroOptions {
        chunks = List.copyOf(chunks);
        if (chunks.isEmpty() || forks < 1 || iterations < 1 || iterationMillis < 1) {
            throw new IllegalArgumentException("chunks, forks (" + forks + "), iterations (" + iterations
                    + ") and iteration milliseconds (" + iterationMillis + ") must all be positive");
        }
    }
}
