package io.stowage.codecs.wire;

import io.stowage.codecs.Reason;

/** What both ends make of the reason for which space was refused. */
public final class Refusals {
    private Refusals() {}

    /** Whether the space comes by itself: true if the same request should be sent again in a while. */
    public static boolean passes(final Reason reason) {
        return reason == Reason.CHUNKS_SILENT || reason == Reason.SPACE_UNSETTLED || reason == Reason.SPREAD_AWAITED;
    }
}
