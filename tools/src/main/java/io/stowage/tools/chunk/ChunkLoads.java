package io.stowage.tools.chunk;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.common.status.Usage;
import io.stowage.common.text.Text;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Computes the segment counts of chunks, and how far each chunk's fill is from its pool's mean. */
public final class ChunkLoads {
    private static final double PPM = 1e6;

    private final Map<Integer, Long> segments;
    private final Map<Integer, Usage> pools;

    /** Computes the pool means from {@code all}, which must include the chunks that a filter hides. */
    public ChunkLoads(final List<ChunkRow> all, final List<SpaceRow> space) {
        segments = space.stream().collect(Collectors.toMap(SpaceRow::chunk, SpaceRow::segments, Long::sum));
        pools = Usage.by(all.stream().filter(ChunkLoads::countsTowardsMean).toList(), ChunkRow::pool);
    }

    /**
     * Returns whether a chunk counts towards its pool's mean fill: it offers the CAPACITY tier, and is neither lost nor
     * being removed.
     */
    private static boolean countsTowardsMean(final ChunkRow chunk) {
        return chunk.capacityBytes() > 0 && chunk.health() != Health.LOST && chunk.adminState() == AdminState.IN_USE;
    }

    /** Returns a chunk's segments in both tiers, as reported by the extent managers. */
    long segments(final ChunkRow chunk) {
        return segments.getOrDefault(chunk.chunk(), 0L);
    }

    /**
     * Returns the fill of a chunk's capacity tier minus its pool's mean fill. The result is empty for a chunk that is
     * lost, draining or without capacity.
     */
    OptionalLong fromMeanPpm(final ChunkRow chunk) {
        final Usage pool = pools.get(chunk.pool());
        if (pool == null || !countsTowardsMean(chunk)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.round(PPM * chunk.capacityAllocated() / chunk.capacityBytes()
                - PPM * pool.capacityAllocated() / pool.capacityBytes()));
    }

    /**
     * Returns a total such as {@code 3 chunks, 12 segments, 3 GiB allocated of 3 TiB raw}. As in all fill figures, data
     * on lost chunks is not counted as allocated.
     */
    public String total(final List<ChunkRow> chunks) {
        final Map<Boolean, List<ChunkRow>> byLoss =
                chunks.stream().collect(Collectors.partitioningBy(chunk -> chunk.health() == Health.LOST));
        final List<ChunkRow> notLost = byLoss.getOrDefault(false, List.of());
        final List<ChunkRow> lost = byLoss.getOrDefault(true, List.of());
        return Text.count(chunks.size(), "chunk") + ", " + segments(notLost) + ", "
                + bytes(notLost, ChunkRow::capacityAllocated) + " allocated of "
                + bytes(chunks, ChunkRow::capacityBytes)
                + " raw"
                + (lost.isEmpty()
                        ? ""
                        : ", of which " + bytes(lost, ChunkRow::capacityBytes) + " lost with " + segments(lost));
    }

    private String segments(final List<ChunkRow> chunks) {
        return Text.count(chunks.stream().mapToLong(this::segments).sum(), "segment");
    }

    private static String bytes(final List<ChunkRow> chunks, final ToLongFunction<ChunkRow> which) {
        return Text.bytes(chunks.stream().mapToLong(which).sum());
    }
}
