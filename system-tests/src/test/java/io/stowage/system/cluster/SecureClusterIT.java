package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that three members created by {@code init --tls} can be operated, backed up and restored with only the
 * generated operator directory as credentials.
 */
@Tag("long")
@Timeout(900)
class SecureClusterIT {
    @TempDir
    private Path scratch;

    private Path root = Path.of("");

    @Test
    void shouldAnswerOverTlsAsOverAeronAndRestoreItsBackups() throws IOException {
        root = scratch.resolve("files");
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), root, "cluster.election-timeout=5s")) {
            fleet.awaitCaughtUp();
            fleet.awaitFeatureLevel(true);
            overTls("pool", "create", "before").text();
            overTls("config", "set", "HIGH_WATER_PPM", "80%", "--pool", "before")
                    .text();
            overTls("config", "set", "MOVE_SLOTS_PER_CHUNK", "2", "--pool", "before")
                    .text();
            final Path logBackup = scratch.resolve("log backup");
            succeed(fleet, "cluster", "backup", "--once", "--dir", root.toString(), "--to", logBackup.toString());

            assertThat(overTls("cluster", "snapshot").text()).contains("completed on the leader");
            overTls("cluster", "transfer-leader").text();
            fleet.awaitCaughtUp();
            assertThat(runOverBothTransports(fleet, "cluster", "status").out())
                    .contains("LEADER")
                    .doesNotContain("SILENT");
            runOverBothTransports(fleet, "cluster", "leader");
            runOverBothTransports(fleet, "cluster", "members");
            assertThat(overrides()).as("at the new leader").containsExactly("HIGH_WATER_PPM", "MOVE_SLOTS_PER_CHUNK");
            overTls("config", "reset", "MOVE_SLOTS_PER_CHUNK", "--pool", "before")
                    .text();
            assertThat(overTls("audit", "--command", "*PoolConfig").text())
                    .contains("key=HIGH_WATER_PPM value=\"80 %\"", "ResetPoolConfig");

            // The second backup replaces the first, and has the change between them.
            final Path backup = scratch.resolve("backup");
            overTls("cluster", "backup", "--to", backup.toString()).text();
            overTls("pool", "create", "last").text();
            assertThat(overTls("cluster", "backup", "--once", "--to", backup.toString())
                            .text())
                    .contains("holds the state at position");
            assertThat(backup.resolve("snapshots").toFile().list()).hasSize(1);
            assertThat(overTls("cluster", "backup", "--to", logBackup.toString())
                            .errorLine(ExitCode.FAILED))
                    .contains("not made over TLS");
            assertThat(Cli.run(
                                    "cluster",
                                    "backup",
                                    "--to",
                                    scratch.resolve("stolen").toString(),
                                    "--dir",
                                    client("extent-manager"))
                            .errorLine(ExitCode.FAILED))
                    .contains("may not");

            loseMembers(fleet);

            final Path old = Files.move(root, scratch.resolve("old"));
            final String secrets = old.resolve("member-0/secrets").toString();
            try (ServerSocket taken = new ServerSocket(fleet.tlsPort(0), 1, InetAddress.getLoopbackAddress())) {
                assertThat(restore(fleet, logBackup, scratch.resolve("of log"), "--members", fleet.memberList(3)))
                        .as("no certificate is near this backup, and port %s is taken", taken.getLocalPort())
                        .contains("still needed   " + scratch.toRealPath().resolve("of log/member-2/tls.key"));
                assertThat(restore(fleet, backup, root, "--secrets", secrets, "--members", fleet.memberList(3)))
                        .doesNotContain("still needed", "not copied");
            }
            fleet.startAll(3);
            assertThat(overTls("pool", "list").text()).contains("before", "last");
            assertThat(overrides()).as("restored from the backup").containsExactly("HIGH_WATER_PPM");
            assertThat(overTls("cluster", "status").text()).doesNotContain("SILENT");
            fleet.stop();

            final Path single = scratch.resolve("single");
            restore(fleet, backup, single, "--secrets", secrets);
            try (ServerProcess server =
                    fleet.run("serve", "--dir", single.toString(), "--port", "0", "-D", "admin.endpoint=none")) {
                server.awaitServing();
                assertThat(Cli.run(
                                        "pool",
                                        "list",
                                        "--dir",
                                        single.resolve("clients/operator").toString(),
                                        "--timeout",
                                        "60")
                                .text())
                        .contains("last");
                server.stop();
            }
        }
    }

    /** Returns the settings that the pool {@code before} overrides. */
    private List<String> overrides() {
        return overTls("config", "show", "--pool", "before", "--where", "SOURCE=pool", "--json")
                .json()
                .findValuesAsString("key");
    }

    private void loseMembers(final MemberFleet fleet) {
        final int leader = fleet.awaitLeader();
        fleet.process((leader + 1) % 3).kill();
        assertThat(runOverBothTransports(fleet, "health").out())
                .contains("MEMBER_SILENT", "the cluster stops if it loses one more");
        assertThat(runOverBothTransports(fleet, "cluster", "status").status()).isEqualTo(ExitCode.DEGRADED);

        fleet.process(leader).kill();
        await(() -> Cli.run("health", "--dir", client("operator")).out().contains("no majority is left"));
        assertThat(overTls("cluster", "status").status()).isEqualTo(ExitCode.FAILED);
        fleet.process((leader + 2) % 3).kill();
    }

    private String restore(final MemberFleet fleet, final Path backup, final Path to, final String... more) {
        return succeed(
                fleet,
                Stream.concat(
                                Stream.of("cluster", "restore", "--from", backup.toString(), "--dir", to.toString()),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private static String succeed(final MemberFleet fleet, final String... args) {
        try (ServerProcess command = fleet.run(args)) {
            command.awaitSuccess();
            return String.join("\n", command.output());
        }
    }

    /**
     * Runs a command over TLS and over Aeron, asserts that the results agree, and returns the TLS result. Retries,
     * because a member on a busy machine may miss a status query.
     */
    private Cli.Result runOverBothTransports(final MemberFleet fleet, final String... words) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (true) {
            final Cli.Result tls = overTls(words);
            final Cli.Result aeron = run(words, "--connect", fleet.channel());
            if (comparable(tls).equals(comparable(aeron)) || System.nanoTime() - deadlineNs > 0) {
                assertThat(comparable(tls)).isEqualTo(comparable(aeron));
                return tls;
            }
        }
    }

    /**
     * Masks the values that change between two calls: log position, lag, free space and flush latency. Missing values
     * are not masked, so they show as a difference.
     */
    private static String comparable(final Cli.Result result) {
        return result.toString()
                .replaceAll(" +", " ")
                .replaceAll("((?:LEADER|FOLLOWER) \\d+) [\\d,]+ -(?: [\\d.,]+ \\S+){3}", "$1 measured");
    }

    private Cli.Result overTls(final String... words) {
        return run(words);
    }

    private Cli.Result run(final String[] words, final String... more) {
        return Cli.run(Stream.of(List.of(words), List.of(more), List.of("--dir", client("operator"), "--timeout", "60"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private String client(final String role) {
        return root.resolve("clients").resolve(role).toString();
    }

    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
    }
}
