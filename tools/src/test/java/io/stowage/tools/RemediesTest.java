package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.OfferedCommand;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Brings about the state of each health code on a real server, and runs the commands of its hint as they are printed. */
@Tag("slow")
@Tag("sized")
@Timeout(300)
class RemediesTest {
    /** What an operator might choose. */
    private static final Map<String, String> CHOICES = Map.of(
            "ADDRESS:PORT", "10.0.0.6:10277",
            "CHUNK", "77",
            "DATE", "2099-12-31",
            "NODE", "n1",
            "OPTIONS", "--nodes 60",
            "RACK", "r1",
            "SIZE", "1MiB",
            "ZONE", "z");

    /** These states need a server process, several members, certificates, a restore, or minutes of real traffic. */
    private static final Set<HealthCode> WITHOUT_STATE = EnumSet.of(
            HealthCode.NO_SECRETS,
            HealthCode.MEMBER_SILENT,
            HealthCode.MEMBER_DISK_SLOW,
            HealthCode.MEMBER_LAGGING,
            HealthCode.CLIENT_CERTIFICATE_EXPIRES,
            HealthCode.REPORTS_AWAITED,
            HealthCode.STATE_RESTORED,
            HealthCode.RECOVERY_SLOTS_IDLE,
            HealthCode.NODE_POOR,
            HealthCode.NETWORK_POOR);

    @TempDir
    private Path scratch;

    record State(HealthCode code, boolean isLong, List<String> steps) {}

    private static List<State> allStates() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/remedies.txt"))
                        .split("\n\n", -1))
                .filter(block -> !block.startsWith("#"))
                .map(block -> block.lines().toList())
                .map(lines -> new State(
                        HealthCode.valueOf(lines.getFirst().replace(" long", "")),
                        lines.getFirst().endsWith(" long"),
                        lines.subList(1, lines.size())))
                .toList();
    }

    static Stream<State> states() throws IOException {
        return allStates().stream().filter(state -> !state.isLong || Boolean.getBoolean("tests.long"));
    }

    @ParameterizedTest
    @MethodSource("states")
    void shouldRunEachCommandOfTheHint(final State state) {
        // A command changes the state, so each gets its own server.
        for (int index = 0, count = 1; index < count; index++) {
            final Path directory = scratch.resolve("server-" + index);
            try (RemedyState server = new RemedyState(directory)) {
                final Finding finding = server.reach(state.code, state.steps);
                final List<OfferedCommand> commands = OfferedCommand.in(finding.hint());
                assertThat(commands)
                        .as(finding.hint())
                        .isNotEmpty()
                        .hasSize(finding.hint().split("'stowage", -1).length - 1);
                count = commands.size();

                final OfferedCommand command = commands.get(index);
                final CompletableFuture<Cli.Result> running = CompletableFuture.supplyAsync(
                        () -> run(command, directory), Thread.ofPlatform().daemon()::start);
                KeeperFleet.await(() -> {
                    server.emptyDrainingChunks();
                    return running.isDone();
                });

                final Cli.Result result = running.join();
                assertThat(result.status())
                        .as("%s: %s%s", command.text(), result.out(), result.err())
                        .isEqualTo(ExitCode.OK);
            }
        }
    }

    @Test
    void shouldHaveAStateForEachCodeThatOffersACommand() throws IOException {
        final List<HealthCode> covered = allStates().stream().map(State::code).toList();

        assertThat(Stream.of(HealthCode.values())
                        .filter(code -> !OfferedCommand.in(code.hint()).isEmpty() && !covered.contains(code)))
                .containsExactlyInAnyOrderElementsOf(WITHOUT_STATE);
    }

    /** Answers only the question for confirmation, which a terminal would ask. */
    private static Cli.Result run(final OfferedCommand command, final Path directory) {
        final List<String> words = new ArrayList<>(Stream.of(command.text().split(" ", -1))
                .skip(1)
                .flatMap(word ->
                        Stream.of((command.needsChoice() ? CHOICES.getOrDefault(word, word) : word).split(" ", -1)))
                .toList());
        if (!words.getFirst().equals("probe")) {
            words.addAll(List.of("--dir", directory.toString()));
        }
        final Cli.Result result = Cli.run(words.toArray(String[]::new));
        words.add("--yes");
        return result.err().contains("add --yes") ? Cli.run(words.toArray(String[]::new)) : result;
    }
}
