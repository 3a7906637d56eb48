package io.stowage.client.keeper;

import java.io.IOException;
import java.util.List;

/** A storage that can write several ranges at once. The concurrent writes to an extent then share one request. */
public interface RangeStorage extends SegmentStorage {
    /**
     * Stores several ranges and a generation in an existing segment. Store all of it atomically, also through a power cut.
     *
     * @param request names the segment, and has the generation.
     * @param ranges in ascending order. No two of them touch the same {@linkplain #BLOCK_BYTES block}.
     * @throws IOException if the disk fails.
     */
    void writeRanges(SegmentRequest request, List<SegmentRange> ranges) throws IOException;
}
