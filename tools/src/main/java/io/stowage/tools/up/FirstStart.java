package io.stowage.tools.up;

import io.stowage.agent.ChunkAgent;
import io.stowage.agent.NodeAgent;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.text.Text;
import io.stowage.tools.cli.Terminal;

/**
 * Configures a new single-machine cluster for trial use: replicas may share the node, and extents are small enough that
 * a few hundred fit on each chunk. An existing cluster is left unchanged.
 */
final class FirstStart {
    private static final long LARGEST_EXTENT = 256L << 20;
    private static final long SMALLEST_EXTENT = 1L << 20;
    private static final long EXTENTS_PER_CHUNK = 512;

    private final BlockingOperator operator;
    private final Terminal terminal;
    private final boolean fresh;

    FirstStart(final BlockingOperator operator, final Terminal terminal) {
        this.operator = operator;
        this.terminal = terminal;
        final ClusterStatus status = operator.status();
        fresh = status.nodes() == 0 && status.chunks() == 0;
    }

    /**
     * Lets the replicas of an extent share a node ({@code MIN_SPREAD = CHUNK}), so that a single machine can hold them
     * all. That ends when enough nodes have joined. Does nothing unless the cluster is new.
     */
    void allowOneNode() {
        if (fresh) {
            operator.command(() -> operator.client().shareNodesUntilEnoughJoin())
                    .orThrow();
            terminal.line("A new cluster of one node: replicas may share it (MIN_SPREAD = CHUNK)");
        }
    }

    /**
     * Reduces a new cluster's extent size to the largest power of two that fits 512 times on the smallest chunk, within
     * 1 to 256 MiB.
     */
    void sizeExtents(final NodeAgent agent) {
        if (!fresh) {
            return;
        }
        long smallest = Long.MAX_VALUE;
        for (final ChunkAgent chunk : agent.chunks()) {
            if (!chunk.isGone()) {
                smallest = Math.min(smallest, chunk.site().capacityBytes());
            }
        }
        final long fitting = Long.highestOneBit(Math.max(SMALLEST_EXTENT, smallest / EXTENTS_PER_CHUNK));
        if (fitting < LARGEST_EXTENT) {
            operator.configure(ConfigKey.EXTENT_BYTES, fitting).orThrow();
            terminal.line("Extents of " + Text.bytes(fitting) + " instead of " + Text.bytes(LARGEST_EXTENT)
                    + ", so that chunks of " + Text.bytes(smallest) + " hold many (EXTENT_BYTES)");
        }
    }
}
