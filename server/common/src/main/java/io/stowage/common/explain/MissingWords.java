package io.stowage.common.explain;

import io.stowage.common.text.Text;
import io.stowage.engine.explain.Explanation.HeldBack;
import java.util.List;

/** The clauses of a refusal, which {@code explain} and {@code alloc} share so that both say the same. */
public final class MissingWords {
    private MissingWords() {}

    /** As in {@code with >= 16 MiB above the reserve of 5 %}. */
    public static String withRoom(final long segmentBytes, final long reservePpm, final boolean isThin) {
        return "with >= " + Text.bytes(segmentBytes) + " above the reserve of " + Words.share(reservePpm)
                + (isThin ? " and within the thin provisioning limits" : "");
    }

    /** As in {@code 2 have it}. */
    public static String have(final long count) {
        return (count == 0 ? "none has" : count + (count == 1 ? " has" : " have")) + " it";
    }

    /** As in {@code unavailable: chunk 3 is on node n3 in maintenance}. */
    public static String heldBack(final List<HeldBack> chunks) {
        return "unavailable: " + Words.heldBack(chunks);
    }

    /** As in {@code needs 768 MiB, and new data may take no more}. */
    public static String beyondHeadroom(final long neededBytes, final long leftBytes) {
        return "needs " + Text.bytes(neededBytes) + ", but new data may use "
                + (leftBytes == 0
                        ? "no more"
                        : "only " + Text.bytes(leftBytes) + " more (" + Text.bytes(neededBytes - leftBytes)
                                + " short)");
    }

    /** What the rebuild headroom keeps. */
    public static String kept(final long keptBytes) {
        return "the other " + Text.bytes(keptBytes) + " of free space is reserved for rebuilds";
    }
}
