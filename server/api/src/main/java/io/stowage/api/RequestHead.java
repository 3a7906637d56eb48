package io.stowage.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.codecs.wire.TextReader;
import io.stowage.scenario.RequestLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the headers of a request ask for, and how its line is found: in the body of {@code POST /v1}, or in the address of {@code GET /v1/QUERY}.
 *
 * @param query      that a GET names; empty for a POST.
 * @param parameters of a GET.
 * @param key        its Idempotency-Key; empty: none.
 * @param route      if the request is not for the engine; else null.
 */
record RequestHead(
        String query,
        Map<String, List<String>> parameters,
        String key,
        @Nullable ClusterRoute route) {
    private static final String ROOT = "/v1";
    private static final String USAGE = "POST a line to " + ROOT + ", or GET a query, as in " + ROOT + "/status";
    private static final List<HttpMethod> COMMAND_METHODS = List.of(HttpMethod.POST);
    private static final List<HttpMethod> QUERY_METHODS = List.of(HttpMethod.GET, HttpMethod.HEAD);
    private static final int LONGEST_KEY = 255;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}");

    static RequestHead of(final HttpRequest request) {
        final QueryStringDecoder address = new QueryStringDecoder(request.uri());
        final String path;
        final Map<String, List<String>> parameters;
        try {
            path = address.path();
            parameters = address.parameters();
        } catch (final IllegalArgumentException badEscape) {
            throw Refused.malformed("the address has a '%' without two hexadecimal digits behind it");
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
            return new RequestHead("", parameters, "", route);
        }
        final String query = path.substring(ROOT.length()).replace("/", "");
        final List<HttpMethod> methods = query.isEmpty() ? COMMAND_METHODS : QUERY_METHODS;
        if (!methods.contains(request.method())) {
            throw wrongMethod(methods, USAGE);
        }
        if (query.isEmpty() && !parameters.isEmpty()) {
            throw Refused.malformed("a POST has its fields in the body, and none in the address");
        }
        requirePlainBody(request.headers());
        return new RequestHead(query, parameters, keyOf(request.headers()), null);
    }

    /** A parameter that the route requires. */
    long number(final String name) {
        final List<String> values = parameters.getOrDefault(name, List.of());
        if (values.size() != 1 || !values.getFirst().matches("\\d{1,18}")) {
            throw Refused.malformed("the address needs '" + name + "' once, with a whole number");
        }
        return Long.parseLong(values.getFirst());
    }

    RequestLine line(final byte[] body) {
        if (query.isEmpty()) {
            return RequestLine.parse(textOf(body));
        }
        if (body.length > 0) {
            throw Refused.malformed("a GET has its fields in the address, and no body");
        }
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("command", query);
        parameters.forEach((name, values) -> put(json, name, values));
        final RequestLine line = RequestLine.of(json);
        if (!Templates.isQuery(line.templateId())) {
            throw wrongMethod(COMMAND_METHODS, "'" + query + "' changes the state; POST its line to " + ROOT);
        }
        return line;
    }

    private static void put(final ObjectNode json, final String name, final List<String> values) {
        if (values.size() > 1 || json.has(name)) {
            throw Refused.malformed("the address names '" + name + "' twice");
        }
        final String value = values.getFirst();
        if (NUMBER.matcher(value).matches()) {
            json.put(name, new BigInteger(value));
        } else if (value.equals("true") || value.equals("false")) {
            json.put(name, value.equals("true"));
        } else {
            json.put(name, value);
        }
    }

    private static Refused wrongMethod(final List<HttpMethod> right, final String message) {
        return Refused.malformed(HttpResponseStatus.METHOD_NOT_ALLOWED, message)
                .with("allow", right.stream().map(HttpMethod::name).collect(Collectors.joining(", ")));
    }

    /** Any other type is read as JSON: curl calls all that it sends a form. */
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

    /** An empty key is a variable that was not set: its sender would count on what it does not get. */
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

    private static String textOf(final byte[] body) {
        final String text;
        try (Reader reader = TextReader.of(new ByteArrayInputStream(body))) {
            text = reader.readAllAsString();
        } catch (final IOException notUnicode) {
            throw Refused.malformed("the body is neither UTF-8 nor UTF-16; send it as UTF-8");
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
