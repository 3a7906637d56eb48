package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Turns on the encryption between members by rolling restarts under load, as the manual describes. */
@Tag("long")
@Timeout(1_200)
class EnableMemberEncryptionIT {

    @TempDir
    private Path scratch;

    @Test
    void shouldTurnOnEncryptionWithoutAnOutage() throws IOException {
        final Path root = scratch.resolve("files");
        final String operator = root.resolve("clients/operator").toString();
        try (MemberFleet fleet =
                MemberFleet.secure(Program.current(), root, "cluster.encryption=off", "cluster.election-timeout=5s")) {
            try (FaultClients clients = new FaultClients();
                    ClusterLoad load = new ClusterLoad(fleet, clients, new Random(1))) {
                fleet.awaitCaughtUp();
                for (int member = 0; member < fleet.size(); member++) {
                    restart(fleet, load, member, "optional");
                }
                assertThat(fleet.command("status", "--timeout", "60", "--dir", operator))
                        .contains("encryption between them is off");

                restart(fleet, load, (fleet.awaitLeader() + 1) % fleet.size(), "required");
                assertThat(fleet.command("status", "--timeout", "60", "--dir", operator))
                        .contains("encryption between them is on");
                final int leader = fleet.awaitLeader();
                restart(fleet, load, leader, "required");
                load.runRequests(100);
                load.reconcile();
                fleet.awaitConverged();
            }
            fleet.stop();
            fleet.compareHistories();
        }
    }

    /** The other two members must serve by themselves while this one is down, whatever their modes. */
    private static void restart(final MemberFleet fleet, final ClusterLoad load, final int member, final String mode) {
        final boolean isLeader = fleet.awaitLeader() == member;
        load.runRequests(100);
        underLoad(load, fleet.process(member)::stop);
        underLoad(load, () -> {
            fleet.startWith(Program.current().with("cluster.encryption=" + mode), member);
            fleet.awaitCaughtUp();
        });
        System.out.println((isLeader ? "leader " : "follower ") + member + " to " + mode + ": at most "
                + TimeUnit.NANOSECONDS.toMillis(load.longestGapNs()) + " ms without a reply");
        load.reconcileAndReconnect();
    }

    private static void underLoad(final ClusterLoad load, final Runnable step) {
        final CompletableFuture<Void> running = CompletableFuture.runAsync(step);
        load.runWhile(() -> !running.isDone());
        running.join();
        load.runRequests(100);
    }
}
