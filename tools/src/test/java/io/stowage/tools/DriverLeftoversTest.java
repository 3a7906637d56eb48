package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.MediaContext;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DriverLeftoversTest {
    @Test
    void shouldDeleteTheDirectoryOfAKilledServerOnly(@TempDir final Path data) {
        final Path driver = Path.of(MediaContext.defaultAeronDirectoryName(data));
        try (ServerProcess server = ServerProcess.start(
                "serve", "--dir", data.toString(), "--port", "0", "-D", "limits.space-rows=16384")) {
            server.await("serving cluster ");
            DriverLeftovers.deleteOfThoseEndedBefore(Instant.MAX);
            assertThat(driver).exists();

            server.kill();
            assertThat(driver).exists();
            DriverLeftovers.deleteOfThoseEndedBefore(Instant.MAX);
            assertThat(driver).doesNotExist();
        }
    }
}
