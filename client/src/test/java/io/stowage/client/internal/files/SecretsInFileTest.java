package io.stowage.client.internal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the shared cache of a secrets file misses no change to the file. */
class SecretsInFileTest {
    @TempDir
    private Path directory;

    @Test
    void shouldSeeEachChangeAtOnce() throws IOException {
        final Path file = write("01", 1_000);
        final SecretsInFile secrets = new SecretsInFile(file);

        write("02", 2_000);
        assertThat(secrets.of(Role.CHUNK)).containsOnly(2);

        // Two writes with the same modification time.
        final long recentMs = System.currentTimeMillis() + 60_000;
        write("03", recentMs);
        assertThat(secrets.of(Role.CHUNK)).containsOnly(3);
        write("04", recentMs);
        assertThat(secrets.of(Role.CHUNK)).containsOnly(4);
    }

    @Test
    void shouldRefuseACachedFileThatBecomesWorldReadable() throws IOException {
        final Path file = write("01", 1_000);
        assertThat(new SecretsInFile(file).of(Role.CHUNK)).containsOnly(1);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThatThrownBy(() -> new SecretsInFile(file)).hasMessageContaining("chmod 600");
    }

    private Path write(final String hexByte, final long writtenMs) throws IOException {
        final Path file = Files.writeString(directory.resolve("secrets"), "CHUNK=" + hexByte.repeat(32));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return Files.setLastModifiedTime(file, FileTime.fromMillis(writtenMs));
    }
}
