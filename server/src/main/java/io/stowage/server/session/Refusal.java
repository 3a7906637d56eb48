package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * Why a handshake is refused.
 *
 * @param detail a human-readable line that says what is wrong and what to do.
 */
public record Refusal(ResultCode result, Reason reason, String detail) {
    /** Returns a copy without the detail text, for replies that must be short. */
    public Refusal withoutDetail() {
        return new Refusal(result, reason, "");
    }
}
