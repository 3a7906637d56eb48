package io.stowage.common.status;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.text.ToolException;
import io.stowage.scenario.NearestName;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the chunk, node or pool that a person named, or says why not. */
public final class FleetSearch {
    private FleetSearch() {}

    /**
     * A chunk that must be there.
     *
     * @throws ToolException if it is not.
     */
    public static ChunkRow chunk(final Fleet fleet, final int id) {
        final ChunkRow chunk = fleet.find(id);
        if (chunk == null) {
            throw new ToolException("no chunk " + id + "; 'stowage chunk list' shows all");
        }
        return chunk;
    }

    /**
     * A chunk by name.
     *
     * @param name as in {@code n3:10201} or {@code 10.0.0.3:10201}; a node's alone, where it has one chunk.
     * @throws ToolException if there is none, or more than one.
     */
    public static ChunkRow chunk(final Fleet fleet, final String name) {
        final HostPort endpoint = endpointOf(name);
        final NodeRow node = node(fleet, endpoint == null ? HostPort.unbracketed(name) : endpoint.host());
        final List<ChunkRow> there = fleet.chunks().stream()
                .filter(chunk -> chunk.node() == node.node())
                .toList();
        final List<ChunkRow> found = there.stream()
                .filter(chunk -> endpoint == null || chunk.port() == endpoint.port())
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw new ToolException(
                there.isEmpty()
                        ? "no chunk is on node " + fleet.nodeName(node.node())
                        : "which chunk? On node " + fleet.nodeName(node.node()) + " there "
                                + (there.size() == 1 ? "is " : "are ")
                                + there.stream().map(fleet::name).collect(Collectors.joining(", ")));
    }

    /**
     * A node by name.
     *
     * @param name its host name, with or without the domain, or its data IP.
     * @throws ToolException if there is none, or more than one.
     */
    public static NodeRow node(final Fleet fleet, final String name) {
        List<NodeRow> found = called(fleet.nodes(), name);
        if (found.isEmpty()) {
            final String host = name.toLowerCase(Locale.ROOT) + '.';
            found = fleet.nodes().stream()
                    .filter(node -> node.name().toLowerCase(Locale.ROOT).startsWith(host))
                    .toList();
        }
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw new ToolException(
                found.isEmpty()
                        ? "no node '" + name + "'"
                                + nearest(
                                        name,
                                        fleet.nodes().stream()
                                                .map(NodeRow::name)
                                                .toList())
                                + "; 'stowage node list' shows all"
                        : "which node? '" + name + "' is the name of "
                                + found.stream()
                                        .map(node -> node.node() + " (" + node.dataIp() + ')')
                                        .collect(Collectors.joining(", ")));
    }

    /** The nodes whose whole name, in any case, or whose data IP this is. */
    public static List<NodeRow> called(final List<NodeRow> nodes, final String name) {
        final String ip = canonical(name);
        return nodes.stream()
                .filter(node -> node.name().equalsIgnoreCase(name)
                        || (!ip.isEmpty() && canonical(node.dataIp()).equals(ip)))
                .toList();
    }

    /**
     * A pool by name or id.
     *
     * @throws ToolException if there is none.
     */
    public static PoolRow pool(final Fleet fleet, final String name) {
        return fleet.pools().stream()
                .filter(pool -> pool.name().equals(name))
                .findFirst()
                .or(() -> fleet.pools().stream()
                        .filter(pool -> Integer.toString(pool.pool()).equals(name))
                        .findFirst())
                .orElseThrow(() -> new ToolException("no storage pool '" + name + "'"
                        + nearest(
                                name, fleet.pools().stream().map(PoolRow::name).toList())
                        + "; 'stowage pool list' shows all"));
    }

    private static String nearest(final String name, final List<String> known) {
        final String nearest = NearestName.near(name, known);
        return nearest.isEmpty() ? "" : "; the nearest one is '" + nearest + "'";
    }

    /** Null where the name is a node's alone. Without brackets the last group of an IPv6 address would be taken for a port. */
    private static @Nullable HostPort endpointOf(final String name) {
        try {
            return isIp(name) ? null : HostPort.parseLenient(name);
        } catch (final IllegalArgumentException noEndpoint) {
            return null;
        }
    }

    private static boolean isIp(final String text) {
        return !canonical(text).isEmpty();
    }

    /** An address as the server writes it; empty where it is none. */
    private static String canonical(final String text) {
        try {
            final IpAddresses.Words words = IpAddresses.parse(text);
            return IpAddresses.format(words.high(), words.low());
        } catch (final IllegalArgumentException notAnAddress) {
            return "";
        }
    }

    /** Whether its segments are rebuilt from others, and not moved. */
    public static boolean isDead(final ChunkRow chunk) {
        return chunk.health() == Health.DISCONNECTED || chunk.health() == Health.LOST;
    }
}
