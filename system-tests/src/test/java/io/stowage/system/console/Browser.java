package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.Json;
import io.stowage.faults.Subprocess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Headless Chromium with an empty profile, driven by WebDriver. */
final class Browser implements AutoCloseable {
    static final String SKIP_REASON =
            "the console is not tried in a browser: chromium and chromedriver are not on the PATH";
    static final String TAB = "\uE004";
    static final String ENTER = "\uE007";
    static final String ESCAPE = "\uE00C";
    static final String END = "\uE010";
    static final String HOME = "\uE011";
    static final String RIGHT = "\uE014";

    private static final Pattern STARTED = Pattern.compile("started successfully on port (\\d+)\\.");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String url = "";

    /** Starts a browser. Prints a notice and returns null if Chromium or chromedriver is not installed. */
    static @Nullable Browser start(final Path directory) throws IOException {
        final Optional<Path> chromium = Subprocess.find("chromium");
        final Optional<Path> driver = Subprocess.find("chromedriver");
        if (chromium.isEmpty() || driver.isEmpty()) {
            System.err.println("SKIPPED: " + SKIP_REASON);
            return null;
        }
        return new Browser(chromium.orElseThrow(), driver.orElseThrow(), directory);
    }

    private Browser(final Path chromium, final Path chromedriver, final Path directory) throws IOException {
        final Path log = Files.createDirectories(directory).resolve("chromedriver.log");
        driver =
                Subprocess.of(chromedriver.toString(), "--port=0").outputTo(log).start();
        final List<String> flags = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--disable-lcd-text",
                "--user-data-dir=" + directory.resolve("profile")));
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox");
        }
        try {
            ConsoleFixture.await(() -> STARTED.matcher(read(log)).find() || !driver.isAlive(), () -> read(log));
            final Matcher started = STARTED.matcher(read(log));
            assertThat(started.find()).as(read(log)).isTrue();
            url = "http://127.0.0.1:" + started.group(1) + "/session";
            final Object capabilities = Map.of(
                    "goog:chromeOptions", Map.of("binary", chromium.toString(), "args", flags),
                    "goog:loggingPrefs", Map.of("browser", "SEVERE", "performance", "ALL"),
                    "timeouts", Map.of("script", 120_000));
            url += '/'
                    + post("", Map.of("capabilities", Map.of("alwaysMatch", capabilities)))
                            .get("sessionId")
                            .asString();
        } catch (final RuntimeException | AssertionError e) {
            killDriver();
            throw e;
        }
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads a URL, and reloads it if it is already open. */
    void open(final String address) {
        post("/url", Map.of("url", "about:blank"));
        post("/url", Map.of("url", address));
    }

    void setViewport(final int width, final int height, final boolean isDark) {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
    }

    /** Runs JavaScript as a function body in the page and returns its result, waiting for it if it is a promise. */
    JsonNode run(final String script, final Object... arguments) {
        return post("/execute/sync", Map.of("script", script, "args", List.of(arguments)));
    }

    /** Returns the visible text of the first matching element, or an empty string if there is none. */
    String text(final String selector) {
        return run("return document.querySelector(arguments[0])?.innerText ?? ''", selector)
                .asString()
                .replace('\u00a0', ' ');
    }

    /** Returns the distance from the top of the page to the bottom of the first matching element, in pixels. */
    int bottomOf(final String selector) {
        return run(
                        "return Math.ceil(scrollY + document.querySelector(arguments[0]).getBoundingClientRect().bottom)",
                        selector)
                .intValue();
    }

    void awaitText(final String selector, final String part) {
        ConsoleFixture.await(
                () -> text(selector).contains(part), () -> selector + " lacks '" + part + "' in: " + text("body"));
    }

    /** Waits for a matching element, because a page shows its verdict before the rest, and clicks its centre. */
    void click(final String selector) {
        ConsoleFixture.await(
                () -> run("return document.querySelector(arguments[0]) !== null", selector)
                        .booleanValue(),
                () -> "no " + selector + " in: " + text("body"));
        final JsonNode found = post("/element", Map.of("using", "css selector", "value", selector));
        post("/element/" + found.values().iterator().next().asString() + "/click", Map.of());
    }

    /**
     * Drags along an element and lets go.
     *
     * @param pointer {@code mouse} or {@code touch}.
     * @param places the points to pass, as shares of the element's width.
     */
    void drag(final String selector, final String pointer, final double... places) {
        final JsonNode box =
                run("return document.querySelector(arguments[0]).getBoundingClientRect().toJSON()", selector);
        final List<Object> steps = new ArrayList<>();
        for (final double place : places) {
            final long x = Math.round(
                    box.get("left").doubleValue() + place * box.get("width").doubleValue());
            final long y =
                    Math.round(box.get("top").doubleValue() + box.get("height").doubleValue() / 2);
            steps.add(Map.of("type", "pointerMove", "x", x, "y", y));
        }
        steps.add(1, Map.of("type", "pointerDown", "button", 0));
        steps.add(Map.of("type", "pointerUp", "button", 0));
        final Object source = Map.of(
                "type", "pointer", "id", pointer, "parameters", Map.of("pointerType", pointer), "actions", steps);
        post("/actions", Map.of("actions", List.of(source)));
    }

    /** Types the keys one by one into the focused element. */
    void press(final String keys) {
        final List<Object> steps = keys.chars()
                .mapToObj(Character::toString)
                .<Object>flatMap(key ->
                        Stream.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key)))
                .toList();
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", steps))));
    }

    /** Returns the accessibility violations that axe-core finds in the current page. */
    List<String> violations() {
        if (!run("return 'axe' in window").asBoolean()) {
            run(axeScript());
        }
        return run("""
                return axe.run({preload: false, resultTypes: ['violations']})
                    .then(found => found.violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html} ${node.failureSummary}`)))""").valueStream().map(JsonNode::asString).toList();
    }

    /** Returns the URLs that pages have requested since the last call. */
    List<String> requests() {
        return log("performance")
                .map(entry -> Cli.parse(entry).get("message"))
                .filter(event -> event.get("method").asString().equals("Network.requestWillBeSent"))
                .filter(event -> event.at("/params/documentURL").asString().startsWith("http"))
                .map(event -> event.at("/params/request/url").asString())
                .toList();
    }

    /**
     * Returns the errors that pages have logged since the last call, such as script errors and Content Security Policy
     * violations.
     */
    List<String> errors() {
        return log("browser").toList();
    }

    private Stream<String> log(final String type) {
        return post("/se/log", Map.of("type", type))
                .valueStream()
                .map(entry -> entry.get("message").asString());
    }

    /** Returns a PNG screenshot of the viewport. */
    byte[] screenshot() {
        return Base64.getDecoder()
                .decode(devTools("Page.captureScreenshot", Map.of()).get("data").asString());
    }

    JsonNode devTools(final String method, final Map<String, Object> parameters) {
        return post("/goog/cdp/execute", Map.of("cmd", method, "params", parameters));
    }

    private JsonNode post(final String path, final Object body) {
        return send(HttpRequest.newBuilder(URI.create(url + path))
                .POST(HttpRequest.BodyPublishers.ofString(Json.line(body))));
    }

    private JsonNode send(final HttpRequest.Builder request) {
        final HttpResponse<String> response = http.sendAsync(
                        request.timeout(Duration.ofMinutes(3)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        return Cli.parse(response.body()).get("value");
    }

    @Override
    public void close() {
        try {
            send(HttpRequest.newBuilder(URI.create(url)).DELETE());
        } finally {
            killDriver();
        }
    }

    private void killDriver() {
        driver.descendants().forEach(ProcessHandle::destroyForcibly);
        driver.destroyForcibly().onExit().join();
        http.close();
    }

    private static String axeScript() {
        try (InputStream script = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
