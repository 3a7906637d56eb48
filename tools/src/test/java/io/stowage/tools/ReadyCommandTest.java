package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code stowage ready}. */
@Timeout(120)
class ReadyCommandTest {
    private static final String FEW_SESSIONS = "-Dsession.max-sessions=16";

    @TempDir
    private Path scratch;

    @Test
    void shouldWaitForAServer() throws IOException {
        final String endpoint = "localhost:" + basePort();
        Files.writeString(scratch.resolve("stowage.conf"), "server.endpoint = \"" + endpoint + '"');
        final String directory = "--dir=" + scratch;
        assertThat(Cli.run("ready", directory).errorLine(ExitCode.FAILED))
                .startsWith("stowage: not ready: no reply from the admin listener at " + endpoint);

        try (BackgroundCommand _ = new BackgroundCommand("serve", directory, FEW_SESSIONS)) {
            assertThat(Cli.run("ready", directory, "--wait=100").text()).isEqualTo("ready\n");
        }
    }

    @Test
    void shouldSayWhatAMemberWaitsFor() {
        final String members =
                "0=localhost:%d,1=localhost:%d,2=localhost:%d".formatted(basePort(), basePort(), basePort());
        Cli.run("init", "--insecure", "--dir=" + scratch, "--members", members).text();
        final String directory = "--dir=" + scratch.resolve("member-1");

        try (BackgroundCommand member = new BackgroundCommand("serve", directory, FEW_SESSIONS)) {
            member.await("member 1 of cluster");

            assertThat(Cli.run("ready", directory).errorLine(ExitCode.FAILED))
                    .startsWith("stowage: not ready: the server waits for the other members");
        }
    }

    @Test
    void shouldNeedAnAdminListener() {
        assertThat(Cli.run("ready", "--dir=" + scratch, "-Dadmin.endpoint=none").errorLine(ExitCode.FAILED))
                .contains("admin.endpoint", "needs an admin listener");
    }

    /** Skips the first port, on which {@link FreePorts} listens with TCP. */
    private static int basePort() {
        return FreePorts.inARow(7) + 1;
    }
}
