package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests that prefetched placements let the example block store serve first writes while its single server is down. */
@Tag("long")
class BlockStorePrefetchIT {
    /**
     * The number of extents written in each step. Two steps together fit in the smallest stock of prefetched
     * placements.
     */
    private static final int EXTENTS = 16;

    private final int port = FreePorts.inARow(10) + 1;

    @TempDir
    private Path scratch;

    private Path directory;
    private ServerProcess server;
    private BlockStore store;

    @BeforeEach
    void start() {
        BlockStoreFaults.assumePrograms();
        directory = scratch.resolve("server");
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();
        server = BlockStoreIT.serve(directory, port);
        store = BlockStore.on(directory, port, scratch, "4G");
        // A chunk that reconnects slowly must not count as failed, which would drop its placements.
        store.runCommand("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "60s");
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(store, server);
    }

    @Test
    @Timeout(900)
    void shouldServeFirstWritesWhileTheServerIsDownAndRestarts() throws Exception {
        try (NbdPrograms programs = new NbdPrograms(scratch, store)) {
            final String uri = programs.uri("disk");
            store.await(() ->
                    store.runCommand("status").get("healthy").asInt() == BlockStore.DISKS ? "" : "chunks are down");
            store.request("PUT", "/disk/1G");
            store.awaitExactCounts();
            store.await(() -> store.prefetchStatus("extents") >= 2 * EXTENTS ? "" : store.request("GET", "/"));

            server.kill();
            programs.fio(uri, firstWrites(0, EXTENTS));
            assertThat(store.replicas()).hasSize(EXTENTS);

            final FutureTask<JsonNode> duringRestart =
                    new FutureTask<>(() -> programs.fio(uri, firstWrites(EXTENTS, EXTENTS) + " --rate_iops=,2"));
            Thread.ofPlatform().daemon().start(duringRestart);
            server = BlockStoreIT.serve(directory, port);
            duringRestart.get();
            assertThat(store.prefetchStatus("hits")).isEqualTo(2 * EXTENTS);
            assertThat(store.prefetchStatus("misses")).isZero();

            store.awaitExactCounts();
            store.await(() ->
                    store.prefetchStatus("extents") > 2 * EXTENTS ? "" : "no refill: " + store.request("GET", "/"));
            assertThat(store.replicas()).hasSize(2 * EXTENTS);
            store.requireSameReplicas();
            programs.fio(uri, firstWrites(0, 2 * EXTENTS) + " --verify_only");
        }
    }

    /** Returns the fio options that write and verify the first block of each extent in a range. */
    private static String firstWrites(final int first, final int extents) {
        return "--name=first --rw=write:4092k --bs=4k --verify=crc32c --offset=%dm --size=%dm --io_size=%dk"
                .formatted(4 * first, 4 * extents, 4 * extents);
    }
}
