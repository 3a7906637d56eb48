package io.stowage.codecs.wire;

import io.stowage.codecs.Reason;

/** Classifies the reasons for refusing a space request, in the same way for client and server. */
public final class Refusals {
    private Refusals() {}

    /** Returns whether a refusal is temporary, so that the same request may succeed later without operator action. */
    public static boolean passes(final Reason reason) {
        return reason == Reason.CHUNKS_SILENT || reason == Reason.SPACE_UNSETTLED || reason == Reason.SPREAD_AWAITED;
    }
}
