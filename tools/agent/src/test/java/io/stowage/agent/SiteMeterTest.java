package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SiteMeterTest {
    private static final long GIB = 1L << 30;

    @Test
    void shouldSplitAvailableSpaceAmongChunks() {
        // (80 GiB - 4 GiB reserve) / 3, rounded down to a multiple of 0.5 GiB
        assertThat(SiteMeter.offeredCapacity(80 * GIB, 0, 3, 0)).isEqualTo(25 * GIB);
    }

    @Test
    void shouldKeepTheCapacityIfFreeSpaceChangesLittle() {
        assertThat(SiteMeter.offeredCapacity(79 * GIB, 0, 3, 25 * GIB)).isEqualTo(25 * GIB);
        assertThat(SiteMeter.offeredCapacity(82 * GIB, 0, 3, 25 * GIB)).isEqualTo(25 * GIB);
    }

    @Test
    void shouldUpdateTheCapacityIfFreeSpaceChangesGreatly() {
        assertThat(SiteMeter.offeredCapacity(40 * GIB, 0, 3, 25 * GIB)).isLessThan(40 * GIB / 3);
        assertThat(SiteMeter.offeredCapacity(800 * GIB, 0, 3, 25 * GIB)).isGreaterThan(200 * GIB);
    }

    @Test
    void shouldIncludeSpaceUsedByTheChunks() {
        assertThat(SiteMeter.offeredCapacity(40 * GIB, 40 * GIB, 2, 0))
                .isGreaterThan(SiteMeter.offeredCapacity(40 * GIB, 0, 2, 0));
    }

    @Test
    void shouldOfferNoCapacityOnAFullDisk() {
        assertThat(SiteMeter.offeredCapacity(0, 0, 3, 25 * GIB)).isZero();
    }

    /**
     * Chunks that share a disk never offer more in total than its available space plus their own usage, whatever they
     * offered before.
     */
    @Test
    void shouldNeverOvercommitASharedDisk() {
        final SplittableRandom random = new SplittableRandom(20261122);
        long previous = 0;
        for (int i = 0; i < 100_000; i++) {
            final long available = random.nextLong(1L << random.nextInt(1, 50));
            final long used = random.nextLong(1L << random.nextInt(1, 40));
            final int sharers = random.nextInt(1, 20);

            final long capacity = SiteMeter.offeredCapacity(available, used, sharers, previous);

            assertThat(capacity).isNotNegative();
            assertThat(capacity * sharers)
                    .as("%d available, %d own, %d sharers, %d before", available, used, sharers, previous)
                    .isLessThanOrEqualTo(available + used);
            previous = random.nextBoolean() ? capacity : random.nextLong(1L << 40);
        }
    }
}
