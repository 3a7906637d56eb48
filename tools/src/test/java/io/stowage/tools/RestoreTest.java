package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.config.Key;
import io.stowage.tools.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One server from the directory of one; a cluster's backup is restored in {@link ReturningMembersTest}. */
@Timeout(300)
class RestoreTest {
    @TempDir
    private Path scratch;

    @Test
    void shouldRestoreAServerAndLeaveTheBackupAsItIs() throws IOException {
        final Path backup = scratch.resolve("backup");
        final Path restored = scratch.resolve("restored");
        final String[] restore = {"cluster", "restore", "--from", backup.toString(), "--dir", restored.toString()};
        final String cluster;
        try (TestServer server = TestServer.launch(backup).fill()) {
            cluster = server.clusterId();
            assertThat(Cli.run(restore).complaint(ExitCode.FAILED)).contains("is in use: stop the server");
        }
        Files.writeString(backup.resolve("stowage.conf"), "server.endpoint = \"localhost:6001\"\n");
        final List<String> before = files(backup);

        assertThat(Cli.run(restore).text()).contains(cluster, "stowage serve --dir " + restored, "The secrets are new");

        assertThat(files(backup)).isEqualTo(before);
        assertThat(Cli.run(restore).complaint(ExitCode.FAILED)).contains("exists already and is left as it is");
        assertThat(Settings.load(restored.resolve("stowage.conf"), Map.of()).string(Key.SERVER_ENDPOINT))
                .isEqualTo("localhost:6001");
        try (TestServer server = TestServer.launch(restored)) {
            assertThat(server.clusterId()).isEqualTo(cluster);
            assertThat(server.run("chunk", "list", "--json", "--connect", "ipc").json())
                    .hasSize(3);
            // Id 4 may have been given since the backup.
            assertThat(server.run("chunk", "register", "10.0.0.1:10202", "--json", "--connect", "ipc")
                            .json()
                            .get("chunk")
                            .intValue())
                    .isGreaterThan(100);
        }
    }

    private static List<String> files(final Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
