package io.stowage.common.explain;

import io.stowage.common.text.Text;
import io.stowage.engine.explain.Explanation.HeldBack;
import java.util.List;

/**
 * Phrases that describe what a refused request lacked. {@code explain} and {@code alloc} share them, so that their
 * wording matches.
 */
public final class ShortfallText {
    private ShortfallText() {}

    /** Describes the required free space, as in {@code with >= 16 MiB above the reserve of 5 %}. */
    public static String withFreeSpace(final long segmentBytes, final long reservePpm, final boolean isThin) {
        return "with >= " + Text.bytes(segmentBytes) + " above the reserve of " + Phrases.share(reservePpm)
                + (isThin ? " and within the thin provisioning limits" : "");
    }

    /** States how many domains meet a requirement, as in {@code 2 have it}. */
    public static String have(final long count) {
        return (count == 0 ? "none has" : count + (count == 1 ? " has" : " have")) + " it";
    }

    /** Lists the chunks that accept no new data, as in {@code unavailable: chunk 3 is on node n3 in maintenance}. */
    public static String unavailable(final List<HeldBack> chunks) {
        return "unavailable: " + Phrases.unavailable(chunks);
    }

    /**
     * Describes a request that would use free space reserved for rebuilds, as in
     * {@code needs 768 MiB, but new data may use no more}.
     */
    public static String beyondHeadroom(final long neededBytes, final long leftBytes) {
        return "needs " + Text.bytes(neededBytes) + ", but new data may use "
                + (leftBytes == 0
                        ? "no more"
                        : "only " + Text.bytes(leftBytes) + " more (" + Text.bytes(neededBytes - leftBytes)
                                + " short)");
    }

    /** States how much free space is reserved for rebuilds. */
    public static String reservedForRebuilds(final long keptBytes) {
        return "the other " + Text.bytes(keptBytes) + " of free space is reserved for rebuilds";
    }
}
