package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the usage summary of a 320 GiB pool with unhealthy chunks, each of 96 GiB with 50 GiB allocated. */
class FillTest {
    private static final long GIB = 1L << 30;

    @Test
    void shouldExcludeTheCapacityAndDataOfALostChunk() {
        final Fill fill =
                fill(248, 7, 19, chunk(1, 1, Health.LOST, Isolation.NONE), chunk(2, 2, Health.LOST, Isolation.NONE));

        assertThat(fill.text())
                .isEqualTo("198 of 205 GiB usable, 96.6 %; 320 GiB raw, of which 96 lost, 19 kept for a rebuild");
    }

    @Test
    void shouldExplainUnusableFreeSpace() {
        final Fill fill = fill(
                150,
                60,
                0,
                chunk(1, 1, Health.DISCONNECTED, Isolation.MAINTENANCE),
                chunk(2, 1, Health.WARNING, Isolation.NONE));

        assertThat(fill.text())
                .isEqualTo(
                        "150 of 210 GiB usable, 71.4 %; 320 GiB raw, of which 46 in maintenance, 46 out of use, 18 in reserve or stranded");
    }

    @Test
    void shouldBeFullIfAllDataIsLostAndNothingFits() {
        final Fill fill = fill(50, 0, 0, chunk(1, 1, Health.LOST, Isolation.NONE));

        assertThat(fill.usable()).isEqualTo("nothing usable");
        assertThat(fill.share()).isOne();
    }

    @Test
    void shouldOmitOnlyRepeatedUnits() {
        assertThat(new Fill(GIB / 2, 200 * GIB, 320 * GIB, 96 * GIB, 0, 0, GIB / 4).text())
                .startsWith("512 MiB of 200 GiB usable")
                .contains("96 GiB lost, 256 MiB kept");
    }

    private static Fill fill(
            final long allocatedGib, final long newGib, final long headroomGib, final ChunkRow... chunks) {
        final HeadroomRow row = new HeadroomRow(
                320 * GIB,
                allocatedGib * GIB,
                0,
                headroomGib * GIB,
                newGib * GIB,
                1,
                3,
                3,
                3,
                3,
                1,
                0,
                0,
                0,
                0,
                0,
                Tier.CAPACITY,
                FailureDomain.CHUNK,
                FailureDomain.CHUNK,
                "default");
        return Fill.of(row, new Fleet(List.of(chunks), List.of(), List.of()));
    }

    private static ChunkRow chunk(final int id, final int pool, final Health health, final Isolation isolation) {
        return new ChunkRow(
                id, id, pool, "", id, AdminState.IN_USE, health, isolation, 1, 1, 96 * GIB, 50 * GIB, 0, 0, 0);
    }
}
