package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.api.RawHttpsClient.Response;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Templates;
import io.stowage.faults.Authority;
import io.stowage.scenario.SchemaIr;
import io.stowage.server.events.EventHistory;
import io.stowage.server.events.EventHistory.Cursor;
import io.stowage.server.events.EventHistory.Event;
import io.stowage.server.events.EventHistory.Page;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import uk.co.real_logic.sbe.ir.Signal;

/**
 * Tests the per-command HTTPS routes, their errors, the chunk filter and the event feed against a standalone server.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class HttpsOperationsTest {
    /** The number of chunks on node 4, enough for more than one page of a listing. They send no keepalives. */
    private static final int MANY_CHUNKS = 500;

    private static final Duration LONG = Duration.ofMinutes(5);

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final String operator = HttpsTestServer.bearer(secrets, Role.OPERATOR);
    private final String manager = HttpsTestServer.bearer(secrets, Role.EXTENT_MANAGER);
    private final String agent = HttpsTestServer.bearer(secrets, Role.CHUNK);
    private final String serviceManager = HttpsTestServer.bearer(secrets, Role.SERVICE_MANAGER);
    private final OpenApiValidator validator = new OpenApiValidator(OpenApi.document());
    private SSLContext tls;
    private HttpsTestServer server;

    @BeforeAll
    void launch(@TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        tls = new TlsFiles(authority.ca(), null, null).read();
        final Path data = Files.createDirectory(directory.resolve("data"));
        HttpsTestServer.write(data.resolve("secrets"), secrets);
        server = new HttpsTestServer(data, authority, authority.server());
        try (RawHttpsClient client = connect()) {
            HttpsTestServer.registerThreeNodes(client, operator, agent);
            for (int port = 1; port <= MANY_CHUNKS; port++) {
                client.postTo(
                        "/v1/registerChunk",
                        "{\"ip\":\"10.0.0.4\",\"port\":" + port + ",\"storedId\":\"WAIVED\"}",
                        agent);
            }
        }
        HttpsTestServer.await(() -> get("/v1/stopLock", operator).status() == 200);
        succeed("connectEm", "{'em':1,'tableIdentity':'WAIVED'}", manager);
    }

    @AfterAll
    void stop() {
        CloseHelper.close(server);
    }

    /** In the table, ROW is a placeholder for the tier and provision fields, and OK for a complete valid row. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            reportSpace | 'rows':[OK,{ROW,'chunk':2,'bytes':'1'}] | 400 | rows[1].bytes
            reportSpace | 'rows':[OK,{ROW}] | 400 | rows[1].chunk
            reportSpace | 'rows':[OK,{ROW,'chunk':2,'size':1}] | 400 | rows[1].size
            reportSpace | 'rows':[OK,{ROW,'chunk':9999}] | 404 | rows[1].chunk
            reportSpace | 'rows':[OK,{ROW,'chunk':1,'priority':'PRIORITIZED'},OK] | 400 | rows[2].chunk
            reportSpace | 'rows':[OK,{ROW,'chunk':2,'segments':1}] | 400 | rows[1].segments
            reportSpace | 'rows':[OK,{ROW,'chunk':2,'rxBytes':5}] | 400 | rows[1].rxBytes
            reportSpace | 'rows':[OK,{ROW,'chunk':2,'segments':1,'bytes':1000000000000000000}] | 400 | rows[1].bytes
            removeExtents | 'rows':[{ROW,'chunk':2,'segments':1,'bytes':7}] | 409 | rows[0].bytes
            freeForAllocation | ROW,'segmentBytes':1,'chunks':[9999] | 404 | chunks[0]
            reserveForAllocation | 'items':[{ROW,'replicas':1},{ROW,'replicas':0}] | 200 | items[1].replicas
            reserveForAllocation | 'items':[{ROW,'replicas':1,'extents':0}] | 400 | items[0].extents
            reserveForAllocation | 'items':[{ROW,'replicas':1,'pool':9}] | 409 | items[0].pool
            reserveForAllocation | 'items':[{ROW,'replicas':5}] | 507 | items[0]
            reserveForReposition | 'kind':'RECOVER','items':[{ROW,'replicas':3,'replace':1,'sources':[2,9999]}] | 404 | items[0].sources[1]
            """)
    void shouldNameTheInvalidFieldAndItsRow(
            final String command, final String fields, final int status, final String field) {
        final String body = ("{'em':1,'version':1," + fields + "}")
                .replace("OK", "{ROW,'chunk':1,'segments':1,'bytes':4096}")
                .replace("ROW", "'tier':'CAPACITY','provision':'THICK'");

        final JsonNode reply = validator.check(command, status, post(command, body, manager));

        assertThat(reply.path("field").stringValue("")).as("%s", reply).isEqualTo(field);
        assertThat(reply.get("message").stringValue()).contains("'" + field + "'");
    }

    @Test
    void shouldRefuseANumberThatDoesNotFitItsField() {
        // 65,596 truncated to 16 bits would be 60, a valid offset.
        assertThat(post("rebalanceWindow", "{'startMinute':0,'endMinute':0,'offsetMinutes':65596}", operator)
                        .statusAndMessage())
                .startsWith("400 field 'offsetMinutes' must be a whole number from -32767 to 32767");
    }

    @Test
    void shouldExplainInvalidRoutesAndParameters() {
        assertThat(post("conectEm", "{}", manager).statusAndMessage())
                .startsWith("400 unknown")
                .contains("connectEm");
        assertThat(post("connectEm", "{'command':'removeEm','em':1}", operator).statusAndMessage())
                .startsWith("400 field 'command' differs from the command in the URL");
        assertThat(post("connectEm", "[]", manager).statusAndMessage())
                .startsWith("400 the body must be a JSON object");
        assertThat(post("connectEm", "", manager).statusAndMessage()).startsWith("400 field 'em' is missing");
        assertThat(post("removeEm", "{'em':1}", manager).status()).isEqualTo(403);
        assertThat(post("status", "{}", operator).headers()).containsEntry("allow", "GET, HEAD");
        assertThat(post("events", "{}", operator).status()).isEqualTo(405);
        assertThat(get("/v1/events?since=1", operator).statusAndMessage()).startsWith("400 unknown parameter 'since'");
        assertThat(get("/v1/events?waitMs=60001", operator).statusAndMessage()).startsWith("400 'waitMs' must be");
        assertThat(get("/v1/chunks?health=lost", operator).statusAndMessage())
                .startsWith("400 field 'health' must be one of");
    }

    @Test
    void shouldNotGiveADaemonsNewDiskTheChunkOfItsOldOne() {
        int port = 7_000;
        for (final String credentials : List.of(agent, operator)) {
            final String disk = "{'ip':'10.0.0.2','port':" + ++port + ",'keepsId':true,'incarnation':";
            final JsonNode old =
                    succeed("registerChunk", disk + "1}", credentials).get("chunk");
            succeed("keepAlive", "{'chunk':" + old + ",'incarnation':1,'fence':-1,'tiers':{}}", agent);

            final JsonNode replacement =
                    succeed("registerChunk", disk + "2}", credentials).get("chunk");

            assertThat(replacement).isNotEqualTo(old);
            for (final JsonNode chunk : List.of(old, replacement)) {
                succeed("removeChunk", "{'chunk':" + chunk + '}', operator);
                succeed("completeRemoval", "{'chunk':" + chunk + '}', operator);
            }
        }
    }

    @Test
    void shouldRefuseANewClientThatLeavesItsSafeguardsOut() {
        assertThat(post("connectEm", "{'em':30}", manager).statusAndMessage())
                .startsWith("400 the extent table has no identity");
        final String identified = "{'em':30,'tableState':'EMPTY','tableVersion':1";
        for (final String fencing : List.of("}", ",'fencing':'NOT_STATED'}")) {
            assertThat(post("connectEm", identified + fencing, manager).statusAndMessage())
                    .startsWith("400 the disks are not fenced");
        }
        for (final String credentials : List.of(agent, operator)) {
            assertThat(post("registerChunk", "{'ip':'10.0.0.2','port':7100}", credentials)
                            .statusAndMessage())
                    .startsWith("400 the chunk's id is not stored");
        }

        succeed("connectEm", identified + ",'fencing':'PRESENT'}", manager);
        succeed("removeEm", "{'em':30}", operator);
    }

    @Test
    void shouldRefuseADiskThatDoesNotSayWhetherItHasTheSegmentsAtItsAddress() {
        succeed("connectEm", "{'em':31,'tableIdentity':'WAIVED'}", manager);
        succeed(
                "reportSpace",
                "{'em':31,'version':1,'rows':[{'chunk':1,'tier':'CAPACITY','provision':'THICK','segments':1,'bytes':4096}]}",
                manager);
        succeed("connectEm", "{'em':31}", manager);

        final Response refused =
                post("registerChunk", "{'ip':'10.0.0.1','port':10201,'keepsId':true,'incarnation':2}", agent);

        assertThat(refused.statusAndMessage()).startsWith("409 the disk has no id, but chunk 1 ");
        assertThat(get("/v1/troubles", operator).json().findValuesAsString("reason"))
                .contains("NO_TABLE_IDENTITY", "DISK_MAYBE_EMPTY");
        succeed("removeEm", "{'em':31}", operator);
    }

    @Test
    void shouldDeliverALostChunkToAWaitingPollAndListIt() {
        final int chunk = succeed("registerChunk", "{'ip':'10.0.0.1','port':2,'storedId':'WAIVED'}", agent)
                .get("chunk")
                .intValue();
        final String cursor = cursor();
        try (RawHttpsClient poll = connect()) {
            poll.send(RawHttpsClient.head("GET /v1/events?em=1&waitMs=60000&" + cursor, manager));

            succeed("diskGone", "{'ip':'10.0.0.1','port':2}", agent);

            final JsonNode page = validator.check("events", 200, poll.read());
            assertThat(page.get("events").toString())
                    .containsPattern("chunkStateChanged\",\"chunk\":" + chunk + ",[^}]*\"LOST\"");
            assertThat(events(cursorOf(page), manager)).doesNotContain("chunkStateChanged");
        }
        assertThat(chunks("health=LOST")).containsExactly(chunk);
        assertThat(chunks("health=LOST,HEALTHY&adminState=IN_USE")).containsExactly(1, 2, 3, chunk);
        assertThat(chunks("health=LOST&adminState=REMOVING")).isEmpty();
        final JsonNode first =
                get("/v1/chunks?health=LOST&after=0&pageSize=1", manager).json();
        assertThat(first.get("rows")).isEmpty();
        assertThat(first.get("next").intValue()).isPositive();
    }

    @Test
    void shouldGiveEachRoleItsOwnEvents() {
        succeed("connectEm", "{'em':2,'tableIdentity':'WAIVED'}", manager);
        final String cursor = cursor();

        succeed("moveNode", "{'node':3,'zone':'z1','rack':'other'}", operator);
        succeed("isolate", "{'chunk':3,'on':true}", operator);
        succeed("isolate", "{'chunk':3,'on':false}", operator);
        post(
                "spaceDelta",
                "{'em':2,'version':1,'rows':[{'chunk':1,'tier':'CAPACITY','provision':'THIN','segments':-1,'bytes':-1}]}",
                manager);

        assertThat(events(cursor + "&em=2", manager)).contains("topologyChanged", "chunkStateChanged", "reportWanted");
        assertThat(events(cursor + "&em=1", manager))
                .contains("chunkStateChanged")
                .doesNotContain("reportWanted");
        assertThat(events(cursor, operator))
                .containsOnlyOnce("topologyChanged")
                .contains("chunkStateChanged")
                .doesNotContain("reportWanted");
        assertThat(events(cursor, serviceManager)).contains("topologyChanged").doesNotContain("chunkStateChanged");
        assertThat(events(cursor, agent)).isEmpty();
        assertThat(get("/v1/events?em=2&" + cursor, agent).status()).isEqualTo(403);
        assertThat(get("/v1/events?" + cursor).status()).isEqualTo(401);
    }

    @Test
    void shouldReplyResyncToAnUnknownCursor() {
        final long position = get("/v1/status", manager).json().get("position").longValue();

        for (final String cursor : List.of("after=" + (position + (1L << 40)), "after=" + position + "&time=1")) {
            final JsonNode gone = validator.check("events", 410, get("/v1/events?" + cursor, manager));
            assertThat(gone.get("result").stringValue()).isEqualTo("RESYNC");
            assertThat(get("/v1/events?" + cursorOf(gone), manager).status()).isEqualTo(200);
        }
        assertThat(get("/v1/events?after=" + position, manager).status()).isEqualTo(200);
    }

    @Test
    void shouldRunCommandsWhileManyPollsWait() {
        final String cursor = cursor();
        final List<RawHttpsClient> polls = new ArrayList<>();
        try {
            for (int i = 0; i <= HttpsLimits.DEFAULT.requests(); i++) {
                final RawHttpsClient poll = connect();
                polls.add(poll);
                // The interim response shows that the poll was admitted.
                poll.send(
                        RawHttpsClient.head("GET /v1/events?waitMs=60000&" + cursor, operator, "Expect: 100-continue"));
                assertThat(poll.read().status()).isEqualTo(100);
            }

            succeed("moveNode", "{'node':2,'zone':'z1','rack':'moved'}", operator);

            assertThat(polls)
                    .allSatisfy(
                            poll -> assertThat(poll.read().json().get("events")).isNotEmpty());
        } finally {
            CloseHelper.closeAll(polls);
        }
    }

    @Test
    void shouldPageManyEventsUntilTheyAreTooOld() {
        final String beginning = cursor();
        toggleMaintenance(4);

        final List<JsonNode> changes = new ArrayList<>();
        int pages = 0;
        for (String cursor = beginning; changes.size() < 4 * MANY_CHUNKS; pages++) {
            final JsonNode page =
                    get("/v1/events?waitMs=60000&" + cursor, manager).json();
            changes.addAll(page.findParents("isolation"));
            cursor = cursorOf(page);
        }
        assertThat(pages).isGreaterThan(1);
        assertThat(new HashSet<>(changes)).hasSize(4 * MANY_CHUNKS).hasSameSizeAs(changes);

        toggleMaintenance(2 * Math.ceilDiv(EventHistory.CAPACITY, 2 * MANY_CHUNKS));
        assertThat(get("/v1/events?" + beginning, manager).statusAndResult()).isEqualTo("410 RESYNC");
    }

    @Test
    void shouldApplyTheListingLimitAfterFiltering() {
        server.replace(host -> new HttpsListener(host, "", HttpsTestServer.limits(32, 1_000, 16, LONG, LONG)));
        try {
            assertThat(get("/v1/chunks", manager).status()).isEqualTo(422);
            assertThat(chunks("health=HEALTHY")).containsExactly(1, 2, 3);
        } finally {
            server.restore();
        }
    }

    @Test
    void shouldEndAnEventPageAtALogEntryBoundary() {
        final List<Event> events = IntStream.range(0, 2 * EventFeed.PAGE_EVENTS)
                .mapToObj(i -> new Event(new Cursor(i / 7, 0), Role.CHUNK, 0, new UnsafeBuffer(new byte[1])))
                .toList();

        final Page page = EventFeed.select(new Page(events, new Cursor(999, 0)), Role.CHUNK, 0);

        assertThat(page.events()).hasSize(143 * 7);
        assertThat(page.end().position()).isEqualTo(142);
    }

    @Test
    void shouldHaveOnlyEventsThatFitTheHistory() {
        assertThat(SchemaIr.read().messages())
                .filteredOn(tokens -> Templates.isEvent(tokens.getFirst().id()))
                .isNotEmpty()
                .allSatisfy(tokens -> {
                    assertThat(tokens).noneMatch(token -> token.signal() == Signal.BEGIN_GROUP);
                    assertThat(MessageHeaderDecoder.ENCODED_LENGTH
                                    + tokens.getFirst().encodedLength())
                            .isLessThanOrEqualTo(EventHistory.MAX_FRAME_BYTES);
                });
    }

    private void toggleMaintenance(final int times) {
        for (int i = 0; i < times; i++) {
            assertThat(post("maintenance", "{'node':4,'on':" + (i % 2 == 0) + "}", operator)
                            .status())
                    .isEqualTo(200);
        }
    }

    /**
     * Returns an event cursor for the current position. It uses a query, because a command's reply may arrive just
     * before the command's events are visible, whereas the next query's reply cannot.
     */
    private String cursor() {
        return "after=" + get("/v1/status", operator).json().get("position");
    }

    private static String cursorOf(final JsonNode reply) {
        return "after=" + reply.get("position") + "&time=" + reply.get("time");
    }

    private List<String> events(final String query, final String bearer) {
        final var _ = cursor();
        return validator
                .check("events", 200, get("/v1/events?" + query, bearer))
                .findValuesAsString("event");
    }

    private List<Integer> chunks(final String filter) {
        return validator.check("chunks", 200, get("/v1/chunks?" + filter, manager)).findValues("chunk").stream()
                .map(JsonNode::intValue)
                .toList();
    }

    private JsonNode succeed(final String command, final String fields, final String bearer) {
        return validator.check(command, 200, post(command, fields, bearer));
    }

    private Response post(final String command, final String fields, final String bearer) {
        try (RawHttpsClient client = connect()) {
            return client.postTo("/v1/" + command, fields.replace('\'', '"'), bearer);
        }
    }

    private Response get(final String path, final String... headers) {
        try (RawHttpsClient client = connect()) {
            return client.get(path, headers);
        }
    }

    private RawHttpsClient connect() {
        return new RawHttpsClient(tls, server.port());
    }
}
