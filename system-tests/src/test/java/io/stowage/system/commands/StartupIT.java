package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what commands do, and what servers log, during a slow start. */
@Timeout(600)
class StartupIT {
    private static final String WAITING = "is starting; waiting";

    @TempDir
    private Path scratch;

    @Test
    @Tag("slow")
    void shouldWaitForUpUntilItsChunksAreRegistered() throws IOException {
        final Path directory = scratch.resolve("data");
        final String dir = directory.toString();
        for (int start = 0; start < 2; start++) {
            try (ServerProcess up = ServerProcess.start("up", "--no-view", "--port", "0", "--dir", dir)) {
                up.await("Starting on");
                up.suspend();
                try (ServerProcess list = ServerProcess.start(
                        "chunk", "list", "--dir", dir, "--timeout", "200", "-D", "server.endpoint=localhost:0")) {
                    list.await(WAITING);
                    up.resume();
                    list.awaitSuccess();
                    assertThat(list.output())
                            .filteredOn(line -> line.contains("HEALTHY"))
                            .hasSize(3);
                }
                up.stop();
            }
        }
        assertNoWarning(Files.readAllLines(directory.resolve("stowage.log")));
    }

    @Test
    @Tag("slow")
    void shouldNotWaitForAServerThatWasKilledWhileStarting() {
        try (ServerProcess up = ServerProcess.start("up", "--port", "0", "--dir", scratch.toString())) {
            up.await("Starting on");
            up.kill();
        }
        assertThat(Cli.run("status", "--connect", "ipc", "--dir", scratch.toString())
                        .errorLine(1))
                .contains("no server runs");
    }

    @Test
    @Tag("long")
    void shouldRestartMembersFarApartWithoutWarningsOrOldTerms() throws IOException {
        final Path root = scratch.resolve("files");
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), root, "cluster.startup-canvass-timeout=300s")) {
            fleet.awaitCaughtUp();
            fleet.awaitFeatureLevel(true);
            fleet.processes().forEach(member -> assertNoWarning(member.outputSoFar()));
            fleet.stop();
            // As on another machine, the members' directories are not near the client's.
            final String remote = Files.move(root.resolve("clients/operator"), scratch.resolve("operator"))
                    .toString();

            fleet.start(0);
            fleet.process(0).await("serving TLS");
            try (ServerProcess agent = ServerProcess.start(
                    "agent", "--trial", "--dir", fleet.directory(0).toString())) {
                assertThat(fleet.process(0).await("at step CANVASS")).contains("INFO");
                // Both commands keep their default limit. A first attempt lasts as long as --timeout, so a longer one
                // would only delay the notice.
                try (ServerProcess overTls = ServerProcess.start("status", "--dir", remote);
                        ServerProcess overUdp = ServerProcess.start(
                                "cluster", "leader", "--dir", remote, "--connect", fleet.channel())) {
                    overTls.await(WAITING);
                    overUdp.await(WAITING);
                    fleet.start(1);
                    fleet.start(2);
                    overTls.awaitSuccess();
                    overUdp.awaitSuccess();
                }
                agent.await("is HEALTHY");
                assertNoWarning(agent.outputSoFar());
            }
            for (final ServerProcess member : fleet.processes()) {
                assertThat(member.await("leads, in term")).doesNotContain("from position 0 ");
                assertNoWarning(member.outputSoFar());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldReportAMissingMajorityAfterTheStartupTimeout() {
        new ClusterSpec(3).init(scratch, 3);
        try (ServerProcess alone = ServerProcess.serve(
                Program.current().with("cluster.startup-canvass-timeout=3s"), scratch.resolve("member-0"))) {
            assertThat(alone.await("majority of the members")).contains("WARN");
        }
    }

    /** Ignores warnings that depend on the machine: on kernel limits, on tmpfs, and on the agents of other tests. */
    private static void assertNoWarning(final List<String> log) {
        assertThat(log)
                .isNotEmpty()
                .filteredOn(line -> line.matches(".*(WARN|ERROR|warning:).*"))
                .filteredOn(line -> !line.matches(".*(\\(session.max-sessions\\)|is on tmpfs|is also offered by).*"))
                .isEmpty();
    }
}
