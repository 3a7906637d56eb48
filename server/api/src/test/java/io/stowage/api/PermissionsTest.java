package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Messages;
import io.stowage.codecs.wire.Templates;
import io.stowage.faults.Authority;
import io.stowage.scenario.RequestLine;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Sends every command and query of the schema in every role, with every kind of credential, over the binary protocol and over HTTPS. A new command fails this
 * test until {@link #SENDERS} says who may send it, and a new command of agents until {@link #FOR_ANOTHER_NODE} has a line for it.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PermissionsTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final String OUT_OF_SCOPE = "NOT_AUTHORISED OUT_OF_SCOPE";

    /** The commands of each role. Operators may also send those of the others. */
    private static final Map<Role, String> SENDERS = Map.of(
            Role.READ_ONLY, "",
            Role.CHUNK, "registerNode registerChunk keepAlive diskGone findPeers",
            Role.SERVICE_MANAGER, "registerNode maintenance setLicence setMemberList checkStop",
            Role.EXTENT_MANAGER,
                    "connectEm emHeartbeat reserveForAllocation freeForAllocation reserveForReposition freeForReposition reportSpaceBegin"
                            + " reportSpaceRows reportSpaceEnd spaceDelta updateProvision removeExtents endRepositions reportSpread checkTable reportFindings checkStop",
            Role.OPERATOR,
                    "moveNode removeNode renameNode removeChunk removeChunks cancelRemoval completeRemoval isolate createPool removePool moveChunk"
                            + " removeEm pauseRebalance rebalanceWindow declareLost holdCapability setConfig setPoolConfig resetPoolConfig leaveOutOfBalance revoke acceptTable acceptLoss");

    /** What the agent of 10.0.1.1 must not do to node 10.0.1.2 and its chunk 902. */
    private static final String FOR_ANOTHER_NODE = """
        registerNode {"name":"n","dataIp":"10.0.1.2","zone":"z","rack":"r"}
        registerNode {"name":"n","dataIp":"10.0.1.1","zone":"z","rack":"r","sender":902}
        registerChunk {"ip":"10.0.1.2","port":2}
        registerChunk {"ip":"10.0.1.1","port":2,"chunk":902,"keepsId":true}
        keepAlive {"chunk":902,"fence":-1,"tiers":{"CAPACITY":{"total":1}}}
        findPeers {"chunk":902,"sender":901}
        diskGone {"ip":"10.0.1.2","port":1,"text":"gone"}
        """;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    /** A well-formed request for each command and query in the schema. */
    private final Map<String, RequestLine> requests = new TreeMap<>();

    private Authority authority;
    private HttpsTestServer server;
    private int issuedCount;

    @BeforeAll
    void launch(@TempDir final Path directory) throws IOException {
        authority = new Authority(directory.resolve("ca"));
        final Path data = Files.createDirectory(directory.resolve("data"));
        HttpsTestServer.write(data.resolve("secrets"), secrets);
        server = new HttpsTestServer(data, authority, authority.server());
        final List<String> examples = Files.readAllLines(Path.of("src/test/resources/io/stowage/api/operations.txt"));
        Messages.names().forEach((templateId, message) -> {
            if (Templates.isCommand(templateId) || Templates.isQuery(templateId)) {
                final String name = Character.toLowerCase(message.charAt(0))
                        + message.substring(1).replaceAll("Query$", "");
                requests.put(
                        name,
                        examples.stream()
                                .map(line -> line.replaceFirst("^[A-Z_]+ ", ""))
                                .filter(line -> line.startsWith(name + " "))
                                .map(PermissionsTest::parse)
                                .reduce((earlier, last) -> last)
                                .orElseThrow(() -> new AssertionError("operations.txt has no line for " + name)));
            }
        });
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    @Test
    void shouldAllowEachRoleExactlyItsOwnRequests() {
        assertThat(EnumSet.complementOf(EnumSet.copyOf(SENDERS.keySet())))
                .containsOnly(Role.MEMBER, Role.SBE_UNKNOWN, Role.NULL_VAL);
        for (final Role role : new TreeSet<>(SENDERS.keySet())) {
            final String scope = "/OU=stowage-em:1/OU=stowage-node:10.0.0.1/OU=stowage-node:10.0.0.4";
            for (final String subject : List.of("", "/OU=" + role, "/CN=named/OU=" + role + scope)) {
                try (Client client = new Client(role, subject)) {
                    requests.forEach((name, request) -> assertThat(client.send(request))
                            .as("%s from %s %s", name, role, subject)
                            .noneMatch(result -> result.startsWith("MALFORMED"))
                            .allMatch(result -> result.startsWith("NOT_AUTHORISED") != isAllowed(role, name)));
                }
            }
        }
    }

    @Test
    void shouldConfineANamedAgentToItsNode() {
        assertThat(FOR_ANOTHER_NODE.lines().map(line -> line.substring(0, line.indexOf(' '))))
                .hasSameElementsAs(commandsOf(Role.CHUNK));
        try (Client agent = new Client(Role.CHUNK, "/CN=one/OU=agent/OU=stowage-node:10.0.1.1");
                Client shared = new Client(Role.CHUNK, "/OU=agent")) {
            assertThat(agent.send(parse("registerChunk {\"ip\":\"10.0.1.1\",\"port\":1,\"chunk\":901}")))
                    .containsOnly("OK");
            assertThat(shared.send(parse("registerChunk {\"ip\":\"10.0.1.2\",\"port\":1,\"chunk\":902}")))
                    .containsOnly("OK");
            FOR_ANOTHER_NODE
                    .lines()
                    .forEach(
                            line -> assertThat(agent.send(parse(line))).as(line).containsOnly(OUT_OF_SCOPE));

            // A role secret beside the certificate does not widen its scope.
            assertThat(agent.https
                            .post(
                                    parse("findPeers {\"chunk\":902}").toString(),
                                    HttpsTestServer.bearer(secrets, Role.CHUNK))
                            .status())
                    .isEqualTo(403);

            // when: its disk moves to the other node
            final RequestLine own = parse("findPeers {\"chunk\":901}");
            assertThat(agent.send(own)).containsOnly("OK");
            assertThat(shared.send(
                            parse("registerChunk {\"ip\":\"10.0.1.2\",\"port\":3,\"chunk\":901,\"keepsId\":true}")))
                    .containsOnly("OK");
            assertThat(agent.send(own)).containsOnly(OUT_OF_SCOPE);
        }
    }

    @Test
    void shouldConfineANamedExtentManagerToItsIds() {
        try (Client other = new Client(Role.EXTENT_MANAGER, "/CN=other/OU=extent-manager/OU=stowage-em:2-3")) {
            assertThatThrownBy(() -> other.session(1)).hasMessageContaining("is not for extent manager 1");
            assertThatThrownBy(() -> other.session(4)).hasMessageContaining("is not for extent manager 4");
            for (final String name : commandsOf(Role.EXTENT_MANAGER)) {
                final RequestLine request = Objects.requireNonNull(requests.get(name));
                if (!name.equals("checkStop")) {
                    assertThat(other.send(request, 2)).as(name).containsOnly(OUT_OF_SCOPE);
                }
            }
            assertThat(other.https.get("/v1/events?em=1").status()).isEqualTo(403);
            assertThat(other.https.get("/v1/events?em=3").status()).isEqualTo(200);
        }
    }

    @Test
    void shouldGrantNoRoleForAMalformedScope() {
        try (Client client = new Client(Role.CHUNK, "/CN=typo/OU=agent/OU=stowage-node:10.0.1")) {
            assertThat(client.https.get("/v1/events").status()).isEqualTo(401);
        }
    }

    @Test
    void shouldKeepBackupsFromReadOnlyClients() {
        try (Client client = new Client(Role.READ_ONLY, "/CN=grafana/OU=read-only")) {
            assertThat(client.https.get("/v1/cluster/members").status()).isEqualTo(200);
            assertThat(client.https.postTo("/v1/cluster/backup", "").status()).isEqualTo(403);
            assertThat(client.https.postTo("/v1/cluster/snapshot", "").status()).isEqualTo(403);
        }
    }

    @Test
    void shouldEndALongPollAndRefuseSecretsOnceTheCertificateIsRevoked() {
        final RequestLine revoke = parse("revoke {\"kind\":\"NAME\",\"subject\":\"EVE\"}");
        try (Client eve = new Client(Role.OPERATOR, "/CN=eve/OU=operator");
                Client shared = new Client(Role.OPERATOR, "")) {
            assertThat(eve.send(revoke)).containsOnly("CONFLICT WOULD_LOCK_OUT");
            assertThat(shared.send(parse("revoke {\"kind\":\"SHARED\"}"))).containsOnly("CONFLICT WOULD_LOCK_OUT");
            final long position =
                    eve.https.get("/v1/events").json().get("position").longValue();
            eve.https.send(RawHttpsClient.head("GET /v1/events?waitMs=60000&after=" + position));

            assertThat(shared.send(revoke)).containsOnly("OK");

            // An event may end a poll first, but a revoked client's poll never runs out.
            RawHttpsClient.Response poll = eve.https.read();
            while (!poll.json().path("events").isEmpty()) {
                poll = eve.https.get(
                        "/v1/events?waitMs=60000&after=" + poll.json().get("position"));
            }
            assertThat(poll.statusAndMessage()).startsWith("401 the certificate of 'eve' is revoked");
            try (RawHttpsClient again = new RawHttpsClient(eve.files.read(), server.port())) {
                assertThat(again.get("/v1/status", HttpsTestServer.bearer(secrets, Role.SERVICE_MANAGER))
                                .status())
                        .isEqualTo(401);
            }
            assertThatThrownBy(() -> BlockingOperator.connect(
                            eve.context(0)
                                    .role(Role.SERVICE_MANAGER)
                                    .secretSupplier(Objects.requireNonNull(secrets.of(Role.SERVICE_MANAGER))::clone),
                            TIMEOUT_NS))
                    .hasMessageContaining("is revoked");
        }
    }

    private static boolean isAllowed(final Role role, final String name) {
        if (RequestLine.isQuery(name)) {
            return role != Role.CHUNK;
        }
        return SENDERS.keySet().stream()
                .anyMatch(sender -> (sender == role || role == Role.OPERATOR)
                        && commandsOf(sender).contains(name));
    }

    private static List<String> commandsOf(final Role role) {
        return List.of(Objects.requireNonNull(SENDERS.get(role)).split(" "));
    }

    private static RequestLine parse(final String line) {
        final String[] parts = line.split(" ", 2);
        return RequestLine.parse(parts[0], parts[1]);
    }

    /** A client of both protocols, with a certificate for a subject, or with its role's secret if the subject is empty. */
    private final class Client implements AutoCloseable {
        private final Role role;
        private final TlsFiles files;
        private final RawHttpsClient https;
        private final Map<Integer, BlockingOperator> sessions = new HashMap<>();

        Client(final Role role, final String subject) {
            final Authority.Issued issued =
                    subject.isEmpty() ? null : authority.issue("client" + issuedCount++, subject, "DNS:client", 30);
            this.role = role;
            files = issued == null
                    ? new TlsFiles(authority.ca(), null, null)
                    : new TlsFiles(authority.ca(), issued.certificate(), issued.key());
            https = new RawHttpsClient(files.read(), server.port());
        }

        List<String> send(final RequestLine request) {
            return send(request, role == Role.EXTENT_MANAGER ? 1 : role == Role.CHUNK ? request.sender() : 0);
        }

        /** Sends a request in the session of a sender and over HTTPS, and returns both results with their reasons. */
        List<String> send(final RequestLine request, final int sender) {
            final JsonNode binary = request.run(role, (frame, length) -> {
                if (request.sender() == 0) {
                    new CommandHeaderEncoder()
                            .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                            .sender(sender);
                }
                return session(sender).call(frame, 0, length);
            });
            final String[] headers =
                    files.certificate() == null ? new String[] {HttpsTestServer.bearer(secrets, role)} : new String[0];
            return Stream.of(binary, https.post(request.toString(), headers).json())
                    .map(reply -> (reply.get("result").stringValue() + " "
                                    + reply.path("reason").stringValue(""))
                            .strip())
                    .toList();
        }

        BlockingOperator session(final int sender) {
            return sessions.computeIfAbsent(sender, id -> BlockingOperator.connect(context(id), TIMEOUT_NS));
        }

        SessionContext context(final int sender) {
            final SessionContext context = new SessionContext()
                    .channel("tls:localhost:" + server.port())
                    .tls(new TlsConnector(files))
                    .role(role)
                    .senderId(sender)
                    .incarnation(1)
                    .connectTimeoutNs(TIMEOUT_NS)
                    .errorHandler(lost -> {});
            return files.certificate() == null
                    ? context.secretSupplier(Objects.requireNonNull(secrets.of(role))::clone)
                    : context;
        }

        @Override
        public void close() {
            CloseHelper.closeAll(sessions.values());
            https.close();
        }
    }
}
