package io.stowage.engine.topology;

import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntConsumer;

/**
 * Recognizes a node whose IP address has changed, so that it keeps its ID, location and chunks (feature level 3 and
 * later). This requires that one of its chunks registers it under its current or former name. A different name means
 * that the disk was moved to another machine.
 */
public final class Renumbering {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final Topology topology;
    private final IntConsumer voidClaims;

    /**
     * Creates the handler. It takes a callback because this package may not depend on the one that changes chunks.
     *
     * @param voidClaims revokes the claims on a node's chunks, given the node's row.
     */
    public Renumbering(final Tables tables, final Topology topology, final IntConsumer voidClaims) {
        cluster = tables.cluster;
        config = tables.config;
        nodes = tables.nodes;
        chunks = tables.chunks;
        this.topology = topology;
        this.voidClaims = voidClaims;
    }

    /**
     * Updates the address of the sender's node, if the registration shows that it has changed.
     *
     * @return false if the change must wait, because chunks at the old or new address have not timed out yet.
     */
    boolean follow(final CommandContext command, final PlaceNames names, final long ipHigh, final long ipLow) {
        final int chunk = cluster.level() >= RulesLevel.V0_3
                ? chunks.findById((int) command.header().sender())
                : RowTable.NONE;
        if (chunk == RowTable.NONE) {
            return true;
        }
        final int node = chunks.node(chunk);
        final int there = nodes.findByIp(ipHigh, ipLow);
        if (!isCalled(node, names) || isCalled(there, names) || wentOnWithout(node, chunk)) {
            return true;
        }
        if (speaks(node) || speaks(there)) {
            return false;
        }
        if (there != RowTable.NONE) {
            // The node that had this address gets the old one, until it registers its own.
            nodes.ip(there, nodes.ipHigh(node), nodes.ipLow(node));
            voidClaims.accept(there);
        }
        nodes.ip(node, ipHigh, ipLow);
        voidClaims.accept(node);
        cluster.raiseNodeMapVersion();
        topology.changed(command);
        return true;
    }

    private boolean isCalled(final int node, final PlaceNames names) {
        return node != RowTable.NONE && nodes.answersTo(node, names.buffer, PlaceNames.NODE);
    }

    /**
     * Returns whether another chunk of the node was still responsive after this one timed out. If so, the disk has
     * moved to another machine with the same name.
     */
    private boolean wentOnWithout(final int node, final int chunk) {
        final long silentAtMs = chunks.aliveAtMs(chunk) + config.value(Setting.CHUNK_SESSION_TIMEOUT_MS);
        for (int other = nodes.firstChunk(node); other != RowTable.NONE; other = chunks.nextOnNode(other)) {
            if (chunks.isPresent(other) && chunks.aliveAtMs(other) > silentAtMs) {
                return true;
            }
        }
        return false;
    }

    private boolean speaks(final int node) {
        int chunk = node == RowTable.NONE ? RowTable.NONE : nodes.firstChunk(node);
        while (chunk != RowTable.NONE && !chunks.isPresent(chunk)) {
            chunk = chunks.nextOnNode(chunk);
        }
        return chunk != RowTable.NONE;
    }
}
