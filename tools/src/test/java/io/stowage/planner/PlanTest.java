package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.RulesLevel;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Hints;
import io.stowage.planner.inventory.Inventories;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Place;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.SurvivalWords;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.journal.source.PointInLog;
import io.stowage.tools.plan.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class PlanTest {
    private static final long TIB = 1L << 40;

    @TempDir
    private Path scratch;

    @Test
    void shouldSayWhatItUnderstoodAndThenHowThePoolsStand() throws IOException {
        final String file =
                table("node,rack,size,used", "a,1,10TiB,20%", "b,2,10TiB,20%", "c,3,10TiB,20%", "d,4,10TiB,30%");

        assertThat(Cli.run("plan", "--of", file).text())
                .startsWith("Understood\n  CSV: 4 nodes in 4 racks, 4 disks, 40 TiB (44.0 TB), 9 TiB used\n")
                .containsSubsequence(
                        "3 replicas are assumed",
                        "new data fills each disk to 95.0 % at most",
                        "Today\n",
                        "9 TiB of 40 TiB, 22.5 %; the fullest disk is disk 1 on d, 30.0 %",
                        "survives  not known: an inventory does not show",
                        "rebuild   free space suffices for 1 rack, or 1 node, or 1 disk",
                        "assumed   copies are spread as evenly as possible over 4 nodes in 4 racks");
        final JsonNode pool = Cli.run("plan", "--of", file, "--redundancy", "2+1", "--json")
                .json()
                .at("/today/0");
        assertThat(pool.get("usedBytes").longValue()).isEqualTo(9 * TIB);
        assertThat(pool.get("newBytes").longValue()).isBetween(15 * TIB, 29 * TIB);
        assertThat(pool.get("newNetBytes").longValue())
                .isEqualTo(pool.get("newBytes").longValue() / 3 * 2);
        assertThat(Cli.run("plan", "--of", file, "--redundancy", "4+2").text())
                .contains("none: with erasure code 4+2 it takes 6 nodes", "only on a further node");
        assertThat(Cli.run("plan", "--of", file, "--redundancy", "1").text()).contains("no second copy");
    }

    @Test
    void shouldReadStandardInput() {
        assertThat(Cli.answering("node,size,used\na,1TiB,25%\n", "plan", "--of", "-")
                        .text())
                .contains("CSV: 1 node, 1 disk, 1 TiB (1.1 TB), 256 GiB used");
        assertThat(Cli.answering("", "plan", "--of", "-").complaint(1)).contains("standard input: it is empty");
    }

    @Test
    void shouldRefuseOptionsThatDoNotGoTogether() throws IOException {
        final String file = table("node,size", "a,1TB");

        assertThat(Cli.run("plan", file).complaint(2)).contains("--of " + file);
        assertThat(Cli.run("plan", "--of", file, "--connect", "ipc").complaint(2))
                .contains("you named files (--of) and a server (--connect)");
        assertThat(Cli.run("plan", "--of", file, "--dir", scratch.toString()).complaint(2))
                .contains("files (--of) and a server (--dir)");
        assertThat(Cli.run("plan", scratch.toString(), "--fill", "50%").complaint(2))
                .contains("files of --of");
        assertThat(Cli.run("plan", "--of", file, "--fill", "0.6").complaint(2)).contains("like 60%");
    }

    @Test
    void shouldLoadEachStateAndWhatTheEngineWouldRefuse() throws IOException {
        final String longName = "\u00FC".repeat(40);
        final String file = table(
                "node,size,used,state,class",
                "a,1TiB,50%,up,hdd",
                "b,1TiB,50%,down,hdd",
                "c,1TiB,50%,draining,hdd",
                "d,1TiB,50%,maintenance,hdd",
                "e,1TiB,0,out,hdd",
                longName + "1,600TiB,50%,up," + longName + '1',
                longName + "2,1TiB,50%,up," + longName + '2');

        try (Sandbox sandbox =
                InventoryLoader.load(Inventories.read(List.of(Path.of(file)), Reader.nullReader(), new Hints()))) {
            sandbox.local().engine().verify();
            assertThat(sandbox.queries().chunks())
                    .map(chunk -> chunk.health() + " " + chunk.adminState() + ' ' + chunk.isolation())
                    .hasSize(8)
                    .startsWith(
                            "HEALTHY IN_USE NONE",
                            "LOST IN_USE NONE",
                            "HEALTHY REMOVING NONE",
                            "HEALTHY IN_USE MAINTENANCE");
            assertThat(PoolFigures.of(sandbox))
                    .map(pool -> pool.room().allocatedBytes())
                    .containsExactly(2 * TIB, 300 * TIB, TIB / 2);
        }
    }

    @Test
    void shouldLoadTenThousandDisks() {
        final List<Disk> disks = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            disks.add(new Disk(
                    "d" + i,
                    new Place("n" + i / 10, "r" + i / 200, ""),
                    "",
                    8 * TIB,
                    4 * TIB + i,
                    Disk.State.UP,
                    false));
        }
        final Inventory inventory = new Inventory("Ceph", disks, null, List.of(), List.of(), false, Map.of());

        try (Sandbox sandbox = InventoryLoader.load(inventory)) {
            final ClusterStatus status = sandbox.queries().status();
            assertThat(status.eligible()).isEqualTo(10_000);
            assertThat(status.racks()).isEqualTo(50);
            assertThat(status.capacityAllocated()).isEqualTo(inventory.usedBytes());
        }
    }

    @Test
    void shouldCopyByQueriesWhatTheOriginalAnswers() {
        try (Sandbox original = Sandbox.empty(12, 12, 2)) {
            final FleetBuilder fleet = new FleetBuilder(original);
            fleet.setting(ConfigKey.REBUILD_HEADROOM, 2);
            fleet.pool("fast");
            final List<FleetBuilder.Chunk> chunks = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                final IpAddresses.Words ip = IpAddresses.parse("10.0.0." + (i + 1));
                fleet.node(ip, "n" + i, "z" + i % 2, "r" + i % 4, i < 2 ? "b" : "");
                final FleetBuilder.Chunk chunk = fleet.chunk(100 + 3 * i, ip, 10_201, i < 9 ? "default" : "fast");
                chunks.add(chunk);
                if (i > 0) {
                    fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, (i + 4) * TIB, Tier.PERFORMANCE, TIB), i == 1);
                    fleet.hold(chunk, Tier.CAPACITY, Priority.NORMAL, 4_096, TIB, i < 9 ? 1 << 3 | 1 << 9 : 1 << 2);
                    fleet.hold(chunk, Tier.PERFORMANCE, Priority.PRIORITIZED, 4, 1L << 30, 1 << 2);
                }
            }
            fleet.lose(chunks.get(2));
            fleet.silence(chunks.get(3));
            fleet.drain(chunks.get(4));
            fleet.isolate(chunks.get(5));
            fleet.maintenance(chunks.get(9).node(), true);
            fleet.leaveOut(chunks.get(6));
            fleet.report();
            final BlockingQueries server = original.queries();
            assertThat(server.chunks())
                    .map(ChunkRow::health)
                    .containsAll(List.of(Health.INITIALIZING, Health.WARNING, Health.LOST, Health.DISCONNECTED));

            try (Sandbox copy = StateCopy.ofServer(server)) {
                copy.local().engine().verify();
                assertThat(copy.queries().config()).isEqualTo(server.config());
                assertThat(copy.queries().nodes()).isEqualTo(server.nodes());
                assertThat(copy.queries().chunks()).isEqualTo(server.chunks());
                assertThat(copy.queries().space()).isEqualTo(server.space());
                assertThat(copy.queries().extentWidths())
                        .isEqualTo(server.extentWidths())
                        .anyMatch(row -> row.widths() == (1 << 3 | 1 << 9));
                assertThat(copy.queries().moves().balance().pools())
                        .isEqualTo(server.moves().balance().pools());
                original.reported(DataSafety.of(server));
                assertThat(PoolFigures.of(copy)).hasSize(4).isEqualTo(PoolFigures.of(original));
            }
        }
    }

    @Test
    void shouldCountDisksWhereCopiesMayShareANode() {
        try (Sandbox sandbox = Sandbox.empty(1, 3, 1)) {
            final FleetBuilder fleet = new FleetBuilder(sandbox);
            fleet.setting(ConfigKey.MIN_SPREAD, 0);
            final IpAddresses.Words ip = IpAddresses.parse("10.0.0.1");
            fleet.node(ip, "n1", "z", "r", "");
            for (int id = 1; id <= 3; id++) {
                final FleetBuilder.Chunk chunk = fleet.chunk(id, ip, 10_200 + id, "default");
                fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, 4 * TIB), false);
                fleet.hold(chunk, Tier.CAPACITY, Priority.NORMAL, 4_096, TIB, 1 << 3);
            }
            fleet.report();

            final List<String> lines =
                    PoolWords.of(PoolFigures.of(sandbox).getFirst(), Understood.of("it", sandbox, null), 200);

            assertThat(String.join("\n", lines))
                    .contains(
                            "over 3 disks on 1 node",
                            "only on a further disk: it takes 3 disks to keep the copies apart");
        }
    }

    @Test
    void shouldNotKnowWhatTheDataSurvivesBelowFeatureLevel4() {
        try (Sandbox old =
                new Sandbox(new LocalEngine(new Engine(Limits.small(), RulesLevel.V0_3), 1).start(1, 1, 1))) {
            final FleetBuilder fleet = new FleetBuilder(old);
            final FleetBuilder.Chunk chunk = fleet.chunk(1, IpAddresses.parse("10.0.0.1"), 10_201, "default");
            fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, 1L << 40), false);
            fleet.hold(chunk, Tier.CAPACITY, Priority.NORMAL, 4, 1L << 30, 1L << 1);
            fleet.report();

            final DataSafety safety = DataSafety.of(old.queries());

            assertThat(safety.pools())
                    .map(SurvivalWords::statement)
                    .containsExactly("not known: spread reports need feature level 4");
            assertThat(safety.unreported()).isEmpty();
        }
    }

    @Test
    void shouldPlanByTheNewestRulesOnTheDataOfARelease() throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(Path.of("src/test/resources/released/0.1/demo/data.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                final Path file = scratch.resolve(entry.getName());
                if (!entry.isDirectory()) {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
        final Terminal silent = new Terminal(
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(Writer.nullWriter()),
                Reader.nullReader(),
                false,
                false,
                false);

        try (Sandbox sandbox = Plan.ofDirectory(scratch, PointInLog.END, Map.of(), silent);
                Sandbox copy = StateCopy.ofServer(sandbox.queries())) {
            assertThat(sandbox.local().engine().level()).isEqualTo(RulesLevel.NEWEST);
            assertThat(sandbox.notes()).first().asString().contains("level 1");
            assertThat(sandbox.notes().stream().skip(1))
                    .hasSize(3)
                    .allMatch(note -> note.contains("ignores the licence"));
            assertThat(String.join("\n", copy.notes()))
                    .contains("Thin and reserved")
                    .doesNotContain("and the copy");
            assertThat(copy.queries().space())
                    .map(SpaceRow::allocated)
                    .isEqualTo(sandbox.queries().space().stream()
                            .map(SpaceRow::allocated)
                            .toList());
        }
    }

    private String table(final String... lines) throws IOException {
        return Files.write(scratch.resolve("disks.csv"), List.of(lines)).toString();
    }
}
