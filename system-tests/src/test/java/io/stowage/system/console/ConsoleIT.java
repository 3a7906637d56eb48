package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the web console of a single server, over plain HTTP and in a shared browser. The fixture has five racks, each
 * with two nodes of two chunks. The last rack has lost its disks, one node is in maintenance, and one allocation was
 * refused. The names of that rack and that node contain HTML and shell metacharacters, to test escaping.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ConsoleIT {
    private static final String RACK = "<img src=x onerror=alert(1)>&amp;\"";
    private static final String NODE = "<b>n'; touch x; '</b>";
    private static final String CONSOLE_HEADER = "X-Stowage-Console: 1";

    private ConsoleFixture fixture;
    private @Nullable Browser browser;

    @BeforeAll
    void start(@TempDir final Path directory) throws IOException {
        fixture = new ConsoleFixture(directory.resolve("a server"), 64);
        fixture.set("CHUNK_SESSION_TIMEOUT_MS", 3_600_000);
        fixture.set("EM_SESSION_TIMEOUT_MS", 3_600_000);
        for (int n = 1; n <= 10; n++) {
            fixture.addNode(
                    n == 3 ? NODE : "n" + n, "z", n > 8 ? RACK : "r" + (n + 1) / 2, 2, 1_000 * ConsoleFixture.GIB);
        }
        fixture.sendChecked("connectEm", "em", 7, "incarnation", 1);
        fixture.sendChecked(
                "reportSpace",
                "em",
                7,
                "version",
                1,
                "rows",
                IntStream.rangeClosed(1, 20).mapToObj(chunk -> row(chunk, 300)).toList());
        IntStream.range(0, 4)
                .forEach(i -> fixture.sendChecked(
                        "diskGone",
                        "incarnation",
                        1,
                        "ip",
                        ConsoleFixture.ip(9 + i / 2),
                        "port",
                        ConsoleFixture.FIRST_PORT + i % 2));
        fixture.sendChecked("maintenance", "node", 3, "on", true, "force", true);
        fixture.send(
                "reserveForAllocation",
                "em",
                7,
                "version",
                2,
                "items",
                List.of(Map.of("tier", "CAPACITY", "provision", "THICK", "replicas", 8, "extents", 1)));
        browser = Browser.start(directory.resolve("browser"));
    }

    /** Returns a space report row with the given number of thick 1 GiB segments. */
    static Map<String, Object> row(final int chunk, final int segments) {
        return Map.of(
                "chunk",
                chunk,
                "tier",
                "CAPACITY",
                "provision",
                "THICK",
                "priority",
                "NORMAL",
                "segments",
                segments,
                "bytes",
                segments * ConsoleFixture.GIB);
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(browser, fixture);
    }

    @Test
    void shouldRenderTheVerdictInTheInitialHtmlWithEscapedNames() {
        assertThat(get("/", "Host: localhost", "Accept: text/html"))
                .contains(
                        "Content-Security-Policy: default-src 'none'; script-src 'self';",
                        "X-Content-Type-Options: nosniff")
                .contains(
                        "<h1 id=\"verdict\">2 problems need attention</h1>",
                        " is down): 1,200 segments not rebuilt yet",
                        "has fewer copies")
                .contains("<code>stowage recover status</code>", "<code>stowage node maintenance 3 off</code>")
                .contains("rack &lt;img src=x onerror=alert(1)&gt;&amp;amp;\": all 4 chunks")
                .doesNotContain("<img", "<b>");
    }

    @Test
    void shouldServeTheSameJsonAsTheCommands() {
        assertThat(json("/console/health.json"))
                .isEqualTo(fixture.run("health", "--json").json());
        final JsonNode status = fixture.run("status", "--json").json();
        final JsonNode served = json("/console/status.json");
        assertThat(served.propertyNames()).containsExactlyElementsOf(status.propertyNames());
        assertThat(List.of("headroom", "capacityFill", "findings", "lost"))
                .allSatisfy(field -> assertThat(served.get(field)).isEqualTo(status.get(field)));
        assertThat(json("/console/question?ask=plan&add=1+disk+to+each+node&drain=n1")
                        .get("whatIf"))
                .isEqualTo(fixture.run("plan", "--add", "1 disk to each node", "--drain", "n1", "--json")
                        .json()
                        .get("whatIf"));
    }

    @Test
    void shouldExplainARefusalAsTheCommandDoesAndChangeNothing() {
        final JsonNode chunks = fixture.run("chunk", "list", "--json").json();
        final JsonNode found = json("/console/question?ask=refusals").get("refusals");
        assertThat(found).hasSize(1);
        final String position = found.at("/0/position").asString();

        final JsonNode item =
                json("/console/question?ask=explain&position=" + position).at("/items/0");
        assertThat(json("/console/question?ask=plan&lose=n1&drain=n2")
                        .at("/whatIf/verdict")
                        .asString())
                .contains("to move");

        final JsonNode fromCommand =
                fixture.run("explain", "--position", position, "--json").json().at("/items/0");
        assertThat(item.get("waysOut")).isNotEmpty().isEqualTo(fromCommand.get("waysOut"));
        assertThat(item.get("missing")).isNotEmpty().isEqualTo(fromCommand.get("missing"));
        assertThat(fixture.run("chunk", "list", "--json").json()).isEqualTo(chunks);

        fixture.run("snapshot").text();
        assertThat(json("/console/question?ask=refusals").get("refusals"))
                .as("from before the snapshot")
                .isEqualTo(found);
    }

    @Test
    void shouldCheckTheHostHeaderForTheConsoleButNotForMonitoring() {
        assertThat(List.of(
                        "localhost:1",
                        "127.0.0.1",
                        "[::1]:5707",
                        "10.0.0.7:80",
                        "Storage.Example.org:443",
                        "storage.example.org."))
                .allSatisfy(host -> assertThat(get("/console/health.json", "Host: " + host))
                        .as(host)
                        .startsWith("HTTP/1.1 200"));
        assertThat(List.of(
                        "other.example.org", "localhost.example.org", "127.0.0.1.example.org", "localhost,other", ""))
                .allSatisfy(host -> assertThat(Stream.of(
                                "/", "/console/overview.json", "/console/main.js", "/console/question?ask=refusals"))
                        .allSatisfy(path -> assertThat(get(path, "Host: " + host, "Accept: text/html", CONSOLE_HEADER))
                                .startsWith("HTTP/1.1 403")
                                .contains("admin.host-names")));
        assertThat(List.of(
                        "/metrics?name%5B%5D=stowage_ready", "/metrics/chunks", "/livez", "/readyz", "/version", "/"))
                .allSatisfy(path -> assertThat(get(path, "Host: other.example.org"))
                        .as(path)
                        .startsWith("HTTP/1.1 200"));
        assertThat(get("/", "Host: localhost")).contains("text/plain", "/metrics\n", "Vary: Accept\r\n");
        assertThat(get("/", "Host: localhost", "Accept: text/html")).contains("Vary: Accept\r\n");
        assertThat(get("http://other.example.org/console/health.json", "Host: localhost"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void shouldRejectCrossOriginQueriesAndFilePaths() {
        assertThat(get("/console/question?ask=plan", "Host: localhost")).startsWith("HTTP/1.1 403");
        assertThat(get("/console/question?ask=plan", "Host: localhost", CONSOLE_HEADER, "Sec-Fetch-Site: same-site"))
                .startsWith("HTTP/1.1 403")
                .doesNotContainIgnoringCase("Access-Control");
        assertThat(List.of(
                        "ask=",
                        "ask=plan&add=nonsense",
                        "ask=plan&grow=-1",
                        "ask=plan&add=99999+disks+to+each+node",
                        "ask=plan&lose=" + "n".repeat(201),
                        "ask=plan&add=@stowage.conf",
                        "ask=explain&position=1",
                        "ask=explain&position=../journal"))
                .allSatisfy(query -> assertThat(get("/console/question?" + query, "Host: localhost", CONSOLE_HEADER))
                        .as(query)
                        .startsWith("HTTP/1.1 400")
                        .contains("{\"error\":"));
        assertThat(List.of(
                        "/console",
                        "/console/Console.class",
                        "/console/../version.properties",
                        "/console/%2e%2e/version.properties"))
                .allSatisfy(path ->
                        assertThat(get(path, "Host: localhost")).as(path).startsWith("HTTP/1.1 404"));
    }

    @Test
    void shouldShowTheSameVerdictWithoutScripts() {
        final Browser page = page(1_280, false);
        final String live = page.text(".verdict");
        page.devTools("Emulation.setScriptExecutionDisabled", Map.of("value", true));
        try {
            page.open(fixture.url());
            assertThat(page.text(".map")).isEmpty();
            assertThat(page.text(".verdict"))
                    .contains("2 problems need attention", "SEGMENT_MISSING")
                    .isEqualToIgnoringWhitespace(live);
        } finally {
            page.devTools("Emulation.setScriptExecutionDisabled", Map.of("value", false));
        }
    }

    @Test
    void shouldSupportKeyboardNavigationAndEscapeNames() {
        final Browser page = page(1_280, false);
        page.devTools(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        assertThat(page.text(".tiles"))
                .contains(
                        "1,200 segments missing",
                        "not known until an extent manager starts rebuilding",
                        "% of usable space used",
                        "at 3 replicas",
                        "Not known: no current report from extent manager 7");

        choose(page, "Copy: stowage recover status");
        page.awaitText("#said", "Copied");
        assertThat(page.run("return navigator.clipboard.readText()").asString()).isEqualTo("stowage recover status");

        choose(page, "rack r2");
        page.awaitText("dialog h2", "Rack r2");
        choose(page, "node " + NODE);
        page.awaitText("dialog h2", "Node " + NODE);
        assertThat(page.violations()).isEmpty();
        choose(page, "chunk 5");
        page.awaitText("dialog", "stowage chunk show 5");
        page.press(Browser.ESCAPE);
        assertThat(focus(page)).startsWith("rack r2");

        choose(page, "rack " + RACK);
        page.awaitText("dialog", "4 lost");
        page.press(Browser.ESCAPE);
        choose(page, "e.g. rack, or a name");
        page.awaitText("#outcome", "--balance");
        page.press(NODE + Browser.ENTER);
        page.awaitText("#outcome", "stowage plan --lose '<b>n'\\''; touch x; '\\''</b>'");
        choose(page, "Look for refusals");
        page.awaitText("#refusals", "Asking for 7 replicas");

        assertThat(page.text("footer")).containsPattern("STOWAGE_DIR='/.*/a server'");
        assertThat(page.run("return document.querySelectorAll('img, b').length").intValue())
                .isZero();
        assertThat(page.violations()).isEmpty();
        assertThat(page.errors()).isEmpty();
        assertThat(page.requests())
                .contains(fixture.url() + "console/lit-html.js")
                .allMatch(url -> url.startsWith(fixture.url()) || url.startsWith("data:"));
    }

    @Test
    void shouldSupportClicksAndSearchOnAPhoneInDarkMode() {
        final Browser page = page(360, true);
        assertThat(page.run("return getComputedStyle(document.body).backgroundColor")
                        .asString())
                .isEqualTo("rgb(15, 18, 22)");
        assertThat(page.run("return document.documentElement.scrollWidth").intValue())
                .isEqualTo(360);
        assertThat(page.violations()).isEmpty();

        final String colour = """
                const canvas = document.querySelector(arguments[0]);
                return canvas.getContext('2d').getImageData(canvas.cells[0].x + 8, 15, 1, 1).data.join()""";
        final String full = page.run(colour, "[href$=r1] canvas").asString();
        page.click(".choices [aria-pressed=false]");
        assertThat(page.run(colour, "[href$=r1] canvas").asString())
                .isEqualTo("43,51,63,255")
                .isNotEqualTo(full);
        assertThat(page.run(colour, ".rack.lost canvas").asString()).isEqualTo("255,117,107,255");

        page.click("[href$=r1] canvas");
        page.awaitText("dialog h2", "Chunk ");
        page.click("dialog .head button");
        page.click("input[type=search]");
        page.press("n10");
        page.click("#found a");
        page.awaitText("dialog h2", "Node n10");
        page.click("dialog .actions button:last-child");
        page.awaitText("#outcome", "--lose 'node n10'");
    }

    @Test
    void shouldShowTheMapAboveTheFoldAndFoldTheFiguresAway() {
        final Browser page = page(1_440, false);

        assertThat(page.bottomOf(".map")).isLessThan(page.bottomOf(".verdict")).isLessThan(900);
        assertThat(page.text(".events")).contains("4 chunks in rack " + RACK + ": lost");
        assertThat(page.text(".tile")).doesNotContain("Raw capacity");
        page.click(".tile summary");
        assertThat(page.text(".tile"))
                .containsPattern("On lost chunks\\s+3.9 TiB")
                .containsPattern("Raw capacity\\s+19.5 TiB");
    }

    @Test
    void shouldShowABlockedRebuildAndTheCommandThatBlockedIt() {
        final Browser page = page(390, false);
        try {
            fixture.set("REPOSITION_LIMIT_PER_CHUNK", 0);

            page.awaitText(".verdict", "The rebuild is blocked: REPOSITION_LIMIT_PER_CHUNK is 0");
            assertThat(page.text(".verdict")).contains("stowage config reset REPOSITION_LIMIT_PER_CHUNK");
            assertThat(page.text(".tiles"))
                    .containsPattern("Rebuild blocked\\s+REPOSITION_LIMIT_PER_CHUNK is 0")
                    .doesNotContain("left", "rebuilding");
            page.awaitText(".event", "The operator sent SetConfig key=REPOSITION_LIMIT_PER_CHUNK value=0");
            assertThat(page.run("return document.documentElement.scrollWidth").intValue())
                    .isEqualTo(390);
        } finally {
            fixture.set("REPOSITION_LIMIT_PER_CHUNK", 32);
            ConsoleFixture.await(() -> !page.text(".verdict").contains("blocked"), () -> page.text(".verdict"));
        }
    }

    @Test
    void shouldNotBreakWordsInTheNarrowRackCardsOfALargeCluster() {
        final String linesOfWord = """
                document.getElementById('zones').classList.add('dense');
                document.querySelectorAll('canvas').forEach(canvas => canvas.style.width = '5px');
                const card = document.querySelector('.rack.planned');
                const text = [...card.querySelector('.trouble').childNodes].find(node => node.data.includes('maintenance'));
                const word = new Range();
                word.setStart(text, text.data.indexOf('maintenance'));
                word.setEnd(text, text.length);
                return [word.getClientRects().length, word.getBoundingClientRect().right <= card.getBoundingClientRect().right].join()""";

        assertThat(page(1_280, false).run(linesOfWord).asString())
                .as("lines, inside the card")
                .isEqualTo("1,true");
    }

    @Test
    void shouldShowTiersAndLocality(@TempDir final Path directory) {
        final Browser page = page(1_280, false);
        assertThat(page.text(".tiles")).doesNotContain("Tiers", "local replica");
        try (ConsoleFixture tiered = new ConsoleFixture(directory, 8)) {
            tiered.set("CHUNK_SESSION_TIMEOUT_MS", 3_600_000);
            tiered.set("EM_SESSION_TIMEOUT_MS", 3_600_000);
            tiered.addNode("n1", "z", "r1", 1, 1_000 * ConsoleFixture.GIB);
            tiered.sendChecked(
                    "keepAlive",
                    "chunk",
                    1,
                    "fence",
                    "last",
                    "tiers",
                    Map.of(
                            "CAPACITY",
                            Map.of("total", 1_000 * ConsoleFixture.GIB),
                            "PERFORMANCE",
                            Map.of(
                                    "total",
                                    100 * ConsoleFixture.GIB,
                                    "thinUsed",
                                    Map.of("NORMAL", 65 * ConsoleFixture.GIB))));
            tiered.sendChecked("connectEm", "em", 7, "incarnation", 1);
            final Map<String, Object> row = new HashMap<>(
                    Map.of("tier", "PERFORMANCE", "local", 3, "remote", 1, "sinkBytes", 2 * ConsoleFixture.GIB));
            Stream.of("chunks", "nodes", "bricks", "racks", "zones").forEach(level -> row.put(level, Map.of("two", 4)));
            tiered.sendChecked(
                    "reportSpread",
                    "em",
                    7,
                    "safetyVersion",
                    tiered.sendChecked("chunks").get("safetyVersion").longValue(),
                    "rows",
                    List.of(row));

            page.open(tiered.url());

            page.awaitText(".tiles", "Sink mode NORMAL, elevation allowed");
            assertThat(page.text(".tiles").replace('\u00a0', ' '))
                    .contains("65.0 % allocated", "2 GiB waiting to sink", "75.0 % of 4 attached extents");
            assertThat(page.violations()).isEmpty();
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldUpdateLiveAndReportAnUnresponsiveServer() {
        final Browser page = page(1_280, false);

        fixture.sendChecked("removeChunk", "chunk", 1);
        page.awaitText(".tiles", "1 chunk on n1");
        fixture.set("EM_SESSION_TIMEOUT_MS", 1_000);
        page.awaitText(".tiles", "The data of an unresponsive extent manager is not rebuilt");
        assertThat(page.text(".finding:has(.grave)")).contains("EM_SILENT", "SEGMENT_MISSING", "REMOVAL_STUCK");
        assertThat(page.text(".grave")).contains("stowage em remove 7", "gives up data");
        assertThat(page.run("return document.querySelectorAll('.grave button').length")
                        .asInt())
                .isZero();
        assertThat(page.violations()).isEmpty();
        fixture.close();

        page.awaitText("h1", "No answer from the server");
        assertThat(page.text("main"))
                .containsPattern("The figures below are \\d.* old")
                .contains("Last status", "4 lost");
        assertThat(page.run("return document.title").asString()).startsWith("No answer");
    }

    private Browser page(final int width, final boolean isDark) {
        final Browser page = browser;
        assumeTrue(page != null, Browser.SKIP_REASON);
        Objects.requireNonNull(page).setViewport(width, 800, isDark);
        // The tests share the browser, and the page of another server may still be polling.
        page.open("about:blank");
        page.requests();
        page.errors();
        page.open(fixture.url());
        page.awaitText(".map", "4 lost");
        return page;
    }

    /** Presses Tab until the focused element's accessible name starts with {@code name}, and then presses Enter. */
    private static void choose(final Browser page, final String name) {
        for (int tabs = 0; !focus(page).startsWith(name); tabs++) {
            assertThat(tabs).as("tabs to %s", name).isLessThan(80);
            page.press(Browser.TAB);
        }
        page.press(Browser.ENTER);
    }

    private static String focus(final Browser page) {
        return page.run(
                        "const at = document.activeElement; return at.ariaLabel ?? at.placeholder ?? at.textContent.trim()")
                .asString();
    }

    private JsonNode json(final String path) {
        final String response = get(path, "Host: localhost", CONSOLE_HEADER);
        assertThat(response).startsWith("HTTP/1.1 200");
        return Cli.parse(response.substring(response.indexOf("\r\n\r\n")));
    }

    private String get(final String path, final String... headers) {
        return RawHttp.get(fixture.url(), path, headers);
    }
}
