package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Real processes go through a kill, a hand-over and a short soak test. Timings are not checked. */
@Tag("long")
class FailoverSmokeTest {
    @Test
    @Timeout(600)
    void shouldReportFailoverHandOverAndSoakTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path directory) {
        final Program program = Program.run(
                "bench",
                "failover",
                "--json",
                "--kills=1",
                "--hand-overs=1",
                "--soak-seconds=10",
                "--snapshot-seconds=1",
                "--busy-threads=1",
                "--chunks=20",
                "--directory=" + directory);

        assertThat(program.status()).as(program.err()).isZero();
        final JsonNode report = program.json();
        final Map<String, Double> mediansNs = new HashMap<>();
        report.get("outages")
                .forEach(outage -> mediansNs.put(
                        outage.get("of").asString(), outage.get("p50Ns").asDouble()));
        assertThat(mediansNs).containsKeys("stowage", "stowage, hand-over");
        assertThat(mediansNs.values()).allMatch(medianNs -> medianNs > 0);
        assertThat(report.hasNonNull("ratio"))
                .isEqualTo(mediansNs.containsKey("etcd"))
                .isEqualTo(report.hasNonNull("etcdVersion"));
        assertThat(report.at("/soak/commands").asLong()).isPositive();
        assertThat(report.at("/soak/longestStallNs").asLong()).isPositive();
        assertThat(directory).isEmptyDirectory();
    }
}
