package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a cluster that has lost all members restarts from a backup, with everything acknowledged before that
 * backup.
 */
@Tag("long")
class RestoreBackupIT {
    private static final int REQUESTS = 600;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(600)
    void shouldRestoreAllMembersFromABackupOrAMembersDirectory() throws IOException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final Path backup = scratch.resolve("backup");
        try (MemberFleet fleet = new MemberFleet(scratch.resolve("members"));
                FaultClients clients = new FaultClients();
                ClusterLoad load = new ClusterLoad(fleet, clients, new Random(seed))) {
            load.runRequests(REQUESTS);
            requireRefusedWithoutItsSecret(fleet, load);
            final ServerProcess early = backup(fleet, backup);
            load.runWhile(early::isAlive);
            early.awaitSuccess();
            load.runRequests(REQUESTS);
            load.reconcile();

            // The second backup updates the first. Nothing is acknowledged after it starts, so it is complete.
            final ServerProcess late = backup(fleet, backup);
            late.awaitSuccess();
            System.out.println(String.join("\n", early.output()) + '\n' + String.join("\n", late.output()));

            startAllFrom(fleet, backup);
            load.reconcileAgain();

            // A member's data directory also works as a backup, even if the member was killed.
            final Path lastOne = scratch.resolve("last");
            final int leader = fleet.awaitLeader();
            for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                fleet.process(member).kill();
            }
            copyState(fleet.directory(leader), lastOne);
            startAllFrom(fleet, lastOne);
            load.reconcileAgain();
        }
    }

    private void requireRefusedWithoutItsSecret(final MemberFleet fleet, final ClusterLoad load) {
        final Path otherCluster = scratch.resolve("stranger");
        fleet.command("init", "--dir", otherCluster.toString());
        final ServerProcess refused = fleet.run(
                "cluster",
                "backup",
                "--once",
                "--dir",
                fleet.directory(0).toString(),
                "--secrets",
                otherCluster.resolve("secrets").toString(),
                "--to",
                scratch.resolve("refused").toString());
        load.runWhile(refused::isAlive);
        assertThat(refused.awaitExit()).isEqualTo(1);
        assertThat(String.join("\n", refused.output()))
                .contains("the members refused the copy", "it needs this cluster's operator secret");
    }

    private static ServerProcess backup(final MemberFleet fleet, final Path to) {
        return fleet.run(
                "cluster",
                "backup",
                "--once",
                "--json",
                "--dir",
                fleet.directory(0).toString(),
                "--to",
                to.toString());
    }

    private static void startAllFrom(final MemberFleet fleet, final Path state) throws IOException {
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            fleet.process(member).kill();
            fleet.wipe(member);
            copyState(state, fleet.directory(member));
        }
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            fleet.start(member);
        }
        fleet.awaitLeader();
    }

    private static void copyState(final Path from, final Path to) throws IOException {
        copy(from.resolve("cluster"), to.resolve("cluster"));
        copy(from.resolve("archive"), to.resolve("archive"));
    }

    private static void copy(final Path from, final Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (final Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
