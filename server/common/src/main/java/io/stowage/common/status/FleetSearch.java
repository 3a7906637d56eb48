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

/** Resolves user-supplied names and IDs to chunks, nodes and pools, with helpful errors. */
public final class FleetSearch {
    private FleetSearch() {}

    /**
     * Returns the chunk with this ID.
     *
     * @throws ToolException if there is none.
     */
    public static ChunkRow chunk(final Fleet fleet, final int id) {
        final ChunkRow chunk = fleet.find(id);
        if (chunk == null) {
            throw new ToolException("no chunk " + id + "; 'stowage chunk list' shows all");
        }
        return chunk;
    }

    /**
     * Returns the chunk with this name.
     *
     * @param name as in {@code n3:10201} or {@code 10.0.0.3:10201}; the port is optional if the node has one chunk.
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
     * Returns the node with this name.
     *
     * @param name its host name, with or without the domain, or its data IP.
     * @throws ToolException if there is none, or more than one.
     */
    public static NodeRow node(final Fleet fleet, final String name) {
        List<NodeRow> found = nodesNamed(fleet.nodes(), name);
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

    /** Returns the nodes whose full name (ignoring case) or data IP equals {@code name}. */
    public static List<NodeRow> nodesNamed(final List<NodeRow> nodes, final String name) {
        final String ip = canonical(name);
        return nodes.stream()
                .filter(node -> node.name().equalsIgnoreCase(name)
                        || (!ip.isEmpty() && canonical(node.dataIp()).equals(ip)))
                .toList();
    }

    /**
     * Returns the pool with this name or ID.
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

    /**
     * Parses HOST:PORT, or returns null if there is no port. Checks for a plain IP address first, because the last
     * group of an IPv6 address looks like a port.
     */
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

    /** Returns an IP address in the server's format; empty if the text is not an IP address. */
    private static String canonical(final String text) {
        try {
            final IpAddresses.Words words = IpAddresses.parse(text);
            return IpAddresses.format(words.high(), words.low());
        } catch (final IllegalArgumentException notAnAddress) {
            return "";
        }
    }

    /** Returns whether a chunk is DISCONNECTED or LOST, so that its segments must be rebuilt and cannot be moved. */
    public static boolean isDead(final ChunkRow chunk) {
        return chunk.health() == Health.DISCONNECTED || chunk.health() == Health.LOST;
    }
}
