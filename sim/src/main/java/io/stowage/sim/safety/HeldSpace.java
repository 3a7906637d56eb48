package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Tier;
import java.util.List;

/**
 * Sums the space that the extent managers hold, with thin segments at full size: their saved extents, their placements
 * reserved in advance, and the destinations of their running tier or layout changes.
 */
final class HeldSpace {
    private final List<ExtentApplication> ems;
    private final int[][] segments = new int[2][SafetySimulation.CHUNKS_MAX + 1];

    HeldSpace(final List<ExtentApplication> ems) {
        this.ems = ems;
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                extent.parts().forEach(part -> in(extent.kind().tier())[part.chunk]++);
            }
            for (final Conversion conversion : em.calls().conversions.values()) {
                if (!conversion.isInPlace()) {
                    conversion
                            .destinations()
                            .forEach(chunk -> in(conversion.target().tier())[chunk.id()]++);
                }
            }
        }
    }

    private int[] in(final Tier tier) {
        return segments[tier == Tier.CAPACITY ? 0 : 1];
    }

    /**
     * Returns the bytes that all extent managers hold in the chunk and tier of {@code row}: saved and prefetched
     * segments, and the destinations of running tier or layout changes. Thin segments count at full size.
     */
    long bytes(final SpaceRow row) {
        long bytes = in(row.tier())[row.chunk()] * ExtentRecord.SEGMENT_BYTES;
        for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
            for (int i = 0; i < ems.size() && SpaceClass.tier(spaceClass) == row.tier(); i++) {
                bytes += ems.get(i).keeper.prefetchedBytes(row.chunk(), spaceClass);
            }
        }
        return bytes;
    }

    /**
     * Returns the bytes that the server counts as allocated in one tier of a chunk, with thin segments at full size
     * instead of their written size.
     */
    static long counted(final SpaceRow row) {
        return row.allocated() - row.thinUsed() - row.thinNewFresh() - row.thinNewAging() + row.thinNominal();
    }
}
