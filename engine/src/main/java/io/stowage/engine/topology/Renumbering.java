package io.stowage.engine.topology;

import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntConsumer;

/**
 * Recognizes a node whose IP address has changed, so that it keeps its ID, location and chunks (feature level 3 and
 * later). One of its chunks must register the new address with the node's current name, or the one before a rename. A
 * different name means that the disk was moved to another machine.
 */
public final class Renumbering {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final Topology topology;
    private final IntConsumer revokeClaims;

    /**
     * Creates the handler. It takes a callback because this package may not depend on the one that changes chunks.
     *
     * @param revokeClaims forces the daemons of a node's chunks to register again, given the node's row.
     */
    public Renumbering(final Tables tables, final Topology topology, final IntConsumer revokeClaims) {
        cluster = tables.cluster;
        config = tables.config;
        nodes = tables.nodes;
        chunks = tables.chunks;
        this.topology = topology;
        this.revokeClaims = revokeClaims;
    }

    /**
     * Gives the sending chunk's node this IP address, if the node name in {@code names} shows that it is the same
     * machine. If another node has the address, the two swap addresses.
     *
     * @return false if the change must wait, because chunks at the old or new address have not timed out yet; otherwise
     *     true, even if nothing changed.
     */
    boolean updateAddress(
            final CommandContext command, final LocationNames names, final long ipHigh, final long ipLow) {
        final int chunk = cluster.level() >= FeatureLevel.V0_3
                ? chunks.findById((int) command.header().sender())
                : RowTable.NONE;
        if (chunk == RowTable.NONE) {
            return true;
        }
        final int node = chunks.node(chunk);
        final int occupant = nodes.findByIp(ipHigh, ipLow);
        if (!hasName(node, names) || hasName(occupant, names) || hasOutlivedChunk(node, chunk)) {
            return true;
        }
        if (isResponsive(node) || isResponsive(occupant)) {
            return false;
        }
        if (occupant != RowTable.NONE) {
            // The node that had this address gets the old one, until it registers its own.
            nodes.ip(occupant, nodes.ipHigh(node), nodes.ipLow(node));
            revokeClaims.accept(occupant);
        }
        nodes.ip(node, ipHigh, ipLow);
        revokeClaims.accept(node);
        cluster.raiseNodeMapVersion();
        topology.changed(command);
        return true;
    }

    private boolean hasName(final int node, final LocationNames names) {
        return node != RowTable.NONE && nodes.hasCurrentOrFormerName(node, names.buffer, LocationNames.NODE);
    }

    /**
     * Returns whether another chunk of the node is responsive and was seen after {@code chunk} timed out. If so, the
     * node has kept its address, and the disk of {@code chunk} has moved to another machine with the same name.
     */
    private boolean hasOutlivedChunk(final int node, final int chunk) {
        final long timedOutAtMs = chunks.aliveAtMs(chunk) + config.value(Setting.CHUNK_SESSION_TIMEOUT_MS);
        for (int other = nodes.firstChunk(node); other != RowTable.NONE; other = chunks.nextOnNode(other)) {
            if (chunks.isPresent(other) && chunks.aliveAtMs(other) > timedOutAtMs) {
                return true;
            }
        }
        return false;
    }

    private boolean isResponsive(final int node) {
        int chunk = node == RowTable.NONE ? RowTable.NONE : nodes.firstChunk(node);
        while (chunk != RowTable.NONE && !chunks.isPresent(chunk)) {
            chunk = chunks.nextOnNode(chunk);
        }
        return chunk != RowTable.NONE;
    }
}
