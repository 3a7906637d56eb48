package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Deletes the example's table after sinks, a drain and a rebuild, and recovers it with the commands of the manual. */
@Tag("long")
class BlockStoreRecoveryIT {
    private static final Path PAGE = Path.of("../docs/operating/table-recovery.md");
    private static final Map<String, Integer> VOLUME_MIB = Map.of("thin", 24, "thick", 8, "pinned", 4, "tiered", 48);

    @TempDir
    private Path scratch;

    private TlsCluster cluster;
    private BlockStore store;
    private NbdPrograms programs;

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        cluster = TlsCluster.start(scratch);
        store = cluster.blockStore(scratch, "1G", "-DfastTier=24M", "-DpolicyMs=500");
        programs = new NbdPrograms(scratch, store);
        store.runCommand("config", "set", "MODE_STAY_MS", "1s");
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(programs, store, cluster);
    }

    @Test
    @Timeout(1_200)
    void shouldRecoverFromNothingAndFromAnOldBackup() throws Exception {
        create("thin");
        store.request("PUT", "/deleted/4M/thick");
        follow("Back up");
        for (final String type : List.of("thick", "pinned", "tiered")) {
            create(type);
        }
        store.request("DELETE", "/deleted");
        store.await(
                () -> TableHistory.of(store, "tiered").changes("FAST", "CODED").isEmpty() ? "nothing has sunk" : "");
        drainADisk();
        final String lost = loseADisk();
        fioOnAll("0x22%o --do_verify=0");

        loseTheTable();
        assertThat(failure("volumes")).contains("not the directory of an extent table");
        assertThat(store.shell(commands("Rebuild").getFirst(), cluster.ca()).runChecked())
                .contains("did not answer: [" + lost + "]");
        assertThat(scratch.resolve("table")).doesNotExist();
        assertThat(failure("rebuild --apply")).contains("--without");
        assertThat(follow("Rebuild", "--without", lost)).contains("found: 21", "ambiguous: 0", "missing: 0");
        verify("0x22%o");
        assertThat(failure("rebuild --apply")).contains("already open");

        store.runCommand("chunk", "remove", lost, "--yes");
        store.runCommand("chunk", "complete-removal", lost, "--yes");
        fioOnAll("0x33%o --do_verify=0");
        loseTheTable();
        follow("Restore");
        assertThat(failure("volumes")).contains("is outdated");
        assertThat(follow("Rebuild"))
                .contains("found: 15", "ambiguous: 0", "missing: 1")
                .doesNotContain("moved: 0");
        verify("0x33%o");
    }

    private void create(final String type) throws IOException {
        store.request("PUT", "/" + type + "/" + VOLUME_MIB.get(type) + "M/" + type);
        fio(type, "0x11%o --do_verify=0");
    }

    /** Drains a disk that the backup refers to. */
    private void drainADisk() {
        final int chunk = store.tableLog().saves().getFirst().chunks().getFirst();
        final BlockStore.Daemon daemon = store.daemons.stream()
                .filter(each -> each.chunk() == chunk)
                .findAny()
                .orElseThrow();
        store.addNode();
        store.runCommand("chunk", "remove", String.valueOf(chunk), "--yes");
        store.await(() -> daemon.files("thin", "thick", BlockStore.FAST).isEmpty() ? "" : store.request("GET", "/"));
        store.runCommand("chunk", "complete-removal", String.valueOf(chunk), "--yes");
        daemon.kill();
        store.daemons.remove(daemon);
    }

    private String loseADisk() {
        final BlockStore.Daemon daemon = Collections.max(
                store.daemons,
                Comparator.comparingInt(each -> each.files("thin").size()));
        daemon.kill();
        store.daemons.remove(daemon);
        store.runCommand("chunk", "declare-lost", String.valueOf(daemon.chunk()), "--yes");
        store.awaitConsistent();
        return String.valueOf(daemon.chunk());
    }

    private void loseTheTable() {
        store.killVolumeService();
        IoUtil.delete(scratch.resolve("table").toFile(), false);
    }

    private void verify(final String pattern) throws IOException {
        fioOnAll(pattern + " --verify_only=1");
        store.awaitExactCounts();
        assertThat(store.replicas()).hasSize(21);
        assertThat(store.request("GET", "/"))
                .startsWith("pinned 4M PINNED\nthick 8M THICK\nthin 24M THIN\ntiered 48M TIERED\n");
    }

    private void fioOnAll(final String options) throws IOException {
        for (final String volume : VOLUME_MIB.keySet()) {
            fio(volume, options);
        }
    }

    private void fio(final String volume, final String options) throws IOException {
        final JsonNode jobs = programs.fio(
                programs.uri(volume),
                "--name=data --rw=write --bs=1m --size=" + VOLUME_MIB.get(volume)
                        + "m --verify=pattern --verify_pattern=" + options);
        assertThat(jobs.at(options.contains("verify_only") ? "/0/read/io_bytes" : "/0/write/io_bytes")
                                .asInt()
                        >> 20)
                .isEqualTo(VOLUME_MIB.get(volume));
    }

    private String failure(final String arguments) throws IOException {
        final Subprocess.Result result = store.shell("examples/blockstore DIRECTORY " + arguments, cluster.ca())
                .run();
        assertThat(result.status()).as(result.out()).isEqualTo(1);
        assertThat(result.out()).doesNotContain("\tat ");
        return result.out();
    }

    /** Runs the commands of one section, and returns the output of the last one that ends. */
    private String follow(final String heading, final String... options) throws IOException {
        String output = "";
        for (final String command : commands(heading)) {
            if (command.endsWith(" volumes")) {
                store.adopt(ServerProcess.start(store.shell(command, cluster.ca())));
                store.volumeService().await("serves nbd");
            } else {
                output = store.shell(command + " " + String.join(" ", options), cluster.ca())
                        .runChecked();
                System.out.println(command + "\n" + output);
            }
        }
        return output;
    }

    private static List<String> commands(final String heading) throws IOException {
        final List<String> commands = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("    "))
                .map(line -> line.replaceFirst("#.*", "").strip())
                .toList();
        assertThat(commands).as(heading).isNotEmpty();
        return commands;
    }
}
