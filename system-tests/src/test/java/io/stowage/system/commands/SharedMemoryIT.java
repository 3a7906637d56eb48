package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.SmallDisk;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a server with too little shared memory. */
@Timeout(300)
class SharedMemoryIT {
    @TempDir
    private Path scratch;

    /** Containers have too little shared memory by default. */
    @Test
    @Tag("slow")
    void shouldSayThatSharedMemoryIsTooSmall() throws IOException {
        // A separate process, so that its mappings of the small file system are released when it exits.
        try (SmallDisk shared = mountSharedMemory();
                ServerProcess server = ServerProcess.serve(
                        Program.current()
                                .with("media.aeron-directory=" + shared.root().resolve("aeron")),
                        scratch.resolve("data"),
                        0)) {
            assertThat(server.awaitExit()).isEqualTo(ExitCode.FAILED);
            assertThat(server.output())
                    .last()
                    .asString()
                    .startsWith("stowage: ")
                    .endsWith("aeron has too little free space for the media driver; enlarge it (in a container:"
                            + " --shm-size 2g), or choose another aeron directory");
        }
    }

    private SmallDisk mountSharedMemory() {
        try {
            return SmallDisk.mount(scratch, 1 << 20);
        } catch (final IOException e) {
            return abort("no right to mount a small file system: " + e.getMessage());
        }
    }
}
