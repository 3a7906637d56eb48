package io.stowage.server.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.server.TestServers;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
    @TempDir
    private Path scratch;

    @Test
    void shouldCreateServerDirectoriesOwnerOnly() throws IOException {
        final Path directory = scratch.resolve("new").resolve("server");
        try (StandaloneServer server = StandaloneServer.launch(TestServers.context(directory))) {
            assertThat(permissions(directory)).isEqualTo("rwx------");
            assertThat(permissions(Path.of(server.aeronDirectoryName()))).isEqualTo("rwx------");
        }
    }

    @Test
    void shouldWarnIfExistingDirectoryIsAccessibleToOthers() throws IOException {
        final Path open = Files.createDirectory(
                scratch.resolve("open"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        assertThat(OwnerOnly.warnings(open)).isEmpty();

        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThat(OwnerOnly.warnings(open))
                .containsExactly("other users of this machine can access " + open + "; run 'chmod 700 " + open + "'");
        assertThat(permissions(OwnerOnly.createDirectory(open))).isEqualTo("rwxr-xr-x");
    }

    @Test
    void shouldWarnOfAnyGroupButRoots() throws IOException {
        assumeTrue(Files.getAttribute(scratch, "unix:uid").equals(0), "only root can choose any group");
        Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxrwx---"));

        Files.setAttribute(scratch, "unix:gid", 0);
        assertThat(OwnerOnly.warnings(scratch)).isEmpty();

        Files.setAttribute(scratch, "unix:gid", 100);
        assertThat(OwnerOnly.warnings(scratch)).hasSize(1);
    }

    private static String permissions(final Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }
}
