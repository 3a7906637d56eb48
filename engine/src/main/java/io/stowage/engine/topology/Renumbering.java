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
 * A node that has got another address stays the node that it was, with its id, place and chunks. It is known by two things together: one of its chunks registers it, and
 * under its name, or the one before a rename. Under another name the disk was moved to another machine. From level 3 of the rules on.
 */
public final class Renumbering {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final Topology topology;
    private final IntConsumer voidClaims;

    /**
     * Chunks are changed by a later package, so it is called back.
     *
     * @param voidClaims of the chunks on a node, given its row.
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
     * Gives the sender's node the address that it registers, if that is what has happened.
     *
     * @return false where that has to wait: chunks at the old address or at the new one do not count as silent yet.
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
            // Its address is taken: it has the one that became free until it tells its own.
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

    /** Whether other chunks of the node speak long after this one's last word: then the disk has left, for a machine of the same name. */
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
