package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Tests that this build accepts the configuration file, the agent's state file and the export of each released version. */
@Timeout(600)
@Tag("slow")
class ReleasedFilesIT {
    /** The placeholder that the recording script substitutes for its working directory. */
    private static final String RECORDED_IN = "/var/lib/stowage";

    private static final String CHUNKS = "{\"command\":\"chunks\"}";

    /**
     * Defaults that changed: in version 0.4 for faster failover, in 0.5 for durability, and in 0.9 for unknown locations
     * and lost states. The recorded files do not set these keys.
     */
    private static final Map<String, String> NEW_DEFAULTS = Map.of(
            "journal.sync",
            "batch",
            "cluster.election-timeout",
            "1s",
            "cluster.heartbeat-interval",
            "100ms",
            "cluster.candidate-timeout",
            "100ms",
            "agent.zone",
            "",
            "agent.rack",
            "",
            "cluster.bootstrap-needs-all",
            "true");

    @TempDir
    private Path scratch;

    private static List<Recording> recordings() {
        return Recording.ofAllVersions("stopped");
    }

    /** Version 0.1 has no export. */
    private static List<Recording> exports() {
        return recordings().subList(1, recordings().size());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("exports")
    void shouldImportEveryLineOfAReleasedExport(final Recording recording) throws IOException {
        final String directory = scratch.toString();

        Cli.run(Program.current()
                        .small("limits.pools=8")
                        .arguments("import", recording.export().toString(), "--dir", directory))
                .text();

        assertThat(Cli.run("export", directory).text().lines().map(Cli::parse).filter(line -> line.has("command")))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(recording.export()).stream()
                        .map(Cli::parse)
                        .filter(line -> line.has("command"))
                        .toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recordings")
    void shouldKeepTheEffectiveSettingsOfAReleasedConfiguration(final Recording recording) {
        recording.unpack(scratch);

        final JsonNode now = Cli.run("config", "show", "--effective", "--json", "--dir", scratch.toString())
                .json();

        final Map<String, String> expected = byKey(recording.settings());
        expected.putAll(NEW_DEFAULTS);
        expected.keySet().removeAll(Settings.REMOVED_KEYS);
        assertThat(byKey(now)).containsAllEntriesOf(expected);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recordings")
    void shouldKeepTheNodeAndChunkOfAReleasedAgent(final Recording recording) throws IOException {
        // given
        recording.unpack(scratch);
        final Path state = scratch.resolve("agent.json");
        Files.writeString(state, Files.readString(state).replace(RECORDED_IN, scratch.toString()));
        try (Servers servers = new Servers(scratch, UpgradeLevelMode.HOLD)) {
            final Map<Integer, Long> before = incarnations(servers);

            // when
            try (ServerProcess agent = ServerProcess.start("agent", "--dir", scratch.toString(), "--connect", "ipc")) {
                agent.await(" is HEALTHY");
            }

            // then
            final Map<Integer, Long> after = incarnations(servers);
            assertThat(after).hasSameSizeAs(before).containsOnlyKeys(before.keySet());
            assertThat(after.entrySet())
                    .filteredOn(chunk -> !before.entrySet().contains(chunk))
                    .hasSize(1);
        }
    }

    private static Map<Integer, Long> incarnations(final Servers servers) {
        final Map<Integer, Long> incarnations = new TreeMap<>();
        servers.query(CHUNKS)
                .replyTo(CHUNKS)
                .get("rows")
                .forEach(row -> incarnations.put(
                        row.get("chunk").intValue(), row.get("incarnation").longValue()));
        return incarnations;
    }

    private static Map<String, String> byKey(final JsonNode settings) {
        final Map<String, String> byKey = new TreeMap<>();
        settings.forEach(setting ->
                byKey.put(setting.get("key").stringValue(), setting.get("value").stringValue()));
        return byKey;
    }
}
