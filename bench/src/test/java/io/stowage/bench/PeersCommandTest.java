package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.bench.curve.CurveChart;
import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.Percentile;
import io.stowage.bench.headline.HeadlineReport;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.ReportJson;
import io.stowage.bench.production.Figure;
import io.stowage.bench.production.ProductionOptions;
import io.stowage.bench.production.ProductionReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PeersCommandTest {
    private final ProductionReport cluster = new ProductionReport(
            Map.of(Figure.MEDIAN, 1.0, Figure.CLIENTS, 2_000.0, Figure.P99, 9.0),
            Map.of(Figure.MEDIAN, 2.0, Figure.CLIENTS, 1_000.0),
            List.of(
                    point(CurvePoint.STOWAGE, 1_000, Map.of(Percentile.P50, 1.0, Percentile.P99, 9.0)),
                    point(CurvePoint.STOWAGE, 10_000, Map.of(Percentile.P50, 2.0, Percentile.MAX, 50.0)),
                    point(CurvePoint.ETCD, 1_000, Map.of(Percentile.P50, 4.0)),
                    point(CurvePoint.ETCD, 10_000, Map.of())),
            new ProductionReport.Setup("batch", false, true, "3.4"),
            List.of(),
            new ProductionOptions(Set.of(), true, 0, 1, 1, List.of(), List.of(), null, CurveOptions.QUICK),
            Machine.now());

    @Test
    void shouldKeepTheReleasedJsonFieldsAtTheTopLevel() {
        final HeadlineReport standalone =
                new HeadlineReport(List.of(), List.of(), List.of(), 900, List.of(), Machine.now());

        final JsonNode json = new JsonMapper().readTree(ReportJson.text(new PeersReport(cluster, standalone)));

        assertThat(json.propertyNames())
                .containsExactlyInAnyOrder(
                        "cluster",
                        "rows",
                        "prefetchingRatios",
                        "wholeAllocations",
                        "floorSyncsPerSecond",
                        "notes",
                        "machine");
        assertThat(json.at("/cluster/etcd/MEDIAN").asDouble()).isEqualTo(2);
    }

    @Test
    void shouldJudgeOnlyWhatBothSystemsMeasured() {
        assertThat(new PeersReport(cluster, null).text())
                .containsPattern("median / etcd +<= +0.70* +0.50* +met")
                .containsPattern("1,000 a second: p50 / etcd +<= +0.20* +0.250* +missed")
                .doesNotContain("p99 / etcd")
                .contains("member encryption: false");
    }

    @Test
    void shouldPrintAndDrawACurveWithASaturatedRate(@TempDir final Path directory) {
        CurveChart.write(cluster.curve(), directory);

        assertThat(cluster.text()).containsPattern("etcd +10,000 +5,000 +saturated at 900/s");
        assertThat(directory.resolve("latency-curve.svg")).content().contains("<svg");
    }

    private static CurvePoint point(final String system, final int rate, final Map<Percentile, Double> latencyMs) {
        final CurvePoint.Cost cost = new CurvePoint.Cost(700.0, 9_000.0, 3_000.0, 100, 0);
        return new CurvePoint(system, rate, 5_000, latencyMs.isEmpty(), 900, latencyMs, cost, List.of());
    }
}
