package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.log.LossMarker;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests a three-member cluster with TLS: warnings about certificates and secrets, leadership transfer, and a member's
 * responses without a majority.
 */
@Tag("slow")
@Timeout(600)
class TlsMembersTest {
    private static final int MEMBERS = 3;
    private static final int PORTS_PER_MEMBER = 10;

    /**
     * The encrypted records that a client sends to open a session: the end of the TLS handshake, the connect request,
     * and the challenge response.
     */
    private static final int HANDSHAKE_RECORDS = 3;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(Long.getLong("tests.patience", 120));

    private final List<ClusterMember> members = new ArrayList<>();
    private final int firstPort = FreePorts.inARow(MEMBERS * PORTS_PER_MEMBER);
    private Path root;
    private Authority authority;

    @BeforeEach
    void start(@TempDir final Path scratch) throws IOException {
        root = scratch.resolve("files");
        authority = new Authority(scratch.resolve("ca"));
        final String list = IntStream.range(0, MEMBERS)
                .mapToObj(id -> id + "=localhost:" + (tlsPort(id) + 1))
                .collect(Collectors.joining(","));
        Cli.run("init", "--insecure", "--dir", root.toString(), "--members", list)
                .text();
        final Authority.Issued issued = authority.server();
        for (int id = 0; id < MEMBERS; id++) {
            copy(issued.certificate(), id, "tls.crt");
            copy(issued.key(), id, "tls.key");
            copy(authority.ca(), id, "ca.crt");
            members.add(launch(id));
        }
        await(() -> overTls("status").out(), status -> status.contains("features  level " + FeatureLevel.NEWEST));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(members);
    }

    @Test
    void shouldWarnOfAFollowersCredentialsOverAeronAndTls() throws IOException {
        final int id = (leader() + 1) % MEMBERS;
        final String member = "    member " + id + ": ";
        final Path secrets = directory(id).resolve("secrets");

        // when: a new certificate is installed without its key, and the secrets file becomes world-readable
        final Authority.Issued shortLived = authority.issue("brief", "/CN=server", "DNS:localhost", 3);
        copy(shortLived.certificate(), id, "tls.crt");
        Files.setPosixFilePermissions(secrets, PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(secrets, Files.readString(secrets));
        awaitHealth(
                id,
                health -> health.contains("WARN RELOAD_FAILED")
                        && health.contains(member + "its TLS files and its secrets file"));
        assertThat(metrics(id)).contains("\nstowage_reload_failed 1.0\n");

        // when: both problems are fixed, but the certificate and its CA expire soon
        Files.setPosixFilePermissions(secrets, PosixFilePermissions.fromString("rw-------"));
        copy(shortLived.key(), id, "tls.key");
        authority.openssl("req -x509 -key ca.key -out brief-ca.crt -days 5 -subj /CN=ca");
        copy(authority.ca().resolveSibling("brief-ca.crt"), id, "ca.crt");
        awaitHealth(
                id,
                health -> !health.contains("RELOAD_FAILED")
                        && health.matches("(?s).*WARN CERTIFICATE_ENDS[^\n]*\n" + member + "expires in [23] .*")
                        && health.matches("(?s).*WARN CA_EXPIRES[^\n]*\n" + member + "expires in [45] .*"));
        assertThat(metrics(id))
                .contains("\nstowage_reload_failed 0.0\n")
                .containsPattern("\nstowage_tls_ca_expiry_timestamp_seconds [1-9]");

        // when: the certificates are renewed while the member is stopped
        members.get(id).close();
        final Authority.Issued renewed = authority.server();
        copy(renewed.certificate(), id, "tls.crt");
        copy(renewed.key(), id, "tls.key");
        copy(authority.ca(), id, "ca.crt");
        members.set(id, launch(id));
        awaitHealth(
                id, health -> health.contains("NO_CHUNKS") && !health.matches("(?s).*(CERTIFICATE_ENDS|CA_EXPIRES).*"));
    }

    @Test
    void shouldReportEveryMemberOverAeronAndTls() throws IOException {
        final int id = (leader() + 1) % MEMBERS;
        install(authority.issue("other", "/CN=localhost", "DNS:other.example", 30), id);
        LossMarker.write(directory(id));
        awaitHealth(
                id,
                health -> Stream.of("CERTIFICATE_NAME_MISMATCH", "ENTRIES_MAY_BE_LOST")
                        .allMatch(code -> health.matches("(?s).*WARN " + code + "[^\n]*\n    member " + id + "\n.*")));

        final Predicate<String> isComplete = table -> table.lines()
                                .filter(line ->
                                        line.matches(".*(LEADER|FOLLOWER) +\\d+ +[\\d,]+ .*B .*B .*s .*expires in .*"))
                                .count()
                        == MEMBERS
                && table.contains("wrong name");
        await(() -> overTls("cluster", "status").out(), isComplete);
        await(() -> run(id, "cluster", "status").out(), isComplete);
        await(() -> run(id, "cluster", "status").out(), table -> table.contains("following"));
        await(
                () -> run(
                                id,
                                "cluster",
                                "status",
                                "--connect",
                                "cluster:" + members.get(id).context().members())
                        .out(),
                isComplete);
        await(() -> metrics(leader()), page -> page.contains("stowage_member_disk_free_bytes{member=\"" + id + "\"}"));
        await(() -> adminPage((id + 1) % MEMBERS, "/console/overview.json"), page -> page.contains("wrong name"));

        // when: the warning is a day old
        Files.writeString(directory(id).resolve(LossMarker.FILE), Instant.now().minus(Duration.ofHours(24)) + "\n");
        awaitHealth(id, health -> health.contains("NAME_MISMATCH") && !health.contains("ENTRIES_MAY_BE_LOST"));

        // when: the member stops, its last report expires
        members.get(id).close();
        await(
                () -> overTls("cluster", "status").out(),
                table -> table.contains("expires in") && !table.contains("wrong name"));
    }

    @Test
    void shouldTransferLeadershipIfTheLeadersCertificateHasExpired() throws IOException {
        final int first = leader();

        install(authority.issue("expired", "/CN=server", "DNS:localhost", 0), first);

        await(this::leader, id -> id != first);
        await(() -> overTls("health").out(), health -> health.contains("member " + first + ": expired"));
    }

    /** The old leader closes its TLS connections when it steps down, sometimes before it has sent its reply. */
    @Test
    void shouldReportALeadershipTransferWhoseReplyIsLost() throws IOException {
        final int from = leader();
        try (Relay relay = new Relay(tlsPort(from))) {
            relay.dropResponsesAfter(HANDSHAKE_RECORDS);
            final String connect = "tls:localhost:%d,localhost:%d,localhost:%d"
                    .formatted(relay.port(), tlsPort((from + 1) % MEMBERS), tlsPort((from + 2) % MEMBERS));

            final JsonNode transfer = run(
                            0, "cluster", "transfer-leader", "--json", "--connect", connect, "--timeout", "30")
                    .json();

            assertThat(transfer.get("from").intValue()).isEqualTo(from);
            assertThat(transfer.get("to").intValue()).isNotEqualTo(from).isEqualTo(leader());
        }
    }

    @Test
    void shouldReportNoMajorityIfOnlyTheLeaderRemains() {
        assertNoMajority(leader());
    }

    @Test
    void shouldReportNoMajorityIfOnlyAFollowerRemains() {
        final int follower = (leader() + 1) % MEMBERS;
        await(() -> https(follower), answer -> answer.startsWith("307 "));
        assertNoMajority(follower);
    }

    private void assertNoMajority(final int survivor) {
        // Stop the leader last, so that no other member is elected meanwhile.
        final int leader = leader();
        IntStream.rangeClosed(1, MEMBERS)
                .map(step -> (leader + step) % MEMBERS)
                .filter(id -> id != survivor)
                .forEach(id -> members.get(id).close());

        await(
                () -> {
                    final String answer = https(survivor);
                    assertThat(answer).doesNotContain("none of these members");
                    return answer;
                },
                answer -> answer.startsWith("503 ") && answer.contains("no majority"));
        assertThat(metrics(survivor)).contains("\nstowage_leader 0.0\n");
        await(
                () -> run(0, "pool", "list", "--connect", listeners(), "--timeout", "3")
                        .err(),
                error -> error.contains(tlsPort(survivor) + ": no majority"));
        assertThat(overTls("cluster", "snapshot").errorLine(ExitCode.FAILED)).contains("no majority");

        // when: one member restarts, which restores the majority
        final int other = (survivor + 1) % MEMBERS;
        members.set(other, launch(other));
        await(() -> https(survivor), answer -> answer.startsWith("200 ") || answer.startsWith("307 "));
    }

    private ClusterMember launch(final int id) {
        final Map<String, String> settings = new HashMap<>(Map.of(
                "tls.endpoint", "localhost:" + tlsPort(id),
                "admin.endpoint", "localhost:0",
                "cluster.election-timeout", "3s",
                "cluster.startup-canvass-timeout", "6s",
                "cluster.log-term-bytes", "1MiB",
                "session.max-sessions", "64",
                "session.timeout", "60s",
                "session.handshake-timeout", "30s",
                "media.liveness-timeout", "60s",
                "server.max-command-bytes", "64KiB"));
        return ClusterMember.launch(ServerSettings.memberContext(
                        Settings.load(directory(id).resolve(Settings.FILE), settings), directory(id), null)
                .limits(Limits.small()));
    }

    private int leader() {
        return await(
                () -> members.stream()
                        .filter(ClusterMember::isLeader)
                        .map(ClusterMember::memberId)
                        .findAny()
                        .orElse(-1),
                id -> id >= 0);
    }

    private void awaitHealth(final int follower, final Predicate<String> condition) {
        final int other = (follower + 1) % MEMBERS;
        await(() -> run(other, "health", "--timeout", "60").out(), condition);
        await(
                () -> run(other, "health", "--connect", listeners(), "--timeout", "60")
                        .out(),
                condition);
    }

    private Cli.Result overTls(final String... words) {
        return run(
                0,
                Stream.concat(Stream.of(words), Stream.of("--connect", listeners(), "--timeout", "30"))
                        .toArray(String[]::new));
    }

    private Cli.Result run(final int memberId, final String... words) {
        return Cli.run(Stream.concat(
                        Stream.of(words), Stream.of("--dir", directory(memberId).toString()))
                .toArray(String[]::new));
    }

    /** Requests {@code /v1/status} from the member, and returns the HTTP status followed by the body. */
    private String https(final int id) {
        try {
            final HttpsURLConnection connection =
                    (HttpsURLConnection) URI.create("https://localhost:" + tlsPort(id) + "/v1/status")
                            .toURL()
                            .openConnection();
            try {
                connection.setSSLSocketFactory(
                        new TlsFiles(authority.ca(), null, null).read().getSocketFactory());
                connection.setInstanceFollowRedirects(false);
                connection.setRequestProperty("Authorization", "Bearer " + operatorSecret());
                final int status = connection.getResponseCode();
                return status + " " + text(status < 400 ? connection.getInputStream() : connection.getErrorStream());
            } finally {
                connection.disconnect();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String operatorSecret() throws IOException {
        return Files.readAllLines(directory(0).resolve("secrets")).stream()
                .filter(line -> line.startsWith("OPERATOR="))
                .findFirst()
                .orElseThrow()
                .substring("OPERATOR=".length());
    }

    private void install(final Authority.Issued issued, final int id) throws IOException {
        copy(issued.certificate(), id, "tls.crt");
        copy(issued.key(), id, "tls.key");
    }

    private String metrics(final int id) {
        return adminPage(id, "/metrics");
    }

    private String adminPage(final int id, final String path) {
        try {
            return text(URI.create(members.get(id).adminUrl() + path).toURL().openStream());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(final InputStream stream) throws IOException {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void copy(final Path from, final int id, final String name) throws IOException {
        Files.write(directory(id).resolve(name), Files.readAllBytes(from));
    }

    private Path directory(final int id) {
        return root.resolve("member-" + id);
    }

    private int tlsPort(final int id) {
        return firstPort + 1 + id * PORTS_PER_MEMBER;
    }

    private String listeners() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(id -> "localhost:" + tlsPort(id))
                .collect(Collectors.joining(",", "tls:", ""));
    }

    private static <T> T await(final Supplier<T> value, final Predicate<T> condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        T last = value.get();
        while (!condition.test(last)) {
            assertThat(System.nanoTime() - deadlineNs).as("still: %s", last).isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
            last = value.get();
        }
        return last;
    }
}
