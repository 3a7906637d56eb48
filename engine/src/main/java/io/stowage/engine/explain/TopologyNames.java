package io.stowage.engine.explain;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts table rows and IDs to readable names and addresses for explanations. */
final class TopologyNames {
    private final DomainTable domains;
    private final NodeTable nodes;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final MutableDirectBuffer name = new UnsafeBuffer(new byte[Protocol.MAX_NAME_LENGTH]);

    TopologyNames(final Tables tables) {
        domains = tables.domains;
        nodes = tables.nodes;
        pools = tables.pools;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        disks = tables.disks;
    }

    Explanation.Place place(final int chunk, final int tier) {
        final int node = chunks.node(chunk);
        nodes.copyName(node, name, 0);
        final String nodeName = text();
        return new Explanation.Place(
                chunks.id(chunk),
                chunks.port(chunk),
                nodes.id(node),
                nodeName,
                IpAddresses.format(nodes.ipHigh(node), nodes.ipLow(node)),
                domain(nodes.statedZone(node)),
                domain(nodes.statedRack(node)),
                nodes.statedBrick(node) == RowTable.NONE ? "" : domain(nodes.statedBrick(node)),
                space.capacity(chunk, tier),
                space.allocated(chunk, tier),
                disks.score(chunk));
    }

    private String domain(final int row) {
        domains.copyName(row, name, 0);
        return text();
    }

    /** Returns a zone's name, or its ID as text if it is unknown. */
    String zone(final int id) {
        final int row = id == 0 ? RowTable.NONE : domains.findById(DomainTable.ZONE, id);
        return row == RowTable.NONE ? Integer.toUnsignedString(id) : domain(row);
    }

    /** Returns a pool's name, or its ID as text if it is unknown. ID 0 means the default pool. */
    String pool(final int id) {
        final int row = id == 0 ? 0 : pools.findById(id);
        return row == RowTable.NONE ? Integer.toUnsignedString(id) : poolOfRow(row);
    }

    String poolOfRow(final int row) {
        pools.copyName(row, name, 0);
        return text();
    }

    List<String> pools() {
        final List<String> names = new ArrayList<>();
        for (int row = 0; row < pools.highWater(); row++) {
            if (pools.isUsed(row)) {
                names.add(pools.id(row) + " " + poolOfRow(row));
            }
        }
        return List.copyOf(names);
    }

    List<String> zones() {
        final List<String> names = new ArrayList<>();
        for (int row = 0; row < domains.highWater(); row++) {
            if (domains.isUsed(row) && domains.level(row) == DomainTable.ZONE) {
                names.add(domains.id(row) + " " + domain(row));
            }
        }
        return List.copyOf(names);
    }

    List<Integer> unknown(final List<Integer> ids) {
        return ids.stream().filter(id -> chunks.findById(id) == RowTable.NONE).toList();
    }

    Explanation.HeldBack heldBack(final int chunk) {
        final int node = chunks.node(chunk);
        nodes.copyName(node, name, 0);
        return new Explanation.HeldBack(
                chunks.id(chunk),
                nodes.id(node),
                text(),
                AdminState.get((short) chunks.adminState(chunk)),
                Health.get((short) chunks.health(chunk)),
                (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) != 0,
                (chunks.isolation(chunk) & (ChunkTable.SUBHEALTH_BIT | ChunkTable.NETWORK_BIT)) != 0);
    }

    private String text() {
        int length = 0;
        while (length < name.capacity() && name.getByte(length) != 0) {
            length++;
        }
        final byte[] bytes = new byte[length];
        name.getBytes(0, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
