package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.server.admin.ChunkMetric;
import io.stowage.server.admin.Metric;
import io.stowage.server.admin.Metrics;
import io.stowage.server.admin.ServerCounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual's metrics table, dashboard and alerts match the metrics that the server exports. */
class MonitoringPageTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "metrics.md");
    private static final Path FILES = Path.of("..", "docs", "monitoring");
    private static final String START = "<!-- Made of the code. -->\n";
    private static final Pattern NAME = Pattern.compile("stowage_[a-z_]+");

    @Test
    void shouldListEveryMetric() throws IOException {
        final StringBuilder table =
                new StringBuilder(START).append("\n| metric | labels | tells |\n| --- | --- | --- |\n");
        for (final Metric metric : metrics()) {
            // The page mentions the per-chunk variants once instead of listing them.
            if (metric.labels().contains("chunk")) {
                continue;
            }
            table.append("| `")
                    .append(exposed(metric))
                    .append("` | ")
                    .append(String.join(", ", metric.labels()))
                    .append(" | ")
                    .append(metric.description())
                    .append(" |\n");
        }

        final String page = Files.readString(PAGE);
        final String introduction = page.substring(0, page.indexOf(START));
        if (System.getenv("WRITE_REFERENCE") != null) {
            Files.writeString(PAGE, introduction + table);
        }
        assertThat(page.substring(introduction.length()))
                .as("run this test with WRITE_REFERENCE=yes to regenerate the table")
                .isEqualTo(table.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"dashboard.json", "alerts.yml", "alerts-test.yml"})
    void shouldReferenceOnlyExistingMetrics(final String file) throws IOException {
        final Set<String> known = new HashSet<>();
        metrics().forEach(metric -> {
            known.add(exposed(metric));
            if (metric.type() == Metric.Type.HISTOGRAM) {
                known.add(metric.metricName() + "_bucket");
            }
        });

        final Set<String> referenced = NAME.matcher(Files.readString(FILES.resolve(file)))
                .results()
                .map(found -> found.group())
                .collect(Collectors.toSet());

        assertThat(referenced).isNotEmpty().isSubsetOf(known);
    }

    /** Validates the configuration and alerts with {@code promtool}. Skipped if it is not installed. */
    @Test
    void shouldPassPromtoolChecks() throws IOException {
        Subprocess.assumeInstalled("promtool");
        Subprocess.of("promtool", "check", "config", "prometheus.yml").in(FILES).runChecked();
        Subprocess.of("promtool", "test", "rules", "alerts-test.yml").in(FILES).runChecked();
    }

    private static List<Metric> metrics() {
        return Stream.of(
                        Metrics.ofHost().stream(),
                        Stream.of(ServerCounter.values()).map(ServerCounter::metric),
                        Metrics.ofCluster().stream(),
                        Stream.of(ChunkMetric.Scope.values())
                                .flatMap(
                                        scope -> Stream.of(ChunkMetric.values()).map(metric -> metric.of(scope))))
                .<Metric>flatMap(each -> each)
                .toList();
    }

    private static String exposed(final Metric metric) {
        return metric.metricName() + (metric.type() == Metric.Type.COUNTER ? "_total" : "");
    }
}
