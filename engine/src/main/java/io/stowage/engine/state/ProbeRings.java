package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Who probes whom: the nodes with chunks stand in several rings, each in an order of its own that looks like chance, and each node probes the next one in every ring. So
 * each is watched by as many others as it watches, who stand anywhere, and a node that comes or goes changes little (the rings of Rapid: Suresh et al., "Stable and
 * consistent membership at scale with Rapid", 2018).
 *
 * <p>Derived from the nodes, and made anew when somebody asks after a change of the topology.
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

    /** Other nodes were loaded. */
    public void invalidate() {
        builtFor = NOT_BUILT;
    }

    /** Follows the topology. To be called before {@link #peer}. */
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
                ring[count++] = (place(nodes.id(node), number) << Integer.SIZE) | node;
            }
        }
        Arrays.sort(ring, 0, count);
        for (int i = 0; i < count; i++) {
            final int node = row(ring[i]);
            final int following = row(ring[i + 1 < count ? i + 1 : 0]);
            next[at(node, number)] = following == node || has(node, following, number) ? RowTable.NONE : following;
        }
    }

    /** Whether a node probes another one in an earlier ring already. */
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

    private static long place(final int id, final int number) {
        long mixed = (id * (long) RINGS + number + 1) * MIXER;
        mixed = (mixed ^ (mixed >>> 32)) * MIXER;
        return mixed >>> 32;
    }

    private static int at(final int node, final int number) {
        return node * RINGS + number;
    }

    /**
     * Whom a node probes.
     *
     * @param number from 0 to {@link NodeHealthTable#PEERS} - 1.
     * @return row of the other one, or {@link RowTable#NONE} where there is none that was not named before.
     */
    public int peer(final int node, final int number) {
        return next[at(node, number)];
    }
}
