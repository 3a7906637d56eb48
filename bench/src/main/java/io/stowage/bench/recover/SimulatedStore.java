package io.stowage.bench.recover;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The application behind one keeper: its extent table, and its segments on the disks. An extent's ID is its index in the loss plus one. */
final class SimulatedStore implements ExtentTable {
    static final long FIRST_GENERATION = 1;

    private final Loss loss;
    private final ExtentKind kind;
    private final SimulatedChunks chunks;
    private final Copies copies;
    private final Map<Long, Extent> table = new HashMap<>();
    private final Map<Integer, Map<Long, Long>> generationsByChunkId = new HashMap<>();
    private TableIdentity identity = TableIdentity.UNASSIGNED;

    SimulatedStore(final Loss loss, final Setup setup, final SimulatedChunks chunks, final Copies copies) {
        this.loss = loss;
        this.chunks = chunks;
        this.copies = copies;
        final Scenario scenario = loss.scenario();
        kind = new ExtentKind(
                setup.spaceClass(),
                Scenario.SEGMENT_BYTES,
                scenario.width(),
                scenario.layout().data(),
                0,
                0);
    }

    /** Adds the extent with the given index in the loss, as it was before the loss. */
    void add(final int index) {
        final long id = index + 1L;
        final List<Segment> segments = Arrays.stream(loss.extents().get(index).chunks())
                .mapToObj(chunk -> new Segment(SimulatedChunks.id(chunk), false))
                .toList();
        table.put(id, new Extent(id, kind, FIRST_GENERATION, segments));
        segments.forEach(segment -> write(segment.chunk(), id, FIRST_GENERATION));
    }

    static int index(final long id) {
        return (int) id - 1;
    }

    private Map<Long, Long> stored(final int chunkId) {
        return generationsByChunkId.computeIfAbsent(chunkId, _ -> new HashMap<>());
    }

    long generation(final int chunkId, final long id) {
        return stored(chunkId).getOrDefault(id, 0L);
    }

    List<StoredSegment> list(final int chunkId) {
        return stored(chunkId).entrySet().stream()
                .map(each -> new StoredSegment(each.getKey(), chunkId, each.getValue()))
                .toList();
    }

    void write(final int chunkId, final long id, final long generation) {
        if (stored(chunkId).put(id, generation) == null) {
            measure(chunkId, id, 1);
        }
    }

    void delete(final int chunkId, final long id) {
        if (stored(chunkId).remove(id) != null) {
            measure(chunkId, id, -1);
        }
    }

    private void measure(final int chunkId, final long id, final int sign) {
        if (SpaceClass.provision(kind.spaceClass()) == Provision.THIN) {
            chunks.addThinBytes(
                    SimulatedChunks.index(chunkId),
                    sign * loss.extents().get(index(id)).bytes());
        }
    }

    @Override
    public Collection<Extent> extents() {
        return table.values();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return table.get(id);
    }

    @Override
    public void save(final Extent extent) {
        final Extent before = Objects.requireNonNull(table.put(extent.id(), extent));
        if (lostSegments(extent) < lostSegments(before)) {
            copies.onRebuilt(index(extent.id()));
        }
    }

    private long lostSegments(final Extent extent) {
        return extent.segments().stream()
                .filter(segment -> loss.scenario().isLost(SimulatedChunks.index(segment.chunk())))
                .count();
    }

    @Override
    public void remove(final long id) {
        throw new BenchException("the benchmark deletes no extents");
    }

    @Override
    public boolean wasDeleted(final long id) {
        return false;
    }

    @Override
    public TableIdentity loadTableIdentity() {
        return identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity newIdentity) {
        identity = newIdentity;
    }
}
