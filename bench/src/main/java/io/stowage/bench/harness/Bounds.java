package io.stowage.bench.harness;

/** Checks numbers that were given as options. */
public final class Bounds {
    private Bounds() {}

    /** Refuses a value outside a range, with both ends in it. */
    public static void require(final String name, final int value, final int minimum, final int maximum) {
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(
                    name + " must be between " + minimum + " and " + maximum + ", not " + value);
        }
    }
}
