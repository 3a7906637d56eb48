package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests backing up a running standalone server over TLS, and restoring that backup. */
@Timeout(300)
class ServerBackupTest {
    @TempDir
    private Path scratch;

    @Test
    @Tag("slow")
    void shouldRestoreTheBackupOfARunningServerAndRefuseForeignOrDamagedFiles() throws IOException {
        final Path data = scratch.resolve("data");
        final Path backup = scratch.resolve("backup");
        Cli.run("init", "--tls", "--tls-name", "localhost", "--dir", data.toString())
                .text();
        try (StandaloneServer server = launch(data)) {
            final String connect = "--connect=tls:localhost:" + server.tlsPort();
            Cli.run("pool", "create", "kept", connect, "--timeout=60", "--dir=" + data)
                    .text();
            Cli.run("cluster", "backup", "--to=" + backup, connect, "--timeout=60", "--dir=" + data)
                    .text();

            try (FileChannel running = FileChannel.open(
                    backup.resolve("copy.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                assertThat(running.tryLock()).isNotNull();
                final Path download = Files.createDirectory(backup.resolve("downloading"));
                assertThat(Cli.run("cluster", "backup", "--to=" + backup, connect, "--timeout=60", "--dir=" + data)
                                .errorLine(ExitCode.FAILED))
                        .contains("is in use");
                assertThat(download).exists();
            }
        }

        final Path used = Files.createDirectory(scratch.resolve("used"));
        Files.writeString(used.resolve("limits.conf"), "limits.pools = 1");
        assertThat(restore(backup, used).errorLine(ExitCode.FAILED)).contains("limits.conf already exists");

        final Path restored = scratch.resolve("restored");
        assertThat(restore(backup, restored).text()).doesNotContain("still needed");
        try (StandaloneServer server = launch(restored)) {
            assertThat(Cli.run(
                                    "pool",
                                    "list",
                                    "--connect=tls:localhost:" + server.tlsPort(),
                                    "--timeout=60",
                                    "--dir=" + restored)
                            .text())
                    .contains("kept");
            assertThat(Cli.run(
                                    "cluster",
                                    "backup",
                                    "--to=" + backup,
                                    "--connect=tls:localhost:" + server.tlsPort(),
                                    "--dir=" + restored)
                            .errorLine(ExitCode.FAILED))
                    .contains("another history");
        }

        final Path snapshot = new SnapshotStore(backup).list().getFirst().path();
        final byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);
        assertThat(restore(backup, scratch.resolve("other")).errorLine(ExitCode.FAILED))
                .contains("is damaged");
    }

    @Test
    void shouldRefuseAClusterIdThatItCannotCheck() {
        assertThat(Cli.run("cluster", "snapshot", "--cluster=" + UUID.randomUUID(), "--dir=" + scratch)
                        .errorLine(ExitCode.USAGE))
                .contains("cannot check --cluster");
    }

    @Test
    @Tag("slow")
    void shouldNameTheAgentSettingsThatAllMembersGetFromOneMachine() throws IOException {
        final Path data = scratch.resolve("data");
        Cli.run("init", "--tls", "--tls-name", "localhost", "--dir", data.toString())
                .text();
        launch(data).close();
        Files.writeString(
                data.resolve(Settings.FILE),
                "agent { rack = r7, chunk-directories = [/data/a], write-probe = false }\n",
                StandardOpenOption.APPEND);

        assertThat(Cli.run(
                                "cluster",
                                "restore",
                                "--from=" + data,
                                "--dir=" + scratch.resolve("members"),
                                "--members=0=alpha:5710,1=beta:5710,2=gamma:5710")
                        .text())
                .contains("check          agent.chunk-directories (");
        assertThat(scratch.resolve("members/member-1").resolve(Settings.FILE))
                .content()
                .doesNotContain("r7");
        assertThat(restore(data, scratch.resolve("server")).text()).doesNotContain("agent.rack");
    }

    private Cli.Result restore(final Path backup, final Path to) {
        return Cli.run(
                "cluster",
                "restore",
                "--from=" + backup,
                "--dir=" + to,
                "--secrets=" + scratch.resolve("data/secrets"));
    }

    private static StandaloneServer launch(final Path directory) {
        final Settings settings = Settings.load(
                directory.resolve(Settings.FILE),
                Map.of(
                        "tls.endpoint", "localhost:0",
                        "server.endpoint", "",
                        "admin.endpoint", "none",
                        "session.timeout", "60s",
                        "session.handshake-timeout", "30s",
                        "media.liveness-timeout", "60s"));
        return StandaloneServer.launch(
                ServerSettings.context(settings, directory).limits(Limits.small()));
    }
}
