package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class MediaFilesWatchTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldReportDeletedDriverFile() throws IOException, InterruptedException {
        final Path file = Files.createFile(directory.resolve("cnc.dat"));
        final LinkedBlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();
        try (MediaFilesWatch watch = MediaFilesWatch.start(directory.toString(), 1, errors::add)) {
            assertThat(watch).isNotNull();
            Files.delete(file);

            assertThat(Objects.requireNonNull(errors.poll(50, TimeUnit.SECONDS)))
                    .hasMessageContaining(directory.toString())
                    .hasMessageContaining("RemoveIPC");
        }
    }
}
