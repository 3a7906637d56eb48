package io.stowage.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

/**
 * Checks that the option parser prints no warnings. It writes them directly to {@link System#err}, so this test
 * replaces that stream and must run in isolation.
 */
@Isolated
class ParserWarningsTest {
    @ParameterizedTest
    @ValueSource(strings = {"may-stop", "drain"})
    void shouldAcceptANameWithAQuoteWithoutWarnings(final String command) {
        final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        final Terminal terminal = new Terminal(discarded, discarded, Reader.nullReader(), false, false, false);
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final PrintStream original = System.err;
        final ParseResult parsed;
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            parsed = Stowage.commandLine(terminal).parseArgs("node", command, "a\"b", "--rack", "r\"1,r2");
        } finally {
            System.setErr(original);
        }

        assertThat(printed.toString(UTF_8)).isEmpty();
        assertThat(parsed.subcommand().subcommand().matchedOption("--rack").stringValues())
                .containsExactly("r\"1", "r2");
    }
}
