package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/** Why a session ended, with the result and message that the client is sent if it is still reachable. */
public enum EndReason {
    /** The handshake was refused; the refusal itself says why. */
    REFUSED(ResultCode.NOT_AUTHORISED, Reason.NONE, "the session was refused"),

    /** The client did not finish the handshake in time. */
    HANDSHAKE_TIMEOUT(ResultCode.CONFLICT, Reason.NONE, "the handshake took too long; connect again"),

    /** The client closed the session. */
    CLOSED_BY_CLIENT(ResultCode.OK, Reason.NONE, "closed as asked"),

    /** The client sent a new connect request on the same stream, which replaces this session. */
    SUPERSEDED(ResultCode.CONFLICT, Reason.NONE, "a new connect request replaced it"),

    /** No frame arrived for the session timeout. */
    TIMED_OUT(
            ResultCode.CONFLICT,
            Reason.NONE,
            "the session timed out; connect again, and send SessionKeepAlive when idle"),

    /** A new leader has timed out a session that it took over. */
    NOT_RESUMED(ResultCode.CONFLICT, Reason.NONE, "the leader has restarted, or the session timed out; connect again"),
    /** The client's publication is gone. */
    IMAGE_LOST(ResultCode.CONFLICT, Reason.NONE, "the client's publication is gone"),

    /** The client's subscription for replies is gone. */
    RESPONSE_LOST(ResultCode.CONFLICT, Reason.NONE, "the response channel is gone"),

    /** The client read its replies too slowly. */
    TOO_SLOW(ResultCode.BUSY, Reason.LIMIT_REACHED, "replies were not consumed fast enough; poll more often"),

    /** The session limit was reached, and another client had a smaller share. */
    EVICTED(ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, "the session limit is reached, and this client had the most"),
    /** The secret with which the client authenticated was removed or revoked. */
    SECRET_INVALID(
            ResultCode.CONFLICT,
            Reason.NONE,
            "the session's secret was removed or revoked; connect with current credentials"),

    /** The server is stopping. */
    SERVER_CLOSED(ResultCode.BUSY, Reason.NONE, "the server is stopping; connect again later");

    private final ResultCode result;
    private final Reason reason;
    private final String detail;

    EndReason(final ResultCode result, final Reason reason, final String detail) {
        this.result = result;
        this.reason = reason;
        this.detail = detail;
    }

    /** Returns the result code sent to the client. */
    public ResultCode result() {
        return result;
    }

    /** Returns the reason code sent to the client. */
    public Reason reason() {
        return reason;
    }

    /** Returns the human-readable explanation. */
    public String detail() {
        return detail;
    }
}
