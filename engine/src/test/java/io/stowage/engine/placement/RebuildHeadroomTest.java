package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the rebuild headroom is still enforced after many reservations have been made and rolled back. */
class RebuildHeadroomTest {
    private static final long EXTENT = 256L << 20;
    private static final int CHUNKS = 4;
    private static final int EXTENTS_PER_CHUNK = 3;

    /** Far more attempts than it takes to trigger a full recalculation of the headroom. */
    private static final int ATTEMPTS = 4_000;

    private final PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1);

    @BeforeEach
    void fourChunksOfWhichOneIsKeptFree() {
        fixture.set(SettingCodes.HEADROOM_NEW_PPM, 0);
        fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, 0);
        fixture.set(SettingCodes.REBUILD_HEADROOM, 1);
        for (int number = 1; number <= CHUNKS; number++) {
            fixture.chunk(number, "z", "r", EXTENTS_PER_CHUNK * EXTENT);
        }
    }

    @AfterEach
    void verifyAndClose() {
        fixture.engine.verify();
        fixture.close();
    }

    @Test
    void shouldAlwaysRefuseAnExtentThatWouldUseTheHeadroom() {
        assertThat(fixture.reserve(AllocationSpec.replicas(1, 7)).result()).isEqualTo(ResultCode.OK);

        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final AllocationOutcome outcome = fixture.reserve(AllocationSpec.replicas(3, 1));

            assertThat(outcome.result()).as("attempt %d", attempt).isEqualTo(ResultCode.NO_SPACE);
            assertThat(outcome.reason()).isEqualTo(Reason.REBUILD_HEADROOM.value());
        }
        assertThat(fixture.reserve(AllocationSpec.replicas(2, 1)).result()).isEqualTo(ResultCode.OK);
    }
}
