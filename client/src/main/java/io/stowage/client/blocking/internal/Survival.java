package io.stowage.client.blocking.internal;

import io.stowage.codecs.SurvivalDecoder;
import java.util.OptionalInt;

/**
 * A histogram of extents by how many simultaneous failures they survive in the worst case, for one kind of failure
 * domain such as nodes or racks.
 *
 * @param none the number of extents that a single failure can make unreadable.
 * @param one the number that survive any one failure, but not every two.
 * @param two the number that survive any two failures, but not every three.
 * @param more the number that survive any three failures.
 */
public record Survival(long none, long one, long two, long more) {
    static final Survival UNKNOWN = new Survival(0, 0, 0, 0);

    static Survival of(final SurvivalDecoder counts) {
        return new Survival(counts.none(), counts.one(), counts.two(), counts.more());
    }

    /** {@return how many extents were counted} */
    public long extents() {
        return none + one + two + more;
    }

    /**
     * {@return the number of simultaneous failures that every extent survives, capped at 3; empty if there are no
     * extents}
     */
    public OptionalInt losses() {
        return extents() == 0 ? OptionalInt.empty() : OptionalInt.of(none > 0 ? 0 : one > 0 ? 1 : two > 0 ? 2 : 3);
    }
}
