package io.stowage.memory;

import io.stowage.client.keeper.Extent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds extents of any kind, as objects. */
final class SortedRows implements ExtentRows {
    private final Map<Long, Extent> extents = new TreeMap<>();

    @Override
    public @Nullable Extent get(final long id) {
        return extents.get(id);
    }

    @Override
    public void put(final Extent extent) {
        extents.put(extent.id(), extent);
    }

    @Override
    public void remove(final long id) {
        extents.remove(id);
    }

    @Override
    public List<Extent> all() {
        return List.copyOf(extents.values());
    }
}
