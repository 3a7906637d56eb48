package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Tests the hints for commands and options that users know from other tools, and that every command named in a hint
 * exists.
 */
class CommandSuggestionsTest {
    private static final Pattern COMMAND = Pattern.compile("['`]stowage ([a-z -]+)");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ls                       | lists are 'stowage chunk list', 'stowage node list' and 'stowage pool list' (try 'stowage --help')
            chunks                   | try 'stowage chunk list' (try 'stowage --help')
            chunk ls                 | did you mean 'stowage chunk list'? (try 'stowage chunk --help')
            node rm 3                | did you mean 'stowage node remove'? (try 'stowage node --help')
            config get EXTENT_BYTES  | did you mean 'stowage config describe'? (try 'stowage config --help')
            alloc --size 1G          | set the number of extents with --count, and their size with --segment-size (try 'stowage alloc --help')
            alloc --copies=2         | did you mean '--replicas'? (try 'stowage alloc --help')
            chunk list --sort-by x   | did you mean '--sort'? (try 'stowage chunk list --help')
            pool remove 3 --force    | did you mean '--yes'? (try 'stowage pool remove --help')
            """)
    void shouldSuggestTheIntendedCommandOrOption(final String typed, final String hint) {
        assertThat(Cli.run(typed.split(" ", -1)).errorLine(ExitCode.USAGE)).endsWith(" is not known here; " + hint);
    }

    @Test
    void shouldSuggestOnlyExistingCommands() throws IOException {
        final CommandLine root = Stowage.commandLine(new Terminal(
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(Writer.nullWriter()),
                Reader.nullReader(),
                false,
                false,
                false));
        final String hints = String.join("\n", CommandSuggestions.HINTS.values())
                + Files.readString(Path.of("..", "docs", "reference", "health.md"));
        final List<String> named = COMMAND.matcher(hints)
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();

        assertThat(named).hasSizeGreaterThan(20).allSatisfy(command -> {
            CommandLine at = root;
            for (final String word : command.strip().split(" ", -1)) {
                if (at.getSubcommands().isEmpty() || word.startsWith("-")) {
                    break;
                }
                at = Objects.requireNonNull(at.getSubcommands().get(word), command);
            }
        });
        assertThat(Stream.of("status", "health")).allMatch(root.getSubcommands()::containsKey);
    }
}
