package io.stowage.bench.harness;

/** Validates numeric options. */
public final class Bounds {
    private Bounds() {}

    /** Throws if the value is outside the inclusive range. */
    public static void require(final String name, final int value, final int minimum, final int maximum) {
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(
                    name + " must be between " + minimum + " and " + maximum + ", not " + value);
        }
    }
}
