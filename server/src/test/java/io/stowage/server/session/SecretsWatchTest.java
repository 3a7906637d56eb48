package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SecretsWatchTest {
    private final LinkedBlockingQueue<Secrets> loaded = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    @Test
    void shouldRetryAFailedLoadOfAnUnchangedFile() throws IOException, InterruptedException {
        final Path file = directory.resolve("secrets");
        replace(file);
        try (FileWatch watch = SecretsWatch.start(file, true, secrets -> {
            loaded.add(secrets);
            throw new IllegalStateException("not these");
        })) {
            assertThat(watch).isNotNull();
            replace(file);
            loaded.take();
            loaded.take();
        }
    }

    private static void replace(final Path file) throws IOException {
        Files.deleteIfExists(file);
        SecretsFile.write(file, Secrets.generate(new SecureRandom()));
    }
}
