package io.stowage.server.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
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
    /** Null where it is no request of HTTP/1. */
    static @Nullable Request parse(final String head) {
        final List<String> lines = head.strip().lines().toList();
        final String[] words =
                lines.isEmpty() ? new String[0] : lines.getFirst().split(" ", -1);
        if (words.length != 3 || !words[2].startsWith("HTTP/1.")) {
            return null;
        }
        final Map<String, String> headers = new HashMap<>();
        for (final String line : lines.subList(1, lines.size())) {
            final int colon = line.indexOf(':');
            if (colon <= 0) {
                return null;
            }
            headers.merge(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip(),
                    (first, second) -> first + ',' + second);
        }
        try {
            final URI target = new URI(words[1]);
            final String path = Objects.toString(target.getPath(), "");
            return new Request(
                    words[0],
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
