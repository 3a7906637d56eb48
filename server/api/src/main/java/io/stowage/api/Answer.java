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

/** What a request is answered with: a status, headers of its own, and one line of JSON. Immutable. */
final class Answer {
    private final HttpResponseStatus status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Answer(final HttpResponseStatus status, final Map<String, String> headers, final byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    static Answer of(final HttpResponseStatus status, final ObjectNode line) {
        return new Answer(
                status,
                status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE) ? Map.of("retry-after", "1") : Map.of(),
                (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** A piece of a file, in place of JSON. */
    static Answer ofBytes(final byte[] bytes) {
        return new Answer(HttpResponseStatus.OK, Map.of("content-type", "application/octet-stream"), bytes);
    }

    /** With the status that fits the reply of the host. */
    static Answer ofReply(final ObjectNode reply) {
        return of(
                statusOf(
                        ResultCode.valueOf(reply.get("result").stringValue()),
                        Reason.valueOf(reply.path("reason").stringValue(Reason.NONE.name()))),
                reply);
    }

    /** The door's own word, in the form of a reply. */
    static ObjectNode line(final String result, final String message) {
        return JsonNodeFactory.instance.objectNode().put("result", result).put("message", message);
    }

    /** 503 is for what passes by itself: clients repeat that one. */
    static HttpResponseStatus statusOf(final ResultCode result, final Reason reason) {
        return switch (result) {
            case OK, PARTIAL -> HttpResponseStatus.OK;
            case MALFORMED -> HttpResponseStatus.BAD_REQUEST;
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

    Answer with(final String header, final String value) {
        final Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Answer(status, more, body);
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

    /** Not a copy. */
    byte[] body() {
        return body;
    }
}
