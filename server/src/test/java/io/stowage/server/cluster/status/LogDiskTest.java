package io.stowage.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.lifecycle.DiskProbe;
import io.stowage.server.lifecycle.ServerErrorLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LogDiskTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldConfirmDiskOnlyAfterFlushAndUntilClosed() throws IOException {
        final LogDisk disk = new LogDisk(directory);
        try (disk) {
            assertThat(disk.run()).isFalse();
            Files.createDirectory(directory.resolve("archive"));
            assertThat(disk.run()).isTrue();
        }
        assertThat(disk.run()).isFalse();
        assertThat(directory.resolve("archive")).isEmptyDirectory();
    }

    @Test
    void shouldStopHostWhoseDirectoryIsGoneAlthoughFlushesSucceed() throws IOException, InterruptedException {
        final Path data = directory.resolve("data");
        Files.createDirectories(data.resolve("archive"));
        Files.createFile(data.resolve(ServerErrorLog.FILE));
        final LinkedBlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();
        try (DiskProbe probe = DiskProbe.start(data, errors::add);
                LogDisk disk = new LogDisk(data)) {
            assertThat(disk.run()).isTrue();
            probe.measureWith(disk);

            Files.move(data, directory.resolve("moved"));

            assertThat(errors.take()).hasMessageContaining("the disk of " + data + " failed");
        }
    }
}
