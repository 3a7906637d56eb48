package io.stowage.tools.chunk;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cost of removing a chunk, computed from the server's current space figures.
 *
 * @param segments the number of segments on the chunk.
 * @param bytes the nominal size of these segments.
 * @param pendingBytes the space that is reserved on the chunk but not yet reported.
 * @param freeElsewhere the free bytes on the pool's other healthy chunks.
 */
record RemovalCost(long segments, long bytes, long pendingBytes, long freeElsewhere) {
    /** Computes the cost from all chunks, and the space of this one. */
    static RemovalCost of(final int chunk, final List<ChunkRow> chunks, final List<SpaceRow> space) {
        final ChunkRow own = chunks.stream()
                .filter(row -> row.chunk() == chunk)
                .findFirst()
                .orElseThrow(() -> new ToolException("no chunk " + chunk + "; 'stowage chunk list' shows all"));
        final long freeElsewhere = chunks.stream()
                .filter(row -> row.chunk() != chunk
                        && row.pool() == own.pool()
                        && row.adminState() == AdminState.IN_USE
                        && row.health() == Health.HEALTHY)
                .mapToLong(row -> Math.max(0, row.capacityBytes() - row.capacityAllocated())
                        + Math.max(0, row.performanceBytes() - row.performanceAllocated()))
                .sum();
        long segments = 0;
        long bytes = 0;
        long pendingBytes = 0;
        for (final SpaceRow row : space) {
            segments += row.segments();
            bytes += row.thick() + row.thinNominal();
            pendingBytes += row.thickPending() + row.thinPending() + row.thickRx() + row.thinRx() + row.prefetched();
        }
        return new RemovalCost(segments, bytes, pendingBytes, freeElsewhere);
    }

    Map<String, @Nullable Object> json() {
        return Json.object(
                "segments", segments, "bytes", bytes, "pendingBytes", pendingBytes, "freeElsewhere", freeElsewhere);
    }

    String text() {
        return segments == 0 && pendingBytes == 0
                ? "nothing is there"
                : Text.count(segments, "segment") + " (" + Text.bytes(bytes) + ") to move, " + Text.bytes(pendingBytes)
                        + " reserved; " + Text.bytes(freeElsewhere) + " are free on other healthy chunks of the pool";
    }
}
