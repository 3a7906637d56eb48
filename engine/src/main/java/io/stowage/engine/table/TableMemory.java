package io.stowage.engine.table;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates the zeroed off-heap memory for all tables of one engine, and frees it together. The arena is shared so that
 * any thread can close the engine; the tables themselves are single-threaded.
 */
public final class TableMemory implements AutoCloseable {
    /** The size of a cache line in bytes, to which all allocations are aligned. */
    public static final int CACHE_LINE_LENGTH = 64;

    private final Arena arena = Arena.ofShared();
    private final List<MemorySegment> segments = new ArrayList<>();
    private long allocatedBytes;

    public TableMemory() {}

    /**
     * Allocates zeroed memory, whose pages become resident as they are written.
     *
     * @param length the size in bytes, less than 2 GiB.
     * @return a buffer that is valid until {@link #close()}.
     */
    public TableBuffer allocate(final long length) {
        if (length > Integer.MAX_VALUE - CACHE_LINE_LENGTH) {
            throw new IllegalArgumentException("a table of " + length + " bytes is too large; lower the limits");
        }
        final MemorySegment segment = AnonymousPages.allocate(arena, length);
        segments.add(segment);
        allocatedBytes += length;
        return new TableBuffer(segment);
    }

    public long allocatedBytes() {
        return allocatedBytes;
    }

    /** Returns a read-only view of each allocation, for example so that the server can lock it in RAM. */
    public List<MemorySegment> segments() {
        return segments.stream().map(MemorySegment::asReadOnly).toList();
    }

    @Override
    public void close() {
        arena.close();
    }
}
