package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.history.TimeText;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ActionCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Tests {@code --at} as a user meets it. {@link PastStateTest} compares its answers with a server's. */
@Timeout(300)
class AtOptionTest {
    @TempDir
    private static Path directory;

    private static JsonNode beforeChange;

    @BeforeAll
    static void writeHistory() {
        try (TestServer server = TestServer.launch(directory).withThreeNodes()) {
            beforeChange = server.run("status", "--json").json();
            server.run("config", "set", "HIGH_WATER_PPM", "91%").text();
        }
    }

    @Test
    void shouldBeOnEveryQueryCommandAndOnNoOther() {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        final List<CommandLine> all = withSubcommands(
                        Stowage.commandLine(new Terminal(nowhere, nowhere, Reader.nullReader(), false, false, false)))
                .filter(command -> command.getCommandSpec().findOption("--at") != null)
                .toList();

        final List<String> expected = new ArrayList<>(List.of("plan", "export"));
        PastStateTest.COMMANDS.forEach(line -> expected.add(line.replaceAll(" [A-Z_]+$", "")));
        assertThat(all)
                .noneMatch(command -> command.getCommand() instanceof ActionCommand)
                .map(command -> command.getCommandSpec().qualifiedName().replace("stowage ", ""))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static Stream<CommandLine> withSubcommands(final CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(AtOptionTest::withSubcommands));
    }

    @Test
    void shouldAnswerForAStoppedServerAndChangeNoFile() throws IOException {
        final List<String> files = files(directory);
        final String position = beforeChange.get("position").toString();

        final Cli.Result earlier = run("config describe HIGH_WATER_PPM --at " + position);

        assertThat(earlier.out()).contains("(the default)");
        assertThat(earlier.err())
                .startsWith(
                        "the state of " + TimeText.of(beforeChange.get("time").longValue()));
        assertThat(run("config describe HIGH_WATER_PPM --at end").out()).contains("91 %", "(changed)");
        assertThat(run("plan --at " + position).out()).contains("the journal of");
        assertThat(Cli.run("export", directory.toString(), "--at", position).text())
                .doesNotContain("HIGH_WATER_PPM");
        assertThat(files(directory)).isEqualTo(files);
    }

    @Test
    void shouldTakeATimeWithoutQuotesAndSayHowItWasUnderstood() {
        final String local = TimeText.of(beforeChange.get("time").longValue()).replaceFirst(" \\S+$", "");

        final Cli.Result result = run("chunk show --at " + local + " 2");

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.err())
                .startsWith("'" + local + "' is " + local)
                .contains(ZoneId.systemDefault().getId());
        assertThat(result.out()).contains("n2");
    }

    @Test
    void shouldMarkWhatTheJournalDoesNotHold() {
        final String position = beforeChange.get("position").toString();

        assertThat(run("health --at " + position).out())
                .contains("not known which members were running")
                .doesNotContain("clocks of the cluster", "before the snapshot");
        assertThat(run("health --at end").out()).contains("not known faults that clients last reported before the");
        assertThat(run("chunk list --at end").out()).doesNotContain("not known");
    }

    @Test
    void shouldNotGuessWhyTheFeatureLevelWasHeld(@TempDir final Path held) {
        TestServer.launch(held, UpgradePolicy.HOLD).close();

        assertThat(Cli.run("status", "--at", "end", "--dir", held.toString()).out())
                .containsPattern("features  level \\d\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status --at 2020-01-01T00:00:00Z                     | 1 | is before the start of the history in
            status --at 99999999                                 | 1 | (positions 0 to
            status --at 0                                        | 1 | holds no state at that point
            status --at teatime                                  | 2 | is neither a position nor a time
            status --at end --watch                              | 2 | leave out --watch
            status --at end --connect localhost:1                | 2 | connects to no server
            status --at end --cluster 00000000-0-0-0-000000000001 | 1 | belongs to cluster
            config show --effective --at end                     | 2 | does not hold process settings
            config describe snapshot.keep --at end               | 2 | is a process setting
            config set HIGH_WATER_PPM 90% --at end               | 2 | --at
            """)
    void shouldRefuseWithTheCause(final String line, final int status, final String message) {
        assertThat(run(line).errorLine(status)).contains(message);
    }

    @Test
    void shouldReadABackupThatWasMadeOverTls(@TempDir final Path backup) throws IOException {
        final SnapshotFile snapshot = new SnapshotStore(directory).list().getFirst();
        Files.createDirectory(backup.resolve("snapshots"));
        Files.copy(snapshot.path(), new SnapshotStore(backup).file(snapshot.position()));
        Files.copy(directory.resolve("limits.conf"), backup.resolve("limits.conf"));

        assertThat(Cli.run("chunk", "list", "--at", "end", "--dir", backup.toString()))
                .isEqualTo(run("chunk list --at end"));
    }

    @Test
    @Tag("slow")
    void shouldReadABackupOfTheReplicatedLog(@TempDir final Path backup) throws IOException {
        unzip("/released/0.6/backup/data.zip", backup);
        final List<String> files = files(backup);
        final JsonNode recorded;
        try (var answers =
                Objects.requireNonNull(getClass().getResourceAsStream("/released/0.6/backup/answers.jsonl"))) {
            recorded = Cli.parse(new String(answers.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow());
        }

        final Cli.Result space = Cli.run("chunk", "space", "--json", "--at", "end", "--dir", backup.toString());
        final JsonNode range =
                Cli.run("journal", "stat", "--json", backup.toString()).json().at("/replayable/0");

        assertThat(space.status()).as(space.err()).isZero();
        assertThat(Cli.parse(space.out()).findValues("allocated"))
                .isNotEmpty()
                .isEqualTo(recorded.findValues("allocated"));
        assertThat(range.get("firstPosition").longValue())
                .isLessThan(range.get("lastPosition").longValue());
        // The entries of the temporary member are not part of the history.
        assertThat(range.get("lastTime").longValue() - range.get("firstTime").longValue())
                .isLessThan(600_000);
        assertThat(files(backup)).isEqualTo(files);
    }

    private static void unzip(final String resource, final Path target) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Objects.requireNonNull(AtOptionTest.class.getResourceAsStream(resource)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(target.resolve(entry.getName()));
                } else {
                    Files.copy(zip, target.resolve(entry.getName()));
                }
            }
        }
    }

    private static Cli.Result run(final String line) {
        return Cli.run(Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--dir", directory.toString()))
                .toArray(String[]::new));
    }

    private static List<String> files(final Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.map(path -> path + " " + path.toFile().length() + " "
                            + path.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
