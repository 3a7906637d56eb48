package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.start.FirstState;
import io.stowage.server.config.Key;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Tests that this build opens the data directories and backups of released versions without losing any state. */
@Timeout(600)
@Tag("sized")
@Tag("slow")
class ReleasedDirectoriesIT {
    /**
     * Commands to run after the upgrade: a keepalive, the completion of a copy that began under the old version, a
     * reservation and a space report.
     */
    private static final String FURTHER_COMMANDS = """
            {"command":"keepAlive","chunk":1,"incarnation":9000000000001,"fence":"none",\
            "tiers":{"CAPACITY":{"total":274877906944,"thinUsed":{"NORMAL":4194304}},"PERFORMANCE":{"total":34359738368}}}
            {"expect":{"result":"OK","health":"HEALTHY"}}
            {"command":"spaceDelta","em":2,"incarnation":7,"version":3,"rows":[{"chunk":2,"tier":"CAPACITY",\
            "provision":"THICK","segments":1,"bytes":268435456,"rxSegments":-1,"rxBytes":-268435456}]}
            {"expect":{"result":"OK"}}
            {"command":"reserveForAllocation","em":5,"incarnation":1,"version":8,\
            "items":[{"tier":"CAPACITY","provision":"THICK","replicas":1,"extents":3}]}
            {"expect":{"result":"OK"}}
            {"command":"reportSpace","em":5,"version":8,"rows":[]}
            {"expect":{"result":"OK"}}
            """;

    /**
     * Disables the wait for space reports after a restore. An unpacked recording counts as a restored copy, and its
     * extent managers will never report.
     */
    private static final String NO_WAIT = "{\"command\":\"setConfig\",\"key\":\"RESTORE_WAIT_MS\",\"value\":0}\n";

    private static final String RESERVATIONS_QUERY = "{\"command\":\"reservations\",\"em\":5}";

    private static final String CHUNKS_QUERY = "{\"command\":\"chunks\"}";

    private static final boolean IS_LONG = Boolean.getBoolean("tests.long");

    @TempDir
    private Path scratch;

    private static List<Arguments> recordings() {
        return IS_LONG ? withModes("stopped", "killed", "demo", "cluster") : withModes("killed", "cluster");
    }

    private static List<Recording> journals() {
        return Stream.of("stopped", "killed", "demo", "cluster")
                .flatMap(name -> Recording.ofAllVersions(name).stream())
                .toList();
    }

    private static List<Arguments> backups() {
        return withModes("backup");
    }

    private static List<Arguments> tlsBackups() {
        return withModes("tls-backup");
    }

    private static List<Arguments> withModes(final String... names) {
        return Stream.of(names)
                .flatMap(name -> versionsToStart(name).stream())
                .flatMap(recording -> Stream.of(UpgradeLevelMode.values())
                        .filter(mode -> IS_LONG || mode == UpgradeLevelMode.AUTO)
                        .map(mode -> Arguments.of(recording, mode)))
                .toList();
    }

    /** Servers are slow to start, so only the long run has those between the first and the last release. */
    private static List<Recording> versionsToStart(final String name) {
        final List<Recording> all = Recording.ofAllVersions(name);
        return IS_LONG ? all : List.of(all.getFirst(), all.getLast());
    }

    @ParameterizedTest(name = "{0}, upgrade.level {1}")
    @MethodSource("recordings")
    void shouldOpenAReleasedDataDirectoryAndAcceptCommands(final Recording recording, final UpgradeLevelMode mode) {
        // given
        recording.unpack(scratch);
        final QueryResults acknowledged;
        try (Servers servers = new Servers(scratch, mode)) {
            final QueryResults found = servers.query(recording.queries());
            assertThat(recording.results().differencesIn(found, Correction.of(recording, mode)))
                    .isEmpty();

            // when
            if (servers.level() >= FeatureLevel.V0_5) {
                servers.run(NO_WAIT);
            }
            servers.run(FURTHER_COMMANDS);
            acknowledged = servers.query(recording.queries());
            servers.kill();
        }

        // then
        assertThat(acknowledged.replyTo(RESERVATIONS_QUERY).get("rows"))
                .singleElement()
                .satisfies(row -> assertThat(row.get("segments").intValue()).isEqualTo(3));
        try (Servers servers = new Servers(scratch, mode)) {
            assertThat(acknowledged.differencesIn(servers.query(recording.queries()), Set.of()))
                    .isEmpty();
            servers.stop();
        }
        for (final Path directory : Servers.directories(scratch)) {
            verify(directory);
        }
    }

    /**
     * Restores as the manual describes: each member keeps its configuration and secrets, and its state is replaced with
     * the same backup.
     */
    @ParameterizedTest(name = "{0}, upgrade.level {1}")
    @MethodSource("backups")
    void shouldRestoreABackupOfAReleasedCluster(final Recording backup, final UpgradeLevelMode mode) {
        new Recording(backup.version(), "cluster").unpack(scratch);
        for (final Path member : Servers.directories(scratch)) {
            for (final String state : List.of("cluster", "archive", "journal", "snapshots")) {
                IoUtil.delete(member.resolve(state).toFile(), false);
            }
            backup.unpack(member);
        }

        try (Servers servers = new Servers(scratch, mode)) {
            assertThat(backup.results().differencesIn(servers.query(backup.queries()), Correction.of(backup, mode)))
                    .isEmpty();
            servers.run(FURTHER_COMMANDS);
        }
    }

    /** Restores the backup of a cluster as a single server. The recording has neither secrets nor certificates. */
    @ParameterizedTest(name = "{0}, upgrade.level {1}")
    @MethodSource("tlsBackups")
    void shouldRestoreAReleasedBackupOverTls(final Recording backup, final UpgradeLevelMode mode) throws IOException {
        final Path files = Files.createDirectory(scratch.resolve("backup"));
        final Path server = scratch.resolve("server");
        backup.unpack(files);

        Cli.run("cluster", "restore", "--from=" + files, "--dir=" + server, "-D", mode.setting())
                .text();

        try (Servers servers = new Servers(server, mode)) {
            final QueryResults found = servers.query(backup.queries());
            // A single server has no members, and a restore raises the safety version.
            assertThat(backup.results().differencesIn(found, Correction.of(backup, mode)))
                    .allMatch(each -> each.contains("memberList") || each.startsWith(CHUNKS_QUERY + " safetyVersion"));
            assertThat(safetyVersion(found)).isGreaterThan(safetyVersion(backup.results()));
            if (servers.level() >= FeatureLevel.V0_5) {
                servers.run(NO_WAIT);
            }
            servers.run(FURTHER_COMMANDS);
        }
    }

    /** Level 5 is the first at which a restored cluster waits for the extent managers' reports. */
    @ParameterizedTest
    @CsvSource({"0.4, true", "0.5, false"})
    void shouldKeepTheLevelOfABackupUnlessTheRestoreNeedsMore(final String version, final boolean isRaised) {
        final Path backup = scratch.resolve("backup");
        final Path members = scratch.resolve("members");
        final Path server = scratch.resolve("server");
        IoUtil.ensureDirectoryExists(backup.toFile(), "backup");
        Recording.ofAllVersions("backup").stream()
                .filter(each -> each.version().endsWith(version))
                .forEach(each -> each.unpack(backup));

        final String output = Cli.run(
                        "cluster", "restore", "--from=" + backup, "--dir=" + members, "--members=0=localhost:5710")
                .text();
        Cli.run("cluster", "adopt", "--from=" + ClusterSpec.directory(members, 0), "--dir=" + server)
                .text();

        try (Engine engine = FirstState.load(server, Objects.requireNonNull(LimitsFile.read(server)))) {
            assertThat(engine.level()).isEqualTo(isRaised ? FeatureLevel.V0_8 : FeatureLevel.V0_5);
            assertThat(engine.nextChunkId()).isGreaterThan(1_000_000);
        }
        assertThat(output.contains("feature level  raised from")).as(output).isEqualTo(isRaised);
        assertThat(Settings.ofFile(server.resolve(Settings.FILE)).isSet(Key.UPGRADE_LEVEL))
                .isFalse();
    }

    /** Replayed at the feature level that wrote them, journals and snapshots must reproduce the recorded state. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("journals")
    void shouldReplayWhatAReleasedVersionWrote(final Recording recording) {
        recording.unpack(scratch);
        final List<Path> directories = Servers.directories(scratch);
        for (int i = 0; i < directories.size(); i++) {
            final JsonNode then = recording.journals().get(i);
            final JsonNode now = verify(directories.get(i));
            assertThat(now.get("commands")).isEqualTo(then.get("commands"));
            assertThat(now.get("lastPosition")).isEqualTo(then.get("lastPosition"));
            assertThat(now.get("snapshots")).isEqualTo(then.get("snapshots"));
            assertThat(now.get("stateHash")).isEqualTo(then.get("stateHash"));
        }
    }

    /** Without the journal's first file, only the history snapshot leads to a state before the snapshot for recovery. */
    @Test
    void shouldShowAPastStateFromAReleasedHistorySnapshot() throws IOException {
        // given
        Recording.ofAllVersions("killed").stream()
                .filter(each -> each.version().endsWith("0.7"))
                .forEach(each -> each.unpack(scratch));
        final Path history = onlySnapshot(scratch.resolve("snapshots/history"));
        final String position = history.getFileName().toString().replaceAll("^\\D+0*|\\D+$", "");
        final String[] query = {"chunk", "list", "--json", "--at", position, "--dir", scratch.toString()};
        final Path setAside = Files.move(history, scratch.resolve("set-aside"));
        final JsonNode replayedFromStart = Cli.parse(Cli.run(query).out());

        // when
        Files.delete(scratch.resolve("journal/run-0000000000/19700101F.cq4"));
        assertThat(Cli.run(query).status()).isNotZero();
        Files.move(setAside, history);

        // then
        assertThat(Cli.parse(Cli.run(query).out())).isEqualTo(replayedFromStart).isNotEmpty();
    }

    private static long safetyVersion(final QueryResults results) {
        return results.replyTo(CHUNKS_QUERY).get("safetyVersion").longValue();
    }

    private static Path onlySnapshot(final Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.bin")) {
            return files.iterator().next();
        }
    }

    private static JsonNode verify(final Path directory) {
        final JsonNode verified =
                Cli.run("journal", "verify", "--json", directory.toString()).json();
        assertThat(verified.get("ok").booleanValue()).as(verified.toString()).isTrue();
        return verified;
    }
}
