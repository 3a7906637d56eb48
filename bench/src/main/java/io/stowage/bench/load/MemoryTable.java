package io.stowage.bench.load;

import io.stowage.bench.BenchException;
import io.stowage.bench.fleet.Grants;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * An application's extent table in memory, in arrays so that millions of extents do not burden the garbage collector. Ids are
 * small numbers, and every extent has three segments. No extent is ever written, so the disks are empty.
 */
public class MemoryTable implements ExtentTable, Disks {
    private static final int WIDTH = Grants.REPLICAS;

    private final List<@Nullable ExtentKind> kinds = new ArrayList<>();

    /** Complemented where the segment is stale. */
    private final IntArrayList chunks = new IntArrayList(IntArrayList.INITIAL_CAPACITY, Integer.MIN_VALUE);

    /** An empty table. */
    public MemoryTable() {}

    @Override
    public Collection<Extent> extents() {
        return IntStream.range(0, kinds.size())
                .filter(id -> kinds.get(id) != null)
                .mapToObj(id -> Objects.requireNonNull(extent(id)))
                .toList();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        final ExtentKind kind = id < kinds.size() ? kinds.get((int) id) : null;
        if (kind == null) {
            return null;
        }
        final Segment[] segments = new Segment[WIDTH];
        for (int i = 0; i < WIDTH; i++) {
            final int chunk = chunks.getInt((int) id * WIDTH + i);
            segments[i] = new Segment(chunk < 0 ? ~chunk : chunk, chunk < 0);
        }
        return new Extent(id, kind, 0, List.of(segments));
    }

    /** Fails the benchmark if two segments share a chunk: each chunk of a fleet has its own node. */
    @Override
    public void save(final Extent extent) {
        final int id = Math.toIntExact(extent.id());
        while (kinds.size() <= id) {
            kinds.add(null);
            for (int i = 0; i < WIDTH; i++) {
                chunks.addInt(0);
            }
        }
        for (int i = 0; i < WIDTH; i++) {
            final Segment segment = extent.segments().get(i);
            if (extent.indexOf(segment.chunk()) != i) {
                throw new BenchException("an extent has two segments on one chunk: " + extent);
            }
            chunks.setInt(id * WIDTH + i, segment.isStale() ? ~segment.chunk() : segment.chunk());
        }
        kinds.set(id, extent.kind());
    }

    @Override
    public void remove(final long id) throws IOException {
        throw new IOException("the benchmarks delete no extents");
    }

    @Override
    public boolean wasDeleted(final long id) {
        return false;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        return CompletableFuture.completedFuture(0L);
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
        return CompletableFuture.completedFuture(extent);
    }
}
