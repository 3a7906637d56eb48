package io.stowage.api;

import static io.stowage.api.HttpsTestServer.await;
import static io.stowage.api.RawHttpsClient.head;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.stowage.api.RawHttpsClient.Response;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ServerTarget;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ClientScope;
import io.stowage.server.session.Refusals;
import io.stowage.server.session.Secrets;
import io.stowage.server.tls.ListenerHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests JSON over HTTPS against one shared server with three chunks. Each test uses its own extent manager IDs. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class HttpsListenerTest {
    private static final String STATUS = "{\"command\":\"status\"}";
    private static final String CONTINUE = "Expect: 100-continue";
    private static final long EXTENT_BYTES = 256L << 20;
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(200);

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final String operator = HttpsTestServer.bearer(secrets, Role.OPERATOR);
    private final String manager = HttpsTestServer.bearer(secrets, Role.EXTENT_MANAGER);
    private final String agent = HttpsTestServer.bearer(secrets, Role.CHUNK);
    private final List<AutoCloseable> opened = new ArrayList<>();
    private Path scratch;
    private Authority authority;
    private Authority.Issued serverCertificate;
    private SSLContext tls;
    private HttpsTestServer server;

    @BeforeAll
    void launch(@TempDir final Path directory) throws IOException {
        scratch = directory;
        authority = new Authority(directory.resolve("ca"));
        serverCertificate = authority.server();
        tls = new TlsFiles(authority.ca(), null, null).read();
        final Path data = Files.createDirectory(directory.resolve("data"));
        HttpsTestServer.write(data.resolve("secrets"), secrets);
        server = new HttpsTestServer(data, authority, serverCertificate);
        HttpsTestServer.registerThreeNodes(connect(), operator, agent);
    }

    @AfterEach
    void cleanUp() {
        CloseHelper.closeAll(opened);
        opened.clear();
        server.restore();
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    @Test
    void shouldRunTheManualsExampleForCurl() throws IOException, InterruptedException {
        final List<JsonNode> answers = examples().runWithCurl().stream()
                .map(JsonMapper.shared()::readTree)
                .toList();

        assertThat(answers)
                .hasSize(7)
                .allMatch(answer -> answer.get("result").stringValue().equals("OK"));
        final JsonNode shown = JsonMapper.shared().readTree(HttpsManualExamples.codeBlocks("json"));
        assertThat(answers.get(3).propertyNames()).containsExactlyElementsOf(shown.propertyNames());
        assertThat(answers.get(3).at("/items/0").propertyNames())
                .containsExactlyElementsOf(shown.at("/items/0").propertyNames());
        assertThat(extentManagerRow(7).get("reportedBytes").longValue()).isEqualTo(3 * EXTENT_BYTES);
        assertThat(pendingExtents(7)).isZero();
    }

    @Test
    void shouldAnswerAsAScenarioDoes() {
        final RawHttpsClient client = connect();
        try (ServerTarget target = new ServerTarget(
                BlockingOperator.connect(server.host().newSession(Role.OPERATOR), TimeUnit.SECONDS.toNanos(90)))) {
            final ScenarioRunner scenario = new ScenarioRunner(target);
            for (final String line : List.of(
                    "{\"command\":\"nodes\"}",
                    "{\"command\":\"config\"}",
                    "{\"command\":\"cancelRemoval\",\"chunk\":1}")) {
                assertThat(withoutPosition(client.post(line, operator).body()))
                        .isEqualTo(withoutPosition(scenario.runLine(line)));
            }
        }
        assertThat(client.get("/v1/space?chunk=2", manager).json().findValuesAsString("chunk"))
                .containsOnly("2");
    }

    @Test
    void shouldServeSpreadAndTheStopLock() {
        final RawHttpsClient client = connect();

        assertThat(client.get("/v1/spread", operator).json().at("/rows/0/racks").propertyNames())
                .containsExactly("none", "one", "two", "more");
        assertThat(client.get("/v1/stopLock", operator).json().get("owner").asLong())
                .isZero();
    }

    @Test
    void shouldMapResultsToHttpStatuses() {
        final RawHttpsClient client = connect();

        assertThat(client.post(reserve(10, 1, 1), manager).statusAndResult()).isEqualTo("404 UNKNOWN_EM");
        assertThat(client.post(connectEm(10, 1), manager).statusAndResult()).isEqualTo("200 OK");
        assertThat(client.post(reserve(10, 0, 1), manager).statusAndResult()).isEqualTo("400 MALFORMED");
        assertThat(client.post(reserve(10, 1, 5_000), manager).statusAndResult())
                .isEqualTo("507 NO_SPACE");
        assertThat(client.post(report(10, 2), manager).statusAndResult()).isEqualTo("200 OK");
        assertThat(client.post(reserve(10, 1, 1), manager).statusAndResult()).isEqualTo("409 STALE_VERSION");
        assertThat(client.post(connectEm(10, 2), manager).statusAndResult()).isEqualTo("200 OK");
        assertThat(client.post(reserve(10, 2, 1), manager).statusAndResult()).isEqualTo("409 FENCED");
    }

    @Test
    void shouldRefuseScenarioDirectivesAndExplainInvalidBodies() {
        final RawHttpsClient client = connect();
        """
        {"tick":1000}                                         | 'tick' is only for scenarios
        {"restart":"log"}                                     | 'restart' is only for scenarios
        {"expect":{"result":"OK"}}                            | 'expect' is only for scenarios
        {"command":"sessionClosed","sessionId":0}             | 'sessionClosed' is an entry that only the server
        {"command":"startAfresh","ems":[1]}                   | 'startAfresh' is an entry that only the server
        {"command":"status","session":0}                      | field 'session' is only for scenarios
        {"command":"status","after":5}                        | field 'after' is only for scenarios
        {"command":"status","correlationId":5}                | field 'correlationId' is only for scenarios
        {"command":"emHeartbeat"}                             | field 'em' is missing; each request names
        {"command":"emHeartbeat","em":0}                      | the id of an extent manager is a number from 1
        {"command":"keepAlive","chunk":1,"fence":"last"}      | field 'fence' cannot be "last"
        {"command":"statsu"}                                  | unknown command 'statsu'
        {"command":"status","role":"KING"}                    | field 'role' must be one of
        {"command":"status"} {"command":"status"}             | not JSON
        [{"command":"status"}]                                | a request is a JSON object with a 'command'
        null                                                  | a request is a JSON object with a 'command'
        %7B%22command%22%3A%22status%22%7D                    | the body is URL-encoded
        '{command:status}'                                    | the shell has changed the quotes
                                                              | the body is empty
        """.lines().map(row -> row.split(" *\\| ", 2)).forEach(row ->
                assertThat(client.post(row[0], manager).statusAndMessage()).startsWith("400 " + row[1]));
        assertThat(client.post("[".repeat(10_000), manager).statusAndMessage())
                .startsWith("400 the line exceeds a limit");
    }

    @Test
    void shouldAcceptCommonBodyEncodings() {
        final RawHttpsClient client = connect();
        final String pretty = "{\r\n  \"command\": \"createPool\",\r\n  \"name\": \"Zürich\"\r\n}\r\n";
        final List<Response> answers = new ArrayList<>();
        for (final byte[] body : List.of(
                pretty.getBytes(UTF_8),
                ('\uFEFF' + pretty).getBytes(UTF_8),
                ('\uFEFF' + pretty).getBytes(UTF_16LE),
                pretty.getBytes(UTF_16))) {
            answers.add(client.sendPost(body, operator, "Content-Type: application/x-www-form-urlencoded")
                    .read());
        }
        final int length = pretty.getBytes(UTF_8).length;
        assertThat(client.send(head("POST /v1", operator, CONTINUE, "Content-Length: " + length))
                        .read()
                        .status())
                .isEqualTo(100);
        answers.add(client.send(pretty).read());
        answers.add(client.send(head("POST /v1/", operator, "Transfer-Encoding: chunked"))
                .send("1\r\n{\r\n" + Integer.toHexString(length - 1) + "\r\n" + pretty.substring(1) + "\r\n0\r\n\r\n")
                .read());

        assertThat(answers)
                .extracting(answer -> withoutPosition(answer.body()))
                .containsOnly(withoutPosition(answers.getFirst().body()));
        assertThat(client.get("/v1/pools", operator).body()).containsOnlyOnce("Zürich");
        assertThat(client.sendPost(pretty.getBytes(ISO_8859_1), operator).read().statusAndMessage())
                .startsWith("400 the body is neither UTF-8 nor UTF-16");
        assertThat(client.sendPost("{}".getBytes(UTF_16LE), operator).read().statusAndMessage())
                .startsWith("400 the body is neither UTF-8 nor UTF-16 with a byte-order mark");
        assertThat(client.post(pretty.replace("\",", "\""), operator).statusAndMessage())
                .startsWith("400 not JSON at line 3, column 3");
    }

    @Test
    void shouldExplainInvalidHttpRequests() {
        assertThat(connect().get("/status", operator).statusAndMessage())
                .startsWith("404 there is no such address; POST");
        assertThat(connect().get("/v1", operator).headers()).containsEntry("allow", "POST");
        assertThat(connect().get("/v1/removeEm?em=7", operator).statusAndMessage())
                .startsWith("405 'removeEm' changes the state");
        assertThat(connect().get("/v1/status?command=removeEm", operator).statusAndMessage())
                .isEqualTo("400 the address names 'command' twice");
        assertThat(connect().get("/v1/space?chunk=%z", operator).statusAndMessage())
                .startsWith("400 the address has a '%'");
        assertThat(connect().post(STATUS, operator, "Content-Encoding: gzip").status())
                .isEqualTo(415);
        assertThat(connect()
                        .post(STATUS, operator, "Content-Type: multipart/form-data")
                        .status())
                .isEqualTo(415);
        assertThat(connect().post(STATUS, operator, "Idempotency-Key: ").statusAndMessage())
                .startsWith("400 send one Idempotency-Key");
        assertThat(connect()
                        .post(STATUS, operator, "Long: " + "x".repeat(9_000))
                        .status())
                .isEqualTo(431);
        assertThat(connect().post(STATUS, operator, "Content-Length: 3").statusAndMessage())
                .startsWith("400 this is not well-formed HTTP");
        assertThat(connect().send("{\"command\":\"status\"}\n").read().statusAndMessage())
                .startsWith("400 this is not well-formed HTTP");
    }

    @Test
    void shouldAnswerHeadWithoutABodyAndRunNoCommandForIt() {
        final RawHttpsClient client = connect();

        final Response head = client.send(head("HEAD /v1/status", operator)).read(false);

        assertThat(head.status()).isEqualTo(200);
        assertThat(Integer.parseInt(head.headers().getOrDefault("content-length", "0")))
                .isPositive();
        assertThat(client.send(head("HEAD /v1/removeEm?em=7", operator))
                        .read(false)
                        .status())
                .isEqualTo(405);
        assertThat(client.get("/v1/status", operator).statusAndResult()).isEqualTo("200 OK");
        assertThat(client.send(head("PUT /v1/status", operator)).read().headers())
                .containsEntry("allow", "GET, HEAD");
    }

    @Test
    void shouldServeAClientThatOffersOnlyHttp10() throws IOException {
        try (SSLSocket socket =
                (SSLSocket) tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port())) {
            final SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"http/1.0"});
            socket.setSSLParameters(parameters);

            socket.getOutputStream().write(("GET /v1/status HTTP/1.0\r\n" + operator + "\r\n\r\n").getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void shouldAcceptAnAbsoluteRequestTarget() {
        assertThat(connect().get("https://localhost:1/v1/status", operator).statusAndResult())
                .isEqualTo("200 OK");
    }

    @Test
    void shouldAnswerAfterAHalfCloseAndThenClose() {
        setLimits(1, 1 << 20, 16, LONG, LONG);
        final RawHttpsClient unfinished = connect().send(head("POST /v1", operator, "Content-Length: 9") + "{");
        assertThat(unfinished.halfClose().closesWithoutData()).isTrue();

        final RawHttpsClient client =
                connect().sendPost(STATUS.getBytes(UTF_8), manager).halfClose();

        assertThat(client.read().statusAndResult()).isEqualTo("200 OK");
        assertThat(client.closesWithoutData()).isTrue();
        await(() -> connect().post(STATUS, operator).status() == 200);
    }

    @Test
    void shouldSendADateHeaderAndSkipContentNegotiation() {
        assertThat(List.of("/v1/status", "/nothing"))
                .allSatisfy(path -> assertThat(connect()
                                .get(path, operator, "Accept-Encoding: gzip")
                                .headers())
                        .containsKey("date")
                        .containsEntry("cache-control", "no-store")
                        .doesNotContainKeys("vary", "content-encoding"));
    }

    @Test
    void shouldRefuseAndRecordInvalidCredentials() {
        final Refusals refusals = server.host().context().sessions().refusals();
        final long before = refusals.secretCount();
        final String wrong = HttpsTestServer.bearer(Secrets.generate(new SecureRandom()), Role.OPERATOR);
        final List<String> headers = List.of(
                "Accept: */*",
                wrong,
                operator.substring(0, operator.length() - 2),
                "Authorization: Bearer ",
                HttpsTestServer.bearer(secrets, Role.MEMBER));

        for (final String header : headers) {
            final Response answer = connect().post(STATUS, header);
            assertThat(answer.statusAndResult()).isEqualTo("401 NOT_AUTHORISED");
            assertThat(answer.headers()).containsEntry("www-authenticate", "Bearer");
            assertThat(answer.body()).doesNotContainPattern("[0-9a-f]{8}");
        }

        assertThat(refusals.secretCount() - before).isEqualTo(headers.size());
        assertThat(refusals.lockouts()).extracting(Refusals.Lockout::address).containsExactly("127.0.0.1");
        assertThat(connect()
                        .post(STATUS, operator.replace("Bearer ", "bearer OPERATOR="))
                        .status())
                .isEqualTo(200);
        assertThat(refusals.lockouts()).isEmpty();
    }

    @Test
    void shouldRestrictACallerToTheRoleOfItsSecret() {
        final RawHttpsClient client = connect();
        final String createPool = "{\"command\":\"createPool\",\"name\":\"forbidden\"";

        for (final String secret : List.of(manager, agent, HttpsTestServer.bearer(secrets, Role.SERVICE_MANAGER))) {
            assertThat(client.post(createPool + "}", secret).statusAndResult()).isEqualTo("403 NOT_AUTHORISED");
            assertThat(client.post(createPool + ",\"role\":\"OPERATOR\"}", secret)
                            .statusAndResult())
                    .isEqualTo("403 NOT_AUTHORISED");
        }
        assertThat(client.post(createPool + ",\"role\":\"MEMBER\"}", operator).status())
                .isEqualTo(403);
        assertThat(client.post(STATUS, agent).status()).isEqualTo(403);
        assertThat(client.post(connectEm(11, 1), agent).status()).isEqualTo(403);
        assertThat(client.get("/v1/pools", manager).body()).contains("default").doesNotContain("forbidden");
    }

    @Test
    void shouldRestrictSnapshotsAndBackupsToOperators() {
        final RawHttpsClient client = connect();

        for (final String secret : List.of(manager, agent, HttpsTestServer.bearer(secrets, Role.SERVICE_MANAGER))) {
            assertThat(List.of(
                            client.postTo("/v1/cluster/snapshot", "", secret),
                            client.postTo("/v1/cluster/backup", "", secret),
                            client.get("/v1/cluster/backup?offset=0&position=0", secret)))
                    .allSatisfy(
                            response -> assertThat(response.statusAndResult()).isEqualTo("403 NOT_AUTHORISED"));
        }
        assertThat(client.get("/v1/cluster/members", agent).status()).isEqualTo(403);
    }

    @Test
    void shouldUseTheRoleOfAClientCertificate() {
        final Authority.Issued files = authority.client("extent-manager");
        final RawHttpsClient client = closeAfterTest(new RawHttpsClient(
                new TlsFiles(authority.ca(), files.certificate(), files.key()).read(), server.port()));

        assertThat(client.post(connectEm(12, 1)).status()).isEqualTo(200);
        assertThat(client.post("{\"command\":\"removeEm\",\"em\":12}").status()).isEqualTo(403);
        assertThat(client.post("{\"command\":\"removeEm\",\"em\":12}", operator).status())
                .isEqualTo(200);
    }

    @Test
    void shouldServeOnlyLocalNonBrowserClientsWithoutSecrets() throws IOException {
        try (HttpsTestServer open = new HttpsTestServer(
                        Files.createDirectory(scratch.resolve("open")), authority, serverCertificate);
                RawHttpsClient client = new RawHttpsClient(tls, open.port())) {
            assertThat(client.post(connectEm(1, 1)).status()).isEqualTo(200);
            assertThat(client.post("{\"command\":\"removeEm\",\"em\":1}").status())
                    .isEqualTo(200);
            assertThat(client.post("{\"command\":\"status\",\"role\":\"MEMBER\"}")
                            .status())
                    .isEqualTo(403);
            assertThat(client.post(connectEm(1, 1), "Origin: https://example.org")
                            .statusAndMessage())
                    .startsWith("403 the request has an Origin header");

            final Credentials credentials =
                    new Credentials(open.host().context().sessions());
            final InetAddress elsewhere = InetAddress.ofLiteral("192.0.2.1");
            assertThatThrownBy(() -> credentials.authenticate(new DefaultHttpHeaders(), elsewhere, ClientIdentity.NONE))
                    .hasMessageStartingWith("401");
            final ClientIdentity certificate = new ClientIdentity(
                    CredentialKind.SHARED_CERTIFICATE, "", Set.of(Role.MEMBER, Role.CHUNK), ClientScope.ANY, "", 0, 0);
            assertThat(credentials
                            .authenticate(new DefaultHttpHeaders(), elsewhere, certificate)
                            .roles())
                    .containsExactly(Role.CHUNK);
        }
    }

    @Test
    void shouldRedirectToTheLeader() {
        final AtomicInteger leader = new AtomicInteger(2);
        final ListenerHost.Leadership follower = new ListenerHost.Leadership() {
            @Override
            public boolean isLeading() {
                return false;
            }

            @Override
            public int leaderMember() {
                return leader.get();
            }

            @Override
            public String tlsEndpointOf(final int member, final int ownPort) {
                return "m" + member + ".example.org:5709";
            }
        };
        server.replace(host -> new HttpsListener(
                new ListenerHost(host.context(), host.clusterId(), "aeron:ipc", follower, null, host.errors()), ""));

        final Response answer = connect().get("/v1/space?chunk=1", manager);

        assertThat(answer.statusAndResult()).isEqualTo("307 NOT_LEADER");
        assertThat(answer.headers()).containsEntry("location", "https://m2.example.org:5709/v1/space?chunk=1");
        assertThat(connect().get("https://localhost/v1/status", manager).headers())
                .containsEntry("location", "https://m2.example.org:5709/v1/status");
        assertThat(answer.json().get("leader").stringValue()).isEqualTo("m2.example.org:5709");
        assertThat(connect().get("/v1/status").status()).isEqualTo(401);
        leader.set(-1);
        assertThat(connect().post(STATUS, manager).statusAndResult()).isEqualTo("503 NOT_LEADER");
    }

    @Test
    void shouldReportNoMajorityIfLeadershipIsLostDuringARequest() {
        final AtomicInteger leaderChecks = new AtomicInteger();
        final ListenerHost.Leadership deposed = new ListenerHost.Leadership() {
            @Override
            public boolean isLeading() {
                return leaderChecks.getAndIncrement() == 0;
            }

            @Override
            public int leaderMember() {
                return -1;
            }

            @Override
            public boolean lacksMajority() {
                return true;
            }

            @Override
            public String tlsEndpointOf(final int member, final int ownPort) {
                return "";
            }
        };
        // With another cluster's id, the listener gets no session with its server.
        server.replace(host -> new HttpsListener(
                new ListenerHost(host.context(), new UUID(7, 7), "aeron:ipc", deposed, null, host.errors()), ""));

        assertThat(connect().get("/v1/status", manager).statusAndMessage()).startsWith("503 no majority");
    }

    @Test
    void shouldDropACommandThatWasAdmittedBeforeAnElection() {
        final LeaderStub leadership = installLeaderStub(41);
        final String line = reserve(41, 1, 1);
        final RawHttpsClient caller = announceBody(manager, line.length(), 100);

        leadership.elect();

        assertThat(caller.send(line).read().statusAndMessage()).startsWith("503 the request was dropped");
        assertThat(pendingExtents(41)).isZero();
    }

    @Test
    void shouldDropACommandThatTheNetworkMayHaveDelayedAcrossAnElection() {
        final LeaderStub leadership = installLeaderStub(42);
        final RawHttpsClient writer = connect();
        final RawHttpsClient reader = connect();
        writer.post(STATUS, manager);
        reader.post(STATUS, manager);

        leadership.elect();

        assertThat(reader.post(STATUS, manager).status()).isEqualTo(200);
        assertThat(writer.post(reserve(42, 1, 1), manager).status()).isEqualTo(503);
        assertThat(pendingExtents(42)).isZero();
        assertThat(writer.post(reserve(42, 1, 1), manager).status()).isEqualTo(200);
    }

    @Test
    void shouldNotForwardACommandToAnotherLeader() {
        final LeaderStub leadership = installLeaderStub(43);

        // The session connects to the standalone server, which is not member 1.
        leadership.ownMember = 1;
        assertThat(connect().post(reserve(43, 1, 1), manager).status()).isEqualTo(503);

        leadership.ownMember = -1;
        assertThat(pendingExtents(43)).isZero();
    }

    private LeaderStub installLeaderStub(final int em) {
        final LeaderStub leadership = new LeaderStub();
        final ListenerHost real = server.host();
        final ListenerHost member =
                new ListenerHost(real.context(), real.clusterId(), "aeron:ipc", leadership, null, real.errors());
        server.replace(host -> new HttpsListener(member, ""));
        opened.add(() -> {
            server.replace(host -> new HttpsListener(host, ""));
            member.close();
        });
        assertThat(connect().post(connectEm(em, 1), manager).status()).isEqualTo(200);
        return leadership;
    }

    /** A stub that always claims to be the leader, and can simulate being re-elected. */
    private static final class LeaderStub implements ListenerHost.Leadership {
        volatile int ownMember = -1;
        private volatile long electedNs = System.nanoTime();

        void elect() {
            electedNs = System.nanoTime();
        }

        @Override
        public boolean isLeading() {
            return true;
        }

        @Override
        public boolean hasLedSince(final long timeNs) {
            return timeNs - electedNs >= 0;
        }

        @Override
        public int ownMember() {
            return ownMember;
        }

        @Override
        public int leaderMember() {
            return ownMember;
        }

        @Override
        public String tlsEndpointOf(final int member, final int ownPort) {
            return "";
        }
    }

    @Test
    void shouldReserveOnceWhenRetriedAfterADisconnect() {
        final String key = "Idempotency-Key: cut";
        final String line = reserve(13, 1, 1);
        final RawHttpsClient client = connect();
        client.post(connectEm(13, 1), manager);

        // when: the connection closes in the middle of the request, and a second one before the response is read
        connect()
                .send(head("POST /v1", manager, key, "Content-Length: " + (line.length() + 1)) + line)
                .close();
        final RawHttpsClient cut = connect().sendPost(line.getBytes(UTF_8), manager, key);
        await(() -> pendingExtents(13) > 0);
        cut.close();
        final Response repeat = client.post(line.replace(",", ", "), manager, key);

        // then
        assertThat(repeat.headers()).containsEntry("idempotent-replayed", "true");
        assertThat(repeat.json().at("/items/0/locations")).hasSize(1);
        assertThat(pendingExtents(13)).isEqualTo(1);
        assertThat(client.post(reserve(13, 1, 2), manager, key).statusAndMessage())
                .startsWith("422 this Idempotency-Key");
    }

    @Test
    void shouldReserveOnceForConcurrentRetries() {
        connect().post(connectEm(14, 1), manager);
        final List<RawHttpsClient> callers = List.of(connect(), connect(), connect());

        callers.forEach(each -> each.sendPost(reserve(14, 1, 1).getBytes(UTF_8), manager, "Idempotency-Key: k"));

        assertThat(callers.stream().map(each -> each.read().body()).distinct()).hasSize(1);
        assertThat(pendingExtents(14)).isEqualTo(1);
    }

    @Test
    void shouldNotReplayARefusalOrAnEndedReservation() {
        final String key = "Idempotency-Key: k";
        final RawHttpsClient client = connect();
        assertThat(client.post(reserve(15, 1, 1), manager, key).status()).isEqualTo(404);
        client.post(connectEm(15, 1), manager);
        assertThat(client.post(reserve(15, 1, 1), manager, key).status()).isEqualTo(200);

        client.post(report(15, 2), manager);

        assertThat(client.post(reserve(15, 1, 1), manager, key).statusAndResult())
                .isEqualTo("409 STALE_VERSION");
        client.post("{\"command\":\"removeEm\",\"em\":15}", operator);
        assertThat(client.post(reserve(15, 1, 1), manager, key).statusAndResult())
                .isEqualTo("409 STALE_VERSION");
    }

    @Test
    void shouldCountAReleaseOnceAfterTheIdempotencyCacheIsLost() {
        final String free = """
                {"command":"freeForAllocation","em":16,"version":1,"tier":"CAPACITY","provision":"THICK",
                 "segmentBytes":268435456,"chunks":[1,2,3]}""";
        connect().post(connectEm(16, 1), manager);
        connect().post(reserve(16, 1, 5), manager);

        for (int i = 0; i < 2; i++) {
            server.reset();
            assertThat(connect().post(free, manager, "Idempotency-Key: k").status())
                    .isEqualTo(200);
        }
        assertThat(pendingExtents(16)).isEqualTo(4);

        assertThat(connect().postWithoutKey(free, manager).statusAndMessage())
                .startsWith("400")
                .contains("Idempotency-Key");
        assertThat(connect().postWithoutKey(reserve(16, 1, 1), manager).status())
                .isEqualTo(400);
        assertThat(pendingExtents(16)).isEqualTo(4);
    }

    @Test
    void shouldEvictTheOldestCachedResponses() {
        final AtomicLong nowNs = new AtomicLong();
        final IdempotencyCache answers = new IdempotencyCache(HttpsLimits.DEFAULT, nowNs::get);
        final UUID line = new UUID(0, 0);
        final ApiResponse small = Refused.busy("").answer();
        final Predicate<Integer> isKept = key -> answers.find(new UUID(0, key), line) != null;

        for (int key = 0; key <= HttpsLimits.DEFAULT.keys(); key++) {
            answers.put(new UUID(0, key), line, small);
        }
        assertThat(isKept).rejects(0).accepts(1);
        final ApiResponse large = Refused.busy("x".repeat(HttpsLimits.DEFAULT.keptBytes() - 1_000))
                .answer();
        answers.put(new UUID(0, -1), line, large);
        assertThat(isKept).rejects(16_000).accepts(-1);
        nowNs.set(HttpsLimits.DEFAULT.keptFor().toNanos() + 1);
        assertThat(isKept).rejects(-1);
    }

    @Test
    void shouldCloseIdleSessionsAndThreadsAndReconnect() {
        setLimits(32, 1 << 20, 16, SHORT, LONG);
        final RawHttpsClient client = connect();
        client.post(
                "{\"command\":\"connectEm\",\"em\":17,\"incarnation\":3,\"capabilities\":6,\"tableIdentity\":\"WAIVED\"}",
                manager);
        final String line = reserve(17, 1, 1).replace("\"em\"", "\"incarnation\":3,\"em\"");

        await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals(HttpsListener.THREAD_NAME)));

        assertThat(client.post(line.replace(":3,\"em", ":4,\"em"), manager).statusAndResult())
                .isEqualTo("404 UNKNOWN_EM");
        assertThat(client.post(line, manager).statusAndResult()).isEqualTo("200 OK");
        assertThat(extentManagerRow(17).get("capabilities").intValue()).isEqualTo(6);
    }

    @Test
    void shouldEvictTheOldestSession() {
        setLimits(32, 1 << 20, 1, LONG, LONG);
        final RawHttpsClient client = connect();
        client.post(connectEm(18, 1), manager);
        final String unfinished = "{\"command\":\"reportSpaceRows\",\"em\":18,\"version\":1,\"rows\":[]}";
        client.post("{\"command\":\"reportSpaceBegin\",\"em\":18,\"version\":1}", manager);
        assertThat(client.post(unfinished, manager).statusAndResult()).isEqualTo("200 OK");

        assertThat(client.post(STATUS, manager).status()).isEqualTo(200);

        // An unfinished report is discarded when its session closes.
        assertThat(client.post(unfinished, manager).statusAndResult()).isEqualTo("409 LEDGER_MISMATCH");
        assertThat(client.post(reserve(18, 1, 1), manager).status()).isEqualTo(200);
    }

    @Test
    void shouldReportAnUnknownOutcomeIfNoReplyArrives() {
        final AtomicBoolean givesUp = new AtomicBoolean();
        try (PooledSession session =
                new PooledSession(server.host(), new SessionKey(Role.OPERATOR, 0), LONG, givesUp::get)) {
            new SessionExchange(session, new SessionKey(Role.OPERATOR, 0), 1, 0)
                    .queries()
                    .status();
            givesUp.set(true);

            // A frame that ends before its correlation id cannot be answered.
            assertThatThrownBy(() -> session.call(new ExpandableArrayBuffer(), 8, 9))
                    .hasMessageStartingWith("504");
        }
    }

    @Test
    void shouldRefuseARoleOverItsQuotaAndServeTheOthers() {
        setLimits(3, 1 << 20, 16, LONG, LONG);
        final RawHttpsClient first = announceBody(manager, HttpsLimits.DEFAULT.bodyBytes(), 100);
        announceBody(manager, HttpsLimits.DEFAULT.bodyBytes(), 100);

        announceBody(manager, 1 << 20, 503);
        announceBody(manager, 100, 100);
        final Response refused = connect().post(STATUS, manager);

        assertThat(refused.statusAndMessage()).startsWith("503 3 requests of this role are in progress");
        assertThat(refused.headers()).containsEntry("retry-after", "1");
        assertThat(connect().post(STATUS, operator).status()).isEqualTo(200);
        first.close();
        await(() -> connect().post(STATUS, manager).status() == 200);
    }

    @Test
    void shouldLeaveAClientItsRequestsAndSessionWhileAnotherOfItsRoleTakesAll() {
        setLimits(2, 1 << 20, 3, LONG, LONG);
        final Authority.Issued files = authority.client("extent-manager");
        final RawHttpsClient modest = closeAfterTest(new RawHttpsClient(
                new TlsFiles(authority.ca(), files.certificate(), files.key()).read(), server.port()));
        modest.post(connectEm(21, 1));
        modest.post("{\"command\":\"reportSpaceBegin\",\"em\":21,\"version\":1}");

        final RawHttpsClient greedy = connect();
        for (int em = 100; em < 104; em++) {
            greedy.post(reserve(em, 1, 1), manager);
        }
        announceBody(manager, HttpsLimits.DEFAULT.bodyBytes(), 100);
        announceBody(manager, HttpsLimits.DEFAULT.bodyBytes(), 100);
        announceBody(manager, 1, 503);

        final String rows = "{\"command\":\"reportSpaceRows\",\"em\":21,\"version\":1,\"rows\":[]}";
        assertThat(modest.post(rows + " ".repeat(20_000)).statusAndResult()).isEqualTo("200 OK");
    }

    @Test
    void shouldRefuseAnOversizedBodyWhileItIsStillBeingSent() {
        final byte[] body = new byte[HttpsLimits.DEFAULT.bodyBytes() + 1];

        announceBody(operator, body.length, 413);
        assertThat(connect().sendPost(body, operator).read().statusAndMessage())
                .startsWith("413 the body is longer than");
        assertThat(connect()
                        .send(head("POST /v1", operator, "Transfer-Encoding: chunked"))
                        .send(Integer.toHexString(body.length) + "\r\n")
                        .send(body)
                        .read()
                        .status())
                .isEqualTo(413);
    }

    @Test
    void shouldRunOnlyTheFirstOfPipelinedRequests() {
        connect().post(connectEm(19, 1), manager);
        final String line = reserve(19, 1, 1);

        final RawHttpsClient client = connect()
                .send(IntStream.range(0, 3)
                        .mapToObj(key -> head(
                                        "POST /v1",
                                        manager,
                                        "Idempotency-Key: p" + key,
                                        "Content-Length: " + line.length())
                                + line)
                        .collect(Collectors.joining()));

        assertThat(client.read().headers()).containsEntry("connection", "close");
        assertThat(pendingExtents(19)).isEqualTo(1);
    }

    @Test
    void shouldDisconnectASlowClientAndReleaseItsQuota() {
        connect().post(connectEm(20, 1), manager);
        setLimits(1, 1 << 20, 16, LONG, SHORT);

        eventually(client -> client.send("POST /v1 HTTP/1.1\r\n").closesWithoutData());
        eventually(client -> client.send(head("POST /v1", manager, "Content-Length: 9") + "{")
                        .read()
                        .status()
                == 408);
        eventually(client -> client.post(STATUS, manager).status() == 200 && client.closesWithoutData());
        eventually(client -> {
            final String many = reserve(20, 1, 10_000).replace("\"replicas\"", "\"segmentBytes\":1048576,\"replicas\"");
            // Wait for one response, so that the server has accepted this connection as its newest.
            client.post(STATUS, manager);
            client.sendPost(many.getBytes(UTF_8), manager);
            await(() -> !server.newestConnection().isOpen());
            assertThatThrownBy(client::read).isInstanceOf(UncheckedIOException.class);
            return pendingExtents(20) > 0;
        });
        eventually(client -> client.post(report(20, 2), manager).status() == 200);
    }

    @Test
    void shouldRequirePagingForALongListing() {
        setLimits(32, 1_000, 16, LONG, LONG);
        final RawHttpsClient client = connect();
        final int nodes = 300;
        for (int n = 0; n < nodes; n++) {
            client.post(
                    "{\"command\":\"registerNode\",\"name\":\"x%d\",\"dataIp\":\"10.1.%d.%d\",\"zone\":\"z1\",\"rack\":\"r1\"}"
                            .formatted(n, n / 100, 1 + n % 100),
                    agent);
        }

        assertThat(client.get("/v1/nodes", manager).statusAndMessage()).startsWith("422 the listing is too long");

        final List<String> names = new ArrayList<>();
        int after = 0;
        do {
            final JsonNode page =
                    client.get("/v1/nodes?after=" + after, manager).json();
            names.addAll(page.findValuesAsString("name"));
            after = page.get("next").intValue();
        } while (after != 0);
        assertThat(names).hasSize(3 + nodes).doesNotHaveDuplicates();
        assertThat(client.get("/v1/space?after=0&pageSize=2", manager)
                        .json()
                        .get("next")
                        .intValue())
                .isPositive();
    }

    private HttpsManualExamples examples() throws IOException {
        final Path file = Files.createTempDirectory(scratch, "client").resolve("secrets.extent-manager");
        return new HttpsManualExamples(
                server.port(), authority.ca(), HttpsTestServer.write(file, secrets.only(Role.EXTENT_MANAGER)));
    }

    private void setLimits(
            final int requests,
            final int listingBytes,
            final int sessions,
            final Duration idle,
            final Duration timeout) {
        server.replace(host ->
                new HttpsListener(host, "", HttpsTestServer.limits(requests, listingBytes, sessions, idle, timeout)));
    }

    /**
     * Retries the step on a new connection until it succeeds. On a slow machine, the short timeout may disconnect even
     * a well-behaved client.
     */
    private void eventually(final Predicate<RawHttpsClient> step) {
        await(() -> {
            try (RawHttpsClient client = new RawHttpsClient(tls, server.port())) {
                return step.test(client);
            } catch (final UncheckedIOException cutOff) {
                return false;
            }
        });
    }

    /** Sends headers that announce a body of {@code length} bytes, but no body, and asserts the response's status. */
    private RawHttpsClient announceBody(final String secret, final int length, final int status) {
        final RawHttpsClient client = connect().send(head("POST /v1", secret, CONTINUE, "Content-Length: " + length));
        assertThat(client.read().status()).isEqualTo(status);
        return client;
    }

    private RawHttpsClient connect() {
        return closeAfterTest(new RawHttpsClient(tls, server.port()));
    }

    private RawHttpsClient closeAfterTest(final RawHttpsClient client) {
        opened.add(client);
        return client;
    }

    private JsonNode extentManagerRow(final int em) {
        try (RawHttpsClient client = new RawHttpsClient(tls, server.port())) {
            return client.get("/v1/ems", operator)
                    .json()
                    .get("rows")
                    .valueStream()
                    .filter(row -> row.get("em").intValue() == em)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the extent manager's reserved space as a number of three-replica extents, rounded up. */
    private long pendingExtents(final int em) {
        return Math.ceilDiv(extentManagerRow(em).get("pendingBytes").longValue(), 3 * EXTENT_BYTES);
    }

    private static JsonNode withoutPosition(final String answer) {
        return ((ObjectNode) JsonMapper.shared().readTree(answer)).without("position");
    }

    private static String connectEm(final int em, final int incarnation) {
        return "{\"command\":\"connectEm\",\"em\":%d,\"incarnation\":%d,\"tableIdentity\":\"WAIVED\"}"
                .formatted(em, incarnation);
    }

    private static String reserve(final int em, final int version, final int extents) {
        return """
                {"command":"reserveForAllocation","em":%d,"version":%d,\
                "items":[{"tier":"CAPACITY","provision":"THICK","replicas":3,"extents":%d}]}""".formatted(em, version, extents);
    }

    private static String report(final int em, final int version) {
        return "{\"command\":\"reportSpace\",\"em\":%d,\"version\":%d,\"rows\":[]}".formatted(em, version);
    }
}
