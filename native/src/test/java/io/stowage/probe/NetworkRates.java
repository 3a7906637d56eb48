package io.stowage.probe;

/** The receive and transmit rates of a network interface, computed from two readings of its counters. */
public record NetworkRates(Rate received, Rate sent) {
    /**
     * The range of the 32-bit counters that some cards have. The 64-bit counters of all others do not wrap in practice.
     */
    private static final long NARROW_COUNTER_VALUES = 1L << 32;

    private static final double NS_PER_SECOND = 1e9;

    /**
     * The rates in one direction, per second.
     *
     * @param errors corrupt packets, as from a bad cable or connector
     * @param drops packets dropped for lack of buffer space in the card or the kernel
     */
    public record Rate(double bytes, double packets, double errors, double drops) {}

    /**
     * Computes the rates between two readings of one interface. If its counters were reset in between, only traffic
     * since the reset counts, so the rates are a lower bound.
     *
     * @return the rates; unavailable if the readings are of different interfaces or no time has elapsed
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
        // A reset lowers all counters at once, whereas they wrap one at a time.
        final boolean wasReset = later.bytes() < earlier.bytes() && later.packets() < earlier.packets();
        // Two counters of 32 bits can also wrap together, and old errors must not count again then.
        final boolean isSurelyReset =
                wasReset && !(earlier.bytes() < NARROW_COUNTER_VALUES && isNearWrap(earlier.packets()));
        return new Rate(
                delta(earlier.bytes(), later.bytes(), wasReset) / seconds,
                delta(earlier.packets(), later.packets(), wasReset) / seconds,
                delta(isSurelyReset ? 0 : earlier.errors(), later.errors(), wasReset) / seconds,
                delta(isSurelyReset ? 0 : earlier.drops(), later.drops(), wasReset) / seconds);
    }

    private static double delta(final long earlier, final long later, final boolean wasReset) {
        if (later >= earlier) {
            return later - earlier;
        }
        return !wasReset && isNearWrap(earlier) ? later + NARROW_COUNTER_VALUES - earlier : later;
    }

    private static boolean isNearWrap(final long counter) {
        return counter >= NARROW_COUNTER_VALUES / 2 && counter < NARROW_COUNTER_VALUES;
    }
}
