package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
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

    @Test
    void shouldRefuseSecretsThatLockOutAMember() {
        final SecureRandom random = new SecureRandom();
        final Secrets shared = Secrets.generate(random);
        final Secrets current = shared.withMembers(random, List.of(0, 1, 2));
        final SessionContext sessions = new SessionContext();
        sessions.renewSecrets(shared);
        assertThatThrownBy(() -> sessions.renewSecrets(shared.only(Role.CHUNK))).hasMessageContaining("lack MEMBER");

        sessions.renewSecrets(current);
        assertThatThrownBy(() -> sessions.renewSecrets(current.withMembers(random, List.of(0, 1))))
                .hasMessageContaining("lack " + Secrets.OF_MEMBER + 2);
        assertThat(sessions.secrets()).isSameAs(current);

        sessions.renewSecrets(shared);
        assertThat(sessions.secrets()).isSameAs(shared);
    }

    private static void replace(final Path file) throws IOException {
        Files.deleteIfExists(file);
        SecretsFile.write(file, Secrets.generate(new SecureRandom()));
    }
}
