package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.LoopFileSystem;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.MemberNet;
import io.stowage.system.fixture.SettableClock;
import io.stowage.system.standalone.ClockStepIT;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a cluster loses no reservation and grants no space twice when members are killed, partitioned or out of
 * disk space.
 */
@Tag("long")
@Timeout(900)
class MemberFaultsIT {
    private static final int ROUNDS = Integer.getInteger("tests.faults.member-faults", 1);

    private static final int FAULTY_MEMBER = 2;
    private static final long DISK_BYTES = 256 << 20;
    /** Below the journal's minimum of free disk space. */
    private static final long FREE_BYTES = 256 << 10;

    @TempDir
    private Path scratch;

    @Test
    void shouldKeepServingWhenAFollowerIsKilled() {
        // A long timeout, so that a slow machine does not cause an election.
        try (MemberFleet members = new MemberFleet(scratch, "cluster.election-timeout=10s")) {
            final MemberFaults.Counts counts = run(members, MemberFault.killFollower());

            assertThat(counts.leaderChanges()).isZero();
        }
    }

    @Test
    void shouldFailOverWhenTheLeaderIsKilled() {
        try (MemberFleet members = new MemberFleet(scratch)) {
            final MemberFaults.Counts counts = run(members, MemberFault.killLeader());

            assertThat(counts.leaderChanges()).isEqualTo(ROUNDS);
        }
    }

    @Test
    void shouldStayConsistentWhenASuspendedLeaderResumes() {
        try (MemberFleet members = new MemberFleet(scratch)) {
            final MemberFaults.Counts counts = run(members, MemberFault.suspendLeader());

            assertThat(counts.leaderChanges()).isEqualTo(ROUNDS);
        }
    }

    @Test
    void shouldKeepServingWhenTheClocksAreStepped() {
        final SettableClock clock = ClockStepIT.clock(scratch);
        try (MemberFleet members = MemberFleet.withWrapper(clock.prefix(), scratch)) {
            final MemberFaults.Counts counts = run(members, MemberFault.stepClocks(clock, new Random(1)));

            assertThat(counts.leaderChanges()).isZero();
        }
    }

    @Test
    void shouldLoseNothingWhenAllMembersAreKilled() {
        try (MemberFleet members = new MemberFleet(scratch)) {
            run(members, MemberFault.killAll());
        }
    }

    @Test
    void shouldFailOverWhenTheLeaderIsPartitionedFromItsFollowers() {
        try (MemberNet net = net();
                MemberFleet members = MemberFleet.inNetwork(net, scratch)) {
            final MemberFaults.Counts counts = run(members, MemberFault.partition(net));

            assertThat(counts.leaderChanges()).isEqualTo(ROUNDS);
        }
    }

    @Test
    void shouldFailOverWhenTheLeaderIsIsolated() {
        try (MemberNet net = net();
                MemberFleet members = MemberFleet.inNetwork(net, scratch)) {
            final MemberFaults.Counts counts = run(members, MemberFault.isolation(net));

            assertThat(counts.leaderChanges()).isEqualTo(ROUNDS);
        }
    }

    @Test
    void shouldKeepServingAndRecoverWhenAMembersDiskFills() {
        try (MemberFleet members = withDisk()) {
            run(members, MemberFault.fillDisk(FAULTY_MEMBER, FREE_BYTES));
        }
    }

    /**
     * With {@code journal.sync = process}, the member loses its unflushed writes and must recover them from the other
     * members.
     */
    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void shouldRecoverAMemberAfterAPowerLoss(final String type) throws Exception {
        try (LoopFileSystem disk = disk(type);
                MemberFleet members = MemberFleet.withLoopDisk(scratch, FAULTY_MEMBER, disk)) {
            final MemberPowerLoss loss = new MemberPowerLoss(FAULTY_MEMBER, disk);
            run(members, loss);
        }
    }

    private LoopFileSystem disk(final String type) throws Exception {
        try {
            return LoopFileSystem.create(scratch, type, MembersPowerLossIT.DISK_BYTES);
        } catch (final IOException unsupported) {
            return abort("no power loss can be made here: " + unsupported.getMessage());
        }
    }

    private MemberFleet withDisk() {
        try {
            return MemberFleet.withDisk(scratch, FAULTY_MEMBER, DISK_BYTES);
        } catch (final IOException unsupported) {
            return abort("no full disk can be made here: " + unsupported.getMessage());
        }
    }

    private static MemberNet net() {
        try {
            return MemberNet.create(MemberFleet.MEMBERS);
        } catch (final IOException unsupported) {
            return abort("no network of namespaces can be made here: " + unsupported.getMessage());
        }
    }

    private static MemberFaults.Counts run(final MemberFleet members, final MemberFault fault) {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final MemberFaults.Counts counts = new MemberFaults(members, fault, ROUNDS, seed, System.out::println).run();
        System.out.println(counts);
        assertThat(counts.replies()).isPositive();
        assertThat(counts.refused()).as("chunks were full").isPositive();
        return counts;
    }
}
