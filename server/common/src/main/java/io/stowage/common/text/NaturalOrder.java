package io.stowage.common.text;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sorts names in natural order, ignoring case: {@code node10} comes after {@code node9}. */
public final class NaturalOrder {
    private static final Pattern PART = Pattern.compile("([0-9]+)|[^0-9]+");

    private NaturalOrder() {}

    /** Compares two names, treating runs of digits as numbers. */
    public static int compare(final String one, final String other) {
        final Matcher left = PART.matcher(one);
        final Matcher right = PART.matcher(other);
        while (true) {
            final boolean hasLeft = left.find();
            final boolean hasRight = right.find();
            if (!hasLeft || !hasRight) {
                return Boolean.compare(hasLeft, hasRight);
            }
            final int order = left.group(1) != null && right.group(1) != null
                    ? new BigInteger(left.group()).compareTo(new BigInteger(right.group()))
                    : String.CASE_INSENSITIVE_ORDER.compare(left.group(), right.group());
            if (order != 0) {
                return order;
            }
        }
    }
}
