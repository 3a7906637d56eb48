package io.stowage.bench.curve;

import io.stowage.bench.harness.Bounds;
import java.util.List;

/**
 * The options of the latency curve.
 *
 * @param rates the requests per second, in the order in which they are measured.
 * @param seconds the measured time of each rate.
 */
public record CurveOptions(List<Integer> rates, int seconds) {
    public static final CurveOptions DEFAULT = new CurveOptions(List.of(100, 1_000, 10_000), 60);
    public static final CurveOptions QUICK = new CurveOptions(List.of(100, 1_000), 1);

    /** At 12 bytes for each request, the longest run at this rate needs 360 MB. */
    private static final int MAX_RATE = 50_000;

    /** Checks the ranges, and drops repeated rates. */
    public CurveOptions {
        rates = rates.stream().distinct().toList();
        rates.forEach(rate -> Bounds.require("--rates", rate, 1, MAX_RATE));
        Bounds.require("--seconds", seconds, 1, 600);
    }
}
