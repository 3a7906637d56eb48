package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.ResultCode;
import tools.jackson.databind.node.ObjectNode;

/** Ends a request early, with its answer. */
final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Answer answer;

    Refused(final Answer answer) {
        super(answer.status().toString(), null, false, false);
        this.answer = answer;
    }

    Refused(final HttpResponseStatus status, final ResultCode result, final String message) {
        this(Answer.of(status, Answer.line(result.name(), message)));
    }

    /** The same request would be refused again. */
    static Refused malformed(final HttpResponseStatus status, final String message) {
        return new Refused(status, ResultCode.MALFORMED, message);
    }

    static Refused malformed(final String message) {
        return malformed(HttpResponseStatus.BAD_REQUEST, message);
    }

    /** The field is a path such as {@code rows[3].bytes}, or empty. */
    static Refused malformedField(final String field, final String message) {
        final ObjectNode line = Answer.line(ResultCode.MALFORMED.name(), message);
        return new Refused(
                Answer.of(HttpResponseStatus.BAD_REQUEST, field.isEmpty() ? line : line.put("field", field)));
    }

    /** Nothing was changed, and a later try may succeed. */
    static Refused busy(final String why) {
        return new Refused(HttpResponseStatus.SERVICE_UNAVAILABLE, ResultCode.BUSY, why + "; try again later");
    }

    /** It was sent, and may have taken effect. */
    static Refused unknown(final String why) {
        return new Refused(Answer.of(
                HttpResponseStatus.GATEWAY_TIMEOUT,
                Answer.line("OUTCOME_UNKNOWN", why + "; the request may or may not have taken effect")));
    }

    Refused with(final String header, final String value) {
        return new Refused(answer.with(header, value));
    }

    Answer answer() {
        return answer;
    }
}
