package io.stowage.system.blockstore;

import io.stowage.faults.FreePorts;
import io.stowage.system.blockstore.BlockStoreFaults.Kind;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the example block store on a single server loses no data while processes are killed and disks are emptied
 * or removed.
 */
@Tag("sized")
@Tag("slow")
class BlockStoreIT {
    @TempDir
    private Path scratch;

    @Test
    @Timeout(4_000)
    void shouldLoseNoDataUnderFaults() throws Exception {
        BlockStoreFaults.assumePrograms();
        final Path directory = scratch.resolve("server");
        final int port = FreePorts.inARow(10) + 1;
        Cli.run("init", "--insecure", "--dir", directory.toString()).text();
        final AtomicReference<ServerProcess> server = new AtomicReference<>(serve(directory, port));
        final Runnable killServer = () -> {
            server.get().kill();
            server.set(serve(directory, port));
        };
        try (BlockStore store = BlockStore.on(directory, port, scratch, "1G")) {
            BlockStoreFaults.run(
                    scratch,
                    store,
                    killServer,
                    Kind.SERVER_KILLED,
                    Kind.DISK_EMPTIED,
                    Kind.NODE_DRAINED,
                    Kind.VOLUME_DELETED,
                    Kind.DAEMON_LOST);
        } finally {
            server.get().stop();
        }
    }

    static ServerProcess serve(final Path directory, final int port) {
        return ServerProcess.serve(Program.current().small(), directory, port).awaitServing();
    }
}
