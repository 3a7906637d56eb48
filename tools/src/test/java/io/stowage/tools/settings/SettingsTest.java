package io.stowage.tools.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource(Key.class)
    void shouldReadTheDefaultOfEveryKey(final Key key) {
        final Settings settings = load("", Map.of(), Map.of(), Map.of());

        assertThat(settings.source(key)).isEqualTo("default");
        switch (key.kind()) {
            case COUNT ->
                assertThat(Integer.signum(settings.count(key))).isEqualTo(key == Key.ADMIN_PROBE_PORT ? 0 : 1);
            case SIZE -> assertThat(settings.bytes(key)).isPositive();
            case DURATION -> assertThat(settings.nanos(key)).isNotNegative();
            case TRUTH -> assertThat(settings.isTrue(key)).isEqualTo(Boolean.parseBoolean(key.defaultText()));
            case LIST -> assertThat(settings.list(key)).isEmpty();
            case TEXT -> assertThat(settings.string(key)).isEqualTo(key.defaultText());
        }
    }

    @Test
    void shouldUseTheSourceWithTheHighestPrecedence() {
        // given
        final String file = "server { endpoint = \"file:1\", idle = yield, tick-interval = 2s }\nlimits.nodes = 7";
        final Map<String, String> environment =
                Map.of("STOWAGE_SERVER_ENDPOINT", "environment:1", "STOWAGE_SERVER_IDLE", "spin", "PATH", "/bin");
        final Map<String, String> properties = Map.of("stowage.server.endpoint", "property:1");

        // when
        final Settings settings = load(file, environment, properties, Map.of("server.endpoint", "override:1"));

        // then
        assertThat(settings.string(Key.SERVER_ENDPOINT)).isEqualTo("override:1");
        assertThat(settings.source(Key.SERVER_ENDPOINT)).isEqualTo("command line");
        assertThat(settings.constant(Key.SERVER_IDLE, IdleStrategyKind.values()))
                .isEqualTo(IdleStrategyKind.SPIN);
        assertThat(settings.source(Key.SERVER_IDLE)).isEqualTo("environment STOWAGE_SERVER_IDLE");
        assertThat(settings.nanos(Key.SERVER_TICK_INTERVAL)).isEqualTo(TimeUnit.SECONDS.toNanos(2));
        assertThat(settings.source(Key.SERVER_TICK_INTERVAL)).isEqualTo(directory.resolve("stowage.conf") + ":1");
        assertThat(settings.count(Key.LIMIT_NODES)).isEqualTo(7);
        assertThat(settings.source(Key.LIMIT_NODES)).isEqualTo(directory.resolve("stowage.conf") + ":2");
    }

    @Test
    void shouldLetCommandOptionsOverrideOtherSources() {
        final Map<Key, @Nullable String> options = new HashMap<>();
        options.put(Key.AGENT_CHUNKS, "5");
        options.put(Key.AGENT_ZONE, null);

        final Settings settings = load("agent.zone = east", Map.of("STOWAGE_AGENT_CHUNKS", "4"), Map.of(), Map.of())
                .with(options);

        assertThat(settings.count(Key.AGENT_CHUNKS)).isEqualTo(5);
        assertThat(settings.string(Key.AGENT_ZONE)).isEqualTo("east");
    }

    @Test
    void shouldReadListsFromFileAndEnvironment() {
        assertThat(load("agent.chunk-directories = [\"/a\", \"/b\"]", Map.of(), Map.of(), Map.of())
                        .list(Key.AGENT_CHUNK_DIRECTORIES))
                .containsExactly("/a", "/b");
        assertThat(load("", Map.of("STOWAGE_AGENT_CHUNK_DIRECTORIES", "/c, /d"), Map.of(), Map.of())
                        .list(Key.AGENT_CHUNK_DIRECTORIES))
                .containsExactly("/c", "/d");
    }

    @Test
    void shouldNameTheNearestKeyToAnUnknownOne() {
        assertThatThrownBy(() -> load("server.endpont = x", Map.of(), Map.of(), Map.of()))
                .isInstanceOf(ToolException.class)
                .hasMessage(directory.resolve("stowage.conf")
                        + ":1: there is no key 'server.endpont'; the nearest one is 'server.endpoint'");
        assertThatThrownBy(() -> load("", Map.of("STOWAGE_SERVER_ENDPOIN", "x"), Map.of(), Map.of()))
                .isInstanceOf(ToolException.class)
                .hasMessage("environment: the variable STOWAGE_SERVER_ENDPOIN matches no setting; the nearest one is"
                        + " STOWAGE_SERVER_ENDPOINT");
        assertThatThrownBy(() -> load("", Map.of(), Map.of("stowage.limits.node", "1"), Map.of()))
                .isInstanceOf(ToolException.class)
                .hasMessage("-Dstowage.limits.node: there is no key 'limits.node'; the nearest one is 'limits.nodes'");
        assertThatThrownBy(() -> load("", Map.of(), Map.of(), Map.of("journal.synch", "batch")))
                .isInstanceOf(ToolException.class)
                .hasMessage("-D journal.synch: there is no key 'journal.synch'; the nearest one is 'journal.sync'");
    }

    @Test
    void shouldExplainAnInvalidValue() {
        final Settings settings = load(
                "",
                Map.of(),
                Map.of(),
                Map.of(
                        "limits.nodes",
                        "many",
                        "session.timeout",
                        "soon",
                        "media.term-bytes",
                        "big",
                        "server.idle",
                        "x"));

        assertThatThrownBy(() -> settings.count(Key.LIMIT_NODES))
                .hasMessage("the value 'many' of limits.nodes (command line) cannot be used: it is not a whole number");
        assertThatThrownBy(() -> settings.nanos(Key.SESSION_TIMEOUT))
                .hasMessage(
                        "the value 'soon' of session.timeout (command line) cannot be used: it is not a time; write it"
                                + " like 15s, 500ms or 5min");
        assertThatThrownBy(() -> settings.bytes(Key.MEDIA_TERM_BYTES))
                .hasMessage(
                        "the value 'big' of media.term-bytes (command line) cannot be used: it is not a size; write it"
                                + " like 256MiB or 1.5 TiB");
        assertThatThrownBy(() -> settings.constant(Key.SERVER_IDLE, IdleStrategyKind.values()))
                .hasMessage(
                        "the value 'x' of server.idle (command line) cannot be used: it is not one of backoff, yield,"
                                + " spin, none, sleep");
    }

    @Test
    void shouldRefuseAFileThatIsMissingOrMalformed() {
        assertThatThrownBy(() -> Settings.load(directory.resolve("nowhere.conf"), Map.of(), Map.of(), Map.of()))
                .isInstanceOf(ToolException.class)
                .hasMessage("the configuration file " + directory.resolve("nowhere.conf")
                        + " cannot be read; check its name and permissions, or create one with 'stowage init'");
        assertThatThrownBy(() -> load("server {", Map.of(), Map.of(), Map.of()))
                .isInstanceOf(ToolException.class)
                .hasMessageStartingWith("the configuration file is not well formed: ")
                .hasMessageContaining("stowage.conf");
    }

    @Test
    void shouldReadTheFileThatItWritesWithEveryKeySet() throws IOException {
        // given
        final Map<Key, String> all = new HashMap<>();
        for (final Key key : Key.values()) {
            all.put(key, key.defaultText());
        }
        final Path file = directory.resolve("all.conf");
        Files.writeString(file, ConfigurationFile.text(all));

        // when
        final Settings settings = Settings.load(file, Map.of(), Map.of(), Map.of());

        // then
        for (final Key key : Key.values()) {
            assertThat(settings.source(key)).as(key.path()).startsWith(file.toString());
            assertThat(settings.text(key)).as(key.path()).isEqualTo(key.defaultText());
        }
    }

    @Test
    void shouldReadKeysInQuotes() {
        final Settings settings = load(
                "\"server.endpoint\" = \"localhost:1\"\n\"server\" { \"idle\" = spin }", Map.of(), Map.of(), Map.of());

        assertThat(settings.string(Key.SERVER_ENDPOINT)).isEqualTo("localhost:1");
        assertThat(settings.constant(Key.SERVER_IDLE, IdleStrategyKind.values()))
                .isEqualTo(IdleStrategyKind.SPIN);
    }

    @Test
    void shouldParseValuesAlikeFromEverySource() {
        final String quoted = load("session.timeout = \"5 min 0 s\"", Map.of(), Map.of(), Map.of())
                .text(Key.SESSION_TIMEOUT);
        assertThat(quoted).isEqualTo("5 min 0 s");
        final long fiveMinutes = TimeUnit.MINUTES.toNanos(5);
        assertThat(load("session.timeout = 5 min 0 s", Map.of(), Map.of(), Map.of())
                        .nanos(Key.SESSION_TIMEOUT))
                .isEqualTo(fiveMinutes);
        assertThat(load("", Map.of("STOWAGE_SESSION_TIMEOUT", "\"5 MIN\""), Map.of(), Map.of())
                        .nanos(Key.SESSION_TIMEOUT))
                .isEqualTo(fiveMinutes);
        assertThat(load("", Map.of(), Map.of("stowage.session.timeout", "300 s"), Map.of())
                        .nanos(Key.SESSION_TIMEOUT))
                .isEqualTo(fiveMinutes);
        assertThat(load("", Map.of(), Map.of(), Map.of("limits.nodes", "1,000")).count(Key.LIMIT_NODES))
                .isEqualTo(1_000);
        assertThat(load("cluster.journal = No", Map.of(), Map.of(), Map.of()).isTrue(Key.CLUSTER_JOURNAL))
                .isFalse();
        assertThat(load("agent { zone = \u201Ceast\u201D, rack = 007 }", Map.of(), Map.of(), Map.of()))
                .extracting(settings -> settings.string(Key.AGENT_ZONE), settings -> settings.string(Key.AGENT_RACK))
                .containsExactly("east", "007");
    }

    @Test
    void shouldWarnOfALikelyMissingUnit() {
        final Settings settings = load(
                "session.timeout = 5\njournal.min-free-bytes = 100\nserver.tick-interval = 100\nmedia.liveness-timeout = 5ms",
                Map.of(),
                Map.of(),
                Map.of());

        assertThat(settings.nanos(Key.SESSION_TIMEOUT)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(5));
        final Path file = directory.resolve("stowage.conf");
        assertThat(settings.warnings())
                .containsExactly(
                        "session.timeout (" + file + ":1) is 5 milliseconds; write '5 s' if that is meant",
                        "journal.min-free-bytes (" + file + ":2) is 100 bytes; write '100 MiB' if that is meant");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a;/b", "/a:/b", "/a /b", "[/a | /b]"})
    void shouldRefuseAListThatItCannotSplit(final String list) {
        final Settings settings = load("", Map.of("STOWAGE_AGENT_CHUNK_DIRECTORIES", list), Map.of(), Map.of());

        assertThatThrownBy(() -> settings.list(Key.AGENT_CHUNK_DIRECTORIES))
                .isInstanceOf(ToolException.class)
                .hasMessageEndingWith("cannot be used: it is not a list; write it with commas, like /a,/b");
    }

    @Test
    void shouldIgnoreTheLaunchersVariables() throws IOException {
        // given: the variables documented in the launcher script's header
        final Map<String, String> environment = Pattern.compile("(?m)^# +(STOWAGE_[A-Z]+) ")
                .matcher(Files.readString(Path.of("..", "stowage")))
                .results()
                .collect(Collectors.toMap(variable -> variable.group(1), variable -> "off"));

        // when
        final Settings settings = load("", environment, Map.of(), Map.of());

        // then
        assertThat(environment).containsKeys("STOWAGE_OPTS", "STOWAGE_CACHE");
        assertThat(Key.values()).noneMatch(settings::isSet);
    }

    @Test
    void shouldIgnoreKubernetesServiceVariables() {
        // given: what Kubernetes sets for the services 'stowage' and 'stowage-server'
        final Map<String, String> environment = Map.ofEntries(
                Map.entry("STOWAGE_SERVICE_HOST", "10.0.0.11"),
                Map.entry("STOWAGE_SERVICE_PORT", "5707"),
                Map.entry("STOWAGE_SERVICE_PORT_INGRESS", "5707"),
                Map.entry("STOWAGE_PORT", "udp://10.0.0.11:5707"),
                Map.entry("STOWAGE_PORT_5707_UDP", "udp://10.0.0.11:5707"),
                Map.entry("STOWAGE_PORT_5707_UDP_PROTO", "udp"),
                Map.entry("STOWAGE_PORT_5707_UDP_PORT", "5707"),
                Map.entry("STOWAGE_PORT_5707_TCP_ADDR", "10.0.0.11"),
                Map.entry("STOWAGE_SERVER_SERVICE_HOST", "10.0.0.12"),
                Map.entry("STOWAGE_SERVER_PORT", "tcp://10.0.0.12:80"),
                Map.entry("STOWAGE_AGENT_FIRST_PORT", "10300"));

        // when
        final Settings settings = load("", environment, Map.of(), Map.of());

        // then
        assertThat(Stream.of(Key.values()).filter(settings::isSet)).containsExactly(Key.AGENT_FIRST_PORT);
        assertThat(settings.count(Key.AGENT_FIRST_PORT)).isEqualTo(10_300);
        assertThatThrownBy(() -> load("", Map.of("STOWAGE_PORT", "5707"), Map.of(), Map.of()))
                .hasMessageStartingWith("environment: the variable STOWAGE_PORT matches no setting;");
    }

    private Settings load(
            final String file,
            final Map<String, String> environment,
            final Map<String, String> properties,
            final Map<String, String> overrides) {
        final Path path = directory.resolve("stowage.conf");
        try {
            Files.writeString(path, file);
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
        return Settings.load(path, overrides, environment, properties);
    }
}
