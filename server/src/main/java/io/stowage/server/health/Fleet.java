package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.codecs.Health;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All or some of the chunks, nodes and pools of a cluster, with lookup by ID and display names. */
public final class Fleet {
    /** An empty inventory, used when the chunks, nodes and pools have not been queried. */
    public static final Fleet NONE = new Fleet(List.of(), List.of(), List.of());

    private final List<ChunkRow> chunks;
    private final List<NodeRow> nodes;
    private final Map<Integer, ChunkRow> chunkById;
    private final Map<Integer, NodeRow> nodeById;
    private final Map<Integer, PoolRow> poolById;

    public Fleet(final List<ChunkRow> chunks, final List<NodeRow> nodes, final List<PoolRow> pools) {
        this.chunks = chunks;
        this.nodes = nodes;
        chunkById = chunks.stream().collect(Collectors.toMap(ChunkRow::chunk, Function.identity()));
        nodeById = nodes.stream().collect(Collectors.toMap(NodeRow::node, Function.identity()));
        poolById = pools.stream().collect(Collectors.toMap(PoolRow::pool, Function.identity()));
    }

    public static Fleet of(final BlockingQueries state) {
        // Query the chunks first, so that the later queries include their nodes and pools.
        return new Fleet(state.chunks(), state.nodes(), state.pools());
    }

    public List<ChunkRow> chunks() {
        return chunks;
    }

    List<ChunkRow> chunks(final Predicate<ChunkRow> which) {
        return chunks.stream().filter(which).toList();
    }

    /** Returns how many of these chunks are in a state. */
    public int count(final Health health) {
        return chunks(chunk -> chunk.health() == health).size();
    }

    public List<NodeRow> nodes() {
        return nodes;
    }

    public Collection<PoolRow> pools() {
        return poolById.values();
    }

    public @Nullable NodeRow node(final int id) {
        return nodeById.get(id);
    }

    public @Nullable ChunkRow find(final int chunk) {
        return chunkById.get(chunk);
    }

    /** Returns the ID of a chunk's node, or 0 if the chunk is unknown. */
    public int nodeOf(final int chunk) {
        final ChunkRow row = chunkById.get(chunk);
        return row == null ? 0 : row.node();
    }

    /** Returns the ID of a chunk's pool, or 0 if the chunk is unknown. */
    public int poolOf(final int chunk) {
        final ChunkRow row = chunkById.get(chunk);
        return row == null ? 0 : row.pool();
    }

    /** Returns a node's name, its data IP if it has no name, or a text such as {@code node 7} if the ID is unknown. */
    public String nodeName(final int id) {
        final NodeRow node = nodeById.get(id);
        if (node == null) {
            return "node " + id;
        }
        return node.name().isEmpty() ? node.dataIp() : node.name();
    }

    public String poolName(final int id) {
        final PoolRow pool = poolById.get(id);
        return pool == null ? "pool " + id : pool.name();
    }

    /** Returns a chunk's node name and port, such as {@code n3:10201}, or an empty string if the chunk is unknown. */
    public String chunkName(final int id) {
        final ChunkRow chunk = chunkById.get(id);
        return chunk == null ? "" : name(chunk);
    }

    /** Returns a chunk's node name and port, such as {@code n3:10201}. */
    public String name(final ChunkRow chunk) {
        return Figures.address(nodeName(chunk.node()), chunk.port());
    }
}
