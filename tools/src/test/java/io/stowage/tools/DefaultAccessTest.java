package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.faults.FreePorts;
import io.stowage.server.config.Key;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests whom the servers of {@code serve} and {@code init} admit by default, on new directories and on older ones. */
@Timeout(300)
class DefaultAccessTest {
    private final int port = FreePorts.inARow(3) + 1;

    @TempDir
    private Path scratch;

    @Test
    void shouldNeedASecretThatTheOwnerFindsWithoutTheDirectory() throws IOException {
        try (BackgroundCommand _ = serve()) {
            assertThat(health()).doesNotContain("NO_SECRETS", "ACCESS_UNPROTECTED");
            assertThat(status("/readyz", "")).isEqualTo(200);
            assertThat(status("/livez", "")).isEqualTo(200);
            for (final String path : new String[] {"/", "/console/status.json", "/metrics/chunks", "/version"}) {
                assertThat(status(path, "")).as(path).isEqualTo(401);
            }
            assertThat(status("/version", "Bearer " + secret("read-only"))).isEqualTo(200);
            assertThat(status("/version", "Bearer " + secret("agent"))).isEqualTo(401);
            assertThat(status("/version", "Basic ?")).isEqualTo(401);
        }
    }

    @Test
    void shouldKeepADirectoryWithoutSecretsOpenAndReportIt() throws IOException {
        try (BackgroundCommand _ = serve("--insecure")) {
            assertThat(health()).contains("NO_SECRETS");
        }
        try (BackgroundCommand _ = serve()) {
            assertThat(health()).contains("NO_SECRETS", "--add-secrets");
            assertThat(status("/version", "")).isEqualTo(200);
        }
        assertThat(data().resolve("secrets")).doesNotExist();
    }

    @Test
    void shouldKeepTheAdminListenerOfAnEarlierVersionOpenUntilTheLoginIsSet() throws IOException {
        try (JournalDirectoryLock lock = JournalDirectoryLock.acquire(data(), System::currentTimeMillis)) {
            lock.level(FeatureLevel.V0_8);
        }
        // The second start finds a higher feature level.
        for (int start = 0; start < 2; start++) {
            try (BackgroundCommand _ = serve()) {
                assertThat(status("/version", "")).isEqualTo(200);
                assertThat(health()).contains("ACCESS_UNPROTECTED", "admin.login = true");
            }
        }
        try (BackgroundCommand _ = serve("-Dadmin.login=true")) {
            assertThat(status("/version", "")).isEqualTo(401);
            assertThat(health()).doesNotContain("ACCESS_UNPROTECTED");
        }
    }

    @Test
    void shouldNotInventSecretsForANewMember() {
        final Cli.Result refused = Cli.run(
                "serve",
                "--dir=" + data(),
                "--member=0",
                "--seconds=1",
                "-Dcluster.members=0=localhost:" + FreePorts.inARow(10),
                "-Dserver.cluster-id=" + UUID.randomUUID());

        assertThat(refused.errorLine(ExitCode.FAILED)).contains("needs its cluster's secrets", "--insecure");
        assertThat(data().resolve("secrets")).doesNotExist();
    }

    @Test
    void shouldPrepareEncryptedMembersUnlessInsecure() {
        final String members = "--members=0=alpha:5710,1=beta:5710,2=gamma:5710";
        Cli.run("init", "--dir=" + scratch.resolve("default"), members).text();
        Cli.run("init", "--dir=" + scratch.resolve("open"), members, "--insecure")
                .text();

        final Settings secure = Settings.ofFile(scratch.resolve("default/member-1/stowage.conf"));
        assertThat(secure.string(Key.TLS_ENDPOINT)).isEqualTo("0.0.0.0:5709");
        assertThat(secure.string(Key.CLUSTER_ENCRYPTION)).isEqualTo("required");
        assertThat(secure.isTrue(Key.SESSION_REMOTE_WITHOUT_TLS)).isFalse();
        final Settings open = Settings.ofFile(scratch.resolve("open/member-1/stowage.conf"));
        assertThat(open.string(Key.TLS_ENDPOINT)).isEmpty();
        assertThat(open.isTrue(Key.SESSION_REMOTE_WITHOUT_TLS)).isTrue();
        assertThat(open.isTrue(Key.ADMIN_LOGIN)).isFalse();
        assertThat(Cli.run("init", "--dir=" + data(), "--insecure", "--tls").status())
                .isEqualTo(ExitCode.USAGE);
    }

    private Path data() {
        return scratch.resolve("data");
    }

    private BackgroundCommand serve(final String... options) {
        final BackgroundCommand server = new BackgroundCommand(Stream.concat(
                        Stream.of(
                                "serve",
                                "--dir=" + data(),
                                "--port=" + port,
                                "-Dsession.max-sessions=16",
                                "-Dmedia.liveness-timeout=60s"),
                        Stream.of(options))
                .toArray(String[]::new));
        server.await("serving cluster");
        return server;
    }

    /** Runs {@code health} with a directory that has no secrets. */
    private String health() {
        return Cli.run("health", "--dir=" + scratch, "--connect=127.0.0.1:" + port, "--timeout=60")
                .text();
    }

    private String secret(final String role) throws IOException {
        return Files.readAllLines(data().resolve("secrets." + role)).getLast();
    }

    private int status(final String path, final String authorization) throws IOException {
        final HttpURLConnection request = (HttpURLConnection)
                URI.create("http://localhost:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            if (!authorization.isEmpty()) {
                request.setRequestProperty("Authorization", authorization);
            }
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }
}
