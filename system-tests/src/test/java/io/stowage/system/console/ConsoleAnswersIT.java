package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.codecs.SurvivalRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Acts on the console's answers in a browser. Each test has its own server, with three racks of two nodes. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ConsoleAnswersIT {
    private static final long HOUR_MS = 3_600_000;

    /** Holds back the answers to what-if questions until {@code openGate()}. */
    private static final String HOLD_QUESTIONS = """
            const send = window.fetch;
            const gate = new Promise(open => window.openGate = open);
            window.fetch = (address, options) =>
                (`${address}`.includes('question') ? gate : Promise.resolve()).then(() => send(address, options))""";

    private @Nullable Browser browser;
    private Browser page;
    private ConsoleFixture fixture;

    @BeforeAll
    void startBrowser(@TempDir final Path directory) throws IOException {
        browser = Browser.start(directory);
    }

    @BeforeEach
    void startServer(@TempDir final Path directory) {
        assumeTrue(browser != null, Browser.SKIP_REASON);
        page = Objects.requireNonNull(browser);
        fixture = new ConsoleFixture(directory, 16);
        fixture.set("CHUNK_SESSION_TIMEOUT_MS", HOUR_MS);
        fixture.set("EM_SESSION_TIMEOUT_MS", HOUR_MS);
        IntStream.rangeClosed(1, 6)
                .forEach(n -> fixture.addNode("n" + n, "z", "r" + (n + 1) / 2, 1, 2_000 * ConsoleFixture.GIB));
    }

    @AfterEach
    void stopServer() {
        CloseHelper.close(fixture);
    }

    @AfterAll
    void stopBrowser() {
        CloseHelper.close(browser);
    }

    @Test
    void shouldLeadWithDataOnItsLastCopyAndNameTheRacksThatAreDown() throws IOException {
        try (Workload workload = new Workload(fixture)) {
            workload.allocate(20);
            open(1_440, "");

            IntStream.rangeClosed(1, 4).forEach(fixture::stopKeepAlives);
            fixture.set("CHUNK_SESSION_TIMEOUT_MS", 5_000);

            page.awaitText("h1", "Data is on its last copy");
            page.awaitText(".verdict", "racks z/r1 and z/r2 are down");
            page.awaitText(".tiles", "Not even one");
            assertThat(page.text(".finding")).as("the first").contains("DATA_AT_RISK");
            assertThat(page.text(".verdict")).doesNotContain("The cluster is available");
            assertThat(page.violations()).isEmpty();
            Screenshots.save(page, 1_440, false, "footer", Screenshots.SAVED.resolve("last-copy.png"));
            Screenshots.save(page, 390, true, "footer", Screenshots.SAVED.resolve("last-copy-phone.png"));
        }
    }

    @Test
    void shouldOfferOneCommandThatDeclaresARackLost() {
        List.of(1, 2).forEach(fixture::stopKeepAlives);
        fixture.set("CHUNK_SESSION_TIMEOUT_MS", 3_000);
        open(1_440, "");
        ConsoleFixture.await(
                () -> {
                    fixture.keepAlive();
                    return page.text(".verdict").contains("rack z/r1 is down");
                },
                () -> page.text(".verdict"));
        fixture.set("CHUNK_SESSION_TIMEOUT_MS", HOUR_MS);
        fixture.keepAlive();

        final String command = commandsToCopy().stream()
                .filter(each -> each.contains("declare-lost"))
                .findFirst()
                .orElseThrow();
        fixture.run((command.replace("stowage ", "") + " --yes").split(" ", -1)).text();

        page.awaitText(".map", "2 lost");
    }

    @Test
    void shouldGiveNoCopyButtonToACommandThatGivesUpDataOrNeedsAChoice() {
        addData();
        fixture.sendChecked("connectEm", "em", 7, "incarnation", 2);
        fixture.sendChecked("reportSpace", "em", 7, "version", 2, "rows", List.of());
        fixture.sendChecked("registerChunk", "ip", "10.0.9.9", "port", 1);
        fixture.sendChecked(
                "keepAlive", "chunk", 7, "fence", "last", "tiers", Map.of("CAPACITY", Map.of("total", 1L << 40)));

        open(1_440, "");

        page.awaitText(".grave", "stowage em accept-loss 7");
        assertThat(page.text(".grave")).contains("gives up data");
        assertThat(page.text(".verdict")).containsPattern("--rack RACK\\s*fill in the capitals");
        assertThat(commandsToCopy()).noneMatch(command -> command.matches(".*(accept-loss|RACK).*"));
    }

    @Test
    void shouldShowSettingsAsTheyWereTyped() {
        addData();
        fixture.set("SURVIVE_LOSS_OF", SurvivalRule.RACK.value());
        open(1_440, "");

        page.awaitText(".events", "key=SURVIVE_LOSS_OF value=RACK");
        assertThat(page.text(".tiles")).contains("Must survive the loss of a rack");

        fixture.run("config", "set", "COPY_BYTES_PER_SECOND_PER_NODE", "20MiB").text();
        ConsoleFixture.await(
                () -> fixture.run("audit").text().contains("value=\"20 MiB/s\""),
                () -> fixture.run("audit").text());
    }

    @Test
    void shouldGiveOldFiguresOneAgeAlsoInAPanel() throws IOException {
        open(390, "#chunk=1");
        page.awaitText("dialog", "Healthy");

        fixture.close();

        page.awaitText("dialog", "old, and may no longer be true");
        assertThat(page.text("dialog")).doesNotContain(" ago");
        assertThat(page.run("return [...document.body.textContent.matchAll(/(\\d+)\\ss old/g)].map(age => age[1])")
                        .valueStream()
                        .map(age -> Integer.valueOf(age.asString()))
                        .toList())
                .hasSize(4)
                .satisfies(ages -> assertThat(ages).allMatch(age -> Math.abs(age - ages.getFirst()) <= 1));
        assertThat(page.text(".age")).doesNotContain("Live");
        Screenshots.save(page, 390, false, ".verdict", Screenshots.SAVED.resolve("old-panel-phone.png"));
    }

    @Test
    void shouldAnswerTheLatestQuestionAndSayWhenTheClusterHasChanged() {
        addData();
        open(1_440, "");
        page.run(HOLD_QUESTIONS);

        ask("lose", "n1");
        ask("lose", "n2");
        page.run("openGate()");

        page.awaitText("#outcome", "stowage plan --lose n2");
        assertThat(page.text("#outcome"))
                .containsPattern("Asked at \\d\\d:\\d\\d:\\d\\d: lose n2")
                .doesNotContain("has changed");

        fixture.sendChecked(
                "diskGone", "incarnation", 1, "ip", ConsoleFixture.ip(3), "port", ConsoleFixture.FIRST_PORT);

        page.awaitText("#outcome", "The cluster has changed since");
        assertThat(page.text(".outcome.ok")).isEmpty();
    }

    @Test
    void shouldRunItsExamplesWithSeveralPools() {
        addData();
        fixture.sendChecked("createPool", "name", "fast");
        fixture.sendChecked("registerChunk", "ip", ConsoleFixture.ip(1), "port", 1, "pool", "fast");
        fixture.sendChecked(
                "keepAlive", "chunk", 7, "fence", "last", "tiers", Map.of("CAPACITY", Map.of("total", 1L << 40)));
        open(1_440, "");

        final List<String> options = List.of("--lose", "--add", "--grow");
        for (int example = 0; example < options.size(); example++) {
            page.click("#plan .quiet:nth-of-type(" + (example + 2) + ")");
            page.awaitText("#outcome", "stowage plan " + options.get(example));
        }
        ask("redundancy", "4+2");
        page.awaitText("#outcome", "--redundancy 4+2");
    }

    @Test
    void shouldFindTheNamesThatItShows() {
        open(1_440, "");

        Map.of(
                        "chunk 5",
                        "chunk 5",
                        "Rack r2",
                        "rack r2",
                        "z/r3",
                        "rack r3",
                        "n2:10201",
                        "chunk 2",
                        "node n4",
                        "node n4")
                .forEach((typed, found) -> {
                    page.run("""
                            const field = document.querySelector('input[type=search]');
                            field.value = arguments[0];
                            field.dispatchEvent(new Event('input'))""", typed);
                    page.awaitText("#found", found);
                });
    }

    private void addData() {
        fixture.sendChecked("connectEm", "em", 7, "incarnation", 1);
        fixture.sendChecked(
                "reportSpace",
                "em",
                7,
                "version",
                1,
                "rows",
                IntStream.rangeClosed(1, 6)
                        .mapToObj(chunk -> ConsoleIT.row(chunk, 100))
                        .toList());
    }

    private void open(final int width, final String place) {
        page.setViewport(width, 900, false);
        page.open("about:blank");
        page.open(fixture.url() + place);
        page.awaitText(".map", "r3");
    }

    private void ask(final String field, final String words) {
        page.run("""
                const form = document.getElementById('plan');
                form.elements[arguments[0]].value = arguments[1];
                form.requestSubmit()""", field, words);
    }

    private List<String> commandsToCopy() {
        return page.run(
                        "return [...document.querySelectorAll('.verdict .command:has(button) code')].map(code => code.textContent)")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
