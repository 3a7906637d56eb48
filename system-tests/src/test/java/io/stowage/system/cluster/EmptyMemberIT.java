package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests log truncation and the recovery of members that lack part of the log. The part that snapshots cover is deleted,
 * so that archives stay small. A member that needs a deleted part, after a long outage or with an empty disk, must
 * fetch the state instead of retrying forever.
 */
@Tag("long")
class EmptyMemberIT {
    private static final int FEW_REQUESTS = 500;
    private static final int MANY_REQUESTS = 4_000;
    private static final int ROUNDS = 6;
    private static final Pattern LOG_START = Pattern.compile("the log now begins at position (\\d+)");
    private static final String REMEDY = "start it again, and it fetches the state";

    @TempDir
    private Path scratch;

    @Test
    @Timeout(600)
    void shouldCatchUpAnEmptyMemberWhileTheLogIsComplete() {
        try (MemberFleet fleet = new MemberFleet(scratch);
                FaultClients clients = new FaultClients();
                ClusterLoad load = new ClusterLoad(fleet, clients, random())) {
            final int emptied = (fleet.awaitLeader() + 1) % MemberFleet.MEMBERS;
            load.runRequests(FEW_REQUESTS);
            fleet.process(emptied).kill();
            fleet.wipe(emptied);
            fleet.start(emptied);
            load.runUntilCaughtUp(emptied);
            load.reconcile();
            fleet.awaitConverged();
            fleet.stop();
            System.out.println(fleet.compareHistories().strip());
        }
    }

    @Test
    @Timeout(1_200)
    void shouldTruncateTheLogAndRecoverAMemberThatFellBehindIt() {
        try (MemberFleet fleet = new MemberFleet(
                        scratch,
                        List.of("localhost", "localhost", "localhost"),
                        List.of(),
                        "cluster.log-term-bytes=64KiB",
                        "cluster.log-segment-bytes=256KiB",
                        "cluster.log-keep-bytes=512KiB",
                        "snapshot.interval-bytes=256KiB",
                        "snapshot.keep=2");
                FaultClients clients = new FaultClients()) {
            try (ClusterLoad load = new ClusterLoad(fleet, clients, random())) {
                final int leader = fleet.awaitLeader();
                final int absent = (leader + 1) % MemberFleet.MEMBERS;
                load.runRequests(FEW_REQUESTS);
                fleet.process(absent).kill();
                final long end = fleet.logPosition();
                load.runRequests(MANY_REQUESTS);
                // Wait for truncation: the leader retains for a while the log that a recently seen member needs.
                load.runWhile(() -> logStart(fleet.process(leader)) <= end);

                requireExitWithRemedy(fleet, absent, load);
                fleet.start(absent);
                load.runUntilCaughtUp(absent);
                fleet.process(absent).kill();
                fleet.wipe(absent);
                fleet.start(absent);
                load.runUntilCaughtUp(absent);
                fleet.process(absent).kill();

                fleet.wipe(absent);
                final ServerProcess replacing = fleet.run(
                        "cluster",
                        "replace-member",
                        Integer.toString(absent),
                        "--yes",
                        "--dir",
                        fleet.directory(absent).toString());
                load.runWhile(replacing::isAlive);
                replacing.awaitSuccess();
                fleet.start(absent);
                load.runUntilCaughtUp(absent);
                for (int i = 0; i < ROUNDS; i++) {
                    load.runRequests(MANY_REQUESTS);
                }
                // The archive size at any one moment depends on the members' speed, so require only that it becomes
                // small eventually.
                load.runWhile(() -> !areArchivesSmall(fleet));
                load.reconcile();
            }
            // Journals are short here, so that of a member that stopped far behind would not overlap with the others.
            fleet.awaitConverged();
            fleet.stop();
            System.out.println(fleet.compareHistories().strip());
            for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                fleet.start(member);
            }
            fleet.awaitLeader();
            fleet.awaitCaughtUp();
        }
    }

    private static void requireExitWithRemedy(final MemberFleet fleet, final int member, final ClusterLoad load) {
        fleet.start(member);
        final ServerProcess started = fleet.process(member);
        load.runWhile(() -> started.isAlive() && !fleet.isCaughtUp(member));
        assertThat(started.isAlive()).as("%s", started.outputSoFar()).isFalse();
        final int status = started.awaitExit();
        assertThat(String.join("\n", started.output())).contains(REMEDY);
        assertThat(status).isEqualTo(1);
    }

    /** Returns the first log position that a member still has, parsed from its output; 0 before any truncation. */
    private static long logStart(final ServerProcess member) {
        return member.outputSoFar().stream()
                .map(LOG_START::matcher)
                .filter(Matcher::find)
                .mapToLong(matcher -> Long.parseLong(matcher.group(1)))
                .max()
                .orElse(0);
    }

    private static boolean areArchivesSmall(final MemberFleet fleet) {
        final long log = fleet.logPosition();
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            if (bytes(fleet.directory(member).resolve("archive")) >= log / 2) {
                return false;
            }
        }
        return true;
    }

    private static long bytes(final Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Random random() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        return new Random(seed);
    }
}
