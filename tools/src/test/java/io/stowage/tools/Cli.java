package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Terminal;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code stowage} commands in this process and captures their output. */
public final class Cli {
    private static final JsonMapper JSON = new JsonMapper();

    private Cli() {}

    /** A command's exit status, standard output and standard error. */
    public record Result(int status, String out, String err) {
        /**
         * Asserts that the command succeeded with empty standard error, and returns its standard output parsed as JSON.
         */
        public JsonNode json() {
            assertThat(errors()).isEmpty();
            assertThat(status).isZero();
            return parse(out);
        }

        /** Asserts the exit status and that standard error has exactly one line, and returns that line. */
        public String errorLine(final int expectedStatus) {
            assertThat(status).as("status; %s", err).isEqualTo(expectedStatus);
            final List<String> lines = errors().lines().toList();
            assertThat(lines).hasSize(1);
            return lines.getFirst();
        }

        /** Asserts that the command succeeded with empty standard error, and returns its standard output. */
        public String text() {
            assertThat(errors()).isEmpty();
            assertThat(status).isZero();
            return out;
        }

        /** Returns standard error without progress and the notice of a starting server, which depend on timing. */
        private String errors() {
            return withoutProgress(err).replaceFirst("^the server is starting; waiting.*\\R", "");
        }
    }

    /** Removes the lines that a slow replay prints on standard error. */
    static String withoutProgress(final String err) {
        return err.replaceAll("(?m)^((replayed|scanned) [\\d,]+ commands,|read the journal up to) position .*\\R", "");
    }

    /** Runs a command with empty standard input. */
    public static Result run(final String... args) {
        return runWithInput("", args);
    }

    /** Runs a command with the given text as standard input. */
    public static Result runWithInput(final String input, final String... args) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final Terminal terminal =
                new Terminal(new PrintWriter(out), new PrintWriter(err), new StringReader(input), false, false, false);
        final int status = Stowage.run(terminal, args);
        return new Result(status, out.toString(), err.toString());
    }

    public static JsonNode parse(final String text) {
        return JSON.readTree(text);
    }
}
