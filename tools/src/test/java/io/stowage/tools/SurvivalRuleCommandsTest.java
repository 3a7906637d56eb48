package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.server.health.DataSafety;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests what the commands say about a survival rule, and when they ask first, with a real server and keeper. */
class SurvivalRuleCommandsTest {
    private static final Path PAGE = Path.of("..", "docs", "operating", "pools.md");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\n(.*?) *```\n");
    private static final String NEEDS_CONFIRMATION = "which can stop virtual machines. Cannot ask for confirmation";

    @TempDir
    private Path directory;

    private TestServer server;

    @BeforeEach
    void start() {
        server = TestServer.launch(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldSayWhatTheManualSays() throws IOException {
        try (KeeperFleet fleet = new KeeperFleet(server, "r1", "r1", "r1", "r1", "r1", "r2", "r2", "r3")) {
            allocate(fleet, 12, 3);

            final String set = server.run("config", "set", "SURVIVE_LOSS_OF", "rack", "--pool", "default")
                    .text();
            final String status = server.run("status", "--verbose").out();

            final String section =
                    Files.readString(PAGE).replaceFirst("(?s).*\n## Make a pool survive a rack\n(.*?)\n## .*", "$1");
            assertThat(CODE_BLOCK
                            .matcher(section)
                            .results()
                            .map(block -> block.group(1).indent(-3)))
                    .containsExactly(
                            "$ stowage config set SURVIVE_LOSS_OF rack --pool default\n" + set,
                            status.substring(status.indexOf("\nfree  ") + 1, status.indexOf("\ncapacity") + 1));
        }
    }

    @Test
    void shouldPredictTheFreeSpaceAndCountDataThatDoesNotMeetTheRule() {
        try (KeeperFleet fleet = new KeeperFleet(server, "r1", "r1", "r1", "r1", "r2")) {
            server.run("rebalance", "pause").text();
            server.run("node", "maintenance", "n5", "on", "--force").text();
            allocate(fleet, 5, 3);
            server.run("node", "maintenance", "n5", "off").text();
            allocate(fleet, 2, 3);
            final long before = newBytes();

            final JsonNode effect = server.run("config", "set", "SURVIVE_LOSS_OF", "RACK", "--json")
                    .json()
                    .at("/effects/0");

            assertThat(effect.path("newBytesBefore").asLong()).isEqualTo(before);
            assertThat(effect.path("newBytesAfter").asLong())
                    .isEqualTo(newBytes())
                    .isLessThan(before);
            assertThat(effect.path("exposedExtents").asLong()).isEqualTo(5);
            assertThat(server.run("plan", "--json")
                            .json()
                            .at("/today/0/newBytes")
                            .asLong())
                    .isEqualTo(newBytes());
            assertThat(server.run("plan", "--survive", "none", "--json")
                            .json()
                            .at("/today/0/newBytes")
                            .asLong())
                    .isEqualTo(before);

            server.run("config", "reset", "SURVIVE_LOSS_OF").text();
            fleet.blockCopies();
            fleet.markStale(1, Objects.requireNonNull(fleet.placement().get(1L)).getFirst());
            KeeperFleet.await(() -> server.operate(DataSafety::of).pools().stream()
                    .anyMatch(pool -> pool.row().known() && pool.row().degraded() > 0));
            assertThat(server.run("config", "set", "SURVIVE_LOSS_OF", "RACK").text())
                    .contains("up to 5 of 7 extents");
        }
    }

    @Test
    void shouldNotPredictThatPrefetchedSpaceBecomesFree() {
        try (KeeperFleet fleet = new KeeperFleet(server, context -> context.prefetch(64, 1L << 30), "r1", "r2", "r3")) {
            allocate(fleet, 12, 3);
            KeeperFleet.await(
                    () -> server.operate(BlockingQueries::space).stream().anyMatch(row -> row.prefetched() > 0));

            final JsonNode effect = server.run("config", "set", "SURVIVE_LOSS_OF", "RACK", "--json")
                    .json()
                    .at("/effects/0");

            assertThat(effect.path("newBytesAfter").asLong())
                    .isPositive()
                    .isLessThanOrEqualTo(effect.path("newBytesBefore").asLong());
        }
    }

    @Test
    void shouldAskBeforeARuleThatRefusesEverything() {
        server.withThreeNodes();

        final Cli.Result asked = server.run("config", "set", "SURVIVE_LOSS_OF", "ZONE");

        assertThat(asked.out()).contains("all new extents: the pool has only one zone", "0 B after");
        assertThat(asked.errorLine(ExitCode.USAGE)).contains("for pool default?", NEEDS_CONFIRMATION);
        assertThat(newBytes()).isPositive();

        server.run("config", "set", "SURVIVE_LOSS_OF", "RACK", "--pool", "default")
                .text();
        assertThat(server.run("config", "set", "SURVIVE_LOSS_OF", "ZONE").text())
                .as("no pool is affected")
                .startsWith("SURVIVE_LOSS_OF is ZONE");
        assertThat(server.run("config", "reset", "SURVIVE_LOSS_OF", "--pool", "default")
                        .errorLine(ExitCode.USAGE))
                .contains(NEEDS_CONFIRMATION);
        assertThat(newBytes()).isPositive();

        server.run("config", "reset", "SURVIVE_LOSS_OF", "--pool", "default", "--yes")
                .text();
        assertThat(newBytes()).isZero();
    }

    @Test
    void shouldAskBeforeARuleThatRefusesALayoutInUse() {
        server.withThreeNodes();
        server.run("alloc", "--replicas", "1").text();

        final Cli.Result asked = server.run("config", "set", "SURVIVE_LOSS_OF", "RACK");

        assertThat(flat(asked.out()))
                .contains("extents of 1 replica, which are in use: they survive no loss")
                .contains("how much does not meet the rule is not known");
        assertThat(asked.errorLine(ExitCode.USAGE)).contains(NEEDS_CONFIRMATION);
    }

    @Test
    void shouldAskBeforeTheSecondRackIsRemovedOrMoved() {
        try (KeeperFleet fleet = new KeeperFleet(server, "r1", "r1", "r1", "r2", "r2")) {
            allocate(fleet, 4, 3);
            server.run("config", "set", "SURVIVE_LOSS_OF", "RACK").text();
            server.run("pool", "create", "other").text();
            server.run("node", "move", "n4", "--zone", "z1", "--rack", "r1").text();

            final String warning =
                    "then refuses new extents of 3 replicas under SURVIVE_LOSS_OF = RACK: a rack may hold"
                            + " at most 2 of their 3 segments, so they need 2 racks, and the pool has 1";
            for (final String command : List.of(
                    "node move n5 --zone z1 --rack r1",
                    "chunk move 5 --pool other",
                    "chunk remove 5",
                    "node remove n5 --force",
                    "node drain --rack r2 --force")) {
                final Cli.Result asked = server.run(command.split(" "));
                assertThat(asked.status()).as(command).isEqualTo(ExitCode.USAGE);
                assertThat(asked.err()).as(command).contains(warning, NEEDS_CONFIRMATION);
            }
            assertThat(flat(server.run("node", "remove", "n5", "--dry-run").out()))
                    .contains("caution pool default", warning);
            assertThat(server.run("node", "remove", "n5", "--yes").errorLine(ExitCode.FAILED))
                    .contains(
                            "nothing was done: under SURVIVE_LOSS_OF = RACK, too few nodes would be left in rack z1/r2");
            assertThat(newBytes()).isPositive();

            server.run("node", "move", "n5", "--zone", "z1", "--rack", "r1", "--yes");
            assertThat(newBytes()).isZero();
        }
    }

    @Test
    void shouldWarnIfTheDataOfADrainFillsTheSpaceThatTheRuleAllows() {
        try (KeeperFleet fleet = new KeeperFleet(server, "r1", "r1", "r1", "r1", "r1", "r2", "r2")) {
            server.run("config", "set", "SURVIVE_LOSS_OF", "RACK").text();
            allocate(fleet, 1, 3);
            server.run("config", "set", "EXTENT_BYTES", "100GiB").text();
            server.run("alloc", "--replicas", "3", "--count", "9").text();

            assertThat(server.run("chunk", "remove", "7").err())
                    .contains("the pool takes no new data", "are usable then under SURVIVE_LOSS_OF");
        }
    }

    @Test
    void shouldPlanWithTheLayoutInUse() {
        try (KeeperFleet fleet = new KeeperFleet(server, "r1", "r1", "r1", "r2", "r2", "r2", "r3")) {
            allocate(fleet, 1, 3);
            server.run("config", "set", "SURVIVE_LOSS_OF", "RACK", "--pool", "default")
                    .text();
            final long ofReplicas = newBytes();

            server.run("alloc", "--ec", "2+1").text();

            assertThat(server.run("plan", "--json")
                            .json()
                            .at("/today/0/newBytes")
                            .asLong())
                    .isEqualTo(newBytes())
                    .isLessThan(ofReplicas * 2 / 3);
        }
    }

    /** Allocates extents, and waits until the space and spread reports cover all that the fleet has. */
    private void allocate(final KeeperFleet fleet, final int count, final int replicas) {
        fleet.allocate(count, replicas);
        final int extents = fleet.placement().size();
        KeeperFleet.await(() -> server.operate(DataSafety::of).pools().stream()
                .anyMatch(pool -> pool.row().known() && pool.extents() == extents));
    }

    private long newBytes() {
        return server.operate(
                operator -> new CapacityQueries(operator).headroom().getFirst().newBytes());
    }

    private static String flat(final String text) {
        return text.replaceAll("\\s+", " ");
    }
}
