package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code cluster adopt} and {@code cluster restore}. A server under load is converted to three members, then
 * five, three, and a single server again, and must keep every acknowledged command.
 */
@Tag("slow")
class AdoptIT {
    private static final int REPLIES = 400;
    private static final int EMS = 4;

    private final AcknowledgedSpace space = new AcknowledgedSpace();
    private final ClusterSpec cluster =
            new ClusterSpec(MemberFleet.MAX_MEMBERS).small().with("cluster.election-timeout=3s");

    @TempDir
    private Path scratch;

    private long stoppedNs;

    @Test
    @Timeout(900)
    @Tag("long")
    void shouldKeepAcknowledgedCommandsWhenResizedToFiveMembersAndBack() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final Random random = new Random(seed);
        final Path single = scratch.resolve("single");
        ServerProcess.run(Program.current(), "init", "--insecure", "--dir", single.toString());
        final Secrets secrets = SecretsFile.read(single.resolve("secrets"));
        try (FaultClients clients = new FaultClients()) {
            clients.secrets(role -> Objects.requireNonNull(secrets.of(role)));
            serveStandalone(clients, random, single, true);
            adopt(single, "three", 3);
            final ServerProcess old = cluster.run("serve", "--dir", single.toString());
            assertThat(old.awaitExit()).isEqualTo(1);
            assertThat(String.join("\n", old.output())).contains("was handed over to other servers");

            serveAsMembers(clients, random, "three", 3);
            adopt(scratch.resolve("three").resolve("member-1"), "five", 5);
            serveAsMembers(clients, random, "five", 5);
            adopt(scratch.resolve("five").resolve("member-1"), "fewer", 3);
            serveAsMembers(clients, random, "fewer", 3);
            adopt(scratch.resolve("fewer").resolve("member-0"), "alone", 0);
            serveStandalone(clients, random, scratch.resolve("alone"), false);
        }
    }

    @Test
    @Timeout(300)
    void shouldRestoreAMemberWhoseSnapshotWasNotFlushed() throws IOException {
        final Path members = scratch.resolve("members");
        final String member = members.resolve("member-0").toString();
        final String restored = scratch.resolve("restored").toString();
        cluster.init(members, 1);
        try (ServerProcess server = cluster.run("serve", "--dir", member)) {
            server.await("member 0 of cluster ");
            ServerProcess.run(Program.current(), "pool", "create", "survivor", "--dir", member, "--timeout", "60");
            ServerProcess.run(Program.current(), "cluster", "snapshot", "--dir", member, "--timeout", "60");
        }
        // Recording 0 is the log, and the others are the parts of the snapshot.
        Files.write(Path.of(member, "archive", "1-0.rec"), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);

        final ServerProcess restore = cluster.run("cluster", "restore", "--from", member, "--dir", restored);

        restore.awaitSuccess();
        try (ServerProcess server = cluster.run("serve", "--dir", restored, "--port", "0")) {
            server.awaitServing();
            assertThat(ServerProcess.run(Program.current(), "pool", "list", "--dir", restored, "--timeout", "60"))
                    .contains("survivor");
        }
    }

    @Test
    @Timeout(300)
    @Tag("long")
    void shouldRestoreABackupWithoutASnapshotAndReuseNoId() {
        final Path members = scratch.resolve("members");
        final Path member = members.resolve("member-0");
        final Path backup = scratch.resolve("backup");
        final Path restored = scratch.resolve("restored");
        cluster.init(members, 1);
        try (ServerProcess server = cluster.run("serve", "--dir", member.toString())) {
            server.await("member 0 of cluster ");
            ServerProcess.run(
                    Program.current(),
                    "chunk",
                    "register",
                    "127.0.0.41:9000",
                    "--dir",
                    member.toString(),
                    "--timeout",
                    "60");
            final ServerProcess copy =
                    cluster.run("cluster", "backup", "--once", "--dir", member.toString(), "--to", backup.toString());
            copy.awaitSuccess();
        }

        final ServerProcess adoption = cluster.run(
                "cluster",
                "adopt",
                "--from",
                backup.toString(),
                "--dir",
                restored.toString(),
                "--config",
                member.resolve("stowage.conf").toString());
        adoption.awaitSuccess();

        try (ServerProcess server = cluster.run("serve", "--dir", restored.toString(), "--port", "0")) {
            server.awaitServing();
            assertThat(ServerProcess.run(
                            Program.current(), "chunk", "list", "--dir", restored.toString(), "--timeout", "60"))
                    .contains("127.0.0.41");
            requireIdsRaised(restored);
        }

        final Path again = scratch.resolve("again");
        // With default settings, the adoption could raise the limits above those with which the member is started.
        cluster.run(
                        "cluster",
                        "adopt",
                        "--from",
                        backup.toString(),
                        "--dir",
                        again.toString(),
                        "--config",
                        member.resolve("stowage.conf").toString(),
                        "--members",
                        cluster.memberList(1))
                .awaitSuccess();
        try (ServerProcess server =
                cluster.run("serve", "--dir", again.resolve("member-0").toString())) {
            server.await("member 0 of cluster ");
            requireIdsRaised(again.resolve("member-0"));
        }
    }

    /**
     * Asserts that a new chunk gets a much higher ID after a restore, because ID 2 may have been assigned since the
     * backup.
     */
    private static void requireIdsRaised(final Path directory) {
        assertThat(ServerProcess.run(
                        Program.current(),
                        "chunk",
                        "register",
                        "127.0.0.42:9000",
                        "--timeout",
                        "60",
                        "--dir",
                        directory.toString()))
                .containsPattern("chunk \\d{9,} is registered");
    }

    /** Runs the load against a standalone server, and then kills the server. */
    private void serveStandalone(
            final FaultClients clients, final Random random, final Path directory, final boolean isFirst) {
        try (ServerProcess server = cluster.run("serve", "--dir", directory.toString(), "--port", "0")) {
            final String channel = server.awaitChannel();
            load(clients, random, channel, isFirst);
            server.kill();
        }
    }

    private void serveAsMembers(
            final FaultClients clients, final Random random, final String clusterDirectory, final int members) {
        try (MemberFleet fleet = cluster.start(scratch.resolve(clusterDirectory), members)) {
            load(clients, random, fleet.channel(), false);
            wipeAndRejoin(fleet, members - 1);
            fleet.stop();
        }
    }

    /**
     * Wipes a member's state and restarts it. The cluster's initial state is not in its log, so the member must fetch
     * the snapshot.
     */
    private static void wipeAndRejoin(final MemberFleet fleet, final int member) {
        fleet.process(member).stop();
        for (final String state : List.of("cluster", "archive", "journal", "snapshots")) {
            IoUtil.delete(fleet.directory(member).resolve(state).toFile(), true);
        }
        fleet.start(member);
        try (ServerProcess empty = fleet.process(member)) {
            empty.await("has fetched the state");
            empty.await("loaded the snapshot");
        }
    }

    /** Verifies that everything acknowledged so far is present, and then runs more reservations. */
    private void load(final FaultClients clients, final Random random, final String channel, final boolean isFirst) {
        try (BlockingOperator operator =
                BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
            if (!isFirst) {
                System.out.println("served again after "
                        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - stoppedNs) + " ms, at "
                        + channel.substring(0, channel.indexOf(':')));
            }
            clients.connectChunks(channel);
            if (isFirst) {
                for (int em = 1; em <= EMS; em++) {
                    operator.connectEm(em, 1).outcome().orThrow();
                }
            }
            space.reconcile(operator, EMS);
            assertThat(operator.chunks()).hasSize(FaultClients.CHUNKS);
        }
        try (ReservationLoad load =
                new ReservationLoad(clients.session(channel, Role.OPERATOR), random, space, EMS, 1)) {
            load.run(REPLIES);
            stoppedNs = System.nanoTime();
        }
    }

    private void adopt(final Path from, final String to, final int members) {
        final Path clusterDirectory = scratch.resolve(to);
        final List<String> command = new ArrayList<>(
                List.of("cluster", "adopt", "--from", from.toString(), "--dir", clusterDirectory.toString()));
        if (members > 0) {
            command.addAll(List.of("--members", cluster.memberList(members)));
        }
        cluster.run(command.toArray(String[]::new)).awaitSuccess();
        assertThat(Files.exists(from.resolve("given-away"))).isTrue();
    }
}
