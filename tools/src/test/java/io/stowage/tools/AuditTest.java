package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.server.audit.AuditLog;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests the audit trail and the pages of the TLS listener, on servers that {@code init --tls} has set up. */
@Timeout(300)
@Tag("slow")
class AuditTest {
    private final int firstPort = FreePorts.inARow(30) + 1;
    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER_NAME);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "admin.endpoint",
            "none",
            "session.max-sessions",
            "64",
            "session.timeout",
            "60s",
            "session.handshake-timeout",
            "30s",
            "media.liveness-timeout",
            "60s",
            "server.max-command-bytes",
            "64KiB"));
    private String connect = "tls:localhost:" + firstPort;

    @TempDir
    private Path root;

    @BeforeEach
    void captureLog() {
        Subprocess.assumeInstalled("curl", "openssl");
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
    }

    @AfterEach
    void releaseLog() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void shouldListChangesOverEveryTransportAfterARestart() throws IOException {
        init("--tls-name", "localhost");
        // An entry that identifies a client then never shares a batch with its command.
        settings.put("server.max-batch-commands", "1");
        try (var _ = standalone()) {
            makeChanges(0);
            Cli.run("pool", "create", "local", "--dir", root.toString(), "--connect", "ipc")
                    .text();
        }
        try (var _ = standalone()) {
            assertChanges();
            assertThat(audit("--limit", "1")).containsExactly(" OPERATOR ipc CreatePool name=\"local\" OK");
            assertThat(audit("--refused")).hasSize(2);
            assertThat(audit("--name", "AD*", "--command", "createpool", "--address", "127.0.0.1", "--since", "1h"))
                    .hasSize(1);
            assertThat(audit("--role", "read-only")).hasSize(1);
            assertThat(audit("--match", "one")).hasSize(1);
            assertThat(audit("--match", "on")).isEmpty();
            assertThat(audit("--until", "2001-01-01")).isEmpty();
            assertThat(as("ada", "audit", "--command", "drain").err()).contains("matches none of", "RemoveChunks");
            assertThat(as("ada", "audit").text())
                    .hasLineCount(7)
                    .contains("x\\u000a\\u001b", "The trail reaches back to 2");
            assertThat(curl("read-only", 0, "/v1/audit"))
                    .contains("\"name\":\"ada\"")
                    .endsWith("200");
        }
        assertThat(logLines()).hasSize(5);
    }

    @Test
    void shouldServePagesToReadersAndNothingElseToBrowsers() throws IOException {
        init("--tls-name", "localhost,console.example");
        try (var _ = standalone()) {
            assertThat(curl("", 0, "/", "-i")).contains("Basic realm").endsWith("401");
            assertThat(curl("", 0, "/metrics", "-u", "any:" + secret("read-only"), "--compressed"))
                    .contains("stowage_leader 1")
                    .endsWith("200");
            assertThat(curl("", 0, "/metrics", "--oauth2-bearer", secret("read-only")))
                    .endsWith("200");
            for (final String wrong : List.of("Basic A", "Basic Og==", "Basic OmEKYg==", "Basic OmFi", "Bearer 00")) {
                assertThat(curl("", 0, "/metrics", "-H", "Authorization: " + wrong))
                        .endsWith("401");
            }
            assertThat(curl("agent", 0, "/metrics")).endsWith("403");
            assertThat(curl(
                            "ada",
                            0,
                            "/",
                            "-iHHost:console.example",
                            "-HAccept:text/html",
                            "-HSec-Fetch-Site:cross-site",
                            "-HSec-Fetch-Dest:document"))
                    .contains("frame-ancestors 'none'", "<html")
                    .endsWith("200");
            assertThat(curl("ada", 0, "/metrics", "-HSec-Fetch-Site:same-site")).endsWith("403");
            assertThat(curl("ada", 0, "/v1/status", "-HSec-Fetch-Site:cross-site"))
                    .endsWith("403");
            assertThat(curl("ada", 0, "/v1/createPool", "-HOrigin:null", "-d", "{\"name\":\"x\"}"))
                    .endsWith("403");
            assertThat(curl("", 0, "/v1/createPool", "-u", "any:" + secret("operator"), "-d", "{\"name\":\"x\"}"))
                    .endsWith("401");
        }
    }

    @Test
    void shouldKeepTheTrailThroughFailoverReplayAndReplacement() throws IOException {
        init(
                "--members",
                "0=localhost:%d,1=localhost:%d,2=localhost:%d"
                        .formatted(firstPort + 1, firstPort + 11, firstPort + 21));
        connect += ",localhost:" + (firstPort + 10) + ",localhost:" + (firstPort + 20);
        settings.putAll(Map.of(
                "cluster.election-timeout",
                "3s",
                "cluster.startup-canvass-timeout",
                "6s",
                "cluster.log-term-bytes",
                "1MiB"));
        final List<ClusterMember> members = new ArrayList<>();
        try {
            IntStream.range(0, 3).forEach(id -> members.add(member(id)));
            await(() -> as("ada", "audit").status() == 0);
            final int first = leader();
            makeChanges(first);
            for (int id = 0; id < 3; id++) {
                assertThat(curl("read-only", id, "/metrics")).contains("stowage_leader " + (id == first ? 1 : 0));
                assertThat(curl("read-only", id, "/console/main.js")).endsWith("200");
            }

            // when: the leader stops, and replays its log
            members.get(first).close();
            assertChanges();
            members.set(first, member(first));
            as("ada", "pool", "create", "later").text();
            await(() ->
                    logLines().stream().filter(line -> line.contains("later")).count() == 3);
            assertThat(logLines()).as("once on each member").hasSize(3 * 5);

            // when: it loses its state, and fetches a snapshot
            as("ada", "cluster", "snapshot").text();
            members.get(first).close();
            Stream.of("archive", "cluster", "journal", "snapshots", "audit.position")
                    .forEach(part -> IoUtil.delete(
                            root.resolve("member-" + first).resolve(part).toFile(), true));
            members.set(first, member(first));
            await(() -> curl("read-only", first, "/readyz").endsWith("200"));
            await(() -> as("ada", "cluster", "transfer-leader").status() == 0 && leader() == first);

            assertChanges();
            assertThat(audit("--limit", "1").getFirst())
                    .matches("ada .* MemberControl action=HAND_OVER member=. REQUESTED");
        } finally {
            CloseHelper.closeAll(members);
        }
    }

    private void makeChanges(final int leader) {
        as("ada", "pool", "create", "one").text();
        assertThat(curl("bob", leader, "/v1/createPool", "--interface", "127.0.0.2", "-d", "{\"name\":\"two\"}"))
                .endsWith("200");
        assertThat(curl("ada", leader, "/v1/removeNode", "-d", "{\"node\":9}")).endsWith("404");
        assertThat(curl("read-only", leader, "/v1/createPool", "-d", "{\"name\":\"x\\n\\u001b\"}"))
                .endsWith("403");
    }

    private void assertChanges() {
        assertThat(audit())
                .startsWith(
                        "ada OPERATOR 127.0.0.1 CreatePool name=\"one\" OK",
                        "bob OPERATOR 127.0.0.2 CreatePool name=\"two\" OK",
                        "ada OPERATOR 127.0.0.1 RemoveNode node=9 UNKNOWN_NODE",
                        "Stowage read-only READ_ONLY 127.0.0.1 CreatePool name=\"x\n\033\" NOT_AUTHORISED");
    }

    private List<String> audit(final String... filters) {
        final Cli.Result result = as("bob", join(new String[] {"audit", "--json"}, filters));
        // Standard error says how an age was understood.
        return new Cli.Result(result.status(), result.out(), result.err().replaceAll("(?m)^'\\w+' is \\d{4}-.*\\R", ""))
                .json()
                .get("entries")
                .valueStream()
                .map(entry -> Stream.of("name", "role", "address", "command", "details", "result")
                        .map(field -> entry.get(field).asString())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private List<String> logLines() {
        synchronized (log) {
            return log.list.stream()
                    .flatMap(event -> event.getMessage().lines())
                    .toList();
        }
    }

    private int leader() {
        return IntStream.range(0, 3)
                .filter(id -> curl("read-only", id, "/v1/status").endsWith("200"))
                .findAny()
                .orElse(-1);
    }

    private void init(final String... options) throws IOException {
        Cli.run(join(new String[] {"init", "--tls", "--dir", root.toString()}, options))
                .text();
        for (final String name : List.of("ada", "bob")) {
            Subprocess.of("cp", "-a", "clients/operator", "clients/" + name)
                    .in(root)
                    .runChecked();
            Subprocess.of("openssl req -x509 -key client.key -out client.crt -CA ca.crt -CAkey ../../ca/ca.key -subj"
                            .split(" ", -1))
                    .arguments("/OU=operator/CN=" + name)
                    .in(root.resolve("clients/" + name))
                    .runChecked();
        }
    }

    private StandaloneServer standalone() {
        settings.putAll(Map.of("tls.endpoint", "localhost:" + firstPort, "server.endpoint", "localhost:0"));
        return StandaloneServer.launch(
                ServerSettings.context(Settings.load(root.resolve(Settings.FILE), settings), root)
                        .limits(Limits.small()));
    }

    private ClusterMember member(final int id) {
        final Path directory = root.resolve("member-" + id);
        return ClusterMember.launch(
                ServerSettings.memberContext(Settings.load(directory.resolve(Settings.FILE), settings), directory, null)
                        .limits(Limits.small()));
    }

    private Cli.Result as(final String client, final String... words) {
        return Cli.run(join(words, "--dir", root + "/clients/" + client, "--connect", connect, "--timeout", "60"));
    }

    /** Returns the body, followed by the HTTP status. */
    private String curl(final String client, final int member, final String path, final String... options) {
        final String files = "clients/" + client + "/client";
        try {
            return Subprocess.of(
                            "curl",
                            "-4s",
                            "--noproxy",
                            "localhost",
                            "--cacert",
                            "ca/ca.crt",
                            "-w",
                            "%{http_code}",
                            "https://localhost:" + (firstPort + 10 * member) + path)
                    .arguments(
                            client.isEmpty()
                                    ? options
                                    : join(options, "--cert", files + ".crt", "--key", files + ".key"))
                    .in(root)
                    .run()
                    .out();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String secret(final String client) throws IOException {
        return Files.readAllLines(root.resolve("clients/" + client + "/secrets")).stream()
                .filter(line -> line.matches("(READ_ONLY|OPERATOR)=.*"))
                .findFirst()
                .orElseThrow();
    }

    private static String[] join(final String[] first, final String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
    }

    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
    }
}
