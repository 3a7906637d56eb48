package io.stowage.bench.output;

import org.jspecify.annotations.Nullable;

/**
 * A target and its measured value.
 *
 * @param figure the name of the measured quantity.
 * @param measured the value, or null if this run did not measure it.
 * @param unit the unit of limit and value; empty for ratios and counts.
 * @param isLaw whether the target is an invariant, so that missing it is a defect.
 */
public record Target(
        String figure,
        Relation relation,
        double limit,
        @Nullable Double measured,
        String unit,
        boolean isLaw) {
    /** The required relation of the measured value to the limit. */
    public enum Relation {
        /** At most the limit. */
        AT_MOST("<="),
        /** At least the limit. */
        AT_LEAST(">="),
        /** Less than the limit. */
        BELOW("<");

        private final String sign;

        Relation(final String sign) {
            this.sign = sign;
        }

        /** Returns the comparison operator for display. */
        public String sign() {
            return sign;
        }
    }

    /** Returns "met", "missed" or "not measured". */
    public String outcome() {
        if (measured == null || Double.isNaN(limit)) {
            return "not measured";
        }
        final boolean isMet = switch (relation) {
            case AT_MOST -> measured <= limit;
            case AT_LEAST -> measured >= limit;
            case BELOW -> measured < limit;
        };
        return isMet ? "met" : "missed";
    }

    /** Returns whether this is a violated invariant, which fails the run. */
    public boolean isBroken() {
        return isLaw && outcome().equals("missed");
    }
}
