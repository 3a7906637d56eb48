package io.stowage.tools.journal.whatif;

import io.stowage.engine.Engine;
import io.stowage.tools.journal.source.StateListing;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Caches each chunk's node, rack and zone, to detect segments of an extent that share a failure domain. */
final class ChunkDomains {
    private final StateListing listing;
    private final Map<Integer, Place> byChunk = new HashMap<>();
    private boolean isValid;

    ChunkDomains(final StateListing listing) {
        this.listing = listing;
    }

    /** The levels of failure domain that are checked. */
    enum Level {
        NODE,
        RACK,
        ZONE
    }

    private record Place(String node, String rack, String zone) {
        private String at(final Level level) {
            return switch (level) {
                case NODE -> node;
                case RACK -> rack;
                case ZONE -> zone;
            };
        }
    }

    /** Invalidates the cache after a possible topology change. */
    void invalidate() {
        isValid = false;
    }

    /** Reloads the chunks' locations from the engine if the cache is invalid. */
    void refresh(final Engine engine) {
        if (isValid) {
            return;
        }
        byChunk.clear();
        final Map<String, Map<String, String>> nodes = listing.rows(engine, StateListing.Kind.NODE);
        listing.rows(engine, StateListing.Kind.CHUNK).forEach((chunk, row) -> {
            final String node = row.getOrDefault("node", "");
            final Map<String, String> place = nodes.getOrDefault(node, Map.of());
            final String zone = place.getOrDefault("zone", "");
            byChunk.put(Integer.valueOf(chunk), new Place(node, zone + '/' + place.getOrDefault("rack", ""), zone));
        });
        isValid = true;
    }

    /** Returns the levels at which at least two of the chunks share a failure domain. */
    Set<Level> shared(final List<Integer> chunks) {
        final Set<Level> shared = EnumSet.noneOf(Level.class);
        for (final Level level : Level.values()) {
            final Set<String> seen = new HashSet<>();
            for (final int chunk : chunks) {
                final Place place = byChunk.get(chunk);
                if (place != null && !seen.add(place.at(level))) {
                    shared.add(level);
                }
            }
        }
        return shared;
    }
}
