package io.stowage.engine.table;

/**
 * Assertions that stay enabled in production. A violation stops the engine before it corrupts more state. A check that
 * passes builds no string.
 */
public final class Invariant {
    private Invariant() {}

    /**
     * Checks a condition that the engine's own code guarantees.
     *
     * @param invariant a short description of the invariant.
     * @throws InvariantViolation if the condition is false.
     */
    public static void check(final boolean condition, final String invariant) {
        if (!condition) {
            throw new InvariantViolation(invariant);
        }
    }

    /**
     * Checks that a row's stored value equals the recomputed one.
     *
     * @throws InvariantViolation if they differ.
     */
    public static void checkEquals(final long expected, final long actual, final String invariant, final int row) {
        if (expected != actual) {
            throw new InvariantViolation(invariant + ": row " + row + " holds " + actual + ", recomputed " + expected);
        }
    }
}
