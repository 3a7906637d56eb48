package io.stowage.tools.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the current code is compatible with the recorded interfaces of every release. With a variable such as
 * {@code NEW_RELEASE=0.5} in the environment, it first records the current interfaces as that release.
 */
@Timeout(300)
class ReleasedInterfacesTest {
    @TempDir
    private static Path scratch;

    private static final Map<String, Promise> PROMISES = Map.of(
            "classes of the SDK", new SdkPromise(),
            "messages", new SchemaPromise(),
            "command line", new FactList("command-line.txt", CommandLineFacts::ofPresentCode),
            "configuration", new FactList("configuration.txt", ConfigurationFacts::ofPresentCode),
            "JSON of the commands", new FactList("json.txt", () -> JsonFacts.ofPresentCode(scratch)),
            "scenarios", new ScenarioPromise());

    @BeforeAll
    static void writeNewRelease() throws IOException {
        final String name = System.getenv("NEW_RELEASE");
        if (name != null) {
            Release.write(Release.RELEASES, name, List.copyOf(PROMISES.values()));
        }
    }

    static Stream<Arguments> promises() throws IOException {
        return Release.all().stream()
                .flatMap(release -> PROMISES.keySet().stream().sorted().map(name -> Arguments.of(release, name)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("promises")
    void shouldKeepWhatProgramsRelyOn(final Release release, final String name) throws IOException {
        final Corrections corrections = Corrections.read(release.folder());

        final List<Breach> breaches =
                corrections.without(Objects.requireNonNull(PROMISES.get(name)).breaches(release.folder(), corrections));

        if (!breaches.isEmpty()) {
            throw new AssertionError(message(release, name, breaches));
        }
    }

    private static String message(final Release release, final String name, final List<Breach> breaches) {
        return """
                This change breaks programs that were built on Stowage %1$s (%2$s):

                %3$s

                The promise: programs written against %1$s keep working, see docs/operating/upgrade.md.
                What to do: keep what is named above. Where something new replaces it, let the old one stay and hand on to it.
                Only if %1$s gave a wrong result that is now right, say so in tools/%4$s/corrections.txt.
                """.formatted(
                        release,
                        name,
                        breaches.stream().map(breach -> "  - " + breach).collect(Collectors.joining("\n")),
                        release.folder());
    }

    @Test
    void shouldNeverChangeWhatAReleasePromised() {
        assertThatThrownBy(() -> Release.write(Release.RELEASES, "0.1", List.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Stowage 0.1 is released")
                .hasMessageEndingWith("Name the new release.");
    }

    @Test
    void shouldAskEveryCommandThatPrintsJson() {
        final List<String> commands = CommandLineFacts.ofPresentCode().lines().stream()
                .filter(line -> line.contains(" --json: "))
                .map(line -> line.substring("stowage ".length(), line.indexOf(" --json: ")))
                .filter(command -> !JsonFacts.commands().contains(command) && !JsonFacts.NOT_ASKED.contains(command))
                .toList();

        assertThat(commands)
                .as("commands with --json that JsonFacts neither asks nor names as not asked")
                .isEmpty();
    }
}
