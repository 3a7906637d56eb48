package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests restoring a standalone server from a copy of its data directory. {@link ReturningMembersTest} covers restoring
 * a cluster's backup.
 */
@Timeout(300)
@Tag("slow")
class RestoreTest {
    @TempDir
    private Path scratch;

    @Test
    void shouldRestoreAServerWithoutChangingTheBackup() throws IOException {
        final Path backup = scratch.resolve("backup");
        final Path restored = scratch.resolve("restored");
        final String[] restore = {"cluster", "restore", "--from", backup.toString(), "--dir", restored.toString()};
        final String cluster;
        try (TestServer server = TestServer.launch(backup).withThreeNodes()) {
            cluster = server.clusterId();
            runScenario(server, """
                    {"command":"connectEm","em":7,"incarnation":1}
                    {"command":"reportSpace","em":7,"version":1,"rows":[]}
                    {"command":"connectEm","em":8,"incarnation":1}
                    """);
            assertThat(health(server)).doesNotContain("STATE_RESTORED");
            assertThat(Cli.run("cluster", "backup", "--once", "--dir", backup.toString(), "--to", restored.toString())
                            .errorLine(ExitCode.FAILED))
                    .contains("standalone server", "cp -aL " + backup + ' ' + restored);
            assertThat(Cli.run(restore).errorLine(ExitCode.FAILED)).contains("is in use: stop the server");
        }
        Files.writeString(backup.resolve("stowage.conf"), "server.endpoint = \"localhost:6001\"\n");
        final List<String> before = files(backup);

        assertThat(Cli.run(restore).text())
                .contains(
                        cluster,
                        "stowage serve --dir " + restored,
                        "The secrets are new",
                        "will listen on localhost:6001");
        assertThat(SecretsFile.read(restored.resolve("secrets.agent")).of(Role.CHUNK))
                .isEqualTo(SecretsFile.read(restored.resolve("secrets")).of(Role.CHUNK));

        assertThat(files(backup)).isEqualTo(before);
        assertThat(Cli.run(restore).errorLine(ExitCode.FAILED)).contains("already exists and was not changed");
        assertThat(Settings.load(restored.resolve("stowage.conf"), Map.of()).string(Key.SERVER_ENDPOINT))
                .isEqualTo("localhost:6001");
        try (TestServer server = TestServer.launch(restored)) {
            assertThat(server.clusterId()).isEqualTo(cluster);
            assertThat(server.run("chunk", "list", "--json", "--connect", "ipc").json())
                    .hasSize(3);
            // New chunk IDs skip ahead, because ID 4 may have been assigned after the backup.
            assertThat(server.run("chunk", "register", "10.0.0.1:10202", "--json", "--connect", "ipc")
                            .json()
                            .get("chunk")
                            .intValue())
                    .isGreaterThan(100);
            assertWarnsUntilAllClientsHaveReported(server);
        }
        assertRoleSecretsAreRestored(restored);
    }

    @Test
    void shouldRestoreAJournalBehindASymbolicLink() throws IOException {
        final Path backup = scratch.resolve("backup");
        final Path restored = scratch.resolve("restored");
        try (TestServer server = TestServer.launch(backup)) {
            server.run("pool", "create", "goldpool", "--connect", "ipc").text();
        }
        final Path journal = backup.resolve("journal");
        Files.createSymbolicLink(journal, Files.move(journal, scratch.resolve("other-disk")));

        Cli.run("cluster", "restore", "--from=" + backup, "--dir=" + restored).text();

        assertThat(Cli.run("export", restored.toString()).text()).contains("goldpool");
    }

    @Test
    void shouldRefuseALogBackupWithAnEmptyIndex() throws IOException {
        final Path backup = scratch.resolve("backup");
        Files.createDirectories(backup.resolve("archive"));
        Files.createFile(Files.createDirectory(backup.resolve("cluster")).resolve("recording.log"));
        Files.writeString(backup.resolve("backup.conf"), "server.cluster-id = \"" + UUID.randomUUID() + "\"\n");

        assertThat(Cli.run("cluster", "restore", "--from=" + backup, "--dir=" + scratch.resolve("restored"))
                        .errorLine(ExitCode.FAILED))
                .contains("it has no log");
    }

    private void assertRoleSecretsAreRestored(final Path backup) throws IOException {
        final Path again = scratch.resolve("again");
        final Set<PosixFilePermission> readOnly = Set.of(PosixFilePermission.OWNER_READ);
        Files.setPosixFilePermissions(backup.resolve("secrets.agent"), readOnly);

        Cli.run("cluster", "restore", "--from", backup.toString(), "--dir", again.toString())
                .text();

        assertThat(again.resolve("secrets.agent")).hasSameBinaryContentAs(backup.resolve("secrets.agent"));
        assertThat(Files.getPosixFilePermissions(again.resolve("secrets.agent")))
                .isEqualTo(readOnly);
    }

    /**
     * Asserts that STATE_RESTORED is reported until extent manager 7 has sent a report and every chunk a keepalive. The
     * server does not wait for extent manager 8, which has never reported, like the one that {@code stowage alloc}
     * uses.
     */
    private static void assertWarnsUntilAllClientsHaveReported(final TestServer server) {
        assertThat(health(server))
                .contains(
                        "WARN STATE_RESTORED", "1 extent manager has not reported and 3 chunks have sent no keepalive")
                .contains("extent manager 7", "chunk 2 (n2:10201)", "allocations and rebuilds wait")
                .doesNotContain("extent manager 8");

        runScenario(server, """
                {"command":"setConfig","key":"RESTORE_WAIT_MS","value":1000}
                {"expect":{"result":"OK"}}
                """);
        assertThat(server.run("alloc", "--connect", "ipc").err())
                .contains("waiting for the extent managers' reports")
                .doesNotContain("have not reported");
        assertThat(health(server)).contains("space is granted on outdated totals");

        runScenario(server, """
                {"command":"reportSpace","em":7,"incarnation":1,"version":2,"rows":[\
                {"chunk":4,"tier":"CAPACITY","provision":"THICK","segments":1,"bytes":4096}]}
                """);
        assertThat(health(server)).contains("extent manager 7: has segments on chunk 4, which joined after the backup");

        runScenario(server, """
                {"command":"reportSpace","em":7,"incarnation":1,"version":3,"rows":[]}
                """);
        assertThat(health(server)).contains("since then 3 chunks have sent no keepalive");

        for (int chunk = 1; chunk <= 3; chunk++) {
            runScenario(server, """
                    {"command":"keepAlive","chunk":%d,"incarnation":1,"fence":"none",\
                    "tiers":{"CAPACITY":{"total":1099511627776}}}
                    {"expect":{"result":"OK"}}
                    """.formatted(chunk));
        }
        assertThat(health(server)).doesNotContain("STATE_RESTORED");
    }

    private static String health(final TestServer server) {
        return server.run("health", "detail", "--connect", "ipc").out();
    }

    private static void runScenario(final TestServer server, final String lines) {
        server.runWithInput(lines, "scenario", "-", "--connect", "ipc").text();
    }

    private static List<String> files(final Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
