package io.stowage.engine.placement;

import io.stowage.codecs.ResultCode;
import java.util.List;

/** The engine's decoded reply to an allocation request with one item. */
record AllocationOutcome(
        ResultCode result,
        int reason,
        long expected,
        long found,
        ResultCode itemResult,
        long segmentBytes,
        long extents,
        int segmentsPerExtent,
        FunnelCounts funnel,
        List<Integer> chunks) {

    List<Integer> extent(final int number) {
        return chunks.subList(number * segmentsPerExtent, (number + 1) * segmentsPerExtent);
    }
}
