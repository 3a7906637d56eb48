package io.stowage.client.keeper.internal.rebuild;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HolderRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the server has recorded of the table that a {@link TableRebuild} replaces.
 *
 * @param hasReport whether the extent manager has ever reported to this server.
 * @param isFromBackup whether the server was restored from a backup after the last report.
 * @param bytes the nominal size of all reported segments.
 * @param holdings the reported segments and the reservations, by chunk.
 */
@SuppressWarnings("doclint:missing")
public record RebuildRecord(boolean hasReport, boolean isFromBackup, long bytes, Map<Integer, HolderRow> holdings) {
    public static RebuildRecord read(
            final BlockingQueries server, final @Nullable EmRow manager, final List<ChunkRow> chunks) {
        if (manager == null) {
            return new RebuildRecord(false, false, 0, Map.of());
        }
        final Map<Integer, HolderRow> holdings = new TreeMap<>();
        for (final ChunkRow chunk : chunks) {
            new ManagerQueries(server)
                    .holders(chunk.chunk()).stream()
                            .filter(row -> row.em() == manager.em())
                            .forEach(row -> holdings.put(chunk.chunk(), row));
        }
        final boolean isFromBackup = new ClusterQueries(server)
                .troubles().stream()
                        .anyMatch(row -> row.kind() == TroubleKind.REPORT_OUTDATED && row.subject() == manager.em());
        return new RebuildRecord(manager.lastVersion() > 0, isFromBackup, manager.reportedBytes(), holdings);
    }

    long segments() {
        return holdings.values().stream().mapToLong(HolderRow::segments).sum();
    }

    public long segmentsOn(final int chunk) {
        final HolderRow holding = holdings.get(chunk);
        return holding == null ? 0 : holding.segments();
    }

    /** Returns the chunks that are being removed, and on which the server counts nothing of this table. */
    public Set<Integer> drainedAmong(final List<ChunkRow> chunks) {
        return chunks.stream()
                .filter(chunk -> chunk.adminState() == AdminState.REMOVING && !holdings.containsKey(chunk.chunk()))
                .map(ChunkRow::chunk)
                .collect(Collectors.toSet());
    }

    /** Returns a number of segments that no recorded extent falls below; 0 if it is unknown. */
    int narrowest() {
        return holdings.values().stream().mapToInt(HolderRow::narrowest).min().orElse(0);
    }
}
