package io.stowage.client.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Compares {@link SpreadCensus} on random topologies with a brute-force model that tries every failure and every move.
 */
class SpreadCensusTest {
    private static final int CHUNKS = 14;

    private record ModelExtent(int needed, List<ChunkLocation> segments, long stale) {
        List<ChunkLocation> current() {
            return IntStream.range(0, segments.size())
                    .filter(i -> (stale & (1L << i)) == 0)
                    .mapToObj(segments::get)
                    .toList();
        }

        List<ChunkLocation> copies() {
            return current().stream().filter(ChunkLocation::isReachable).toList();
        }
    }

    private final ExtentIndex index = new ExtentIndex();

    private static List<ChunkLocation> fleet(final Random random) {
        return fleet(random, SurvivalRule.NONE);
    }

    private static List<ChunkLocation> fleet(final Random random, final SurvivalRule rule) {
        final List<ChunkLocation> chunks = new ArrayList<>();
        int node = 0;
        int brick = 0;
        int rack = 0;
        int zone = 0;
        final int branching = 2 + random.nextInt(3);
        for (int id = 1; id <= CHUNKS; id++) {
            // The number of levels, from node upwards, at which this chunk starts a new failure domain.
            int levels = 0;
            while (levels < 4 && (id == 1 || random.nextInt(branching) != 0)) {
                levels++;
            }
            node += levels > 0 ? 1 : 0;
            brick += levels > 1 ? 1 : 0;
            rack += levels > 2 ? 1 : 0;
            zone += levels > 3 ? 1 : 0;
            chunks.add(new ChunkLocation(
                    id,
                    1,
                    node,
                    brick,
                    rack,
                    zone,
                    random.nextInt(8) == 0 ? 2 : 1,
                    0,
                    random.nextInt(20) == 0 ? Health.DISCONNECTED : Health.HEALTHY,
                    AdminState.IN_USE,
                    random.nextInt(8) == 0 ? Isolation.SUBHEALTH : Isolation.NONE,
                    rule));
        }
        return chunks;
    }

    private ModelExtent put(final long id, final List<ChunkLocation> chunks, final Random random) {
        final List<ChunkLocation> shuffled = new ArrayList<>(chunks);
        Collections.shuffle(shuffled, random);
        final int width = 1 + random.nextInt(7);
        final ModelExtent extent = new ModelExtent(
                1 + random.nextInt(width),
                shuffled.subList(0, width),
                random.nextInt(10) == 0 ? 1L << random.nextInt(width) : 0);
        index.put(
                id,
                Tier.CAPACITY,
                extent.needed,
                extent.segments.stream().mapToInt(ChunkLocation::id).toArray(),
                extent.stale);
        return extent;
    }

    private SpreadCensus census(final List<ChunkLocation> chunks) {
        chunks.forEach(chunk -> index.ordinal(chunk.id()));
        final ChunkLocation[] byOrdinal = new ChunkLocation[index.ordinals()];
        chunks.forEach(chunk -> byOrdinal[index.ordinal(chunk.id())] = chunk);
        final FleetView.Builder builder = new FleetView.Builder(byOrdinal, _ -> true, 1, 1);
        FleetView view = builder.step();
        while (view == null) {
            view = builder.step();
        }
        return new SpreadCensus(index, view);
    }

    private static int survives(
            final List<ChunkLocation> copies, final int needed, final int level, final int maxFailures) {
        if (copies.size() < needed) {
            return -1;
        }
        return maxFailures == 0
                ? 0
                : 1
                        + copies.stream()
                                .mapToInt(lost -> survives(
                                        copies.stream()
                                                .filter(each -> each.domain(level) != lost.domain(level))
                                                .toList(),
                                        needed,
                                        level,
                                        maxFailures - 1))
                                .min()
                                .orElseThrow();
    }

    private static boolean canImproveSpread(
            final ModelExtent extent, final ChunkLocation from, final List<ChunkLocation> chunks) {
        return chunks.stream()
                .filter(to -> to.takesSegments(0) && !extent.segments.contains(to))
                .anyMatch(to -> {
                    final List<Long> changes = IntStream.rangeClosed(FleetView.NODE, FleetView.ZONE)
                            .mapToObj(level -> siblingsInDomain(extent, from, to, level)
                                    - siblingsInDomain(extent, from, from, level))
                            .toList();
                    return Collections.max(changes) <= 0 && Collections.min(changes) < 0;
                });
    }

    private static long siblingsInDomain(
            final ModelExtent extent, final ChunkLocation moved, final ChunkLocation at, final int level) {
        return extent.segments.stream()
                .filter(each -> !each.equals(moved) && each.domain(level) == at.domain(level))
                .count();
    }

    @Test
    void shouldMatchTheBruteForceModel() {
        int poor = 0;
        for (long seed = 1; seed <= 2_000; seed++) {
            final Random random = new Random(seed);
            final List<ChunkLocation> chunks = fleet(random);
            final ModelExtent naive = put(1, chunks, random);

            final ExtentSpread extent = census(chunks).evaluate(index.records(ExtentIndex.bucketOf(1)), index.find(1));

            for (int level = 0; level < FleetView.LEVELS; level++) {
                assertThat(extent.survives(level))
                        .as("seed %d, level %d", seed, level)
                        .isEqualTo(Math.max(0, survives(naive.copies(), naive.needed, level, 3)));
            }
            final List<Integer> gaining = naive.copies().size() < naive.segments.size()
                    ? List.of()
                    : naive.segments.stream()
                            .filter(from -> canImproveSpread(naive, from, chunks))
                            .map(ChunkLocation::id)
                            .toList();
            final int move = extent.bestMove();
            assertThat(gaining.isEmpty() ? List.of(0) : gaining)
                    .as("seed %d", seed)
                    .contains(move == ExtentSpread.NO_MOVE ? 0 : index.chunkId(move));
            poor += gaining.isEmpty() ? 0 : 1;
        }
        assertThat(poor).isBetween(400, 1_600);
    }

    @Test
    void shouldCountAndRepairWhatDoesNotMeetTheSurvivalRule() {
        int repairable = 0;
        for (long seed = 1; seed <= 4_000; seed++) {
            final Random random = new Random(seed);
            final int level = FleetView.NODE + random.nextInt(4);
            final List<ChunkLocation> chunks = fleet(random, SurvivalRule.get((short) level));
            final ModelExtent naive = put(1, chunks, random);

            final ExtentSpread extent = census(chunks).evaluate(index.records(ExtentIndex.bucketOf(1)), index.find(1));

            // Unreachable segments count, and stale ones do not.
            final boolean meets = survives(naive.current(), naive.needed, level, 1) == 1;
            assertThat(extent.meetsRule()).as("seed %d", seed).isEqualTo(meets);
            final long most = naive.segments.stream()
                    .mapToLong(each -> inDomain(naive, each, level))
                    .max()
                    .orElseThrow();
            final boolean hasDestination =
                    chunks.stream().anyMatch(to -> to.takesSegments(0) && inDomain(naive, to, level) + 1 < most);
            if (!meets && hasDestination && naive.copies().size() == naive.segments.size()) {
                repairable++;
                assertThat(extent.bestMove()).as("seed %d", seed).isNotEqualTo(ExtentSpread.NO_MOVE);
                assertThat(inDomain(naive, chunks.get(index.chunkId(extent.bestMove()) - 1), level))
                        .as("seed %d", seed)
                        .isEqualTo(most);
            } else if (naive.segments.stream().noneMatch(from -> canImproveSpread(naive, from, chunks))) {
                assertThat(extent.bestMove()).as("seed %d", seed).isEqualTo(ExtentSpread.NO_MOVE);
            }
        }
        assertThat(repairable).isGreaterThan(200);
    }

    private static long inDomain(final ModelExtent extent, final ChunkLocation at, final int level) {
        return extent.segments.stream()
                .filter(each -> each.domain(level) == at.domain(level))
                .count();
    }

    @Test
    void shouldScanInSlicesAndStayExactWhileExtentsChange() {
        final Random random = new Random(1);
        final List<ChunkLocation> chunks = fleet(random);
        LongStream.range(0, 30_000).forEach(id -> put(id << 20, chunks, random));
        final SpreadCensus census = census(chunks);
        index.observe(census::count);

        int slices = 0;
        for (boolean isDone = false; !isDone; slices++) {
            final int before =
                    census.rows().stream().mapToInt(row -> row.extents).sum();
            isDone = census.scan();
            assertThat(census.rows().getFirst().extents - before).isLessThan(8_300);
            for (int i = 0; i < 1_000; i++) {
                put((long) random.nextInt(40_000) << 20, chunks, random);
                index.remove((long) random.nextInt(40_000) << 20);
                index.mark((long) random.nextInt(40_000) << 20, census.view().refusalMark());
            }
        }

        final SpreadCensus fresh = census(chunks);
        while (!fresh.scan()) {
            assertThat(slices).isGreaterThan(3);
        }
        assertThat(census.rows()).usingRecursiveComparison().isEqualTo(fresh.rows());
        assertThat(census.rows().getFirst().refused[Goal.SPREAD.ordinal()]).isPositive();
    }

    @Test
    void shouldTakeAtMostThirtyBytesForAnExtentOfThreeReplicas() {
        LongStream.range(0, 200_000).forEach(id -> index.put(id, Tier.CAPACITY, 1, new int[] {1, 2, 3}, 0));
        assertThat(index.memoryBytes()).isBetween(24 * 200_000L, 30 * 200_000L);

        LongStream.range(0, 200_000).forEach(index::remove);
        assertThat(index.memoryBytes()).isLessThan(200_000);
    }

    @Test
    void shouldRejectAnInvalidExtent() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> index.put(7, Tier.CAPACITY, 3, new int[] {1, 2}, 0))
                .withMessageContaining("extent 7 has 2 segments and needs 3");
        assertThatIllegalArgumentException().isThrownBy(() -> index.put(7, Tier.CAPACITY, 1, new int[64], 0));
        assertThatIllegalArgumentException().isThrownBy(() -> index.put(7, Tier.NULL_VAL, 1, new int[1], 0));
    }
}
