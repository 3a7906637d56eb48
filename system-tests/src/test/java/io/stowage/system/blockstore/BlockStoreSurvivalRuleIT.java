package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs the example block store on racks that must survive the loss of one, on three members with TLS. The first
 * rack has four nodes. Two more nodes are in one or two small racks.
 */
@Tag("long")
class BlockStoreSurvivalRuleIT {
    private static final int LARGE_RACK_NODES = 4;
    private static final int OUTAGE_EXTENTS = 8;
    private static final String PATTERN = "--name=data --rw=write --bs=1m --verify=crc32c";
    private static final String RANDOM_WRITES = "--name=busy --rw=randwrite --bs=16k --iodepth=4 --verify=crc32c";
    private static final String RULE = "rule      must survive the loss of a rack; ";

    @TempDir
    private Path scratch;

    private TlsCluster cluster;
    private BlockStore store;
    private NbdPrograms programs;
    private final List<String> volumes = new ArrayList<>();

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        cluster = TlsCluster.start(scratch);
        store = cluster.blockStore(scratch, "128M");
        programs = new NbdPrograms(scratch, store);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(programs, store, cluster);
    }

    @Test
    @Timeout(900)
    void shouldRefuseWhenRacksAreFullButWriteThroughAnOutage() throws Exception {
        store.runCommand("config", "set", "TOPOLOGY_STABLE_MS", "2s");
        store.runCommand("node", "move", "node5", "--zone", "zone-1", "--rack", "rack-2");
        store.runCommand("node", "move", "node6", "--zone", "zone-1", "--rack", "rack-3");
        store.runCommand("config", "set", "SURVIVE_LOSS_OF", "RACK", "--yes");

        fillTwoRacks();
        store.addNode("rack-3");
        awaitHealthyChunks(store.daemons.size());
        create("after-growth", 4);
        final List<Daemon> thirdRack = List.copyOf(store.daemons.subList(5, 7));
        writeWithout(thirdRack);
        thirdRack.forEach(store::restart);

        awaitOutput("status", RULE + "all data meets this rule");
        store.awaitConsistent();
        assertThat(extentsInLargeRackOnly()).isZero();
        assertThat(output("health")).doesNotContain("SURVIVAL_RULE_UNMET");
        store.requireSameReplicas();
        for (final String volume : volumes) {
            programs.fio(programs.uri(volume), PATTERN + " --verify_only");
        }
    }

    @Test
    @Timeout(600)
    void shouldWriteOnWhenTheRackWithTwoReplicasIsSwitchedOff() throws Exception {
        store.runCommand("node", "move", "node5", "--zone", "zone-1", "--rack", "rack-2");
        store.runCommand("node", "move", "node6", "--zone", "zone-1", "--rack", "rack-2");
        store.runCommand("config", "set", "SURVIVE_LOSS_OF", "RACK", "--yes");
        store.request("PUT", "/busy/" + 4 * OUTAGE_EXTENTS + "M/thin");
        final FutureTask<JsonNode> writes =
                new FutureTask<>(() -> programs.fio(programs.uri("busy"), RANDOM_WRITES + " --rate_iops=,50"));
        Thread.ofPlatform().daemon().start(writes);
        // The small rack alone has too few nodes for a new extent.
        store.await(() -> store.replicas().size() == OUTAGE_EXTENTS ? "" : "fio has not written every extent");
        assertThat(extentsInLargeRack(2)).isPositive();
        final List<Daemon> largeRack = List.copyOf(store.daemons.subList(0, LARGE_RACK_NODES));

        largeRack.forEach(Daemon::kill);

        assertThat(writes).isNotDone();
        writes.get();
        awaitOutput("health", "MASS_FAILURE");
        awaitOutput("status", RULE + OUTAGE_EXTENTS + " extents do not meet this rule");

        largeRack.forEach(store::restart);
        awaitOutput("status", RULE + "all data meets this rule");
        store.awaitConsistent();
        store.requireSameReplicas();
        programs.fio(programs.uri("busy"), RANDOM_WRITES + " --verify_only");
    }

    private void fillTwoRacks() throws IOException {
        create("kept", 96);
        HttpResponse<String> answer = createFiller();
        while (answer.statusCode() == HttpURLConnection.HTTP_OK) {
            write("filler" + volumes.size());
            answer = createFiller();
        }

        assertThat(answer.body())
                .containsPattern(
                        "must survive the loss of a rack \\(SURVIVE_LOSS_OF\\), but the rack of node [56] is full");
        assertThat(extentsInLargeRackOnly()).isZero();
        awaitOutput("status", RULE + "all data meets this rule");
        awaitOutput("health", "POOL_FULL");
    }

    private HttpResponse<String> createFiller() {
        return store.send("PUT", "/filler" + volumes.size() + "/4M/thick");
    }

    /** The second rack is still full, so only the large one can take segments. */
    private void writeWithout(final List<Daemon> rack) throws IOException {
        rack.forEach(Daemon::kill);
        awaitHealthyChunks(store.daemons.size() - rack.size());

        create("during-outage", 4 * OUTAGE_EXTENTS);
        programs.fio(programs.uri("kept"), PATTERN);

        assertThat(extentsInLargeRackOnly()).isEqualTo(OUTAGE_EXTENTS);
        awaitOutput("status", RULE + OUTAGE_EXTENTS + " extents do not meet this rule");
        awaitOutput("health", "SURVIVAL_RULE_UNMET: " + OUTAGE_EXTENTS + " extents do not meet SURVIVE_LOSS_OF");
    }

    private void create(final String volume, final int mib) throws IOException {
        store.request("PUT", "/" + volume + "/" + mib + "M/thick");
        write(volume);
    }

    private void write(final String volume) throws IOException {
        volumes.add(volume);
        programs.fio(programs.uri(volume), PATTERN + " --do_verify=0");
    }

    private long extentsInLargeRackOnly() {
        return extentsInLargeRack(3);
    }

    /** Counts the extents that have this many replicas there, by the files on the disks. */
    private long extentsInLargeRack(final int replicas) {
        final List<File> inLargeRack = store.daemons.subList(0, LARGE_RACK_NODES).stream()
                .flatMap(daemon -> daemon.files("thick", "thin").stream())
                .toList();
        return store.replicas().values().stream()
                .filter(files -> files.stream().filter(inLargeRack::contains).count() == replicas)
                .count();
    }

    private void awaitHealthyChunks(final int count) {
        store.await(() -> store.runCommand("status").get("healthy").asInt() == count ? "" : output("status"));
    }

    private void awaitOutput(final String command, final String wanted) {
        store.await(() -> {
            final String text = output(command);
            return text.contains(wanted) ? "" : command + " does not print '" + wanted + "':\n" + text;
        });
    }

    private String output(final String command) {
        final String directory = cluster.fleet().root().toString();
        return Cli.run(command, "--verbose", "--timeout", "30", "--dir", directory)
                .out();
    }
}
