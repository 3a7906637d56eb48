package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a cluster whose leaders are killed or suspended under load keeps every acknowledged reservation, and holds
 * none that was not requested.
 */
@Tag("sized")
@Tag("slow")
class LeaderKillIT {
    private static final int KILLS =
            Integer.getInteger("tests.faults.leader-kills", Boolean.getBoolean("tests.long") ? 3 : 2);

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldKeepAcknowledgedReservationsWhenLeadersAreKilled() {
        final LeaderFaults.Counts counts = run(LeaderFaults.Fault.KILL, KILLS);

        System.out.println("leaders killed: " + counts);
        assertThat(counts.acknowledged()).isGreaterThan(KILLS);
    }

    @Test
    @Timeout(300)
    @Tag("long")
    void shouldStayConsistentWhenASuspendedLeaderResumes() {
        final LeaderFaults.Counts counts = run(LeaderFaults.Fault.STOP, 1);

        System.out.println("leaders stopped: " + counts);
        assertThat(counts.acknowledged()).isPositive();
    }

    private LeaderFaults.Counts run(final LeaderFaults.Fault fault, final int rounds) {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        try (MemberFleet fleet = new MemberFleet(scratch)) {
            return new LeaderFaults(fleet, fault, rounds, seed, System.out::println).run();
        }
    }
}
