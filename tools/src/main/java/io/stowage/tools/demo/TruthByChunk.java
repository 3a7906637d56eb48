package io.stowage.tools.demo;

import io.stowage.codecs.Tier;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Maps server-assigned chunk IDs to the simulated chunks and their actual usage. It is built once all chunks are
 * registered, and the mapping never changes.
 */
final class TruthByChunk {
    private final Int2ObjectHashMap<SimulatedChunk> byId = new Int2ObjectHashMap<>();

    TruthByChunk(final List<SimulatedChunk> chunks) {
        chunks.forEach(chunk -> byId.put(chunk.id(), chunk));
    }

    SimulatedChunk chunk(final int id) {
        final SimulatedChunk found = byId.get(id);
        if (found == null) {
            throw new IllegalStateException("the server names chunk " + id + ", which the demo never registered");
        }
        return found;
    }

    TierTruth of(final int id, final Tier tier) {
        return chunk(id).truth(tier);
    }

    List<SimulatedChunk> all() {
        return List.copyOf(byId.values());
    }
}
