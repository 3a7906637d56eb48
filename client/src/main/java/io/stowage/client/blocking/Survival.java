package io.stowage.client.blocking;

import io.stowage.codecs.SurvivalDecoder;
import java.util.OptionalInt;

/**
 * Extents by how many failure domains of one level they can lose at once, in the worst case, and stay readable.
 *
 * @param none extents that survive no such loss.
 * @param one  extents that survive any one, but not any two.
 * @param two  extents that survive any two, but not any three.
 * @param more extents that survive any three.
 */
public record Survival(long none, long one, long two, long more) {
    static Survival of(final SurvivalDecoder counts) {
        return new Survival(counts.none(), counts.one(), counts.two(), counts.more());
    }

    /** {@return how many extents were counted} */
    public long extents() {
        return none + one + two + more;
    }

    /** {@return how many losses at once all of these extents survive; 3 stands for 3 or more; empty if there are no extents} */
    public OptionalInt losses() {
        return extents() == 0 ? OptionalInt.empty() : OptionalInt.of(none > 0 ? 0 : one > 0 ? 1 : two > 0 ? 2 : 3);
    }
}
