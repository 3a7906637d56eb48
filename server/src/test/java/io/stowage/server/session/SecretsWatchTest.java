package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.server.TestServers;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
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
        final List<Path> files = List.of(file);
        try (FileWatch watch = new FileWatch(files, FileWatch.versions(files), () -> {
            loaded.add(SecretsFile.read(file));
            throw new IllegalStateException("not these");
        })) {
            watch.start();
            replace(file);
            loaded.take();
            loaded.take();
            assertThat(watch.hasFailed()).isTrue();
        }
    }

    @Test
    void shouldLoadSecretsThatWereRotatedWhileTheServerStarted() throws IOException, InterruptedException {
        final Path file = directory.resolve("secrets");
        replace(file);
        final StandaloneServer.Context ctx = TestServers.context(directory.resolve("data"));
        final Secrets revoked = ctx.sessions().secretsFile(file).secrets();

        replace(file);

        try (StandaloneServer server = StandaloneServer.launch(ctx)) {
            final SessionContext sessions = server.context().sessions();
            while (Arrays.equals(sessions.secrets().of(Role.OPERATOR), revoked.of(Role.OPERATOR))) {
                Thread.sleep(10);
            }
            assertThat(sessions.secrets().of(Role.OPERATOR))
                    .isEqualTo(SecretsFile.read(file).of(Role.OPERATOR));
        }
    }

    @Test
    void shouldNotTakeAWriteToAPipeForAChange() throws IOException {
        final Path pipe = directory.resolve("secrets");
        Subprocess.of("mkfifo").arguments(pipe.toString()).runChecked();
        final List<?> before = FileWatch.versions(List.of(pipe));

        Subprocess.of("touch").arguments("-t", "200001010000", pipe.toString()).runChecked();

        assertThat(FileWatch.versions(List.of(pipe))).isEqualTo(before);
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

    /** Replaces the file with one of another inode, because size and modification time may be the same. */
    private static void replace(final Path file) throws IOException {
        final Path next = file.resolveSibling("next");
        SecretsFile.write(next, Secrets.generate(new SecureRandom()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
