package io.stowage.server.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.exporter.httpserver.MetricsHandler;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.stowage.server.health.Figures;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin port: metrics for Prometheus, and what a supervisor asks. Serves from before the journal is replayed until the host has ended, on threads of its own.
 * Only reads, and asks nobody who he is: it listens on this machine unless told otherwise.
 */
public final class AdminServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(AdminServer.class);

    static {
        // The JDK's server waits for ever for a slow request, unless told otherwise before its first use.
        limit("sun.net.httpserver.maxReqTime", "10");
        limit("sun.net.httpserver.maxRspTime", "60");
        limit("jdk.httpserver.maxConnections", "64");
    }

    private final HttpServer http;
    private final ExecutorService threads;
    private final HostStatus status;
    private final String version;

    private AdminServer(final HttpServer http, final HostStatus status, final String version) {
        this.http = http;
        this.status = status;
        this.version = version;
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("stowage-admin-", 0).factory());
    }

    /**
     * Opens the port. One that is taken is no reason not to serve the cluster.
     *
     * @param settings where to listen; null: nowhere.
     * @return the server; null where there is none.
     */
    public static @Nullable AdminServer open(final @Nullable AdminSettings settings, final HostStatus status) {
        if (settings == null) {
            return null;
        }
        try {
            final AdminServer server =
                    new AdminServer(HttpServer.create(settings.address(), 0), status, settings.version());
            server.start();
            return server;
        } catch (final IOException | RuntimeException e) {
            LOGGER.warn(
                    "no metrics and no readiness are served at {}:{} ({}): free the port, or set admin.endpoint",
                    settings.host(),
                    settings.port(),
                    e.getMessage());
            return null;
        }
    }

    private void start() {
        final HostMetrics metrics = new HostMetrics(status, version);
        final PrometheusRegistry all = registry(metrics.ofAll());
        JvmMetrics.builder().register(all);
        http.createContext("/", this::onIndex);
        http.createContext("/metrics", new MetricsHandler(all));
        http.createContext("/metrics/chunks", new MetricsHandler(registry(metrics.ofChunks())));
        http.createContext("/livez", this::onLive);
        http.createContext("/readyz", this::onReady);
        http.createContext("/version", this::onVersion);
        http.setExecutor(threads);
        http.start();
        LOGGER.info("metrics, health and readiness at {}", url());
    }

    /** Where it listens: as in {@code http://localhost:5707}. */
    public String url() {
        final InetSocketAddress address = http.getAddress();
        return "http://" + Figures.address(address.getHostString(), address.getPort());
    }

    private void onIndex(final HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/")) {
            answer(
                    exchange,
                    HttpURLConnection.HTTP_OK,
                    "stowage " + version + "\n/metrics\n/metrics/chunks\n/livez\n/readyz\n/version\n");
        } else {
            answer(exchange, HttpURLConnection.HTTP_NOT_FOUND, "nothing here; / lists what there is\n");
        }
    }

    private void onLive(final HttpExchange exchange) throws IOException {
        final Throwable failure = status.failure();
        if (failure == null) {
            answer(exchange, HttpURLConnection.HTTP_OK, "alive\n");
        } else {
            answer(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "stopped: " + failure.getMessage() + '\n');
        }
    }

    private void onReady(final HttpExchange exchange) throws IOException {
        final String obstacle = status.obstacle();
        if (obstacle.isEmpty()) {
            answer(exchange, HttpURLConnection.HTTP_OK, "ready\n");
        } else {
            answer(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "waits for " + obstacle + '\n');
        }
    }

    private void onVersion(final HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        answer(
                exchange,
                HttpURLConnection.HTTP_OK,
                "{\"version\":\"" + version + "\",\"cluster\":\"" + Objects.toString(status.cluster(), "")
                        + "\",\"java\":\"" + Runtime.version() + "\"}\n");
    }

    private static void answer(final HttpExchange exchange, final int code, final String text) throws IOException {
        try (exchange) {
            final String method = exchange.getRequestMethod();
            if (!method.equals("GET") && !method.equals("HEAD")) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_METHOD, -1);
                return;
            }
            exchange.getResponseHeaders().putIfAbsent("Content-Type", List.of("text/plain; charset=utf-8"));
            final byte[] body = text.getBytes(StandardCharsets.UTF_8);
            if (method.equals("HEAD")) {
                exchange.sendResponseHeaders(code, -1);
            } else {
                exchange.sendResponseHeaders(code, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static PrometheusRegistry registry(final MultiCollector collector) {
        final PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(collector);
        return registry;
    }

    private static void limit(final String property, final String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
