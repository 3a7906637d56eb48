package io.stowage.server.admin;

import io.prometheus.metrics.exporter.common.PrometheusHttpExchange;
import io.prometheus.metrics.exporter.common.PrometheusHttpRequest;
import io.prometheus.metrics.exporter.common.PrometheusHttpResponse;
import io.prometheus.metrics.exporter.common.PrometheusScrapeHandler;
import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * Adapts an HTTP request to the Prometheus library, which renders the metrics in the requested format. The body is
 * always gzipped, because plain text would take many times the memory while the client reads it.
 */
final class Scrape implements PrometheusHttpExchange, PrometheusHttpRequest, PrometheusHttpResponse {
    private final Request request;
    private final Map<String, String> headers = new HashMap<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private OutputStream stream = body;
    private int code;

    private Scrape(final Request request) {
        this.request = request;
    }

    static Answer answer(final PrometheusScrapeHandler handler, final Request request) {
        final Scrape scrape = new Scrape(request);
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
        final String value =
                key.equals("accept-encoding") ? "gzip" : request.headers().get(key);
        return Collections.enumeration(value == null ? List.of() : List.of(value));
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

    /**
     * Stores the status code and returns the stream for the response body. The stream gzips the body unless the
     * Prometheus library already does; it does not with {@code ?debug=}.
     */
    @Override
    public OutputStream sendHeadersAndGetBody(final int statusCode, final int contentLength) throws IOException {
        code = statusCode;
        if (!headers.containsKey("Content-Encoding")) {
            stream = new GZIPOutputStream(body);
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
