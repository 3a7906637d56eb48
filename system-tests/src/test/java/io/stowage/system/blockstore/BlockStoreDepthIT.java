package io.stowage.system.blockstore;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks that the requests of one NBD client overlap. The rates depend on the machine, so it only prints them. */
@Tag("long")
class BlockStoreDepthIT {
    private static final int BLOCK_BYTES = 4_096;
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
                BlockStore store = BlockStore.on(directory, port, scratch, "1G");
                NbdPrograms programs = new NbdPrograms(scratch, store)) {
            // given
            store.request("PUT", "/disk/256M/thick");
            // Each daemon needs thousands of requests until its code is compiled.
            programs.fio(programs.uri("disk"), "--name=warm --rw=randwrite --bs=4k --io_size=40m --iodepth=16 " + SIZE);
            print("write", rate(programs, "write", 1), rate(programs, "write", DEPTH));
            print("read", rate(programs, "read", 1), rate(programs, "read", DEPTH));

            // when
            store.daemons.forEach(daemon -> daemon.process().suspend());
            final FutureTask<JsonNode> writes = new FutureTask<>(() -> programs.fio(
                    programs.uri("disk"),
                    "--name=held --rw=randwrite --bs=4k --io_size=64k --iodepth=" + DEPTH + " " + SIZE));
            Thread.ofPlatform().start(writes);

            // then
            try {
                store.await(() -> mostUnreadBytes(store.daemonPort()) >= 4 * BLOCK_BYTES
                        ? ""
                        : "no daemon was sent four writes at once");
            } finally {
                store.daemons.forEach(daemon -> daemon.process().resume());
            }
            writes.get();
            programs.fio(
                    programs.uri("disk"),
                    "--name=check --rw=randwrite --bs=64k --io_size=64m --verify=crc32c --iodepth=" + DEPTH + " "
                            + SIZE);
            store.awaitConsistent();
            store.requireSameReplicas();
        }
    }

    /** Returns the longest receive queue of the connections to a port. */
    private static long mostUnreadBytes(final int port) {
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .map(Path::of)
                .filter(Files::exists)
                .flatMap(BlockStoreDepthIT::lines)
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields[1].endsWith(":%04X".formatted(port)))
                .mapToLong(fields -> Long.parseLong(fields[4].substring(fields[4].indexOf(':') + 1), 16))
                .max()
                .orElse(0);
    }

    private static Stream<String> lines(final Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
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
