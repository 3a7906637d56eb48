package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.system.cluster.ClusterLoad;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades TLS clusters by rolling restarts under load. The members of version 0.4 did not encrypt their traffic yet. */
@Tag("long")
@Timeout(1_200)
class EncryptionUpgradeIT {
    private static final int MAX_ROUNDS = 300;

    @TempDir
    private Path scratch;

    @Test
    void shouldTurnOnEncryptionWithoutAnOutage() {
        final Program released = ReleasedProgram.V0_4.build();
        final Path root = scratch.resolve("files");
        final String operator = root.resolve("clients/operator").toString();
        try (MemberFleet fleet = MemberFleet.secure(released, released, root, "cluster.election-timeout=5s")) {
            try (FaultClients clients = new FaultClients();
                    ClusterLoad load = new ClusterLoad(fleet, clients, new Random(1))) {
                fleet.awaitCaughtUp();
                for (int member = 0; member < fleet.size(); member++) {
                    restart(fleet, load, member, "optional");
                }
                assertThat(fleet.command("status", "--timeout", "60", "--dir", operator))
                        .contains("encryption between them is off");
                ServerProcess.run(
                        released,
                        "cluster",
                        "backup",
                        "--once",
                        "--dir",
                        root.toString(),
                        "--to",
                        scratch.resolve("backup").toString());

                restart(fleet, load, (fleet.awaitLeader() + 1) % fleet.size(), "required");
                assertThat(fleet.command("status", "--timeout", "60", "--dir", operator))
                        .contains("encryption between them is on");
                restart(fleet, load, fleet.awaitLeader(), "required");
                assertThat(ServerProcess.run(
                                released,
                                "pool",
                                "list",
                                "--timeout",
                                "60",
                                "--dir",
                                operator,
                                "--connect",
                                fleet.channel()))
                        .as("a released Aeron client")
                        .contains("default");
                load.reconcile();
                fleet.awaitConverged();
            }
            fleet.stop();
            fleet.compareHistories();
        }
    }

    @Test
    void shouldUpgradeAnEncryptedClusterOfTheLastRelease() throws IOException {
        final Program released = ReleasedProgram.V0_7.build();
        try (MemberFleet fleet =
                MemberFleet.secure(released, released, scratch.resolve("files"), "cluster.election-timeout=5s")) {
            try (FaultClients clients = new FaultClients();
                    ClusterLoad load = new ClusterLoad(fleet, clients, new Random(1), fleet::operatorOverTls)) {
                fleet.awaitCaughtUp();
                // The leader is second, so that members of both versions elect its successor.
                final int leader = fleet.awaitLeader();
                for (final int offset : new int[] {1, 0, 2}) {
                    final int member = (leader + offset) % fleet.size();
                    restart(fleet, load, member, "required");
                    runUntilOpenSslIsUsed(load, fleet.process(member));
                }

                assertThat(fleet.awaitFeatureLevel(true)).isEqualTo(FeatureLevel.NEWEST);
                load.runRequests(100);
                load.reconcile();
                fleet.awaitConverged();
            }
            fleet.stop();
            fleet.compareHistories();
        }
    }

    /** Only a busy member changes to OpenSSL, while the released ones keep the JDK's cipher. */
    private static void runUntilOpenSslIsUsed(final ClusterLoad load, final ServerProcess member) throws IOException {
        final Path mappings = Path.of("/proc", String.valueOf(member.pid()), "maps");
        for (int round = 0; !Files.readString(mappings).contains("/libcrypto.so"); round++) {
            assertThat(round).as("rounds without OpenSSL").isLessThan(MAX_ROUNDS);
            runLoneRequests(load);
        }
        runLoneRequests(load);
    }

    /** Requests in a batch would share their datagrams, which is what a member counts. */
    private static void runLoneRequests(final ClusterLoad load) {
        for (int i = 0; i < 1_000; i++) {
            load.runRequests(1);
        }
    }

    /** The other two members must serve by themselves while this one is down, whatever their versions and modes. */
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
