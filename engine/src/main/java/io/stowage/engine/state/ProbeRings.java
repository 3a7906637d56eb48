package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Assigns the peers that each node probes. The nodes with chunks form several rings, each in a different pseudo-random
 * order, and each node probes its successor in every ring. Each node thus has about as many probers as peers, spread
 * over the cluster, and adding or removing a node changes little (Suresh et al., "Stable and consistent membership at
 * scale with Rapid", 2018).
 *
 * <p>The rings are derived from the node table, and rebuilt on demand after a topology change.
 */
public final class ProbeRings {
    private static final int RINGS = NodeHealthTable.PEERS;
    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;
    private static final long NOT_BUILT = -1;
    private static final long ROW_MASK = (1L << Integer.SIZE) - 1;

    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final int[] next;
    private final long[] ring;
    private long builtFor = NOT_BUILT;

    public ProbeRings(final ClusterTable cluster, final NodeTable nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
        next = new int[RINGS * nodes.capacity()];
        ring = new long[nodes.capacity()];
    }

    /**
     * Makes the next {@link #prepare} recompute which peers each node probes, as is needed after loading a snapshot.
     */
    public void invalidate() {
        builtFor = NOT_BUILT;
    }

    /**
     * Recomputes which peers each node probes, if the topology has changed or {@link #invalidate} was called. Call it
     * before {@link #peer}.
     */
    public void prepare() {
        if (builtFor != cluster.topologyVersion()) {
            builtFor = cluster.topologyVersion();
            for (int i = 0; i < RINGS; i++) {
                build(i);
            }
        }
    }

    private void build(final int number) {
        int count = 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            if (nodes.isUsed(node) && nodes.chunks(node) > 0) {
                ring[count++] = (ringHash(nodes.id(node), number) << Integer.SIZE) | node;
            }
        }
        Arrays.sort(ring, 0, count);
        for (int i = 0; i < count; i++) {
            final int node = row(ring[i]);
            final int following = row(ring[i + 1 < count ? i + 1 : 0]);
            next[at(node, number)] = following == node || has(node, following, number) ? RowTable.NONE : following;
        }
    }

    /** Returns whether the node already probes the peer in one of the first {@code rings} rings. */
    private boolean has(final int node, final int peer, final int rings) {
        for (int i = 0; i < rings; i++) {
            if (next[at(node, i)] == peer) {
                return true;
            }
        }
        return false;
    }

    private static int row(final long entry) {
        return (int) (entry & ROW_MASK);
    }

    private static long ringHash(final int id, final int number) {
        long mixed = (id * (long) RINGS + number + 1) * MIXER;
        mixed = (mixed ^ (mixed >>> 32)) * MIXER;
        return mixed >>> 32;
    }

    private static int at(final int node, final int number) {
        return node * RINGS + number;
    }

    /**
     * Returns the row of the node that {@code node} probes in one ring, a pseudo-random ordering of the nodes with
     * chunks, or {@link RowTable#NONE} if there is none or an earlier ring has the same peer.
     *
     * @param number the ring, from 0 to {@link NodeHealthTable#PEERS} - 1.
     */
    public int peer(final int node, final int number) {
        return next[at(node, number)];
    }
}
