package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the commands for recovery status, reposition slots, capabilities and probe peers. */
@Timeout(300)
@Tag("slow")
class RecoveryCommandsTest {
    @TempDir
    private Path directory;

    private TestServer server;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory).withThreeNodes();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void runScenario(final String scenario) {
        server.runWithInput(scenario, "scenario", "-", "--connect", "ipc").text();
    }

    @Test
    void shouldShowMissingSegmentsAndRunningRepositions() {
        runScenario("""
                {"command":"connectEm","em":7,"incarnation":1}
                {"command":"reserveForReposition","em":7,"version":1,"kind":"RECOVER","takesSlots":true,"items":[\
                {"tier":"CAPACITY","provision":"THICK","replicas":2,"segmentBytes":16777216,"sources":[1],"replace":9}]}
                {"expect":{"result":"OK"}}
                {"command":"emHeartbeat","em":7,"missingAtRisk":1,"missingOneLeft":0,"missingMoreLeft":0,\
                "waitingForSlot":0,"waitingForSpace":0,"slotsNeeded":2}
                {"expect":{"result":"OK"}}
                """);

        final JsonNode recovery = server.run("recover", "status", "--json").json();
        assertThat(recovery.get("missing").intValue()).isEqualTo(1);
        assertThat(recovery.get("running").intValue()).isEqualTo(1);
        assertThat(recovery.get("slotsHeld").intValue()).isEqualTo(2);
        assertThat(server.run("recover", "status").text())
                .contains("missing   1 segment: 1 of extents with no redundancy left", "running   1 reposition");

        final JsonNode slots = server.run("em", "slots", "--json").json().get(0);
        assertThat(slots.get("em").intValue()).isEqualTo(7);
        assertThat(slots.get("repositions").intValue()).isEqualTo(1);
        assertThat(server.run("status").text()).contains("1 segment to be rebuilt");
    }

    @Test
    void shouldHoldAndReleaseACapability() {
        runScenario("""
                {"command":"connectEm","em":7,"incarnation":1,"capabilities":10}
                """);

        assertThat(server.run("capability", "hold", "3", "--em").status()).isZero();
        final JsonNode held = server.run("capability", "list", "--json").json();
        assertThat(held.get(0).get("capability").intValue()).isEqualTo(1);
        assertThat(held.get(0).get("state").stringValue()).isEqualTo("WAITING");
        assertThat(held.get(1).get("capability").intValue()).isEqualTo(3);
        assertThat(held.get(1).get("state").stringValue()).isEqualTo("HELD");

        assertThat(server.run("capability", "release", "0x8", "--em").status()).isZero();
        assertThat(server.run("capability", "list").text()).contains("WAITING").doesNotContain("HELD");
    }

    @Test
    void shouldRefuseAnInvalidCapability() {
        assertThat(server.run("capability", "hold", "64").err())
                .contains("'64' is not a capability: give its number, 0 to 63");
        assertThat(server.run("capability", "hold", "snapshots").err()).contains("'snapshots' is not a capability");
    }

    @Test
    void shouldReportThatAChunkHasNoPeersYet() {
        assertThat(server.run("chunk", "peers", "1").text()).startsWith("no peers to probe yet");
        assertThat(server.run("chunk", "peers", "77").err()).contains("no such chunk");
    }
}
