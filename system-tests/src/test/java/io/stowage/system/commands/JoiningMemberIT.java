package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.Program;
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
        new ClusterSpec(3).init(directory, 3);

        // when
        try (ServerProcess alone = ServerProcess.serve(Program.current(), ClusterSpec.directory(directory, 0))) {
            // then
            Cli.Result status = Cli.run("cluster", "status", "--json", "--dir", directory.toString());
            while (status.out().isEmpty()) {
                assertThat(alone.isAlive()).isTrue();
                TimeUnit.MILLISECONDS.sleep(200);
                status = Cli.run("cluster", "status", "--json", "--dir", directory.toString());
            }
            assertThat(status.status()).as("there is no leader").isEqualTo(1);
            assertThat(Cli.parse(status.out()))
                    .extracting(row -> row.get("role").asString())
                    .containsExactly("JOINING", "SILENT", "SILENT");
        }
    }
}
