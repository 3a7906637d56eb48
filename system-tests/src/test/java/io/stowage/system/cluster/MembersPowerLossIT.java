package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a cluster with {@code journal.sync = batch} keeps every acknowledged command when all members lose power
 * at once.
 */
@Tag("long")
public class MembersPowerLossIT {
    public static final long DISK_BYTES = 2L << 30;

    private static final int LOSSES = Integer.getInteger("tests.faults.power-losses", 2);

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    @Timeout(900)
    void shouldKeepAcknowledgedReservationsWhenAllMembersLosePower(final String type) throws Exception {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        try (LoopFileSystem disk = create(type)) {
            final MembersPowerLoss.Counts counts = new MembersPowerLoss(disk, LOSSES, seed, System.out::println).run();

            assertThat(counts.acknowledged()).isGreaterThan(LOSSES);
        }
    }

    private LoopFileSystem create(final String type) throws Exception {
        try {
            return LoopFileSystem.create(scratch, type, DISK_BYTES);
        } catch (final IOException unsupported) {
            return abort("no power loss can be made here: " + unsupported.getMessage());
        }
    }
}
