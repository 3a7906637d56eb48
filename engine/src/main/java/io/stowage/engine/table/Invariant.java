package io.stowage.engine.table;

import io.stowage.engine.InvariantViolation;

/**
 * Assertions that stay on in production. A broken one stops the engine rather than let it corrupt what it guards; no
 * string is built where the condition holds.
 */
public final class Invariant {
    private Invariant() {}

    /**
     * Checks a condition that the engine's own code guarantees.
     *
     * @param condition which must hold.
     * @param law       that is broken otherwise, in a few words.
     * @throws InvariantViolation if it does not hold.
     */
    public static void check(final boolean condition, final String law) {
        if (!condition) {
            throw new InvariantViolation(law);
        }
    }

    /**
     * Checks that two figures agree.
     *
     * @throws InvariantViolation if they differ.
     */
    public static void checkEquals(final long expected, final long actual, final String law, final int row) {
        if (expected != actual) {
            throw new InvariantViolation(law + ": row " + row + " holds " + actual + ", recomputed " + expected);
        }
    }
}
