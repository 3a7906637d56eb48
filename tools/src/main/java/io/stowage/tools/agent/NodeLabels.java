package io.stowage.tools.agent;

import io.stowage.client.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.HttpsURLConnection;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints labels of a Kubernetes node, one on each line. The Helm chart's agents need them, and the downward API lacks them. */
final class NodeLabels {
    private static final int TIMEOUT_MS = 30_000;

    private NodeLabels() {}

    /** Takes the directory with a service account's files, the node's name, and the labels' keys. */
    public static void main(final String[] args) throws IOException, URISyntaxException {
        final String host = System.getenv("KUBERNETES_SERVICE_HOST");
        final int port = Integer.parseInt(System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
        final URI node = new URI("https", null, host, port, "/api/v1/nodes/" + args[1], null, null);
        final TlsFiles tls = new TlsFiles(Path.of(args[0], "ca.crt"), null, null);
        final HttpsURLConnection api = (HttpsURLConnection) node.toURL().openConnection();
        api.setSSLSocketFactory(tls.read().getSocketFactory());
        api.setRequestProperty("Authorization", "Bearer " + Files.readString(Path.of(args[0], "token")));
        api.setConnectTimeout(TIMEOUT_MS);
        api.setReadTimeout(TIMEOUT_MS);
        final JsonNode labels = new JsonMapper().readTree(api.getInputStream()).at("/metadata/labels");
        for (int i = 2; i < args.length; i++) {
            final String value = labels.path(args[i]).asString("");
            if (value.isEmpty()) {
                System.err.println("a label is missing; run: kubectl label node " + args[1] + ' ' + args[i] + "=VALUE");
                System.exit(1);
            }
            System.out.println(value);
        }
    }
}
