package io.stowage.server.admin;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.prometheus.metrics.exporter.common.PrometheusScrapeHandler;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.stowage.server.health.Figures;
import io.stowage.server.http.Answer;
import io.stowage.server.http.HostNames;
import io.stowage.server.http.HttpPort;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin listener, which serves Prometheus metrics, liveness and readiness probes, and any additional pages over
 * HTTP. It runs on its own threads, from before the journal replay until the host has stopped. It is read-only, and
 * listens on loopback by default. {@link AdminLogin} authenticates its requests.
 */
public final class AdminServer implements AutoCloseable {
    /** The header with which {@code /readyz} says that the server is starting, so that it is worth waiting for. */
    public static final String STARTING_HEADER = "Stowage-Starting";

    private static final Logger LOGGER = LoggerFactory.getLogger(AdminServer.class);
    private static final Answer UNKNOWN_HOST = Answer.text(
            HTTP_FORBIDDEN,
            "this page is not served under that host name; use localhost or an IP address, or add the name to admin.host-names\n");

    private final HttpPort port;

    private AdminServer(final AdminSettings settings, final Map<String, Route> routes) throws IOException {
        port = new HttpPort(
                "stowage-admin",
                settings.address(),
                routes,
                SystemNanoClock.INSTANCE,
                line -> LOGGER.warn("admin port: {}", line));
    }

    /**
     * Opens the listener. A failure, such as a port in use, is only logged, so that the host still serves.
     *
     * @param settings the listener's settings, or null if it is disabled.
     * @return the server, or null if it is disabled or could not be opened.
     */
    public static @Nullable AdminServer open(final @Nullable AdminSettings settings, final Map<String, Route> routes) {
        if (settings == null) {
            return null;
        }
        try {
            final AdminServer server = new AdminServer(settings, routes);
            LOGGER.info("{}health and readiness at {}", routes.containsKey("/") ? "metrics, " : "", server.url());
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

    /** Opens a listener for an orchestrator's health probes, on all addresses, unless {@code port} is 0. */
    public static @Nullable AdminServer openProbes(final int port, final HostStatus status) {
        return open(
                port == 0 ? null : new AdminSettings("0.0.0.0", port, ""),
                Map.of("/livez", Route.quick(_ -> live(status)), "/readyz", Route.quick(_ -> ready(status))));
    }

    /** Returns the routes by path. Over TLS any host name is accepted, because the certificate prevents DNS rebinding. */
    public static Map<String, Route> routes(final HostStatus status, final AdminSettings settings) {
        final String version = settings.version();
        final HostMetrics metrics = new HostMetrics(status, version);
        final Map<String, Route> routes = new LinkedHashMap<>();
        final Page main = new Page(() -> withJvm(registry(metrics.mainCollector())));
        routes.put("/metrics", Route.slow(main::answer).with("Vary", "Accept"));
        routes.put(
                "/metrics/chunks",
                Route.slow(request -> chunks(metrics, request)).with("Vary", "Accept"));
        routes.put("/livez", Route.quick(request -> live(status)));
        routes.put("/readyz", Route.quick(request -> ready(status)));
        routes.put("/version", Route.quick(request -> version(status, version)));
        final Answer index =
                Answer.text(HTTP_OK, "stowage " + version + '\n' + String.join("\n", routes.keySet()) + '\n');
        final HostNames names = new HostNames(Stream.concat(Stream.of(settings.host()), settings.hostNames().stream())
                .toList());
        settings.pages()
                .apply(new HostView(status))
                .forEach((path, page) -> routes.put(
                        path, page.unless(request -> request.isTls() || names.allow(request) ? null : UNKNOWN_HOST)));
        // Clients other than browsers get the list of paths at the root, under any host name.
        routes.merge(
                "/",
                Route.quick(request -> index),
                (page, list) -> page.unless(request -> request.header("accept").contains("text/html") ? null : index)
                        .with("Vary", "Accept"));
        routes.replaceAll((path, route) -> route.serialised());
        return routes;
    }

    /** Returns the base URL, such as {@code http://localhost:5707}. */
    public String url() {
        final InetSocketAddress address = port.address();
        return "http://" + Figures.address(address.getHostString(), address.getPort());
    }

    private static Answer live(final HostStatus status) {
        final Throwable failure = status.failure();
        return failure == null
                ? Answer.text(HTTP_OK, "alive\n")
                : Answer.text(HTTP_UNAVAILABLE, "stopped: " + failure.getMessage() + '\n');
    }

    private static Answer ready(final HostStatus status) {
        final String notReadyReason = status.notReadyReason();
        if (notReadyReason.isEmpty()) {
            return Answer.text(HTTP_OK, "ready\n");
        }
        final Answer notReady = Answer.text(HTTP_UNAVAILABLE, "waits for " + notReadyReason + '\n');
        return status.isStarting() ? notReady.with(STARTING_HEADER, "true") : notReady;
    }

    private static Answer version(final HostStatus status, final String version) {
        final String json = "{\"version\":\"" + version + "\",\"cluster\":\"" + Objects.toString(status.cluster(), "")
                + "\",\"java\":\"" + Runtime.version() + "\"}\n";
        return new Answer(HTTP_OK, "application/json", json.getBytes(StandardCharsets.UTF_8), false);
    }

    private static Answer chunks(final HostMetrics metrics, final Request request) {
        return Scrape.needsProtobuf(request)
                ? new Page(() -> registry(metrics.chunkCollector())).answer(request)
                : Scrape.answer(new PrometheusScrapeHandler(new PrometheusRegistry()), request, metrics.readChunks());
    }

    /**
     * A metrics page that is initialised on its first scrape, because registering the JVM metrics alone would take an
     * eighth of the startup time.
     */
    private static final class Page {
        private final Supplier<PrometheusRegistry> registry;
        private @Nullable PrometheusScrapeHandler handler;

        Page(final Supplier<PrometheusRegistry> registry) {
            this.registry = registry;
        }

        Answer answer(final Request request) {
            return Scrape.answer(handler(), request, null);
        }

        private synchronized PrometheusScrapeHandler handler() {
            if (handler == null) {
                handler = new PrometheusScrapeHandler(registry.get());
            }
            return handler;
        }
    }

    private static PrometheusRegistry withJvm(final PrometheusRegistry registry) {
        JvmMetrics.builder().register(registry);
        return registry;
    }

    private static PrometheusRegistry registry(final MultiCollector collector) {
        final PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(collector);
        return registry;
    }

    @Override
    public void close() {
        port.close();
    }
}
