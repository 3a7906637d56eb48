package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.lifecycle.ServerErrorLog;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorsCommandTest {
    @TempDir
    private Path directory;

    @Test
    void shouldListDistinctErrorsOfTheCurrentAndPreviousRun() {
        // given
        log(new IllegalStateException("port 7 is taken"), 3);
        log(new IllegalArgumentException("no such host"), 1);

        // when, then
        assertThat(errors().text()).contains("no such host").doesNotContain("port 7", "\tat ");
        assertThat(errors("--previous").text()).contains("3", "port 7 is taken").doesNotContain("no such host");
        assertThat(errors("--verbose").text()).contains("\tat ");
        assertThat(Cli.parse(errors("--previous", "--json").text())
                        .get(0)
                        .get("count")
                        .intValue())
                .isEqualTo(3);
    }

    @Test
    void shouldSayThatThereIsNoServer() {
        assertThat(errors().errorLine(ExitCode.FAILED)).contains("no server has run in " + directory, "--dir");
    }

    private Cli.Result errors(final String... options) {
        final String[] line = new String[options.length + 3];
        line[0] = "errors";
        line[1] = "--dir";
        line[2] = directory.toString();
        System.arraycopy(options, 0, line, 3, options.length);
        return Cli.run(line);
    }

    private void log(final RuntimeException error, final int times) {
        try (ServerErrorLog log = ServerErrorLog.open(directory, SystemEpochClock.INSTANCE)) {
            final ErrorRelay relay = new ErrorRelay(null);
            relay.log(log);
            for (int i = 0; i < times; i++) {
                relay.onError(error);
            }
        }
    }
}
