package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the latency benchmark's events on real members. Timings are not checked. */
class LatencySmokeTest {
    @Test
    @Tag("long")
    @Timeout(600)
    void shouldReportEveryEventWithAndWithoutPrefetching(@TempDir final Path directory, @TempDir final Path charts) {
        final Program program = Program.run(
                "bench",
                "latency",
                "--quick",
                "--json",
                "--rate=200",
                "--directory=" + directory,
                "--charts=" + charts);

        assertThat(program.status()).as(program.err()).isZero();
        final JsonNode report = program.json();
        final List<JsonNode> events = report.get("events").valueStream().toList();
        assertThat(events)
                .extracting(event -> event.get("name").asString())
                .containsExactly("no event", "scrapes", "rebuild", "balance", "snapshot", "hand-over", "leader killed");
        for (final JsonNode event : events) {
            assertThat(event.at("/latency/roundTrip/waited").asInt())
                    .isGreaterThanOrEqualTo(2 * 200 - 1)
                    .isEqualTo(event.at("/latency/roundTrip/allocations").asInt());
            assertThat(event.at("/delays/prefetchingPoll/cpuNs").asLong()).isPositive();
            assertThat(event.at("/delays/roundTripPoll/cpuNs").asLong()).isPositive();
        }
        assertThat(events).anyMatch(event -> event.get("reports").asInt() > 0);
        assertThat(events.subList(5, 7))
                .allMatch(event -> event.get("elections").asInt() > 0);
        assertThat(report.at("/total/prefetching/waited").asInt())
                .isLessThan(report.at("/total/prefetching/allocations").asInt());
        assertThat(charts.resolve("latency.svg"))
                .content()
                .as("a line in the colour of Stowage")
                .contains("<svg", "rgb(194,65,12)");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldRefuseARateOutOfRange() {
        final Program program = Program.run("bench", "latency", "--rate=0");

        assertThat(program.status()).isOne();
        assertThat(program.err()).contains("rate must be between 10 and 20000, not 0");
    }
}
