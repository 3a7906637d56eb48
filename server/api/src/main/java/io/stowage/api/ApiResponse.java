package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Refusals;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** An immutable HTTP response of the API: a status, extra headers, and a body that is normally one line of JSON. */
final class ApiResponse {
    private final HttpResponseStatus status;
    private final Map<String, String> headers;
    private final byte[] body;

    ApiResponse(final HttpResponseStatus status, final Map<String, String> headers, final byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    static ApiResponse of(final HttpResponseStatus status, final ObjectNode line) {
        return new ApiResponse(
                status,
                status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE) ? Map.of("retry-after", "1") : Map.of(),
                (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a 200 response with a binary body. */
    static ApiResponse ofBytes(final byte[] bytes) {
        return new ApiResponse(HttpResponseStatus.OK, Map.of("content-type", "application/octet-stream"), bytes);
    }

    /** Wraps an engine reply, with the HTTP status that matches its result. */
    static ApiResponse ofReply(final ObjectNode reply) {
        return of(
                statusOf(
                        ResultCode.valueOf(reply.get("result").stringValue()),
                        Reason.valueOf(reply.path("reason").stringValue(Reason.NONE.name()))),
                reply);
    }

    /** Builds a JSON body in the format of an engine reply, for results that the listener generates itself. */
    static ObjectNode line(final String result, final String message) {
        return JsonNodeFactory.instance.objectNode().put("result", result).put("message", message);
    }

    /** Maps a result to an HTTP status. Transient failures get 503, which clients retry. */
    static HttpResponseStatus statusOf(final ResultCode result, final Reason reason) {
        return switch (result) {
            case OK, PARTIAL -> HttpResponseStatus.OK;
            case MALFORMED ->
                reason == Reason.KEY_REUSED ? HttpResponseStatus.UNPROCESSABLE_ENTITY : HttpResponseStatus.BAD_REQUEST;
            case NOT_AUTHORISED -> HttpResponseStatus.FORBIDDEN;
            case UNKNOWN_CHUNK, UNKNOWN_NODE, UNKNOWN_EM -> HttpResponseStatus.NOT_FOUND;
            case NO_SPACE, NO_DOMAIN ->
                Refusals.passes(reason)
                        ? HttpResponseStatus.SERVICE_UNAVAILABLE
                        : HttpResponseStatus.INSUFFICIENT_STORAGE;
            case NO_SLOT, NOT_READY, NOT_LEADER -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case BUSY ->
                reason == Reason.VERSIONS_IN_FLIGHT
                        ? HttpResponseStatus.CONFLICT
                        : HttpResponseStatus.SERVICE_UNAVAILABLE;
            default -> HttpResponseStatus.CONFLICT;
        };
    }

    ApiResponse with(final String header, final String value) {
        final Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new ApiResponse(status, more, body);
    }

    boolean isOk() {
        return status.equals(HttpResponseStatus.OK);
    }

    HttpResponseStatus status() {
        return status;
    }

    Map<String, String> headers() {
        return headers;
    }

    /** Returns the body without copying it. */
    byte[] body() {
        return body;
    }
}
