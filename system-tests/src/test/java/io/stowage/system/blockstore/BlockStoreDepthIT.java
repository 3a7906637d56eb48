package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs fio at the queue depths 1 and 16, while each request to a daemon takes 5 ms longer. It checks that the requests
 * overlap. The rates depend on the machine, so it only prints them.
 */
@Tag("long")
class BlockStoreDepthIT {
    private static final int REPLICAS = 3;
    private static final int DEPTH = 16;
    private static final String SIZE = "--size=256m";

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldOverlapTheRequestsToDifferentExtents() throws Exception {
        BlockStoreFaults.assumePrograms();
        final Path directory = scratch.resolve("server");
        final int port = FreePorts.inARow(10) + 1;
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();
        try (ServerProcess _ = BlockStoreIT.serve(directory, port);
                DelayingProxy proxy = new DelayingProxy(Duration.ofMillis(5));
                BlockStore store = BlockStore.on(
                        directory, port, scratch, "1G", proxy.javaOptions().toArray(String[]::new));
                NbdPrograms programs = new NbdPrograms(scratch, store)) {
            // given
            store.request("PUT", "/disk/256M/thick");
            // Each daemon needs thousands of requests until its code is compiled.
            programs.fio(programs.uri("disk"), "--name=warm --rw=randwrite --bs=4k --io_size=40m --iodepth=16 " + SIZE);
            proxy.takePeakWrites();

            // when
            final double serialWrites = rate(programs, "write", 1);
            final int serialPeak = proxy.takePeakWrites();
            final double deepWrites = rate(programs, "write", DEPTH);
            final int deepPeak = proxy.takePeakWrites();
            print("write", serialWrites, deepWrites);
            print("read", rate(programs, "read", 1), rate(programs, "read", DEPTH));

            // then
            assertThat(serialPeak).as("the replicas of one write").isEqualTo(REPLICAS);
            assertThat(deepPeak).as("the replicas of four writes").isGreaterThanOrEqualTo(4 * REPLICAS);
            programs.fio(
                    programs.uri("disk"),
                    "--name=check --rw=randwrite --bs=64k --io_size=64m --verify=crc32c --iodepth=" + DEPTH + " "
                            + SIZE);
            store.awaitConsistent();
            store.requireSameReplicas();
        }
    }

    /** Returns the IOPS of random 4 KiB requests to all extents of the volume. */
    private static double rate(final NbdPrograms programs, final String direction, final int depth) throws IOException {
        final String options = "--name=rate --bs=4k --time_based --rw=rand%s --iodepth=%d --runtime=8 %s"
                .formatted(direction, depth, SIZE);
        return programs.fio(programs.uri("disk"), options)
                .at("/0/" + direction + "/iops")
                .asDouble();
    }

    private static void print(final String direction, final double serial, final double deep) {
        System.out.printf(
                "%ss: %.0f IOPS at depth 1, %.0f at depth %d: %.1f times%n",
                direction, serial, deep, DEPTH, deep / serial);
    }
}
