package io.stowage.server.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The head of a request; a body is never read.
 *
 * @param path    decoded, and without a slash at its end.
 * @param query   as it came; empty where there is none.
 * @param headers by their names in lower case; the values of a repeated one are joined by commas.
 */
public record Request(String method, String path, String query, Map<String, String> headers) {
    /** Null where the target is no URI. */
    static @Nullable Request of(
            final String method, final String uri, final Iterable<Map.Entry<String, String>> fields) {
        final Map<String, String> headers = new HashMap<>();
        for (final Map.Entry<String, String> field : fields) {
            headers.merge(
                    field.getKey().toLowerCase(Locale.ROOT), field.getValue(), (first, second) -> first + ',' + second);
        }
        try {
            final URI target = new URI(uri);
            final String path = Objects.toString(target.getPath(), "");
            return new Request(
                    method,
                    path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path,
                    Objects.toString(target.getRawQuery(), ""),
                    headers);
        } catch (final URISyntaxException e) {
            return null;
        }
    }

    /** By its name in lower case; empty where there is none. */
    public String header(final String name) {
        return headers.getOrDefault(name, "");
    }

    /** The first value of a parameter of the query, decoded as a form's; empty where there is none. */
    public String parameter(final String name) {
        return Stream.of(query.split("&", -1))
                .filter(pair -> pair.startsWith(name + '='))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    boolean isHead() {
        return method.equals("HEAD");
    }

    boolean acceptsGzip() {
        return header("accept-encoding").matches("(?i).*\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$)).*");
    }
}
