package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests commands and an agent that connect to a server over TLS, with certificates created by the manual's commands.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class TlsCommandsTest {
    private Path data;
    private Path clientDirectory;
    private Authority otherAuthority;
    private StandaloneServer server;
    private String tlsEndpoint;

    @BeforeAll
    void launch(@TempDir final Path scratch) throws IOException, InterruptedException {
        otherAuthority = new Authority(scratch.resolve("other"));
        data = scratch.toRealPath().resolve("data");
        clientDirectory = Files.createDirectory(scratch.resolve("elsewhere"));
        Cli.run("init", "--insecure", "--dir", data.toString()).text();
        final Matcher blocks = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/operating/security.md")));
        while (blocks.find()) {
            Subprocess.of("sh", "-ec", blocks.group(1).replace("-days 365 ", "-days 3 "))
                    .in(data)
                    .runChecked();
        }
        Files.copy(data.resolve("ca.crt"), clientDirectory.resolve("ca.crt"));
        final Settings settings = Settings.load(
                null,
                Map.of(
                        "tls.endpoint", "localhost:0",
                        "tls.client-ca", "ca.crt",
                        "server.endpoint", "localhost:0",
                        "admin.endpoint", "localhost:0",
                        "session.max-sessions", "64",
                        "session.timeout", "60s",
                        "session.handshake-timeout", "30s",
                        "media.liveness-timeout", "60s"));
        server = StandaloneServer.launch(ServerSettings.context(settings, data).limits(Limits.small()));
        tlsEndpoint = "localhost:" + server.tlsPort();
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    @Test
    void shouldServeAnAgentOnOneConnectionAndAnOperatorByCertificate() throws InterruptedException, IOException {
        final Thread agent = new Thread(() -> run(
                "agent",
                "--tls",
                "--connect",
                tlsEndpoint,
                "--secrets",
                data.resolve("secrets.agent").toString(),
                "--chunks",
                "3",
                "--data-ip",
                "10.9.8.7",
                "--first-port",
                "20001"));
        agent.start();
        try {
            final IdleStrategy idle = new SleepingMillisIdleStrategy(200);
            while (runAsOperator("chunk", "list").text().split("HEALTHY", -1).length <= 3
                    || !metrics().contains("\nstowage_tls_connections 1.0\n")) {
                assertThat(agent.isAlive() && !Thread.interrupted()).isTrue();
                idle.idle();
            }
            assertThat(runAsOperator("alloc", "--replicas", "1", "--thick").text())
                    .contains("reserved for extent manager");
        } finally {
            agent.interrupt();
            agent.join();
        }
    }

    @Test
    void shouldWarnBeforeTheServerCertificateExpires() throws IOException {
        assertThat(runAsOperator("health").out())
                .contains("WARN CERTIFICATE_ENDS: the server's certificate expires in ");
        assertThat(metrics())
                .contains("stowage_finding{code=\"CERTIFICATE_ENDS\",level=\"warn\"} 1.0")
                .containsPattern("\nstowage_tls_certificate_expiry_timestamp_seconds [1-9]");
    }

    @Test
    void shouldWarnBeforeTheClientCertificateExpires() {
        otherAuthority.openssl(
                "req -x509 -key %1$s/ada.key -days 2 -subj /OU=operator/CN=ada -CA %1$s/ca.crt -CAkey %1$s/ca.key -out brief.crt"
                        .formatted(data));
        final Cli.Result health = run(
                "health",
                "--connect",
                tlsEndpoint,
                "--tls-cert",
                otherAuthority.ca().resolveSibling("brief.crt").toString(),
                "--tls-key",
                data.resolve("ada.key").toString());

        assertThat(health.errorLine(ExitCode.OK)).contains("warning: the client certificate", "brief.crt expires in ");
        assertThat(runAsOperator("health").err()).isEmpty();
    }

    @Test
    void shouldSayThatThePortNeedsTls() {
        final String directory = clientDirectory.toString();
        assertThat(run("pool", "list", "--connect", tlsEndpoint).errorLine(ExitCode.FAILED))
                .contains(tlsEndpoint + ": this port needs --tls");
        assertThat(Cli.run(
                                "pool",
                                "list",
                                "--connect",
                                "cluster:0=" + tlsEndpoint,
                                "--timeout",
                                "1",
                                "--dir",
                                directory)
                        .errorLine(ExitCode.FAILED))
                .contains("this port needs --tls");
        assertThat(run("pool", "list", "--connect", tlsEndpoint + ',' + tlsEndpoint)
                        .errorLine(ExitCode.FAILED))
                .contains("--tls");
        // The admin listener accepts TCP connections too.
        assertThat(run(
                                "pool",
                                "list",
                                "--connect",
                                URI.create(server.adminUrl()).getAuthority())
                        .errorLine(ExitCode.FAILED))
                .contains("no server listens");
    }

    @Test
    void shouldAcceptCommonEndpointNotations() {
        final String secrets = data.resolve("secrets.operator").toString();
        final String dead = "localhost:" + FreePorts.inARow(1);
        for (final String written :
                List.of("tls:" + tlsEndpoint, " HTTPS://" + tlsEndpoint + "/ ", "TLS:" + dead + ", " + tlsEndpoint)) {
            assertThat(run("pool", "list", "--connect", written, "--secrets", secrets)
                            .status())
                    .as(written)
                    .isZero();
        }
        assertThat(run("pool", "list", "--tls", "--secrets", secrets, "-D", "tls.endpoint=0.0.0.0:" + server.tlsPort())
                        .status())
                .isZero();
    }

    @Test
    void shouldExplainTlsConnectionErrors() throws IOException {
        assertThat(run(
                                "status",
                                "--connect",
                                tlsEndpoint,
                                "--tls-ca",
                                otherAuthority.ca().toString())
                        .errorLine(ExitCode.FAILED))
                .contains(tlsEndpoint, "not signed by a CA that this client trusts", "--tls-ca");
        assertThat(run("status", "--tls", "--connect", "127.0.0.1:" + server.tlsPort())
                        .errorLine(ExitCode.FAILED))
                .contains("not match this host name");
        assertThat(run("status", "--tls", "--connect", tlsEndpoint).errorLine(ExitCode.FAILED))
                .contains("the proof does not match the secret of OPERATOR");
        assertThat(run("status", "--connect", tlsEndpoint, "--tls-ca", "missing.crt")
                        .errorLine(ExitCode.FAILED))
                .contains("there is no file missing.crt");
        assertThat(run("status", "--tls", "--connect", "cluster:0=a:5710").errorLine(ExitCode.FAILED))
                .contains("is not a TLS endpoint");
        assertThat(run("status", "--tls").errorLine(ExitCode.FAILED)).contains("add --connect HOST:PORT");
        assertThat(metrics()).containsPattern("\nstowage_tls_refused_total [1-9]");
    }

    @Test
    void shouldReadCommonKeyFormatsAndEncodings() throws IOException {
        final Path directory = otherAuthority.ca().resolveSibling("");
        for (final String kind : List.of("rsa:2048", "ed25519", "ec -pkeyopt ec_paramgen_curve:P-384")) {
            otherAuthority.openssl("req -x509 -newkey " + kind + " -nodes -subj /CN=a -keyout a.key -out a.crt");
            otherAuthority.openssl("pkey -in a.key -out old.key" + (kind.equals("ed25519") ? "" : " -traditional"));
            new TlsFiles(null, directory.resolve("a.crt"), directory.resolve("old.key")).read();
        }
        final String both = "Bag Attributes\n" + Files.readString(directory.resolve("a.key"))
                + Files.readString(directory.resolve("a.crt"));
        for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            final Path file =
                    Files.writeString(directory.resolve("both.pem"), '\uFEFF' + both.replace("\n", " \r\n"), charset);
            assertThat(new TlsFiles(file, file, null).read()).isNotNull();
        }

        otherAuthority.openssl("pkey -in a.key -out locked.key -aes128 -passout pass:word");
        otherAuthority.openssl("x509 -in a.crt -outform DER -out a.der");
        assertThatThrownBy(new TlsFiles(null, directory.resolve("a.crt"), directory.resolve("locked.key"))::read)
                .hasMessageContaining("has a passphrase");
        assertThatThrownBy(new TlsFiles(null, directory.resolve("a.crt"), null)::read)
                .hasMessageContaining("contains no private key");
        assertThatThrownBy(new TlsFiles(directory.resolve("a.der"), null, null)::read)
                .hasMessageContaining("a.der")
                .hasMessageContaining("-inform DER");
    }

    private Cli.Result runAsOperator(final String... args) {
        return run(Stream.concat(
                        Stream.of(args),
                        Stream.of(
                                "--connect", tlsEndpoint,
                                "--tls-cert", data.resolve("ada.crt").toString(),
                                "--tls-key", data.resolve("ada.key").toString()))
                .toArray(String[]::new));
    }

    private Cli.Result run(final String... args) {
        return Cli.run(Stream.concat(Stream.of(args), Stream.of("--dir", clientDirectory.toString(), "--timeout", "60"))
                .toArray(String[]::new));
    }

    private String metrics() throws IOException {
        try (InputStream page =
                URI.create(server.adminUrl() + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
