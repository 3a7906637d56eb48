package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.stowage.sqlite.SqliteExtentTable;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts the example block store on a backup of its table from before a drain, and then on the right table. */
@Tag("long")
class BlockStoreOldTableIT {
    private static final String JOB = "--name=data --rw=write --bs=1m --size=32m --verify=pattern --verify_pattern=";

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldRefuseTheOldTableAndLoseNoData() throws Exception {
        assumeFalse(NbdPrograms.find("fio").isEmpty(), "fio is not installed");
        final Path table = scratch.resolve("table");
        try (TlsCluster cluster = TlsCluster.start(scratch);
                BlockStore store = cluster.blockStore(scratch, "1G");
                NbdPrograms programs = new NbdPrograms(scratch, store)) {
            store.request("PUT", "/disk/32M");
            programs.fio(programs.uri("disk"), JOB + "0x11%o --do_verify=0");
            final Path backup = scratch.resolve("backup");
            SqliteExtentTable.backup(table, backup);
            drainOneDisk(store);
            programs.fio(programs.uri("disk"), JOB + "0x22%o --do_verify=0");
            store.volumeService().stop();

            final Path right = Files.move(table, scratch.resolve("right"));
            Files.move(backup, table);
            final Map<File, String> segments = segmentFiles(store);
            final List<?> rows = contentOf(table);
            try (ServerProcess refused = store.launchVolumeService()) {
                assertThat(refused.awaitExit()).isEqualTo(1);
                assertThat(String.join("\n", refused.output()))
                        .contains("is outdated", "stowage em accept-table")
                        .doesNotContain("\tat ", "serves nbd");
            }
            assertThat(segmentFiles(store)).hasSize(24).isEqualTo(segments);
            assertThat(table.resolve("extents.db-wal")).doesNotExist();
            assertThat(contentOf(table)).isEqualTo(rows);
            store.await(() -> health(cluster).contains("TABLE_REFUSED") ? "" : "not reported: " + health(cluster));

            Files.move(table, backup);
            Files.move(right, table);
            store.restartVolumeService();
            assertThat(programs.fio(programs.uri("disk"), JOB + "0x22%o --verify_only=1")
                            .at("/0/read/io_bytes")
                            .asLong())
                    .isEqualTo(32L << 20);
            store.awaitConsistent();
            store.requireSameReplicas();
            store.await(() -> health(cluster).contains("TABLE_REFUSED") ? health(cluster) : "");
        }
    }

    private static void drainOneDisk(final BlockStore store) {
        final BlockStore.Daemon daemon = store.daemons.stream()
                .filter(each -> !each.files("thin").isEmpty())
                .findFirst()
                .orElseThrow();
        store.runCommand("chunk", "remove", String.valueOf(daemon.chunk()), "--yes");
        store.await(() -> daemon.files("thin").isEmpty() ? "" : "not drained: " + store.request("GET", "/"));
        store.awaitConsistent();
    }

    private static String health(final TlsCluster cluster) {
        return Cli.run("health", "--json", "--dir", cluster.fleet().root().toString())
                .out();
    }

    private static Map<File, String> segmentFiles(final BlockStore store) throws IOException {
        final Map<File, String> states = new TreeMap<>();
        for (final List<File> replicas : store.replicas().values()) {
            for (final File file : replicas) {
                states.put(file, file.lastModified() + " " + Arrays.hashCode(Files.readAllBytes(file.toPath())));
            }
        }
        return states;
    }

    private static List<?> contentOf(final Path directory) throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            return List.of(table.loadTableIdentity(), Set.copyOf(table.extents()), table.properties());
        }
    }
}
