package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Hints;
import io.stowage.planner.inventory.Inventories;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Place;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.SurvivalText;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests loading inventories, and copies of a server's state, into the planner's sandbox engine. */
class SandboxTest {
    private static final long TIB = 1L << 40;

    @TempDir
    private Path scratch;

    @Test
    void shouldCopyThePoolsOwnSettings() {
        try (Sandbox server = Sandbox.empty(1, 1, 3)) {
            final FleetBuilder fleet = new FleetBuilder(server);
            fleet.pool("slow");
            fleet.override(fleet.pool("fast"), ConfigKey.REBUILD_HEADROOM, 0);

            try (Sandbox copy = StateCopy.ofServer(server.queries())) {
                assertThat(copy.queries().poolSettings().overrides())
                        .containsExactly(new OverrideRow(3, "fast", ConfigKey.REBUILD_HEADROOM, 0));
            }
        }
    }

    @Test
    void shouldLoadEveryDiskStateAndOversizedNamesAndDisks() throws IOException {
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
                    .map(pool -> pool.headroom().allocatedBytes())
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
        final Inventory inventory =
                new Inventory("Ceph", disks, Map.of(), List.of(), List.of(), List.of(), false, Map.of());

        try (Sandbox sandbox = InventoryLoader.load(inventory)) {
            final ClusterStatus status = sandbox.queries().status();
            assertThat(status.eligible()).isEqualTo(10_000);
            assertThat(status.racks()).isEqualTo(50);
            assertThat(status.capacityAllocated()).isEqualTo(inventory.usedBytes());
        }
    }

    @Test
    void shouldCopyAServersStateThroughQueries() {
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
                    fleet.addUsage(chunk, Tier.CAPACITY, Priority.NORMAL, 4_096, TIB, i < 9 ? 1 << 3 | 1 << 9 : 1 << 2);
                    fleet.addUsage(chunk, Tier.PERFORMANCE, Priority.PRIORITIZED, 4, 1L << 30, 1 << 2);
                }
            }
            fleet.lose(chunks.get(2));
            fleet.disconnect(chunks.get(3));
            fleet.drain(chunks.get(4));
            fleet.isolate(chunks.get(5));
            fleet.maintenance(chunks.get(9).node(), true);
            fleet.excludeFromBalance(chunks.get(6));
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
                assertThat(new CapacityQueries(copy.queries()).extentWidths())
                        .isEqualTo(new CapacityQueries(server).extentWidths())
                        .anyMatch(row -> row.widths() == (1 << 3 | 1 << 9));
                assertThat(new MoveQueries(copy.queries()).balance().pools())
                        .isEqualTo(new MoveQueries(server).balance().pools());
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
                fleet.addUsage(chunk, Tier.CAPACITY, Priority.NORMAL, 4_096, TIB, 1 << 3);
            }
            fleet.report();

            final List<String> lines =
                    PoolText.of(PoolFigures.of(sandbox).getFirst(), InventorySummary.of("it", sandbox, null), 200);

            assertThat(String.join("\n", lines))
                    .contains(
                            "over 3 disks on 1 node",
                            "only on a further disk: it takes 3 disks to keep the copies apart");
        }
    }

    @Test
    void shouldReportUnknownFaultToleranceBelowFeatureLevel4() {
        try (Sandbox old =
                new Sandbox(new LocalEngine(new Engine(Limits.small(), FeatureLevel.V0_3), 1).start(1, 1, 1))) {
            final FleetBuilder fleet = new FleetBuilder(old);
            final FleetBuilder.Chunk chunk = fleet.chunk(1, IpAddresses.parse("10.0.0.1"), 10_201, "default");
            fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, 1L << 40), false);
            fleet.addUsage(chunk, Tier.CAPACITY, Priority.NORMAL, 4, 1L << 30, 1L << 1);
            fleet.report();

            final DataSafety safety = DataSafety.of(old.queries());

            assertThat(safety.pools())
                    .map(SurvivalText::statement)
                    .containsExactly("not known: spread reports need feature level 4");
            assertThat(safety.unreported()).isEmpty();
        }
    }

    private String table(final String... lines) throws IOException {
        return Files.write(scratch.resolve("disks.csv"), List.of(lines)).toString();
    }
}
