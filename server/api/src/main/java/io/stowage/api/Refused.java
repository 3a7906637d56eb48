package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.ResultCode;
import tools.jackson.databind.node.ObjectNode;

/** Aborts an HTTPS request, and carries the response to send. */
final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ApiResponse answer;

    Refused(final ApiResponse answer) {
        super(answer.status().toString(), null, false, false);
        this.answer = answer;
    }

    Refused(final HttpResponseStatus status, final ResultCode result, final String message) {
        this(ApiResponse.of(status, ApiResponse.line(result.name(), message)));
    }

    /** Returns a refusal of an invalid request, which a retry would not fix. */
    static Refused malformed(final HttpResponseStatus status, final String message) {
        return new Refused(status, ResultCode.MALFORMED, message);
    }

    static Refused malformed(final String message) {
        return malformed(HttpResponseStatus.BAD_REQUEST, message);
    }

    /**
     * Returns a 400 refusal that names the invalid field by a path such as {@code rows[3].bytes}. The path may be
     * empty.
     */
    static Refused malformedField(final String field, final String message) {
        final ObjectNode line = ApiResponse.line(ResultCode.MALFORMED.name(), message);
        return new Refused(
                ApiResponse.of(HttpResponseStatus.BAD_REQUEST, field.isEmpty() ? line : line.put("field", field)));
    }

    /** Returns a 503 refusal: nothing was changed, and a retry may succeed. */
    static Refused busy(final String why) {
        return new Refused(HttpResponseStatus.SERVICE_UNAVAILABLE, ResultCode.BUSY, why + "; try again later");
    }

    /** Returns a 504 response for a request that was submitted and may or may not have taken effect. */
    static Refused unknown(final String why) {
        return new Refused(ApiResponse.of(
                HttpResponseStatus.GATEWAY_TIMEOUT,
                ApiResponse.line("OUTCOME_UNKNOWN", why + "; the request may or may not have taken effect")));
    }

    Refused with(final String header, final String value) {
        return new Refused(answer.with(header, value));
    }

    ApiResponse answer() {
        return answer;
    }
}
