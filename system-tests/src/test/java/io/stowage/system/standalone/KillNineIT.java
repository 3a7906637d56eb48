package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Sometimes;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a server that is repeatedly killed under load keeps every acknowledged reservation, and holds none that
 * was not requested.
 */
@Tag("sized")
@Tag("slow")
class KillNineIT {
    private static final int KILLS =
            Integer.getInteger("tests.faults.kills", Boolean.getBoolean("tests.long") ? 12 : 3);

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldHoldEveryAcknowledgedReservationAfterKills() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final FaultCounts counts;
        try (Fault kill = Fault.kill(scratch.resolve("server"))) {
            counts = new CrashCampaign(kill, "process", seed, System.out::println).run(KILLS);
        }

        System.out.println("kill -9: " + counts);
        Sometimes.ROLL_DURING_SNAPSHOT.seenIf(counts.rollsInSnapshot() > 0, "KillNineIT");
        Sometimes.TORN_TAIL_AT_BLOCK_BOUNDARY.seenIf(counts.tornAtBlock() > 0, "KillNineIT");
        assertThat(counts.faults()).isEqualTo(KILLS);
        assertThat(counts.acknowledged()).isGreaterThan(KILLS);
        assertThat(counts.snapshots()).isPositive();
        assertThat(counts.startsFromSnapshot()).isPositive();
        assertThat(counts.rolls()).isPositive();
        assertThat(counts.failedSnapshots()).isZero();
        assertThat(counts.skippedSnapshots()).isZero();
    }
}
