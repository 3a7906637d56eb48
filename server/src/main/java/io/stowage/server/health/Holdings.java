package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.HoldingRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The data on LOST or REMOVING chunks according to the server's accounting, whether or not an extent manager reports it
 * missing.
 *
 * @param ems the totals of each extent manager; empty if the server is too old to report them.
 * @param chunks the contents of those chunks that are not empty, by ID.
 * @param unexplained includes those of the chunks that have segments which no table accounts for.
 */
public record Holdings(List<HoldingRow> ems, Map<Integer, Contents> chunks, Set<Integer> unexplained) {
    /** The value when no lost or draining chunk holds anything. */
    public static final Holdings NONE = new Holdings(List.of(), Map.of(), Set.of());

    /** The segments and reserved space on a chunk, summed over both tiers. */
    public record Contents(long segments, long reservedBytes) {
        static final Contents EMPTY = new Contents(0, 0);

        private Contents and(final Contents other) {
            return new Contents(segments + other.segments, reservedBytes + other.reservedBytes);
        }
    }

    static Holdings of(final BlockingQueries state, final Fleet fleet) {
        final Set<Integer> leaving = fleet.chunks().stream()
                .filter(chunk -> chunk.health() == Health.LOST || chunk.adminState() == AdminState.REMOVING)
                .map(ChunkRow::chunk)
                .collect(Collectors.toSet());
        final Map<Integer, Contents> chunks = new HashMap<>();
        for (final SpaceRow row : leaving.isEmpty()
                ? List.<SpaceRow>of()
                : new FleetQueries(state).problems().space()) {
            final Contents contents = new Contents(
                    row.segments(),
                    row.thickPending() + row.thickRx() + row.thinPending() + row.thinRx() + row.prefetched());
            if (leaving.contains(row.chunk()) && !contents.equals(Contents.EMPTY)) {
                chunks.merge(row.chunk(), contents, Contents::and);
            }
        }
        return new Holdings(
                new ManagerQueries(state).holdings(),
                chunks,
                leaving.isEmpty()
                        ? Set.of()
                        : Set.copyOf(new FleetQueries(state).problems().unexplainedChunks()));
    }

    public Contents on(final ChunkRow chunk) {
        return chunks.getOrDefault(chunk.chunk(), Contents.EMPTY);
    }

    public Contents on(final List<ChunkRow> some) {
        return some.stream().map(this::on).reduce(Contents.EMPTY, Contents::and);
    }
}
