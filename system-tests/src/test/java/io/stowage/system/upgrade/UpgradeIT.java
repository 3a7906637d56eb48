package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.standalone.Fault;
import io.stowage.system.standalone.FaultCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests upgrading from the last release to this build, and rolling back while the feature level is held. */
@Tag("long")
@Timeout(1_800)
class UpgradeIT {
    private static final int KILLS = Integer.getInteger("tests.faults.upgrade-kills", 8);
    /** The longest acceptable downtime: far longer than a failover takes on any machine. */
    private static final long MAX_DOWNTIME_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path scratch;

    @Test
    void shouldUpgradeAndRollBackAKilledServer() {
        final long seed = seed();
        final FaultCounts counts;
        try (Fault kill = Fault.kill(scratch.resolve("server"))) {
            counts = ServerUpgrade.run(kill, Versions.build(), KILLS, seed, System.out::println);
        }

        System.out.println("kill -9, and on with the other program: " + counts);
        assertThat(counts.faults()).isEqualTo(KILLS);
        assertThat(counts.acknowledged()).isGreaterThan(KILLS);
        assertThat(counts.startsFromSnapshot()).isPositive();
        assertThat(counts.skippedSnapshots()).isZero();
    }

    @Test
    void shouldUpgradeAndRollBackAClusterUnderLoad() {
        final long seed = seed();
        final Versions versions = Versions.build();
        final MemberUpgrade.Counts counts;
        try (MemberFleet members = new MemberFleet(versions.released(), scratch)) {
            counts = new MemberUpgrade(members, versions, seed, System.out::println).run(1);
        }

        System.out.println("rolled: " + counts);
        assertThat(counts.acknowledged()).isPositive();
        assertThat(counts.upgradeGapNs()).isLessThan(MAX_DOWNTIME_NS);
    }

    /**
     * Follows the steps of {@code docs/operating/upgrade.md} for a single server, with {@code upgrade.level} in its
     * configuration file.
     */
    @Test
    void shouldUpgradeAndRollBackAsDocumented() throws IOException {
        final Program released = ReleasedProgram.build();
        final Program current = Program.current();
        final Path directory = scratch.resolve("server");
        final Path copy = scratch.resolve("copy");
        final Path configuration = directory.resolve("stowage.conf");
        ServerProcess.run(released, "init", "--dir", directory.toString());
        serve(released, directory, () -> set(released, directory, 7));

        // Steps 1 and 2: back up, and upgrade with the feature level held.
        copy(directory, copy);
        final String before = Files.readString(configuration);
        Files.writeString(configuration, before + "upgrade.level = hold\n");
        serve(current, directory, () -> {
            assertThat(ServerProcess.run(current, "status", "--dir", directory.toString()))
                    .contains("held by upgrade.level = hold");
            set(current, directory, 8);
        });

        // Step 3: roll back.
        Files.writeString(configuration, before);
        serve(released, directory, () -> requireSet(released, directory, 8));

        // Step 4: upgrade without the hold.
        serve(current, directory, () -> requireSet(current, directory, 8));
        new Versions(released, current, current).requireRollbackRefused(directory);

        // After the level has risen, a rollback needs the backup.
        serve(released, copy, () -> requireSet(released, copy, 7));
    }

    private static void serve(final Program program, final Path directory, final Runnable meanwhile) {
        try (ServerProcess server = ServerProcess.serve(program, directory, 0)) {
            server.awaitServing();
            meanwhile.run();
            server.stop();
        }
    }

    private static void set(final Program program, final Path directory, final int limit) {
        ServerProcess.run(
                program, "config", "set", "ELEVATE_LIMIT", Integer.toString(limit), "--dir", directory.toString());
    }

    private static void requireSet(final Program program, final Path directory, final int limit) {
        assertThat(ServerProcess.run(program, "config", "show", "--dir", directory.toString()))
                .containsPattern("ELEVATE_LIMIT +" + limit + " ");
    }

    private static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static long seed() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        return seed;
    }
}
