package io.stowage.bench.endurance;

import io.stowage.bench.harness.BenchException;

/**
 * Options of the endurance benchmark.
 *
 * @param commands the number of commands to apply.
 * @param chunks the fleet size.
 */
public record EnduranceOptions(long commands, int chunks, int ems, long seed) {
    private static final long COMMANDS_MIN = 1_000;

    /** Checks the options. */
    public EnduranceOptions {
        if (commands < COMMANDS_MIN) {
            throw new BenchException("commands must be at least " + COMMANDS_MIN + ", not " + commands);
        }
    }
}
