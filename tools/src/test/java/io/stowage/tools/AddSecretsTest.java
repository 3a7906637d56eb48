package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.session.Exposure;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code stowage init --add-secrets}, and the warning about a server without secrets. */
@Timeout(300)
class AddSecretsTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path directory;

    @Test
    void shouldWarnOfOtherUsersUntilSecretsAreAdded() throws IOException {
        try (StandaloneServer server = launch();
                ServerConnection inProcess = ServerConnection.of(server, TIMEOUT_NS)) {
            // given
            connectWithoutASecret(inProcess);
            assertThat(run("health"))
                    .contains("WARN NO_SECRETS: ", "every user of its machine", "'stowage init --add-secrets'");
            assertThat(run("status")).doesNotContain("NO_SECRETS");

            // when
            assertThat(Cli.run("init", "--add-secrets", "--dir", directory.toString())
                            .text())
                    .containsPattern("SERVICE_MANAGER on this machine .* restart it with .*secrets.service-manager")
                    .doesNotContain("OPERATOR");
            final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
            while (server.context().sessions().secrets().isEmpty() && !Thread.interrupted()) {
                idle.idle();
            }

            // then: the command line and the server's in-process clients can still connect
            assertThat(run("health")).doesNotContain("NO_SECRETS", "SECRET_REFUSED");
            BlockingOperator.connect(inProcess.newSession(Role.OPERATOR), TIMEOUT_NS)
                    .close();
            assertThatThrownBy(() -> connectWithoutASecret(inProcess)).isInstanceOf(StowageException.class);
            assertThat(run("health"))
                    .contains(
                            "WARN SECRET_REFUSED: 1 client refused for a wrong or missing secret\n",
                            "    service manager 0: wrong secret, refused 1 time\n");
            assertThat(Cli.run("init", "--add-secrets", "--dir", directory.toString())
                            .errorLine(ExitCode.FAILED))
                    .contains("has secrets already");
        }
    }

    @Test
    void shouldGiveSecretsToAllMembersOrToNone() throws IOException {
        for (int id = 0; id < 3; id++) {
            final Path member = directory.resolve("member-" + id);
            Files.createDirectories(member.resolve("cluster"));
            Files.writeString(
                    member.resolve("stowage.conf"),
                    "cluster.members = \"0=localhost:5710,1=localhost:5720,2=localhost:5730\"\n");
        }
        final Path first = directory.resolve("member-0");
        assertThat(Cli.run("init", "--add-secrets", "--dir", first.toString()).errorLine(ExitCode.FAILED))
                .contains("all 3 members need the same secrets");

        Cli.run("init", "--add-secrets", "--dir", directory.toString()).text();

        assertThat(directory.resolve("member-2/secrets")).hasSameBinaryContentAs(first.resolve("secrets"));
        assertThat(SecretsFile.read(first.resolve("secrets")).isSharedByMembers())
                .isFalse();
    }

    @Test
    void shouldRecreateAMissingRoleFileFromExistingSecrets() throws IOException {
        Cli.run("init", "--dir", directory.toString()).text();
        Files.createDirectory(directory.resolve("journal"));
        final Path agentSecrets = directory.resolve("secrets.agent");
        final String before = Files.readString(agentSecrets);
        Files.delete(agentSecrets);
        assertThat(Cli.run("init", "--dir", directory.toString()).errorLine(ExitCode.FAILED))
                .contains("--add-secrets");

        assertThat(Cli.run("init", "--add-secrets", "--dir", directory.toString())
                        .text())
                .contains("secrets.agent")
                .doesNotContain("secrets.operator");

        assertThat(agentSecrets).hasContent(before);
    }

    @Test
    void shouldWriteNothingWhereNoServerHasRun() {
        assertThat(Cli.run("init", "--add-secrets", "--dir", directory.toString())
                        .errorLine(ExitCode.FAILED))
                .contains("no server has run on");
        assertThat(directory).isEmptyDirectory();
    }

    private StandaloneServer launch() throws IOException {
        final Settings settings = Settings.load(
                null,
                Map.of(
                        "server.endpoint", "",
                        "admin.endpoint", "none",
                        "media.liveness-timeout", "60s"));
        final StandaloneServer.Context context = ServerSettings.context(settings, directory.toRealPath())
                .limits(Limits.small())
                .idleStrategy(IdleStrategyKind.BACKOFF);
        context.sessions().exposures(Set.of(Exposure.NO_SECRETS));
        return StandaloneServer.launch(context);
    }

    private static void connectWithoutASecret(final ServerConnection connection) {
        StowageClient.connect(connection.newSession(Role.SERVICE_MANAGER).secretSupplier(() -> new byte[0]))
                .close();
    }

    private String run(final String command) {
        return Cli.run(command, "--dir", directory.toString(), "--timeout", "60")
                .text();
    }
}
