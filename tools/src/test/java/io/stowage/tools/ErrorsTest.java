package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ErrorsTest {
    @Test
    void shouldNameADeniedAccess() {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        final CommandLine command = new CommandLine(CommandSpec.create());

        new Errors(new Terminal(out, out, Reader.nullReader(), false, false, false))
                .handleExecutionException(
                        new ToolException("/data cannot be read", new IOException(new AccessDeniedException("/data"))),
                        command,
                        command.parseArgs());

        assertThat(text.toString()).contains("/data cannot be read (permission denied;");
    }
}
