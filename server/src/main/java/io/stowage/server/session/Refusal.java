package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * Why a handshake is refused.
 *
 * @param detail one line for people: what is wrong and what to do.
 */
public record Refusal(ResultCode result, Reason reason, String detail) {
    /** The same with no line for people, for where it must be short. */
    public Refusal withoutWords() {
        return new Refusal(result, reason, "");
    }
}
