package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.demo.SampleIncident;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
 * Runs {@code stowage journal console} on the {@link SampleIncident}, which lasts from 22:00 to 06:00 UTC. Chunk 17
 * fails at 02:48, and its rebuild is blocked until 05:10. The browser is in Berlin, one hour ahead.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class HistoryConsoleIT {
    private static final String CONSOLE_HEADER = "X-Stowage-Console: 1";
    private static final String BLOCKED = "The rebuild is blocked: REPOSITION_LIMIT_PER_CHUNK is 0";

    private Path incident;
    private Map<Path, String> filesBefore;
    private ServerProcess command;
    private String url;
    private @Nullable Browser browser;

    @BeforeAll
    void start(@TempDir final Path directory) throws IOException {
        incident = Files.createDirectory(directory.resolve("an incident"));
        SampleIncident.write(incident);
        filesBefore = files();
        command = ServerProcess.start("journal", "console", incident.toString());
        browser = Browser.start(directory.resolve("browser"));
        url = command.await("http://");
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(browser, command);
    }

    @Test
    void shouldMoveTheMapWithTheSliderAndReplayOnlyTheLatestPosition() throws IOException {
        final Browser page = page(1_440, "");
        page.awaitText(".verdict", "State at 07:00:00");
        page.run("""
                const send = window.fetch;
                const gate = new Promise(open => window.openGate = open);
                window.asked = [];
                window.fetch = (...request) => asked.push(request[0]) && gate.then(() => send(...request))""");

        page.drag("#slider", "mouse", 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.75);

        assertThat(page.text(".controls")).as("while the replay is held up").contains("05:0", "Replaying");
        page.run("openGate()");
        page.awaitText(".verdict", BLOCKED);
        assertThat(page.run("return asked.length").intValue())
                .as("the first position and the last")
                .isEqualTo(2);
        assertThat(page.text(".map")).contains("1 lost");
        assertThat(page.text("main")).contains("Not known").doesNotContain("What to do");
        assertThat(page.bottomOf(".map")).isLessThan(900);
        assertThat(page.violations()).isEmpty();
        Screenshots.save(page, 1_440, false, ".figures", Screenshots.MANUAL.resolve("console-history.png"));

        page.drag(".chart svg", "mouse", 0.03);
        page.awaitText(".verdict", "State at 23:1");
        assertThat(page.text(".map")).doesNotContain("lost");
        assertThat(page.errors()).isEmpty();
    }

    @Test
    @Tag("long")
    void shouldWorkWithTheKeyboard() {
        final Browser page = page(1_440, "");
        page.awaitText(".verdict", "State at 07:00:00");

        page.press(Browser.TAB.repeat(4) + Browser.HOME + Browser.RIGHT.repeat(5));
        page.awaitText(".verdict", "State at 23:04:4");

        page.click("[name=at]");
        page.press("00:30" + Browser.ENTER);
        page.awaitText(".verdict", "State at 00:30:00 on Fri");
        page.run("document.querySelector('.steps > :last-child').focus()");
        page.press(Browser.ENTER);
        page.awaitText("[aria-current=true]", "REPOSITION_LIMIT_PER_CHUNK");
        assertThat(page.text("#cursor")).isEqualTo("00:35:00");

        page.click("[name=at]");
        page.press(" on Mars" + Browser.ENTER);
        page.awaitText(".controls .failed", "00:30 on Mars");
        assertThat(page.text(".verdict")).contains("State at 00:35:00");

        page.press(Browser.TAB + Browser.END);
        page.awaitText(".verdict", "State at 07:00:00");
    }

    @Test
    @Tag("long")
    void shouldKeepTheSliderAndTheMapInViewOnAPhone() throws IOException {
        final Browser page = page(390, "");
        page.awaitText(".verdict", "State at 07:00:00");
        page.run("document.querySelector('.map').scrollIntoView()");

        page.drag("#slider", "touch", 0.98, 0.9, 0.8, 0.75);

        page.awaitText(".verdict", BLOCKED);
        assertThat(page.run("""
                        const [slider, rack] = ['#slider', '.rack.lost'].map(name => document.querySelector(name).getBoundingClientRect());
                        return slider.top > 0 && rack.top > slider.bottom && rack.bottom < innerHeight""").asBoolean()).isTrue();
        assertThat(page.run("return document.documentElement.scrollWidth").intValue())
                .isEqualTo(390);
        page.run("scrollTo(0, 0)");
        assertThat(page.violations()).isEmpty();
        Screenshots.save(page, 390, true, "footer", Screenshots.SAVED.resolve("history-phone.png"));
    }

    @Test
    @Tag("long")
    void shouldOpenALinkToAChunkAtATimeAndMarkOtherTimesAsNotKnown() {
        final Browser page = page(1_440, "?at=2026-11-27T04:00:00Z#chunk=17");
        page.awaitText("dialog", "Lost");
        assertThat(page.text("dialog"))
                .containsPattern("stowage chunk show 17 --at \\d+ --dir '/.*/an incident'")
                .doesNotContain("What if");

        page.open(url + "?at=2026-11-01T00:00:00Z");
        page.awaitText("h1", "Not known");
        assertThat(page.text(".verdict")).contains("is before the start", "which covers");
        assertThat(page.text(".map")).isEmpty();
    }

    @Test
    void shouldNoteAShortOutageThatTheSliderPointsInto() {
        final Browser page = page(1_440, "");
        page.awaitText(".verdict", "State at 07:00:00");

        // The server restarts for 8 s, which is less than a pixel.
        page.run("""
                const slider = document.getElementById('slider');
                slider.step = 'any';
                slider.value = slider.max * (125 * 60 + 7) / (8 * 3600);
                slider.dispatchEvent(new Event('input'))""");

        page.awaitText(".verdict", "Nothing was logged between 01:05:00 on Fri");
    }

    @Test
    void shouldShowAndReadTimesInTheBrowsersZone() {
        final Browser page = page(1_280, "");
        page.awaitText(".verdict", "State at 07:00:00");
        assertThat(page.run("""
                        const words = new Range();
                        words.selectNodeContents(document.querySelector('.timeline h2'));
                        return words.getClientRects().length""").intValue())
                .as("the lines of the timeline's heading")
                .isOne();

        page.click("[name=at]");
        page.press("0230" + Browser.ENTER);
        page.awaitText(".verdict", "State at 02:30:00");

        page.open(url + "?at=2026-11-01T00:00:00Z");
        page.awaitText("h1", "Not known");
        assertThat(page.text(".verdict")).contains("01:00:00 on Sun").doesNotContain("00:00Z");
    }

    @Test
    void shouldPutTheVerdictOnAPhonesFirstScreen() {
        final Browser page = page(390, "?at=2026-11-27T04:00:00Z");

        page.awaitText(".verdict", BLOCKED);
        assertThat(page.bottomOf(".verdict h1")).isLessThan(450);
    }

    @Test
    void shouldGiveTheSameStateWhicheverWayItIsReached() {
        final JsonNode loaded = state(url, "2026-11-27T05:12:00Z");
        state(url, "2026-11-27T05:09:00Z");

        assertThat(state(url, "2026-11-27T05:12:00Z").get("cluster"))
                .as("after a step forward")
                .isEqualTo(loaded.get("cluster"));
        final JsonNode health = Cli.parse(
                Cli.run("health", "--json", "--at", loaded.get("position").asString(), "--dir", incident.toString())
                        .out());
        assertThat(loaded.at("/verdict/items").findValuesAsString("code"))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(health.get("findings").findValuesAsString("code"));
    }

    @Test
    void shouldServeOnlyItsOwnPageToWhoeverHasTheSecret() {
        final String page = URI.create(url).getPath();
        final String data = page.replace("/history", "/console/history.json");

        assertThat(url).matches("http://127\\.0\\.0\\.1:\\d+/\\p{XDigit}{32}/history");
        assertThat(RawHttp.get(url, page, "Host: localhost"))
                .startsWith("HTTP/1.1 200")
                .contains("Content-Security-Policy: default-src 'none'", "Referrer-Policy: no-referrer");
        assertThat(RawHttp.get(url, data, "Host: localhost", CONSOLE_HEADER)).startsWith("HTTP/1.1 200");
        assertThat(List.of(
                        RawHttp.get(url, "/", "Host: localhost"),
                        RawHttp.get(url, "/history", "Host: localhost"),
                        RawHttp.get(url, "/console/history.json", "Host: localhost", CONSOLE_HEADER),
                        RawHttp.get(url, page, "Host: other.example.org"),
                        RawHttp.get(url, data, "Host: localhost"),
                        RawHttp.get(url, data, "Host: localhost", CONSOLE_HEADER, "Sec-Fetch-Site: cross-site")))
                .allSatisfy(response ->
                        assertThat(response).containsPattern("^HTTP/1.1 40[34]").doesNotContain(page, "incident"));
        assertThat(List.of("", "0", "soon", "99999999999", "12:00&zone=Mars"))
                .allSatisfy(at -> assertThat(state(url, at).has("error")).as(at).isTrue());
    }

    @Test
    void shouldNameAPortInUse() {
        final String port = Integer.toString(URI.create(url).getPort());

        assertThat(Cli.run("journal", "console", incident.toString(), "--port", port)
                        .err())
                .contains("cannot listen on port " + port, "--port");
    }

    @Test
    @Tag("long")
    void shouldReadARunningServerAndKeepNamesAsText(@TempDir final Path directory) {
        final Browser page = page(1_440, "");
        try (ConsoleFixture server = new ConsoleFixture(directory, 8)) {
            server.addNode("<b>n1</b>", "z", "<img src=x>", 2, ConsoleFixture.GIB);
            server.sendChecked("maintenance", "node", 1, "on", true, "force", true);
            try (ServerProcess second = ServerProcess.start("journal", "console", directory.toString())) {
                page.open(second.await("http://"));

                page.awaitText(".map", "<img src=x>");
                assertThat(page.text(".timeline")).contains("<b>n1</b>");
                assertThat(page.run("return document.querySelectorAll('img, b').length")
                                .intValue())
                        .isZero();
            }
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldStopOnASignalAndLeaveTheFilesUnchanged() throws IOException {
        final Browser page = page(1_440, "");
        page.awaitText(".verdict", "State at 07:00:00");

        command.stop();

        assertThat(files()).isEqualTo(filesBefore);
        page.drag("#slider", "mouse", 0.5);
        page.awaitText(".verdict", "The server does not answer");
    }

    private Browser page(final int width, final String query) {
        final Browser page = browser;
        assumeTrue(page != null, Browser.SKIP_REASON);
        Objects.requireNonNull(page).setViewport(width, 900, false);
        page.devTools("Emulation.setTimezoneOverride", Map.of("timezoneId", "Europe/Berlin"));
        page.open("about:blank");
        page.errors();
        page.open(url + query);
        return page;
    }

    private static JsonNode state(final String url, final String at) {
        final String path = URI.create(url).resolve("console/state.json").getPath();
        final String response = RawHttp.get(url, path + "?at=" + at, "Host: localhost", CONSOLE_HEADER);
        return Cli.parse(response.substring(response.indexOf("\r\n\r\n")));
    }

    /** Returns the modification time and a hash of everything in the incident's directory. */
    private Map<Path, String> files() throws IOException {
        final Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(incident)) {
            for (final Path path : paths.toList()) {
                final int hash = Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
                files.put(path, Files.getLastModifiedTime(path) + " " + hash);
            }
        }
        return files;
    }
}
