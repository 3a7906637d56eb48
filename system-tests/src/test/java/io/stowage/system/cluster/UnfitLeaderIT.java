package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.PreloadLibrary;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests members whose disks are slow, hung or nearly full: a leader must transfer leadership, and a member whose disk
 * hangs for too long must exit and name the cause.
 */
@Timeout(600)
@Tag("long")
class UnfitLeaderIT {
    private static final long BEYOND_LIVENESS_MICROS = TimeUnit.SECONDS.toMicros(13);

    @TempDir
    private Path scratch;

    @Test
    void shouldHandOverForEachDiskFault() throws Exception {
        try (MemberFleet fleet = startFleet("120s")) {
            fleet.awaitCaughtUp();
            final int full = assertHandOver(fleet, "full", "SERVER_DISK_FULL", "its disk is nearly full");
            Files.delete(fleet.directory(full).resolve("full"));
            fleet.awaitCaughtUp();

            final int slow = assertHandOver(fleet, "slow", "MEMBER_DISK_SLOW", "its disk is slow");
            Files.delete(fleet.directory(slow).resolve("slow"));
            fleet.awaitCaughtUp();

            final int hung = assertHandOver(fleet, "hung", "MEMBER_DISK_SLOW", "its disk is unresponsive");
            Files.delete(fleet.directory(hung).resolve("hung"));
            fleet.awaitCaughtUp();
        }
    }

    @Test
    void shouldNameTheDiskIfItRespondsTooLate() throws Exception {
        try (MemberFleet fleet = startFleet("10s")) {
            fleet.awaitCaughtUp();

            final int hung = hangFollower(fleet);
            while (fleet.process(hung).isAlive() && flushMicros(fleet, hung) < BEYOND_LIVENESS_MICROS) {
                assertThat(Thread.interrupted()).as(fleet::outputSoFar).isFalse();
            }
            Files.delete(fleet.directory(hung).resolve("hung"));
            assertThat(fleet.process(hung).awaitExit()).isNotZero();
            assertThat(lastLine(fleet, hung)).contains("a flush to the disk");
        }
    }

    @Test
    void shouldExitIfItsDiskNeverRespondsAgain() throws Exception {
        try (MemberFleet fleet = startFleet("10s")) {
            fleet.awaitCaughtUp();

            final int hung = hangFollower(fleet);

            assertThat(fleet.process(hung).awaitExit()).isNotZero();
            assertThat(lastLine(fleet, hung)).contains("a flush to the disk");
        }
    }

    private static int hangFollower(final MemberFleet fleet) throws IOException {
        // Once the feature level has risen, ticks keep the archive writing.
        fleet.awaitFeatureLevel(true);
        final int follower = (fleet.awaitLeader() + 1) % MemberFleet.MEMBERS;
        Files.createFile(fleet.directory(follower).resolve("hung"));
        return follower;
    }

    private static String lastLine(final MemberFleet fleet, final int member) {
        return fleet.process(member).output().getLast();
    }

    private MemberFleet startFleet(final String livenessTimeout) throws IOException {
        return MemberFleet.withWrapper(
                List.of("env", "LD_PRELOAD=" + compileFaults()),
                scratch.resolve("files"),
                "journal.sync=batch",
                "media.liveness-timeout=" + livenessTimeout,
                "journal.min-free-bytes=256MiB",
                "cluster.election-timeout=10s");
    }

    private static long flushMicros(final MemberFleet fleet, final int member) {
        return new JsonMapper()
                .readTree(Cli.run(
                                "cluster",
                                "status",
                                "--json",
                                "--dir",
                                fleet.root().toString())
                        .out())
                .path(member)
                .path("flushMicros")
                .asLong(0);
    }

    /**
     * Injects a disk fault into the leader, and asserts that it transfers leadership and that {@code health} reports
     * the finding. Returns the former leader's ID.
     */
    private static int assertHandOver(
            final MemberFleet fleet, final String fault, final String code, final String reason) throws IOException {
        final int leader = fleet.awaitLeader();

        Files.createFile(fleet.directory(leader).resolve(fault));

        final int successor = fleet.awaitLeaderOtherThan(leader);
        assertThat(fleet.process(leader).outputSoFar())
                .anyMatch(line -> line.contains("hands over the leadership: " + reason));
        // The member's report is missing while it rejoins.
        final Pattern finding = Pattern.compile(code + ".*\n    member " + leader + ": ");
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        String health;
        do {
            health = Cli.run(
                            "health",
                            "--timeout",
                            "60",
                            "--dir",
                            fleet.directory(successor).toString())
                    .out();
        } while (!finding.matcher(health).find() && System.nanoTime() - deadlineNs < 0);
        assertThat(health).as(fleet::outputSoFar).containsPattern(finding);
        return leader;
    }

    private Path compileFaults() throws IOException {
        Subprocess.assumeInstalled("cc");
        return PreloadLibrary.compile("/disk/faulty.c", scratch);
    }
}
