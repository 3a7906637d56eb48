package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a member that has not joined the cluster yet is reported as JOINING. If it appeared as a follower, an
 * operator would stop the next member too early.
 */
@Timeout(120)
@Tag("slow")
class JoiningMemberIT {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldReportThatAMemberIsStillJoining() throws InterruptedException {
        // given
        final int port = FreePorts.inARow(30);
        final String members = "0=localhost:" + port + ",1=localhost:" + (port + 10) + ",2=localhost:" + (port + 20);
        Cli.run("init", "--dir", directory.toString(), "--members", members).text();

        // when
        try (ServerProcess alone = ServerProcess.start(
                "serve", "--dir", directory.resolve("member-0").toString())) {
            // then
            Cli.Result status = Cli.run("cluster", "status", "--json", "--dir", directory.toString());
            while (status.out().isEmpty()) {
                assertThat(alone.isAlive()).isTrue();
                TimeUnit.MILLISECONDS.sleep(200);
                status = Cli.run("cluster", "status", "--json", "--dir", directory.toString());
            }
            assertThat(status.status()).as("nobody leads").isEqualTo(1);
            assertThat(Cli.parse(status.out()))
                    .extracting(row -> row.get("role").asString())
                    .containsExactly("JOINING", "SILENT", "SILENT");
        }
    }
}
