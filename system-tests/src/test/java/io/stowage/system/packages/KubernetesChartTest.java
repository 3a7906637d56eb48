package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Renders the Helm chart without a cluster. It takes seconds, but is long because only that group installs Helm. */
@Tag("long")
class KubernetesChartTest {
    private static final String DIGEST = "sha256:" + "0123456789abcdef".repeat(4);
    private static final String EVERYTHING =
            "existingSecrets=true,agents.nodeSelector.role=storage,backup.claim=backups,monitoring.enabled=true";

    private static Path chart;

    @BeforeAll
    static void pack(@TempDir final Path scratch) throws IOException {
        Subprocess.assumeInstalled("helm");
        chart = ChartSources.pack(scratch);
    }

    @Test
    void shouldPublishBothAddressFamilies() throws IOException {
        assertThat(values(render(), "ipFamilyPolicy")).containsExactly("PreferDualStack");
    }

    /** Prometheus merges targets whose labels are equal. Promtool only computes the labels, and scrapes nothing. */
    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1:5709", "::1, [::1]:5709"})
    void shouldScrapeADualStackMemberOnce(final String podIp, final String address, @TempDir final Path directory)
            throws IOException {
        Subprocess.assumeInstalled("promtool");
        final String relabelings = render("-s", "templates/monitoring.yaml")
                .lines()
                .filter(line -> line.contains("- {action: "))
                .map(line -> line.replace("sourceLabels", "source_labels").replace("targetLabel", "target_label"))
                .collect(Collectors.joining("\n"));
        final Path config = Files.writeString(directory.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: stowage
                    static_configs:
                      - targets: ["127.0.0.1:5709", "[::1]:5709"]
                        labels: {__meta_kubernetes_pod_name: stowage-0, __meta_kubernetes_pod_ip: "%s"}
                    relabel_configs:
                %s
                """.formatted(podIp, relabelings));

        final String targets = Subprocess.of(
                        "promtool", "check", "service-discovery", "--timeout=5s", config.toString(), "stowage")
                .separateErrors()
                .runChecked();

        assertThat(JsonMapper.shared().readTree(targets).findValues("labels"))
                .hasSize(2)
                .allSatisfy(labels -> {
                    assertThat(labels.get("__address__").stringValue()).isEqualTo(address);
                    assertThat(labels.get("instance").stringValue()).isEqualTo("stowage-0");
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.tag=                         | localhost/stowage:7.8.9
            image.tag=next                     | localhost/stowage:next
            image.digest=DIGEST                | localhost/stowage@DIGEST
            image.tag=@DIGEST                  | localhost/stowage@DIGEST
            image.tag=next@DIGEST              | localhost/stowage:next@DIGEST
            image.tag=next,image.digest=DIGEST | localhost/stowage:next@DIGEST
            """)
    void shouldGiveEveryContainerTheImage(final String values, final String image) throws IOException {
        final String manifests = render("--set", values.replace("DIGEST", DIGEST) + ",image.pullPolicy=Always");

        assertThat(values(manifests, "image")).hasSize(5).containsOnly(image.replace("DIGEST", DIGEST));
        assertThat(values(manifests, "imagePullPolicy")).hasSize(5).containsOnly("Always");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.tag=@DIGEST,image.digest=OTHER | set only one
            image.digest=0123                    | digest
            image.pullPolicy=always              | IfNotPresent
            userId=0                             | userId
            fullnameOverride=a.b                 | no dots
            agents.settings.agent.zone=a         | agents.settings.agent.zone is set by the chart
            agents.settings.agent.poool=a        | agents.settings.agent.poool is not a process setting
            """)
    void shouldRefuseAWrongValue(final String values, final String cause) throws IOException {
        final String set = values.replace("DIGEST", DIGEST).replace("OTHER", DIGEST.replace('0', '1'));

        final Subprocess.Result result = template("--set", set).run();

        assertThat(result.status()).isNotZero();
        assertThat(result.err()).contains(cause);
    }

    /** The order is agents, backup files, members, backups. Agents own files on the nodes, so their ID is always fixed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v1                       | {}                           | 5707 5707 5707 5707
            security.openshift.io/v1 | {}                           | 5707
            v1                       | {userId: platform}           | 5707
            security.openshift.io/v1 | {userId: 1000680000}         | 5707 1000680000 1000680000 1000680000
            v1                       | {agents: {userId: 20000000}} | 20000000 5707 5707 5707
            """)
    void shouldChooseTheUser(final String api, final String values, final String ids, @TempDir final Path directory)
            throws IOException {
        // Helm reads a number in a file as floating point.
        final Path file = Files.writeString(directory.resolve("values.yaml"), values);

        final String manifests = render("--api-versions", api, "-f", file.toString());

        for (final String field : List.of("runAsUser", "runAsGroup", "fsGroup")) {
            assertThat(String.join(" ", values(manifests, field))).as(field).isEqualTo(ids);
        }
        assertThat(values(manifests, "runAsNonRoot")).hasSize(4).containsOnly("true");
    }

    /** A value is missing after {@code helm upgrade --reuse-values}. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "null"})
    void shouldMakeAgentsWaitForTheirDisks(final String value) throws IOException {
        assertThat(render("--set", "agents.requireMountPoints=" + value))
                .contains("{name: STOWAGE_AGENT_REQUIRE_MOUNT_POINTS, value: \"true\"}")
                .doesNotContain("/host/etc");
    }

    @Test
    void shouldPassSettingsToTheAgents() throws IOException {
        assertThat(render("--set", "agents.settings.agent.pool=fast", "-s", "templates/agents.yaml"))
                .containsPattern("name: STOWAGE_AGENT_POOL\\s+value: \"fast\"");
    }

    @Test
    void shouldBeADependencyUnderTwoAliases(@TempDir final Path parent) throws IOException {
        Files.copy(chart, Files.createDirectory(parent.resolve("charts")).resolve("stowage.tgz"));
        Files.writeString(parent.resolve("Chart.yaml"), """
                apiVersion: v2
                name: store
                version: 1.0.0
                dependencies:
                  - {name: stowage, version: "*", alias: east, condition: east.enabled}
                  - {name: stowage, version: "*", alias: west, condition: west.enabled}
                  - {name: stowage, version: "*", condition: stowage.enabled}
                """);
        Files.writeString(parent.resolve("values.yaml"), """
                global: {region: north}
                stowage: {enabled: false}
                east: &east
                  {enabled: true, fullnameOverride: east, existingSecrets: true, monitoring: {enabled: true},
                   backup: {claim: backups}, agents: {nodeSelector: {role: storage}}}
                west: {<<: *east, fullnameOverride: west}
                """);

        final String manifests = Subprocess.of("helm", "template", "the-parent", parent.toString())
                .runChecked();

        assertThat(values(manifests, "serviceName"))
                .containsExactlyInAnyOrder("east", "east-backup-files", "west", "west-backup-files");
        assertThat(manifests).doesNotContain("the-parent");
    }

    private static Subprocess template(final String... arguments) {
        return Subprocess.of("helm", "template", "stowage", chart.toString(), "--set", EVERYTHING)
                .arguments(arguments)
                .separateErrors();
    }

    private static String render(final String... arguments) throws IOException {
        return template(arguments).runChecked();
    }

    /** Returns every value of a field that has a line of its own. */
    private static List<String> values(final String manifests, final String field) {
        final Stream<String> lines = manifests.lines().map(String::strip);
        return lines.filter(line -> line.startsWith(field + ": "))
                .map(line -> line.substring(field.length() + 2).replace("\"", ""))
                .toList();
    }
}
