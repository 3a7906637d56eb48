package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that redundancy is restored after a rack of chunks is killed under load, even if the leader is killed during
 * the rebuild.
 */
@Tag("long")
class RackLossIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest(name = "leader killed: {0}")
    @ValueSource(booleans = {false, true})
    @Timeout(600)
    void shouldRebuildTheSegmentsOfALostRack(final boolean killsLeader) {
        final RackLoss.Counts counts = RackLoss.run(scratch, killsLeader);

        System.out.println((killsLeader ? "with a change of leader: " : "a rack killed: ") + counts);
        assertThat(counts.rebuilt()).isGreaterThan(500);
        assertThat(counts.maxSlots()).isBetween(1, RackLoss.SLOTS);
    }
}
