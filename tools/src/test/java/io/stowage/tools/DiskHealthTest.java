package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the commands describe the degraded and failing disks of the manual's scenario {@code poor-disks.jsonl}. */
@Timeout(300)
class DiskHealthTest {
    private static final Path SCENARIO = Path.of("..", "docs", "scenarios", "poor-disks.jsonl");
    private static final String FAILING = "nvme3n1 on gamma: spare 4 %, replace it; 1.2 TiB stored there";

    @TempDir
    private Path directory;

    @Test
    void shouldShowEachDisksProblemAndRemedy() throws IOException {
        ScenarioJournal.writeAtNewestLevel(directory, Files.readString(SCENARIO));
        try (TestServer server = TestServer.launch(directory)) {
            assertThat(server.run("health").out().replaceAll("\\s+", " "))
                    .contains(
                            FAILING,
                            "stowage chunk replace 3",
                            "on beta: slow, a read takes 2.6 ms and 0.26 ms on comparable disks; nothing stored there; score 10",
                            "on delta: the link has 1 Gb/s of 25 Gb/s",
                            "on epsilon: worn out, 104 % of its endurance used; nothing stored there; its score is not lowered");
            assertThat(server.run("node", "show", "gamma").text()).contains(FAILING, "stowage chunk replace 3");
            assertThat(server.run("chunk", "show", "1").text())
                    .contains("nvme3n1 on alpha: a read takes 0.26 ms, wear 3 %, 38 C, link 25 Gb/s")
                    .doesNotContain("gamma");
        }
    }

    @Test
    void shouldNameIoErrors() throws IOException {
        ScenarioJournal.writeAtNewestLevel(directory, Files.readString(SCENARIO) + """
                {"command":"keepAlive","chunk":6,"fence":"last","diskName":"sdb","diskWarnings":128,"tiers":{"CAPACITY":{"total":4398046511104}}}
                {"tick":10000}
                """);
        try (TestServer server = TestServer.launch(directory)) {
            assertThat(server.run("chunk", "show", "6").text()).contains("I/O errors, replace it", "score 0");
        }
    }

    @Test
    void shouldDistinguishNvmeBitSixFromTheAtaFlag() throws IOException {
        ScenarioJournal.writeAtNewestLevel(directory, Files.readString(SCENARIO) + """
                {"command":"keepAlive","chunk":1,"fence":"last","diskWarnings":68,"tiers":{"CAPACITY":{"total":4398046511104}}}
                {"command":"keepAlive","chunk":6,"fence":"last","diskExtendedWarnings":64,"tiers":{"CAPACITY":{"total":4398046511104}}}
                {"tick":10000}
                {"tick":10000}
                {"tick":10000}
                """);
        try (TestServer server = TestServer.launch(directory)) {
            assertThat(server.run("chunk", "show", "1").text()).contains(": SMART predicts failure, replace it");
            assertThat(server.run("chunk", "show", "6").text())
                    .contains(": indeterminate personality state, replace it", "score 0");
            assertThat(server.run("chunk", "show", "6", "--json").out())
                    .containsIgnoringWhitespaces("\"warnings\":0,\"extendedWarnings\":64");
        }
    }

    @Test
    void shouldExplainTheLowerWeightOfADegradedChunk() throws IOException {
        final ScenarioJournal log = ScenarioJournal.writeAtNewestLevel(directory, Files.readString(SCENARIO) + """
                {"command":"reserveForAllocation","em":21,"version":2,"items":[\
                {"tier":"CAPACITY","provision":"THICK","replicas":4,"extents":1}]}
                {"expect":{"result":"OK"}}
                """);

        assertThat(Cli.run("explain", "--position", Long.toString(log.lastPosition()), directory.toString())
                        .text()
                        .replaceAll("\\s+", " "))
                .contains("chunk 2 is degraded and is weighted at 10 % of its capacity");
    }
}
