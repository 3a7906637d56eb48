package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.agent.SpaceDivision.Claim;
import io.stowage.agent.SpaceDivision.Share;
import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SpaceDivisionTest {
    @Test
    void shouldGiveWhatAQuotaLeavesToTheOthers() {
        final SpaceLimit pool = free("pool", 100);

        assertThat(capacities(
                        claim(0, free("a", 10), pool), claim(0, free("b", 100), pool), claim(0, free("c", 100), pool)))
                .containsExactly(10L, 45L, 45L);
    }

    @Test
    void shouldOfferQuotasOfOneDeviceInFull() {
        final SpaceLimit device = free("device", 100);

        assertThat(capacities(claim(0, free("a", 20), device), claim(5, free("b", 25), device)))
                .containsExactly(20L, 30L);
    }

    @Test
    void shouldNotOfferAgainWhatALargerChunkHolds() {
        assertThat(capacities(claim(30, free("disk", 10)), claim(0, free("disk", 10))))
                .containsExactly(30L, 10L);
    }

    @Test
    void shouldKeepThinVolumesWithinTheSizeOfTheirPool() {
        final SpaceLimit pool = new SpaceLimit("pool", Kind.SIZE, 100);

        assertThat(capacities(claim(70, free("a", 30), pool), claim(0, free("b", 100), pool)))
                .containsExactly(70L, 30L);
    }

    @Test
    void shouldCountReflinkedFilesOnlyUpToTheUsedSpace() {
        final Claim reflinked = new Claim(40, 10, List.of(free("disk", 90)), List.of());

        assertThat(capacities(reflinked, reflinked)).containsExactly(50L, 50L);
    }

    /** Fills random pools of nested datasets, with quotas and reservations, up to the capacities. */
    @Test
    void shouldOfferExactlyWhatCanBeWritten() {
        for (int seed = 0; seed < 1_000; seed++) {
            final List<Dataset> chunks = randomChunks(new SplittableRandom(seed));
            final List<Long> capacities =
                    capacities(chunks.stream().map(Dataset::claim).toArray(Claim[]::new));

            fill(chunks, capacities, seed);

            // Equal shares leave a remainder of less than one unit for each chunk.
            for (final Dataset chunk : chunks) {
                assertThat(chunk.available()).as("unused, seed %d", seed).isLessThan(2L * chunks.size());
            }
        }
    }

    @Test
    void shouldOfferOnlyWhatCanBeWrittenIfThePoolIsUnknown() {
        for (int seed = 0; seed < 1_000; seed++) {
            final List<Dataset> chunks = randomChunks(new SplittableRandom(seed));
            final Stream<Claim> claims = chunks.stream()
                    .map(chunk -> claim(
                            chunk.own,
                            free(chunk.name, chunk.available()),
                            new SpaceLimit("pool", Kind.VISIBLE, chunk.available())));

            fill(chunks, capacities(claims.toArray(Claim[]::new)), seed);
        }
    }

    private static void fill(final List<Dataset> chunks, final List<Long> capacities, final int seed) {
        for (int i = 0; i < chunks.size(); i++) {
            final long bytes = capacities.get(i) - chunks.get(i).own;
            assertThat(bytes).as("seed %d", seed).isBetween(0L, chunks.get(i).available());
            chunks.get(i).write(bytes);
        }
    }

    private static List<Dataset> randomChunks(final SplittableRandom random) {
        final List<Dataset> parents =
                new ArrayList<>(List.of(new Dataset("pool", null, random.nextLong(10_000), 0, 0)));
        final List<Dataset> chunks = new ArrayList<>();
        for (int i = random.nextInt(1, 12); i > 0; i--) {
            final Dataset dataset = new Dataset(
                    "d" + i,
                    parents.get(random.nextInt(parents.size())),
                    random.nextBoolean() ? 1_000_000 : random.nextLong(5_000),
                    random.nextInt(3) == 0 ? random.nextLong(3_000) : 0,
                    random.nextBoolean() ? 0 : random.nextLong(4_000));
            (i > 1 && random.nextInt(3) == 0 ? parents : chunks).add(dataset);
        }
        return chunks;
    }

    /** The reference: a write uses up a dataset's reservation first, and only the rest is charged to its parent. */
    private static final class Dataset {
        private final String name;
        private final @Nullable Dataset parent;
        private final long own;
        private long quotaLeft;
        private long reservationLeft;

        Dataset(
                final String name,
                final @Nullable Dataset parent,
                final long quota,
                final long reserved,
                final long own) {
            this.name = name;
            this.parent = parent;
            this.own = own;
            quotaLeft = quota;
            reservationLeft = reserved;
        }

        long available() {
            return parent == null ? quotaLeft : Math.min(quotaLeft, reservationLeft + parent.available());
        }

        void write(final long bytes) {
            final long reserved = Math.min(bytes, reservationLeft);
            quotaLeft -= bytes;
            reservationLeft -= reserved;
            if (parent != null) {
                parent.write(bytes - reserved);
            }
        }

        Claim claim() {
            final List<SpaceLimit> limits = new ArrayList<>(List.of(free("mount of " + name, available())));
            for (Dataset level = this; level != null; level = level.parent) {
                limits.add(new SpaceLimit(level.name, level.name, Kind.FREE, level.quotaLeft, level.reservationLeft));
            }
            return new Claim(own, own, limits, List.of());
        }
    }

    private static List<Long> capacities(final Claim... claims) {
        return SpaceDivision.divide(List.of(claims), bytes -> bytes).stream()
                .map(Share::capacityBytes)
                .toList();
    }

    private static Claim claim(final long ownBytes, final SpaceLimit... limits) {
        return new Claim(ownBytes, ownBytes, List.of(limits), List.of());
    }

    private static SpaceLimit free(final String name, final long bytes) {
        return new SpaceLimit(name, Kind.FREE, bytes);
    }
}
