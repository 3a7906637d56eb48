package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the {@code stowage licence} commands, and the licence's effect on health findings and reported free space. */
@Timeout(300)
class LicenceCommandTest {
    @TempDir
    private Path directory = Path.of("");

    private TestServer launch() {
        final TestServer server = TestServer.launch(directory);
        server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "1h").out();
        return server.withThreeNodes();
    }

    private static List<String> findings(final TestServer server) {
        return Cli.parse(server.run("health", "--json").out()).get("findings").findValuesAsString("code").stream()
                .filter(code -> code.startsWith("LICENCE") || code.startsWith("POOL"))
                .toList();
    }

    @Test
    void shouldChangeOnlyTheGivenLimits() {
        try (TestServer server = launch()) {
            assertThat(server.run("licence", "show").text()).contains("never expires", "nodes     3, no limit");

            server.run("licence", "set", "--nodes", "1,000", "--capacity", "1,5 PB", "--expires", "31 Dec 2199")
                    .text();
            server.run("licence", "set", "--chunks", "12", "--nodes", "Unlimited", "--json")
                    .json();

            final JsonNode licence = server.run("licence", "show", "--json").json();
            assertThat(licence.get("maxNodes").longValue()).isZero();
            assertThat(licence.get("maxChunks").longValue()).isEqualTo(12);
            assertThat(licence.get("maxRawBytes").longValue()).isEqualTo(1_500_000_000_000_000L);
            assertThat(licence.get("usedRawBytes").longValue()).isEqualTo(3L << 40);
            assertThat(Instant.ofEpochMilli(licence.get("expiry").longValue())).isEqualTo("2199-12-31T23:59:59.999Z");
            assertThat(server.run("licence").text()).contains("chunks    3 of 12, 25.0 %");
            assertThat(findings(server)).isEmpty();

            assertThat(server.run("licence", "set").errorLine(ExitCode.USAGE)).contains("give --nodes");
            assertThat(server.run("licence", "set", "--capacity", "500").errorLine(ExitCode.USAGE))
                    .contains("only 500 bytes");
            assertThat(server.run("licence", "set", "--nodes", "5000000000").errorLine(ExitCode.USAGE))
                    .contains("too large");
            assertThat(server.run("licence", "set", "--expires", "2020-01-01").errorLine(ExitCode.FAILED))
                    .contains("--force");
            assertThat(server.run("licence", "show", "--json").json()).isEqualTo(licence);
        }
    }

    @Test
    void shouldWarnBeforeTheExpiryAndShowNoFreeSpaceAfterIt() {
        try (TestServer server = launch()) {
            final String pools = server.run("pool", "list").text();
            server.run("licence", "set", "--expires", "29d").text();
            assertThat(findings(server)).containsExactly("LICENCE_EXPIRING");

            server.run("licence", "set", "--expires", "2020-01-01", "--force").text();

            assertThat(findings(server)).containsExactly("LICENCE_EXPIRED");
            assertThat(server.run("status").out())
                    .contains("free      none until the licence is renewed")
                    .doesNotContain("raw for new data", "at 3 replicas");
            final JsonNode status = Cli.parse(server.run("status", "--json").out());
            for (final String field : List.of("extentsOfTwo", "extentsOfThree", "newBytes")) {
                assertThat(status.findValue(field).longValue()).as(field).isZero();
            }
            assertThat(server.run("pool", "list").text())
                    .as("the disks are not full")
                    .isEqualTo(pools);
            assertThat(server.run("plan").out()).contains("The licence has expired");
            try (ServerConnection connection = server.connect();
                    BlockingOperator operator = BlockingOperator.connect(
                            connection.newSession(Role.OPERATOR), TimeUnit.MINUTES.toNanos(1))) {
                assertThat(new StatusSnapshot(operator, List.of()).pools().toString())
                        .as("the console")
                        .contains("until the licence is renewed")
                        .doesNotContain("raw for new data");
            }
            assertThat(server.run("alloc", "--thick").err()).contains("the licence has expired; renew it");

            server.run("licence", "set", "--expires", "never").text();
            assertThat(findings(server)).isEmpty();
            assertThat(server.run("alloc", "--thick").status()).isZero();
        }
    }

    @Test
    void shouldWarnBeforeAndAfterALimitIsReached() {
        try (TestServer server = launch()) {
            server.run("licence", "set", "--capacity", "3.2TiB").text();
            assertThat(findings(server)).containsExactly("LICENCE_NEARLY_FULL");

            server.run("licence", "set", "--capacity", "5TiB", "--nodes", "3").text();
            assertThat(server.run("health").out()).contains("LICENCE_FULL", "3 of 3 nodes");

            server.run("licence", "set", "--nodes", "4").text();
            server.runWithInput("""
                    {"command":"keepAlive","chunk":2,"incarnation":1,"fence":"none",\
                    "tiers":{"CAPACITY":{"total":4398046511104}}}
                    {"expect":{"result":"PARTIAL"}}
                    """, "scenario", "-", "--connect", "ipc").text();
            assertThat(server.run("health").out()).contains("LICENCE_FULL", "chunk 2 (n2:10201): 3 TiB unused");
        }
    }
}
