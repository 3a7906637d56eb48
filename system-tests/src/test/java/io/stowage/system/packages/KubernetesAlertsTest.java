package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Evaluates every alert for several clusters in one Prometheus, with the chart's rules and with the stand-alone ones. It takes
 * seconds, but is long because only that group installs Helm and promtool.
 */
@Tag("long")
class KubernetesAlertsTest {
    /** Longer than the longest delay of an alert, in steps of two minutes. */
    private static final int STEPS = 2_200;

    /** A series of a cluster's first member, in promtool's notation. The faulty values together raise every alert. */
    private record Series(String metric, String labels, String healthy, String faulty) {}

    private static final List<Series> SERIES = List.of(
            new Series("up", "", "1", "0"),
            new Series("stowage_leader", "", "1", "0"),
            new Series("stowage_ready", "", "1", "0"),
            new Series("stowage_recent_elections", "", "0", "6"),
            new Series("stowage_journal_disk_full", "", "0", "1"),
            new Series("stowage_finding", "code='CHUNK_TOO_SMALL',level='error'", "0", "1"),
            new Series("stowage_finding", "code='EM_SILENT',level='warn'", "0", "1"),
            new Series("stowage_finding", "code='MAINTENANCE',level='warn'", "0", "1"),
            new Series("stowage_em_missing_segments", "may_lose='none'", "0", "1"),
            new Series("stowage_pool_unreadable_extents", "pool='a'", "0", "1"),
            new Series("stowage_pool_poorly_spread_extents", "move='refused'", "0", "1"),
            new Series("stowage_em_waiting_segments", "for='space'", "0", "1"),
            new Series("stowage_rack_health", "health='lost'", "0", "1"),
            new Series("stowage_rack_health", "health='disconnected'", "0", "1"),
            new Series("stowage_pool_new_bytes", "pool='a'", "1000", "0"),
            new Series("stowage_pool_new_bytes", "pool='b'", "1000", "3000-1"),
            new Series("stowage_licence_remaining_seconds", "", "9000000", "1000"),
            new Series("stowage_licence_used_ratio", "resource='nodes'", "0", "1"),
            new Series("stowage_balance_state", "state='paused'", "0", "1"),
            new Series("stowage_rack_ailing", "rack='a'", "0", "1"),
            new Series("stowage_nodes_poor", "", "0", "1"),
            new Series("stowage_nodes_behind_uplinks", "", "0", "1"),
            // An extent manager without data may be unresponsive.
            new Series("stowage_em_silence_seconds", "em='1'", "100", "100"),
            new Series("stowage_em_reported_bytes", "em='1'", "0", "1"),
            new Series("stowage_em_oldest_reservation_seconds", "em='1'", "0", "4000"),
            new Series("stowage_reports_owed", "", "0", "1"),
            new Series("stowage_batch_seconds_bucket", "le='0.01'", "0+1000", "0"),
            new Series("stowage_batch_seconds_bucket", "le='1'", "0+1000", "0+1"),
            new Series("stowage_batch_seconds_bucket", "le='+Inf'", "0+1000", "0+1"),
            new Series("stowage_errors_total", "", "0", "0+1"),
            new Series("stowage_last_backup_timestamp_seconds", "", "0+120", "0"));

    private static Path chart;

    private final StringBuilder input = new StringBuilder();
    private final StringBuilder expectations = new StringBuilder();

    @TempDir
    private Path directory;

    @BeforeAll
    static void pack(@TempDir final Path scratch) throws IOException {
        Subprocess.assumeInstalled("helm", "promtool");
        chart = ChartSources.pack(scratch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"job='stowage',cluster='NAME'", "job='NAME'"})
    void shouldAlertForEachClusterByItself(final String target) throws IOException {
        Files.copy(PodmanHost.ROOT.resolve("docs/monitoring/alerts.yml"), directory.resolve("rules.yml"));

        assertIndependent(target, "rules.yml");
    }

    @ParameterizedTest
    @CsvSource({"NAME,stowage", "storage,NAME"})
    void shouldAlertForEachReleaseByItself(final String namespace, final String release) throws IOException {
        for (final String name : List.of("faulty", "twin", "healthy", "expired")) {
            writeRules(name + ".yml", namespace.replace("NAME", name), release.replace("NAME", name), 3);
            // The other members of the faulty clusters have no pod.
            for (int member = 1; member < 3 && List.of("healthy", "expired").contains(name); member++) {
                add("up", member(namespace, release, member).replace("NAME", name), "1");
            }
        }

        assertIndependent(member(namespace, release, 0), "faulty.yml");
    }

    @ParameterizedTest
    @CsvSource({"3,2", "5,4", "3,0"})
    void shouldNameEachMemberWithoutAPod(final int members, final int pods) throws IOException {
        writeRules("rules.yml", "storage", "stowage", members);
        for (int member = 0; member < members; member++) {
            add("up", member("other", "stowage", member), "1");
            if (member < pods) {
                add("up", member("storage", "stowage", member), "1");
            }
        }

        expect(
                "5m",
                "instance",
                "alertname='StowageMemberMissing'",
                Stream.iterate(pods, id -> id < members, id -> id + 1).map(id -> "stowage-" + id));
        evaluate("1m");
    }

    @Test
    void shouldMissTheLeaderOfAReleaseWithoutAnyPod() throws IOException {
        writeRules("rules.yml", "storage", "stowage", 3);
        add("stowage_leader", member("other", "stowage", 0), "1");

        expect("5m", "namespace", "alertname='StowageHasNoLeader'", Stream.of("storage"));
        evaluate("1m");
    }

    /**
     * Expects every alert for each of two faulty clusters, and none for a healthy one. A fourth cluster has an expired licence,
     * which explains a full pool only there.
     */
    private void assertIndependent(final String target, final String rules) throws IOException {
        for (final Series series : SERIES) {
            final String labels = target + ',' + series.labels();
            add(series.metric(), labels.replace("NAME", "faulty"), series.faulty());
            add(series.metric(), labels.replace("NAME", "twin"), series.faulty());
            add(series.metric(), labels.replace("NAME", "healthy"), series.healthy());
            final boolean isLicence = series.metric().equals("stowage_licence_remaining_seconds");
            add(series.metric(), labels.replace("NAME", "expired"), isLicence ? "-1" : series.healthy());
        }
        final List<String> alerts = Pattern.compile("alert: (\\w+)")
                .matcher(Files.readString(directory.resolve(rules)))
                .results()
                .map(alert -> alert.group(1))
                .toList();
        assertThat(alerts).contains("StowageHasNoLeader", "StowageBackupOld");

        final String cluster = target.replaceAll(",instance=.*", "");
        expect("73h", "alertname", cluster.replace("NAME", "faulty"), alerts.stream());
        expect("73h", "alertname", cluster.replace("NAME", "twin"), alerts.stream());
        expect("73h", "alertname", cluster.replace("NAME", "healthy"), Stream.empty());
        expect("73h", "alertname", cluster.replace("NAME", "expired"), Stream.of("StowageLicenceEnds"));
        evaluate("1h");
    }

    /** Returns the labels that the Prometheus Operator gives a member. */
    private static String member(final String namespace, final String release, final int id) {
        return "namespace='%s',service='%s',instance='%s-%d',job='stowage'".formatted(namespace, release, release, id);
    }

    private void writeRules(final String file, final String namespace, final String release, final int members)
            throws IOException {
        final String manifests = Subprocess.of("helm", "template", release, chart.toString(), "-n", namespace)
                .arguments("--set", "existingSecrets=true,monitoring.enabled=true,members=" + members)
                .arguments("-s", "templates/monitoring.yaml")
                .separateErrors()
                .runChecked();
        final String rules = manifests.replaceFirst("(?s).*kind: PrometheusRule.*?\nspec:\n(.*?)(\n---.*|$)", "$1");
        Files.writeString(directory.resolve(file), rules);
    }

    private void add(final String metric, final String labels, final String values) {
        input.append("  - {series: \"%s{%s}\", values: %sx%d}\n".formatted(metric, labels, values, STEPS));
    }

    /** Expects exactly these values of a label among the selected alerts that are firing. */
    private void expect(final String time, final String label, final String selector, final Stream<String> values) {
        final String samples = values.map(value -> "{labels: \"{%s='%s'}\", value: 1}".formatted(label, value))
                .collect(Collectors.joining(", "));
        expectations.append(
                "  - {expr: \"group by (%s) (ALERTS{alertstate='firing',%s})\", eval_time: %s, exp_samples: [%s]}\n"
                        .formatted(label, selector, time, samples));
    }

    private void evaluate(final String interval) throws IOException {
        Files.writeString(directory.resolve("test.yaml"), """
                rule_files: ["*.yml"]
                evaluation_interval: %s
                tests:
                - interval: 2m
                  input_series:
                %s  promql_expr_test:
                %s""".formatted(interval, input, expectations));
        Subprocess.of("promtool", "test", "rules", "test.yaml").in(directory).runChecked();
    }
}
