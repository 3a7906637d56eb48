package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Terminal;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

/**
 * Checks that numeric options accept the same units and notations as the configuration file. Commands are parsed but
 * not run.
 */
class OptionConvertersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status  | --timeout | 2.5        | 2.5
            status  | --timeout | 500 ms     | 0.5
            status  | --watch   | 1 min 30 s | 90.0
            serve   | --seconds | 1h         | 3600.0
            serve   | --seconds | -1         | -1.0
            sim     | --swarm   | 60         | 60.0
            sim     | --swarm   | 1 h        | 60.0
            sim     | --seed    | -5         | -5
            sim     | --steps   | 20,000     | 20000
            alloc   | --count   | \uFF11\uFF10 | 10
            """)
    void shouldParseNumbersAndDurations(
            final String command, final String option, final String text, final String value) {
        final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        final Terminal terminal = new Terminal(discarded, discarded, Reader.nullReader(), false, false, false);

        final ParseResult parsed =
                Stowage.commandLine(terminal).parseArgs(command, option, text).subcommand();

        assertThat(parsed.matchedOption(option).<Object>getValue()).hasToString(value);
    }
}
