package io.stowage.common.connect;

import io.stowage.client.TlsFiles;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.tls.TlsEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The client for the HTTPS routes below {@code /v1/cluster/}. They give a TLS client the operations that otherwise need
 * Aeron or the server's files.
 */
public final class ClusterApi {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String CLUSTER = "cluster/";
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int TEMPORARY_REDIRECT = 307;

    /** The time allowed for the leader to replay its journal or finish a snapshot. */
    private static final Duration WORK_TIMEOUT = Duration.ofMinutes(10);

    /** How long the first member may take for a census before the others are asked too. */
    private static final Duration CENSUS_HEAD_START = Duration.ofMillis(500);

    private final List<TlsEndpoint> endpoints;
    private final SSLSocketFactory sockets;
    private final ClientSecrets secrets;
    private final Role role;
    private final Duration timeout;
    private @Nullable TlsEndpoint leader;

    @SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
    private record Response(int status, byte[] body) {
        JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (final JacksonException notJson) {
                return JSON.createObjectNode().put("message", "HTTP status " + status + ", and no JSON");
            }
        }

        String message() {
            return json().path("message").asString("HTTP status " + status);
        }
    }

    ClusterApi(
            final List<TlsEndpoint> endpoints,
            final TlsFiles files,
            final ClientSecrets secrets,
            final Role role,
            final long timeoutNs) {
        this.endpoints = endpoints;
        this.sockets = files.read().getSocketFactory();
        this.secrets = secrets;
        this.role = role;
        this.timeout = Duration.ofNanos(timeoutNs);
    }

    /** Only makes the JVM initialise this class, and with it the parser. */
    static void initialise() {}

    /**
     * Asks the listed servers which members they can reach.
     *
     * @throws NoAnswerException if no server provides a result.
     */
    MemberCensus census() {
        return StaggeredCensus.take(
                endpoints.stream()
                        .<Supplier<MemberCensus>>map(endpoint -> () -> censusAt(endpoint))
                        .toList(),
                CENSUS_HEAD_START);
    }

    /** Returns whether any of the listed servers reports that it is starting. */
    public boolean isStarting() {
        return StartupProbe.isAnyStarting(endpoints, endpoint -> open(endpoint, StartupProbe.PATH, null));
    }

    /** Makes all members take a snapshot, and waits until the leader has it. */
    public void snapshot() {
        sendToLeader("POST", "snapshot", null);
    }

    /** Makes the leader write a backup, and returns its description. */
    public JsonNode makeBackup() {
        return sendToLeader("POST", "backup", null).json();
    }

    public void confirmBackup(final long position) {
        sendToLeader("POST", "backup", "verified=" + position);
    }

    /**
     * Downloads one piece, starting at byte {@code offset}, of the backup that was made at log position
     * {@code position}.
     */
    public byte[] readBackup(final long position, final long offset) {
        return sendToLeader("GET", "backup", "position=" + position + "&offset=" + offset)
                .body();
    }

    /**
     * Returns the configured host of each member that responds, by member ID. It may be on a different network from the
     * member's cluster address.
     */
    public Map<Integer, String> hosts() {
        final Map<Integer, String> hosts = new ConcurrentHashMap<>();
        endpoints.stream()
                .map(endpoint -> CompletableFuture.runAsync(
                        () -> membersAt(endpoint).stream()
                                .filter(row -> row.path("self").asBoolean(false))
                                .forEach(row -> hosts.put(row.path("member").asInt(), endpoint.host())),
                        RequestThreads::start))
                .toList()
                .forEach(pending -> pending.exceptionally(_ -> null).join());
        return hosts;
    }

    private List<JsonNode> membersAt(final TlsEndpoint endpoint) {
        final Response response;
        try {
            response = send(endpoint, "GET", CLUSTER + "members", null, timeout.plusNanos(MemberCensus.TIMEOUT_NS));
        } catch (final IOException e) {
            throw new ToolException(endpoint + ": " + FileErrors.describe(e), e);
        }
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new ToolException(endpoint + ": " + response.message());
        }
        return response.json().path("rows").valueStream().toList();
    }

    private MemberCensus censusAt(final TlsEndpoint endpoint) {
        final List<JsonNode> rows = membersAt(endpoint);
        return new MemberCensus(
                rows.stream()
                        .map(row -> new MemberAnswer(
                                row.path("member").asInt(),
                                row.path("endpoint").asString(),
                                row.path("leader").asInt(),
                                row.path("term").asLong()))
                        .toList(),
                rows.stream()
                        .filter(row -> row.path("running").asBoolean())
                        .map(row -> row.path("member").asInt())
                        .collect(Collectors.toSet()));
    }

    /**
     * Sends a request to the leader. The listed servers are tried in turn until one succeeds; later calls use only that
     * one. Redirects are not followed, so credentials go only to configured endpoints.
     */
    private Response sendToLeader(final String method, final String route, final @Nullable String query) {
        final List<String> failures = new ArrayList<>();
        for (final TlsEndpoint endpoint :
                Optional.ofNullable(leader).map(List::of).orElse(endpoints)) {
            try {
                // A stalled member still accepts connections. Detect that with a short query before starting the long
                // wait.
                final Response probe = leader == null ? send(endpoint, "GET", "status", null, timeout) : null;
                final Response response = probe == null || probe.status() == HttpURLConnection.HTTP_OK
                        ? send(endpoint, method, CLUSTER + route, query, query == null ? WORK_TIMEOUT : timeout)
                        : probe;
                if (response.status() == HttpURLConnection.HTTP_OK) {
                    leader = endpoint;
                    return response;
                }
                if (response.status() == TEMPORARY_REDIRECT) {
                    failures.add(endpoint + ": it is a follower of "
                            + response.json().path("leader").asString(""));
                } else if (response.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
                    failures.add(endpoint + ": " + response.message());
                } else {
                    throw new ToolException(endpoint + ": " + response.message());
                }
            } catch (final IOException e) {
                failures.add(endpoint + ": " + FileErrors.describe(e));
            }
        }
        throw new NoAnswerException("no leader was reached over TLS. " + String.join(". ", failures));
    }

    private Response send(
            final TlsEndpoint endpoint,
            final String method,
            final String route,
            final @Nullable String query,
            final Duration readTimeout)
            throws IOException {
        final Response response = sendOnce(endpoint, method, route, query, readTimeout);
        final boolean isRevoked = response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                && response.json().path("reason").asString("").equals(Reason.CREDENTIALS_REVOKED.name());
        return isRevoked && secrets.switchToServerSecret()
                ? sendOnce(endpoint, method, route, query, readTimeout)
                : response;
    }

    private Response sendOnce(
            final TlsEndpoint endpoint,
            final String method,
            final String route,
            final @Nullable String query,
            final Duration readTimeout)
            throws IOException {
        final HttpsURLConnection connection = open(endpoint, "/v1/" + route, query);
        try {
            connection.setInstanceFollowRedirects(false);
            connection.setRequestMethod(method);
            connection.setConnectTimeout(millis(timeout));

            connection.setReadTimeout(millis(readTimeout));
            final int status = connection.getResponseCode();
            try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                return new Response(status, body == null ? new byte[0] : body.readNBytes(MAX_RESPONSE_BYTES));
            }
        } finally {
            connection.disconnect();
        }
    }

    private HttpsURLConnection open(final TlsEndpoint endpoint, final String path, final @Nullable String query)
            throws IOException {
        try {
            final HttpsURLConnection connection =
                    (HttpsURLConnection) new URI("https", endpoint.toString(), path, query, null)
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            connection.setSSLSocketFactory(sockets);
            final byte[] secret = secrets.of(role);
            if (secret.length > 0) {
                connection.setRequestProperty(
                        "Authorization", "Bearer " + HexFormat.of().formatHex(secret));
            }
            return connection;
        } catch (final URISyntaxException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static int millis(final Duration duration) {
        return (int) Math.max(1, duration.toMillis());
    }
}
