package io.stowage.bench.endurance;

import io.stowage.bench.harness.BenchException;

/**
 * How long and on what.
 *
 * @param commands to be applied.
 * @param chunks   of the fleet.
 * @param seed     of all that varies.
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
