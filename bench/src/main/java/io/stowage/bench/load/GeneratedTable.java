package io.stowage.bench.load;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.ExtentIndex;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * A read-only extent table with generated extents, each with three replicas in different zones. It also simulates disks
 * that hold all those replicas, so nothing needs repair.
 */
final class GeneratedTable implements ExtentTable, Disks {
    static final ExtentKind KIND = ExtentKind.replicas(BenchFleet.THICK, 1 << 20, 3);

    private final List<Extent> extents = new ArrayList<>();
    private final Map<Integer, List<StoredSegment>> listings = new HashMap<>();

    /** Generates {@code count} extents on chunk ids given in {@link FleetShape} order. */
    GeneratedTable(final int[] chunks, final int count) {
        final SplittableRandom random = new SplittableRandom(count);
        final List<Segment> segments = Arrays.stream(chunks)
                .mapToObj(chunk -> new Segment(chunk, false))
                .toList();
        for (int id = 0; id < count; id++) {
            final int firstZone = id;
            final Extent extent = new Extent(
                    id,
                    KIND,
                    1,
                    IntStream.range(0, KIND.segments())
                            .mapToObj(i ->
                                    segments.get(random.nextInt(chunks.length / FleetShape.ZONES) * FleetShape.ZONES
                                            + (firstZone + i) % FleetShape.ZONES))
                            .toList());
            extents.add(extent);
            extent.segments()
                    .forEach(segment -> listings.computeIfAbsent(segment.chunk(), _ -> new ArrayList<>())
                            .add(new StoredSegment(extent.id(), segment.chunk(), 1)));
        }
        listings.replaceAll((_, listing) -> List.copyOf(listing));
    }

    /** Counts the extents that have all their replicas on these chunks. */
    long countWithin(final IntHashSet chunks) {
        long count = 0;
        for (final Extent extent : extents) {
            int within = 0;
            for (final Segment segment : extent.segments()) {
                within += chunks.contains(segment.chunk()) ? 1 : 0;
            }
            count += within == KIND.segments() ? 1 : 0;
        }
        return count;
    }

    /** Builds the index that an {@code ExtentKeeper} would keep of these extents, and returns its heap size. */
    long indexBytes() {
        final ExtentIndex index = new ExtentIndex();
        extents.forEach(extent -> index.put(
                extent.id(),
                Tier.CAPACITY,
                1,
                extent.segments().stream().mapToInt(Segment::chunk).toArray(),
                0));
        return index.memoryBytes();
    }

    @Override
    public Collection<Extent> extents() {
        return extents;
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return id < extents.size() ? extents.get((int) id) : null;
    }

    @Override
    public void save(final Extent extent) throws IOException {
        throw new IOException("the table of the benchmark is read-only");
    }

    @Override
    public void remove(final long id) throws IOException {
        throw new IOException("the table of the benchmark is read-only");
    }

    @Override
    public boolean wasDeleted(final long id) {
        return false;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return CompletableFuture.failedFuture(new IOException("the benchmark has no data to copy"));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return CompletableFuture.completedFuture(listings.getOrDefault(chunk.id(), List.of()));
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return CompletableFuture.completedFuture(extent);
    }
}
