package io.stowage.tools.cluster;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.tools.output.Text;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** How many segments chunks hold, and how evenly they are filled. */
final class ChunkLoads {
    private static final double PPM = 1e6;

    private final Map<Integer, Long> segments;
    private final Map<Integer, Usage> pools;

    /** The mean is that of all chunks, whichever are shown. */
    ChunkLoads(final List<ChunkRow> all, final List<SpaceRow> space) {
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

    /** As in {@code 3 chunks, 12 segments, 3 GiB allocated of 3 TiB raw}. */
    String total(final List<ChunkRow> chunks) {
        final Usage all = chunks.stream().map(Usage::of).reduce(Usage.NONE, Usage::plus);
        return Text.count(chunks.size(), "chunk") + ", "
                + Text.count(chunks.stream().mapToLong(this::segments).sum(), "segment") + ", "
                + Text.bytes(all.capacityAllocated()) + " allocated of " + Text.bytes(all.capacityBytes()) + " raw";
    }
}
