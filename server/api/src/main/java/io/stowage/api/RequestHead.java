package io.stowage.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.SavedText;
import io.stowage.scenario.RequestLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parsed method, URL and headers of an API request. The request's fields are in the body of {@code POST /v1} or
 * {@code POST /v1/COMMAND}, or in the query string of {@code GET /v1/QUERY}.
 *
 * @param name the path after {@code /v1/}; empty if the body names the command.
 * @param parameters the query parameters.
 * @param key the Idempotency-Key; empty if there is none.
 * @param route the route below {@code /v1/cluster/}, or null for other requests.
 */
record RequestHead(
        HttpMethod method,
        String name,
        Map<String, List<String>> parameters,
        String key,
        @Nullable ClusterRoute route) {
    private static final String ROOT = "/v1";
    private static final String USAGE =
            "POST a command to /v1/COMMAND, or GET a query, as in /v1/status; /v1/openapi.json lists them";
    private static final List<HttpMethod> COMMAND_METHODS = List.of(HttpMethod.POST);
    private static final List<HttpMethod> QUERY_METHODS = List.of(HttpMethod.GET, HttpMethod.HEAD);
    private static final int LONGEST_KEY = 255;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}");

    /** Enough for the longest list and the other fields of its query. */
    private static final int MAX_PARAMETERS = Protocol.MAX_GROUP_ENTRIES + 1_024;

    static RequestHead of(final HttpRequest request) {
        // The decoder silently drops the parameters beyond its limit, so one more is needed to detect that.
        final QueryStringDecoder address =
                new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8, true, MAX_PARAMETERS + 1);
        final String path;
        final Map<String, List<String>> parameters;
        try {
            path = address.path();
            parameters = address.parameters();
        } catch (final IllegalArgumentException badEscape) {
            throw Refused.malformed("the address has a '%' without two hexadecimal digits behind it");
        }
        if (parameters.values().stream().mapToInt(List::size).sum() > MAX_PARAMETERS) {
            throw Refused.malformed(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "the target has too many parameters; a list may have " + Protocol.MAX_GROUP_ENTRIES + " entries");
        }
        if (!path.equals(ROOT) && !path.startsWith(ROOT + "/")) {
            throw Refused.malformed(HttpResponseStatus.NOT_FOUND, "there is no such address; " + USAGE);
        }
        final List<ClusterRoute> routes = ClusterRoute.at(path);
        if (!routes.isEmpty()) {
            final ClusterRoute route = routes.stream()
                    .filter(each -> each.method().equals(request.method()))
                    .findFirst()
                    .orElseThrow(() -> wrongMethod(
                            routes.stream().map(ClusterRoute::method).toList(),
                            path + " does not take " + request.method()));
            return new RequestHead(request.method(), "", parameters, "", route);
        }
        final String name = path.substring(ROOT.length()).replace("/", "");
        final RequestHead head = new RequestHead(request.method(), name, parameters, keyOf(request.headers()), null);
        // The method of other paths is checked later, because that needs the schema, which is not loaded on the
        // listener's thread.
        if (name.isEmpty()) {
            head.requireMethod(COMMAND_METHODS, USAGE);
        } else if (head.isForEvents() || head.isForDescription()) {
            head.requireMethod(QUERY_METHODS, path + " takes only GET");
        }
        if (request.method().equals(HttpMethod.POST) && !parameters.isEmpty()) {
            throw Refused.malformed("a POST has its fields in the body, and none in the address");
        }
        requirePlainBody(request.headers());
        return head;
    }

    boolean isForEvents() {
        return name.equals(EventFeed.NAME);
    }

    boolean isForDescription() {
        return name.equals(OpenApi.NAME) || name.equals(ExtensibleOpenApi.NAME);
    }

    boolean needsLeader() {
        return route == null ? !isForDescription() : route.needsLeader();
    }

    /** Returns a required non-negative integer parameter. */
    long number(final String parameter) {
        final List<String> values = parameters.getOrDefault(parameter, List.of());
        if (values.size() != 1 || !values.getFirst().matches("\\d{1,18}")) {
            throw Refused.malformedField(parameter, "the address needs '" + parameter + "' once, with a whole number");
        }
        return Long.parseLong(values.getFirst());
    }

    /** Returns an optional integer parameter, which must be in the given range. */
    long number(final String parameter, final long minimum, final long maximum, final long defaultValue) {
        if (!parameters.containsKey(parameter)) {
            return defaultValue;
        }
        final long number = number(parameter);
        if (number < minimum || number > maximum) {
            throw Refused.malformedField(
                    parameter, "'" + parameter + "' must be from " + minimum + " to " + maximum + ", found " + number);
        }
        return number;
    }

    void requireOnly(final List<String> known) {
        for (final String parameter : parameters.keySet()) {
            if (!known.contains(parameter)) {
                throw Refused.malformedField(
                        parameter, "unknown parameter '" + parameter + "'; there are " + String.join(", ", known));
            }
        }
    }

    RequestLine line(final byte[] body) {
        if (name.isEmpty()) {
            return RequestLine.parse(textOf(body));
        }
        if (!RequestLine.isQuery(name)) {
            requireMethod(COMMAND_METHODS, "'" + name + "' changes the state; POST its fields to this address");
            return RequestLine.parse(name, body.length == 0 ? "{}" : textOf(body));
        }
        requireMethod(QUERY_METHODS, "'" + name + "' is a query; GET it, with its fields in the address");
        if (body.length > 0) {
            throw Refused.malformed("a GET has its fields in the address, and no body");
        }
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("command", name);
        RequestLine.listsOf(name).forEach(json::putArray);
        parameters.forEach((field, values) -> put(json, field, values));
        return RequestLine.of(json);
    }

    private void requireMethod(final List<HttpMethod> allowed, final String message) {
        if (!allowed.contains(method)) {
            throw wrongMethod(allowed, message);
        }
    }

    /** Adds a query parameter to the JSON request. A list is given by repeating the parameter, or with commas. */
    private static void put(final ObjectNode json, final String field, final List<String> values) {
        if (json.get(field) instanceof ArrayNode list) {
            values.stream()
                    .flatMap(value -> Stream.of(value.split(",", -1)))
                    .forEach(value -> list.add(valueOf(value.strip())));
        } else if (values.size() > 1 || json.has(field)) {
            throw Refused.malformedField(field, "the address names '" + field + "' twice");
        } else {
            json.set(field, valueOf(values.getFirst()));
        }
    }

    private static JsonNode valueOf(final String text) {
        if (NUMBER.matcher(text).matches()) {
            return JsonNodeFactory.instance.numberNode(new BigInteger(text));
        }
        return text.equals("true") || text.equals("false")
                ? JsonNodeFactory.instance.booleanNode(text.equals("true"))
                : JsonNodeFactory.instance.stringNode(text);
    }

    private static Refused wrongMethod(final List<HttpMethod> allowed, final String message) {
        return Refused.malformed(HttpResponseStatus.METHOD_NOT_ALLOWED, message)
                .with("allow", allowed.stream().map(HttpMethod::name).collect(Collectors.joining(", ")));
    }

    /**
     * Refuses compressed and multipart bodies. Any other content type is read as JSON, because curl labels its data as
     * a form by default.
     */
    private static void requirePlainBody(final HttpHeaders headers) {
        if (!headers.get(HttpHeaderNames.CONTENT_ENCODING, "identity").equalsIgnoreCase("identity")) {
            throw Refused.malformed(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, "the body is compressed; send it as plain JSON");
        }
        if (headers.get(HttpHeaderNames.CONTENT_TYPE, "")
                .toLowerCase(Locale.ROOT)
                .startsWith("multipart/")) {
            throw Refused.malformed(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    "the body is a multipart form; send the JSON itself (curl: -d, not -F)");
        }
    }

    /**
     * Returns the Idempotency-Key, or an empty string if there is none. An empty header is refused: it probably comes
     * from an unset variable, and the client would wrongly rely on safe retries.
     */
    private static String keyOf(final HttpHeaders headers) {
        final List<String> keys = headers.getAll("idempotency-key");
        if (keys.isEmpty()) {
            return "";
        }
        if (keys.size() > 1 || keys.getFirst().isEmpty() || keys.getFirst().length() > LONGEST_KEY) {
            throw Refused.malformed("send one Idempotency-Key of 1 to " + LONGEST_KEY + " characters, such as a UUID");
        }
        return keys.getFirst();
    }

    private static Refused notUnicode() {
        return Refused.malformed("the body is neither UTF-8 nor UTF-16 with a byte-order mark; send it as UTF-8");
    }

    private static String textOf(final byte[] body) {
        final String text;
        try (Reader reader = SavedText.reader(new ByteArrayInputStream(body))) {
            text = reader.readAllAsString();
        } catch (final IOException invalidBytes) {
            throw notUnicode();
        }
        if (text.indexOf(0) >= 0) {
            throw notUnicode();
        }
        final String bare = text.strip();
        if (bare.isEmpty()) {
            throw Refused.malformed("the body is empty; send a line such as {\"command\":\"status\"}");
        }
        if (bare.regionMatches(true, 0, "%7B", 0, "%7B".length())) {
            throw Refused.malformed("the body is URL-encoded; send the JSON itself (curl: -d, not --data-urlencode)");
        }
        if (bare.startsWith("'") || bare.startsWith("{command:")) {
            throw Refused.malformed(
                    "the shell has changed the quotes of the body; put it into a file (curl: -d @FILE)");
        }
        return text;
    }
}
