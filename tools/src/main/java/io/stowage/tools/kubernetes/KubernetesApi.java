package io.stowage.tools.kubernetes;

import io.stowage.client.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to the API server of the pod's cluster, with the service account that the chart mounts. */
public final class KubernetesApi {
    private static final Path ACCOUNT = Path.of("/account");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private KubernetesApi() {}

    static JsonNode node(final String name) throws IOException, InterruptedException {
        return send(request("/api/v1/nodes/" + name, ""));
    }

    /** Sets one entry of a ConfigMap, which is created if necessary. */
    public static void setEntry(final String namespace, final String configMap, final String key, final String value)
            throws IOException, InterruptedException {
        final String body = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "ConfigMap",
                        "metadata",
                        Map.of("name", configMap),
                        "data",
                        Map.of(key, value)));
        // Unlike a POST, a server-side apply can be permitted for one name only.
        send(request("/api/v1/namespaces/" + namespace + "/configmaps/" + configMap, "fieldManager=stowage&force=true")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body)));
    }

    private static HttpRequest.Builder request(final String path, final String query) throws IOException {
        final String host = System.getenv("KUBERNETES_SERVICE_HOST");
        final int port = Integer.parseInt(System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
        try {
            return HttpRequest.newBuilder(new URI("https", null, host, port, path, query, null))
                    .header("Authorization", "Bearer " + Files.readString(ACCOUNT.resolve("token")))
                    .timeout(TIMEOUT);
        } catch (final URISyntaxException e) {
            throw new IOException("KUBERNETES_SERVICE_HOST is not a host: " + host, e);
        }
    }

    private static JsonNode send(final HttpRequest.Builder request) throws IOException, InterruptedException {
        final TlsFiles tls = new TlsFiles(ACCOUNT.resolve("ca.crt"), null, null);
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls.read()).build()) {
            final HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IOException("the API server answered " + response.statusCode() + ": " + response.body());
            }
            return JsonMapper.shared().readTree(response.body());
        }
    }
}
