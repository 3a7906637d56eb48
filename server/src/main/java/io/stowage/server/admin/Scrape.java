package io.stowage.server.admin;

import io.prometheus.metrics.exporter.common.PrometheusHttpExchange;
import io.prometheus.metrics.exporter.common.PrometheusHttpRequest;
import io.prometheus.metrics.exporter.common.PrometheusHttpResponse;
import io.prometheus.metrics.exporter.common.PrometheusScrapeHandler;
import io.prometheus.metrics.model.registry.MetricNameFilter;
import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts an HTTP request to the Prometheus library, which renders the metrics in the requested format. The body is
 * always gzipped, because plain text would take many times the memory while the client reads it.
 */
final class Scrape implements PrometheusHttpExchange, PrometheusHttpRequest, PrometheusHttpResponse {
    private static final String PROTOBUF = "application/vnd.google.protobuf";

    private final Request request;
    private final @Nullable ChunkSums streamed;
    private final Map<String, String> headers = new HashMap<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private OutputStream stream = body;
    private int code;

    private Scrape(final Request request, final @Nullable ChunkSums streamed) {
        this.request = request;
        this.streamed = streamed;
    }

    static boolean needsProtobuf(final Request request) {
        final String accept = request.header("accept");
        return (accept.contains(PROTOBUF) && !accept.contains("text") && !accept.contains("*/*"))
                || request.query().contains("debug=prometheus-protobuf");
    }

    /** Renders a page. With {@code streamed}, it has a text format, and those metrics precede the handler's. */
    static Answer answer(
            final PrometheusScrapeHandler handler, final Request request, final @Nullable ChunkSums streamed) {
        final Scrape scrape = new Scrape(request, streamed);
        try {
            handler.handleRequest(scrape);
            scrape.stream.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Answer(
                scrape.code,
                scrape.headers.getOrDefault("Content-Type", "text/plain; charset=utf-8"),
                scrape.body.toByteArray(),
                true);
    }

    @Override
    public PrometheusHttpRequest getRequest() {
        return this;
    }

    @Override
    public PrometheusHttpResponse getResponse() {
        return this;
    }

    @Override
    public String getRequestPath() {
        return request.path();
    }

    @Override
    public String getQueryString() {
        return request.query();
    }

    @Override
    public Enumeration<String> getHeaders(final String name) {
        final String key = name.toLowerCase(Locale.ROOT);
        final String value = key.equals("accept-encoding") ? "" : request.header(key);
        return Collections.enumeration(List.of(streamed == null ? value : value.replace(PROTOBUF, "")));
    }

    /** Always returns GET. For HEAD, the HTTP listener omits the body itself. */
    @Override
    public String getMethod() {
        return "GET";
    }

    @Override
    public void setHeader(final String name, final String value) {
        headers.put(name, value);
    }

    @Override
    public OutputStream sendHeadersAndGetBody(final int statusCode, final int contentLength) throws IOException {
        code = statusCode;
        stream = new BufferedOutputStream(new GZIPOutputStream(body));
        if (streamed != null && code == HttpURLConnection.HTTP_OK) {
            final String[] names = getParameterValues("name[]");
            streamed.write(
                    new PrintStream(stream, false, StandardCharsets.UTF_8),
                    names == null
                            ? _ -> true
                            : MetricNameFilter.builder()
                                    .nameMustBeEqualTo(names)
                                    .build());
        }
        return stream;
    }

    @Override
    public void handleException(final IOException e) throws IOException {
        throw e;
    }

    @Override
    public void handleException(final RuntimeException e) {
        throw e;
    }

    @Override
    public void close() {}
}
