package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.KeeperStatus;
import io.stowage.system.blockstore.BlockStore.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Rebuilds a lost node of the example block store, on three members with TLS, while fio reads and writes. No read may
 * wait for the rebuild. Prints the duration, and fio's latency before and during the rebuild.
 */
@Tag("long")
class BlockStoreRebuildIT {
    private static final int SEGMENT_MIB = 4;
    private static final int KEPT_MIB = 1_792;
    private static final String KEPT = "--name=kept --rw=write --bs=1m --size=" + KEPT_MIB + "m --verify=crc32c";
    private static final String BUSY =
            "--name=busy --rw=randrw --bs=4k --size=256m --rate_iops=25 --time_based --lat_percentiles=1";

    @TempDir
    private Path scratch;

    @ParameterizedTest(name = "cap of {0} MiB/s")
    @ValueSource(ints = {0, 4})
    @Timeout(900)
    void shouldRebuildALostNodeUnderLoad(final int capMib) throws Exception {
        BlockStoreFaults.assumePrograms();
        try (TlsCluster cluster = TlsCluster.start(scratch);
                BlockStore store = cluster.blockStore(scratch, "4G");
                NbdPrograms programs = new NbdPrograms(scratch, store)) {
            // given
            store.runCommand("config", "set", "COPY_BYTES_PER_SECOND_PER_NODE", capMib + "MiB/s");
            store.request("PUT", "/kept/" + KEPT_MIB + "M/thick");
            store.request("PUT", "/busy/256M/thick");
            programs.fio(programs.uri("kept"), KEPT + " --do_verify=0");
            programs.fio(programs.uri("busy"), "--name=fill --rw=write --bs=1m --size=256m");
            programs.fio(programs.uri("busy"), BUSY + " --runtime=15");
            final JsonNode before = programs.fio(programs.uri("busy"), BUSY + " --runtime=20");
            final DegradedReads reads = new DegradedReads(store, "kept", KEPT_MIB / SEGMENT_MIB);
            final Daemon lost = store.daemons.remove(1);
            final long lostMib = (long) lost.files("thick").size() * SEGMENT_MIB;

            // when
            lost.kill();
            store.runCommand("chunk", "declare-lost", String.valueOf(lost.chunk()), "--yes");
            final long startNs = System.nanoTime();
            final Path stop = scratch.resolve("stop");
            final FutureTask<JsonNode> during = new FutureTask<>(
                    () -> programs.fio(programs.uri("busy"), "--trigger-file=" + stop + " " + BUSY + " --runtime=800"));
            Thread.ofPlatform().daemon().start(during);
            try (reads) {
                while (!during.isDone() && !isRebuilt(store)) {
                    reads.readOne();
                    TimeUnit.MILLISECONDS.sleep(250);
                }
            }
            final double seconds = (double) (System.nanoTime() - startNs) / 1e9;
            Files.createFile(stop);

            // then
            System.out.printf(
                    "cap %d MiB/s: rebuilt %d MiB in %.1f s; before: %s; during: %s; %s%n",
                    capMib, lostMib, seconds, latencies(before), latencies(during.get()), reads);
            reads.requireNoReadWaitedForTheRebuild();
            for (final String direction : List.of("read", "write")) {
                assertThat(during.get().get(0).get(direction).get("total_ios").asLong())
                        .as("%ss during the rebuild", direction)
                        .isPositive();
            }
            if (capMib > 0) {
                // Each node may start with two copies and three seconds' worth.
                final double mibPerNode = (double) lostMib / store.daemons.size();
                assertThat(seconds).isGreaterThan((mibPerNode - 2 * SEGMENT_MIB) / capMib - 3);
            }
            requireIntact(store, programs);
        }
    }

    private static boolean isRebuilt(final BlockStore store) {
        return store.replicas().values().stream().allMatch(files -> files.size() == 3)
                && store.request("GET", "/").contains(KeeperStatus.SETTLED.toString());
    }

    private static void requireIntact(final BlockStore store, final NbdPrograms programs) throws IOException {
        store.awaitConsistent();
        store.requireSameReplicas();
        programs.fio(programs.uri("kept"), KEPT + " --verify_only");
    }

    private static String latencies(final JsonNode jobs) {
        return latency(jobs, "read") + ", " + latency(jobs, "write");
    }

    private static String latency(final JsonNode jobs, final String direction) {
        final JsonNode results = jobs.get(0).get(direction);
        return "p99 of %d %ss %.1f ms"
                .formatted(
                        results.get("total_ios").asLong(),
                        direction,
                        results.at("/lat_ns/percentile/99.000000").asDouble() / 1e6);
    }
}
