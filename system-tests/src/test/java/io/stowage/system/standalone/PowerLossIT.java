package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.Sometimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests repeated power losses of a server under load. With {@code journal.sync = batch} it must keep every acknowledged
 * command; with {@code process} it must still restart by itself.
 */
@Tag("sized")
@Tag("slow")
class PowerLossIT {
    private static final int LOSSES = Integer.getInteger("tests.faults.power-losses", 4);

    @TempDir
    private Path scratch;

    private static List<String> fileSystems() {
        return Boolean.getBoolean("tests.long") ? List.of("ext4", "xfs") : List.of("ext4");
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    @Timeout(900)
    void shouldHoldEveryAcknowledgedReservationAfterPowerLosses(final String type) throws Exception {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final FaultCounts counts;
        try (Fault powerLoss = create(type)) {
            counts = new CrashCampaign(powerLoss, "batch", seed, System.out::println).run(LOSSES);
        }

        System.out.println("power loss on " + type + ": " + counts);
        Sometimes.ROLL_DURING_SNAPSHOT.seenIf(counts.rollsInSnapshot() > 0, "PowerLossIT");
        Sometimes.TORN_TAIL_AT_BLOCK_BOUNDARY.seenIf(counts.tornAtBlock() > 0, "PowerLossIT");
        assertThat(counts.faults()).isEqualTo(LOSSES);
        assertThat(counts.acknowledged()).isGreaterThan(LOSSES);
        assertThat(counts.snapshots()).isPositive();
        assertThat(counts.startsFromSnapshot()).isPositive();
        assertThat(counts.skippedSnapshots()).isZero();
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    @Timeout(900)
    void shouldRestartByItselfWithoutSyncing(final String type) throws Exception {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        try (Fault powerLoss = create(type)) {
            final FaultCounts counts = new CrashCampaign(powerLoss, "process", seed, System.out::println)
                    .losingUnsyncedCommands()
                    .run(LOSSES);

            assertThat(counts.startsFromSnapshot()).isPositive();
            assertThat(counts.skippedSnapshots()).isZero();
        }
    }

    private Fault create(final String type) throws Exception {
        try {
            return PowerLoss.on(scratch, type);
        } catch (final IOException unsupported) {
            return abort("no power loss can be made here: " + unsupported.getMessage());
        }
    }
}
