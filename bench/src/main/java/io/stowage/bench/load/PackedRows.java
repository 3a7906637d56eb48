package io.stowage.bench.load;

import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.memory.ExtentRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a table's extents in arrays, so that millions of them do not burden the garbage collector. Ids are small
 * numbers. Every extent has three segments, and is never written.
 */
public final class PackedRows implements ExtentRows {
    private static final int WIDTH = Grants.REPLICAS;
    private static final int ROW = 1 + WIDTH;
    private static final int ROWS_PER_PAGE = 16_384;

    private final List<ExtentKind> kinds = new ArrayList<>();

    /**
     * One row per extent id: the kind's index plus one (0 if absent), then the chunk ids, bitwise complemented for
     * stale segments.
     */
    private final List<int[]> pages = new ArrayList<>();

    public PackedRows() {}

    @Override
    public List<Extent> all() {
        return IntStream.range(0, pages.size() * ROWS_PER_PAGE)
                .mapToObj(this::get)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public @Nullable Extent get(final long id) {
        if (id / ROWS_PER_PAGE >= pages.size()) {
            return null;
        }
        final int[] page = pages.get((int) (id / ROWS_PER_PAGE));
        final int row = (int) (id % ROWS_PER_PAGE) * ROW;
        if (page[row] == 0) {
            return null;
        }
        final Segment[] segments = new Segment[WIDTH];
        for (int i = 0; i < WIDTH; i++) {
            final int chunk = page[row + 1 + i];
            segments[i] = new Segment(chunk < 0 ? ~chunk : chunk, chunk < 0);
        }
        return new Extent(id, kinds.get(page[row] - 1), 0, List.of(segments));
    }

    /**
     * Stores an extent. Throws if two of its segments share a chunk, which in a benchmark cluster means that they share
     * a node.
     */
    @Override
    public void put(final Extent extent) {
        final int id = Math.toIntExact(extent.id());
        while (pages.size() <= id / ROWS_PER_PAGE) {
            pages.add(new int[ROWS_PER_PAGE * ROW]);
        }
        if (!kinds.contains(extent.kind())) {
            kinds.add(extent.kind());
        }
        final int[] page = pages.get(id / ROWS_PER_PAGE);
        final int row = id % ROWS_PER_PAGE * ROW;
        for (int i = 0; i < WIDTH; i++) {
            final Segment segment = extent.segments().get(i);
            if (extent.indexOf(segment.chunk()) != i) {
                throw new BenchException("an extent has two segments on one chunk: " + extent);
            }
            page[row + 1 + i] = segment.isStale() ? ~segment.chunk() : segment.chunk();
        }
        page[row] = 1 + kinds.indexOf(extent.kind());
    }

    @Override
    public void remove(final long id) {
        throw new BenchException("the benchmarks delete no extents");
    }
}
