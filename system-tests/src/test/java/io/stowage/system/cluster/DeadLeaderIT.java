package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a follower stops redirecting TLS clients to a dead leader. The timeouts are so long that no election
 * starts during the test.
 */
@Tag("slow")
@Timeout(300)
class DeadLeaderIT {
    @Test
    void shouldStopRedirectingBeforeTheElectionStarts(@TempDir final Path scratch) {
        final Path root = scratch.resolve("files");
        try (MemberFleet fleet = MemberFleet.secure(
                Program.current(),
                root,
                "cluster.election-timeout=200s",
                "cluster.startup-canvass-timeout=400s",
                "media.liveness-timeout=200s")) {
            fleet.awaitCaughtUp();
            final int leader = fleet.awaitLeader();
            final int follower = fleet.tlsPort((leader + 1) % 3);
            awaitError(root, follower, "it is a follower of localhost:" + fleet.tlsPort(leader));

            fleet.process(leader).kill();

            awaitError(root, follower, "it knows of no leader");
        }
    }

    private static void awaitError(final Path root, final int port, final String expected) {
        final String operator = root.resolve("clients/operator").toString();
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(40);
        String error;
        do {
            error = Cli.run("pool", "list", "--dir", operator, "--connect", "tls:localhost:" + port, "--timeout", "2")
                    .err();
        } while (!error.contains(expected) && System.nanoTime() - deadlineNs < 0);
        assertThat(error).contains(expected);
    }
}
