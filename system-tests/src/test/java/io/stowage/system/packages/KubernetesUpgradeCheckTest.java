package io.stowage.system.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders an upgrade of the chart against a simulated API server. It is long because only that group installs Helm. */
@Tag("long")
class KubernetesUpgradeCheckTest {
    private static final Map<String, List<String>> KINDS = Map.of(
            "v1",
                    List.of(
                            "Pod pods",
                            "Secret secrets",
                            "Service services",
                            "ServiceAccount serviceaccounts",
                            "PersistentVolumeClaim persistentvolumeclaims"),
            "apps/v1", List.of("StatefulSet statefulsets"),
            "rbac.authorization.k8s.io/v1", List.of("Role roles", "RoleBinding rolebindings"),
            "policy/v1", List.of("PodDisruptionBudget poddisruptionbudgets"),
            "networking.k8s.io/v1", List.of("NetworkPolicy networkpolicies"));

    private static Path chart;

    @BeforeAll
    static void pack(@TempDir final Path scratch) throws IOException {
        Subprocess.assumeInstalled("helm");
        chart = ChartSources.pack(scratch);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ready ready ready               | 0 |
            ready down ready                | 0 | stowage-1 is not ready
            missing ready ready             | 0 | stowage-0 is not ready
            stopping ready ready            | 0 | stowage-0 is not ready
            ready down ready                | 1 |
            ready down ready                | 7 | allowOutageInRevision=1
            ready ready down                | 0 |
            down down ready                 | 0 |
            down ready ready ready ready    | 0 |
            down ready down ready ready     | 0 | stowage-0 and stowage-2 are not ready
            """)
    void shouldRefuseOnlyAnUpgradeThatCostsTheMajority(
            final String pods, final int allowedRevision, final String refusal, @TempDir final Path home)
            throws IOException {
        final List<String> states = List.of(pods.split(" ", -1));
        final Map<String, String> objects = objects(states);
        final HttpServer api = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        api.createContext("/", exchange -> answer(exchange, objects));
        api.start();
        try {
            final Path config = Files.writeString(
                    home.resolve("config"), """
                    current-context: test
                    contexts: [{name: test, context: {cluster: test, namespace: storage}}]
                    clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                    """.formatted(api.getAddress().getPort()));

            final Subprocess.Result result = Subprocess.of("helm", "template", "stowage", chart.toString())
                    .arguments("--is-upgrade", "--dry-run=server", "--disable-openapi-validation")
                    .arguments("--kubeconfig", config.toString(), "--set", "existingSecrets=true")
                    .arguments("--set", "members=" + states.size() + ",allowOutageInRevision=" + allowedRevision)
                    .environment("HOME", home.toString())
                    .run();

            assertThat(result.out()).contains(refusal == null ? "kind: StatefulSet" : refusal);
            assertThat(result.status()).isEqualTo(refusal == null ? 0 : 1);
        } finally {
            api.stop(0);
        }
    }

    /** Returns the API's objects by their paths. */
    private static Map<String, String> objects(final List<String> pods) {
        final Map<String, String> objects = new HashMap<>();
        objects.put("/version", "{'major':'1','minor':'34','gitVersion':'v1.34.0'}");
        objects.put("/api", "{'versions':['v1']}");
        objects.put(
                "/apis",
                Stream.of("apps", "policy", "networking.k8s.io", "rbac.authorization.k8s.io")
                        .map("{'name':'%1$s','versions':[{'groupVersion':'%1$s/v1','version':'v1'}]}"::formatted)
                        .collect(Collectors.joining(",", "{'groups':[", "]}")));
        KINDS.forEach((version, kinds) -> objects.put(
                (version.equals("v1") ? "/api/" : "/apis/") + version,
                kinds.stream()
                        .map(kind -> kind.replaceFirst("(.*) (.*)", "{'kind':'$1','name':'$2','namespaced':true}"))
                        .collect(Collectors.joining(",", "{'groupVersion':'" + version + "','resources':[", "]}"))));
        for (int member = 0; member < pods.size(); member++) {
            final String state = pods.get(member);
            if (!state.equals("missing")) {
                objects.put("/api/v1/namespaces/storage/pods/stowage-" + member, """
                        {'apiVersion':'v1','kind':'Pod','metadata':{%s},
                         'status':{'conditions':[{'type':'Initialized','status':'True'},{'type':'Ready','status':'%s'}]}}
                        """.formatted(
                                state.equals("stopping") ? "'deletionTimestamp':'2027-01-01T00:00:00Z'" : "",
                                state.equals("down") ? "False" : "True"));
            }
        }
        return objects;
    }

    private static void answer(final HttpExchange exchange, final Map<String, String> objects) throws IOException {
        try (exchange) {
            final String object = objects.get(exchange.getRequestURI().getPath());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(object == null ? 404 : 200, object == null ? -1 : 0);
            if (object != null) {
                exchange.getResponseBody().write(object.replace('\'', '"').getBytes(UTF_8));
            }
        }
    }
}
