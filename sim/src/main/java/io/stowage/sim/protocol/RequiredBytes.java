package io.stowage.sim.protocol;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.Segment;
import java.util.Arrays;

/** The minimum bytes that the engine must count on one chunk, by space class. */
final class RequiredBytes {
    private final long[] bytes = new long[InFlightGrants.CLASSES];
    private final long[] thickOrThin = new long[InFlightGrants.CLASSES];

    void addGranted(final long[] granted) {
        for (int spaceClass = 0; spaceClass < granted.length; spaceClass++) {
            bytes[spaceClass] += granted[spaceClass];
        }
    }

    void add(final Segment segment, final long more) {
        bytes[segment.spaceClass()] += more;
    }

    /**
     * Adds bytes that may be counted as either thick or thin: the segment has become thin, but the engine may not have
     * been notified yet.
     */
    void addThickOrThin(final Segment segment, final long more) {
        thickOrThin[segment.spaceClass()] += more;
    }

    long bytes(final Tier tier, final Provision provision, final Priority priority) {
        return bytes[SpaceClass.of(tier, provision, priority)];
    }

    long thickOrThin(final Tier tier, final Priority priority) {
        return thickOrThin[SpaceClass.of(tier, Provision.THIN, priority)];
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof RequiredBytes needed
                && Arrays.equals(bytes, needed.bytes)
                && Arrays.equals(thickOrThin, needed.thickOrThin);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(bytes) + Arrays.hashCode(thickOrThin);
    }
}
