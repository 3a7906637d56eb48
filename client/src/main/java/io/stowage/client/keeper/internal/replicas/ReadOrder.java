package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.table.Policies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the chunks that a read asks, one after the other. */
@SuppressWarnings("doclint:missing")
public final class ReadOrder {
    /** How many other chunks an unwritten extent's read asks, if its own do not answer. */
    private static final int WITNESSES = 3;

    private final DaemonCalls calls;
    private final ChunkMap chunks;
    private final Policies policies;

    /** The chunks that have answered for unwritten extents. Choosing them scans all chunks, so they are kept. */
    private List<Integer> witnesses = List.of();

    private int turn;

    public ReadOrder(final ReplicaLink link, final ChunkMap chunks, final Policies policies) {
        calls = link.calls;
        this.chunks = chunks;
        this.policies = policies;
    }

    /** Returns the current replicas, best first. For an unwritten or missing extent, other chunks follow. */
    List<Integer> of(final @Nullable Extent extent) {
        final List<Integer> order = new ArrayList<>();
        if (extent != null) {
            order.addAll(extent.currentChunks());
            final int node = policies.policyOrNone(extent).attachedNode();
            order.sort(Comparator.comparingInt(chunk -> rank(chunk, node)));
            // Only the best take turns, so that the share of a bad one does not all go to its neighbour.
            final int best = (int) order.stream()
                    .filter(chunk -> rank(chunk, node) == rank(order.getFirst(), node))
                    .count();
            Collections.rotate(order.subList(0, best), turn++);
        }
        if (extent == null || extent.generation() == 0) {
            witnesses().stream().filter(chunk -> !order.contains(chunk)).forEach(order::add);
        }
        return order;
    }

    /** A chunk that the server counts as down comes last. It may still serve I/O. */
    private int rank(final int chunk, final int attachedNode) {
        if (!chunks.isAlive(chunk)) {
            return 3;
        }
        if (calls.flow.hasFailedRecently(chunk)) {
            return 2;
        }
        return attachedNode != 0 && chunks.isOn(chunk, attachedNode) ? 0 : 1;
    }

    private List<Integer> witnesses() {
        if (witnesses.isEmpty() || rank(witnesses.getFirst(), 0) > 1) {
            witnesses = chunks.all().stream()
                    .map(Chunk::id)
                    .sorted(Comparator.<Integer>comparingInt(chunk -> rank(chunk, 0))
                            .thenComparing(Comparator.naturalOrder()))
                    .limit(WITNESSES)
                    .toList();
        }
        return witnesses;
    }
}
