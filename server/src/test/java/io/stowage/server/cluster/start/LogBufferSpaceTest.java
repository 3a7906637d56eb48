package io.stowage.server.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.SmallDisk;
import io.stowage.server.cluster.config.ClusterMemberContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogBufferSpaceTest {
    @Test
    void shouldDemandSpaceForTheExistingLogAfterTheSettingWasLowered(@TempDir final Path scratch) throws IOException {
        try (SmallDisk sharedMemory = mount(scratch)) {
            final ClusterMemberContext ctx = new ClusterMemberContext()
                    .directory(scratch.resolve("data"))
                    .clusterId(UUID.randomUUID())
                    .members("0=localhost:5710")
                    .memberId(0)
                    .maxCommandBytes(16 << 10);
            ctx.media().aeronDirectoryName(sharedMemory.root().toString());
            ctx.log().termLength(256 << 10);
            ctx.conclude();
            assertThat(LogBufferSpace.shortage(ctx)).isEmpty();

            ctx.log().recordedTermLength(1 << 20);

            assertThat(LogBufferSpace.shortage(ctx))
                    .hasValueSatisfying(shortage -> assertThat(shortage).contains("needs 4 MiB"));
        }
    }

    private static SmallDisk mount(final Path scratch) {
        try {
            return SmallDisk.mount(scratch, 1 << 20);
        } catch (final IOException e) {
            return abort("no right to mount a small file system: " + e.getMessage());
        }
    }
}
