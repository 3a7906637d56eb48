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
 * Tests that a follower stops redirecting TLS clients to a frozen leader, and that the followers elect another as
 * soon as its process ends. The timeouts are so long that they start no election during the test.
 */
@Tag("slow")
@Timeout(300)
class DeadLeaderIT {
    @Test
    void shouldStopRedirectingToAFrozenLeaderAndReplaceAKilledOne(@TempDir final Path scratch) {
        final Path root = scratch.resolve("files");
        try (MemberFleet fleet = MemberFleet.secure(
                Program.current(),
                root,
                "cluster.election-timeout=400s",
                "cluster.startup-canvass-timeout=800s",
                "media.liveness-timeout=400s")) {
            fleet.awaitCaughtUp();
            final int leader = fleet.awaitLeader();
            final int follower = fleet.tlsPort((leader + 1) % 3);
            awaitError(root, follower, "it is a follower of localhost:" + fleet.tlsPort(leader));

            fleet.process((leader + 1) % 3).await("watching the process of member " + leader);
            fleet.process((leader + 2) % 3).await("watching the process of member " + leader);
            fleet.process(leader).suspend();

            awaitError(root, follower, "it knows of no leader");

            fleet.process(leader).kill();

            assertThat(fleet.awaitLeaderOtherThan(leader)).isNotEqualTo(leader);
            fleet.command(
                    "pool",
                    "create",
                    "after",
                    "--timeout",
                    "60",
                    "--dir",
                    root.resolve("clients/operator").toString());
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
