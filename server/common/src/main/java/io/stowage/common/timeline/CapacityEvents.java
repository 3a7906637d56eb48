package io.stowage.common.timeline;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.SelectedQueries;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Selection;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.server.health.Figures;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Level;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;

/** Reports when a chunk reports a capacity that differs much from its earlier one. */
final class CapacityEvents implements EventSource {
    /** Smaller changes are normal on a file system that is shared or compressed. */
    private static final double SIGNIFICANT_SHARE = 0.1;

    private static final Topic SHRANK = Topic.ofAffected(EventKind.CHUNK, Level.WARN, "reported less capacity");
    private static final Topic GREW = Topic.ofAffected(EventKind.CHUNK, Level.OK, "reported more capacity");

    private final Summary summary;
    private final KeepAliveDecoder keepAlive = new KeepAliveDecoder();

    /** Each chunk's capacity at the start or at its last event, so that small steps add up. */
    private final Long2LongHashMap knownBytes = new Long2LongHashMap(-1);

    CapacityEvents(final Summary summary) {
        this.summary = summary;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        knownBytes.clear();
        for (final SpaceRow row : state.space()) {
            if (row.total() > 0) {
                knownBytes.put(row.chunk(), knownBytes.getOrDefault(row.chunk(), 0) + row.capacity());
            }
        }
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        if (command.templateId() != KeepAliveDecoder.TEMPLATE_ID || !command.isWellFormed() || command.isRefused()) {
            return;
        }
        final int chunk = (int) command.decode(keepAlive).chunk();
        long bytes = 0;
        for (final KeepAliveDecoder.TiersDecoder tier : keepAlive.tiers()) {
            bytes += tier.total() - tier.failed();
        }
        final long before = knownBytes.get(chunk);
        if (before == knownBytes.missingValue()) {
            knownBytes.put(chunk, bytes);
        } else if (Math.abs(bytes - before) > before * SIGNIFICANT_SHARE) {
            knownBytes.put(chunk, bytes);
            add(before, bytes, new FleetQueries(state).selected(Selection.CHUNK, chunk));
        }
    }

    private void add(final long before, final long after, final SelectedQueries selected) {
        final Fleet fleet = new Fleet(selected.chunks(), selected.nodes(), List.of());
        fleet.chunks()
                .forEach(row -> summary.add(
                        after < before ? SHRANK : GREW,
                        ChunkEvents.name(fleet, row),
                        Figures.bytes(after) + " instead of " + Figures.bytes(before)));
    }
}
