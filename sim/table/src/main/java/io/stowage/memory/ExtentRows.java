package io.stowage.memory;

import io.stowage.client.keeper.Extent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds the extents of a {@link MemoryTable}. */
public interface ExtentRows {
    @Nullable
    Extent get(long id);

    void put(Extent extent);

    void remove(long id);

    /** Returns a copy of all extents, in the order of their ids. */
    List<Extent> all();
}
