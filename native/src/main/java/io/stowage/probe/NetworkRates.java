package io.stowage.probe;

/**
 * What a network card received and sent a second, from two readings of its counters.
 *
 * @param received what came in
 * @param sent what went out
 */
public record NetworkRates(Rate received, Rate sent) {
    /** The width of the counters of some cards; all others count in 64 bits, which never run out. */
    private static final long NARROW_COUNTER_VALUES = 1L << 32;

    private static final double NS_PER_SECOND = 1e9;

    /**
     * One direction, each figure by the second.
     *
     * @param bytes  of all packets
     * @param errors broken ones, as a bad cable or plug causes them
     * @param drops  those for which there was no room, in the card or in the kernel
     */
    public record Rate(double bytes, double packets, double errors, double drops) {}

    /**
     * Compares two readings. Of a card that began to count anew in between, the rates are those of what it has counted
     * since, so no less than that was there.
     *
     * @param later the second one of the same card
     * @return the rates, or that they are of different cards
     */
    public static Reading<NetworkRates> between(
            final NetworkCardReport earlier, final NetworkCardReport later, final long elapsedNs) {
        if (elapsedNs <= 0) {
            return Reading.unavailable(later.name() + ": no time between the readings");
        }
        if (earlier.index() != later.index()) {
            return Reading.unavailable(later.name() + ": was replaced between the readings");
        }
        final double seconds = elapsedNs / NS_PER_SECOND;
        return Reading.measured(new NetworkRates(
                rate(earlier.received(), later.received(), seconds), rate(earlier.sent(), later.sent(), seconds)));
    }

    private static Rate rate(final NetworkTraffic earlier, final NetworkTraffic later, final double seconds) {
        // Counters start again all at once, and run out one by one.
        final boolean anew = later.bytes() < earlier.bytes() && later.packets() < earlier.packets();
        // Two counters of 32 bits can also wrap together, and old errors must not count again then.
        final boolean isSurelyReset =
                anew && !(earlier.bytes() < NARROW_COUNTER_VALUES && isNearWrap(earlier.packets()));
        return new Rate(
                counted(earlier.bytes(), later.bytes(), anew) / seconds,
                counted(earlier.packets(), later.packets(), anew) / seconds,
                counted(isSurelyReset ? 0 : earlier.errors(), later.errors(), anew) / seconds,
                counted(isSurelyReset ? 0 : earlier.drops(), later.drops(), anew) / seconds);
    }

    private static double counted(final long earlier, final long later, final boolean anew) {
        if (later >= earlier) {
            return later - earlier;
        }
        return !anew && isNearWrap(earlier) ? later + NARROW_COUNTER_VALUES - earlier : later;
    }

    private static boolean isNearWrap(final long counter) {
        return counter >= NARROW_COUNTER_VALUES / 2 && counter < NARROW_COUNTER_VALUES;
    }
}
