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

/** How many segments chunks hold, and how evenly they are filled. */
public final class ChunkLoads {
    private static final double PPM = 1e6;

    private final Map<Integer, Long> segments;
    private final Map<Integer, Usage> pools;

    /** The mean is that of all chunks, whichever are shown. */
    public ChunkLoads(final List<ChunkRow> all, final List<SpaceRow> space) {
        segments = space.stream().collect(Collectors.toMap(SpaceRow::chunk, SpaceRow::segments, Long::sum));
        pools = Usage.by(all.stream().filter(ChunkLoads::counts).toList(), ChunkRow::pool);
    }

    /** What is lost or leaving says nothing of how evenly data is placed. */
    private static boolean counts(final ChunkRow chunk) {
        return chunk.capacityBytes() > 0 && chunk.health() != Health.LOST && chunk.adminState() == AdminState.IN_USE;
    }

    /** Of both tiers, as the extent managers have reported them. */
    long segments(final ChunkRow chunk) {
        return segments.getOrDefault(chunk.chunk(), 0L);
    }

    /** How much fuller its capacity tier is than that of its pool's chunks together; empty for one that does not count. */
    OptionalLong fromMeanPpm(final ChunkRow chunk) {
        final Usage pool = pools.get(chunk.pool());
        if (pool == null || !counts(chunk)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.round(PPM * chunk.capacityAllocated() / chunk.capacityBytes()
                - PPM * pool.capacityAllocated() / pool.capacityBytes()));
    }

    /** As in {@code 3 chunks, 12 segments, 3 GiB allocated of 3 TiB raw}. What lost chunks held is not there, as in every figure of a fill. */
    public String total(final List<ChunkRow> chunks) {
        final Map<Boolean, List<ChunkRow>> byLoss =
                chunks.stream().collect(Collectors.partitioningBy(chunk -> chunk.health() == Health.LOST));
        final List<ChunkRow> there = byLoss.getOrDefault(false, List.of());
        final List<ChunkRow> lost = byLoss.getOrDefault(true, List.of());
        return Text.count(chunks.size(), "chunk") + ", " + segments(there) + ", "
                + bytes(there, ChunkRow::capacityAllocated) + " allocated of " + bytes(chunks, ChunkRow::capacityBytes)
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
