package io.stowage.client.blocking;

import io.stowage.client.blocking.internal.QuerySender;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The I/O load of a cluster, as of each chunk's last keepalive. Nodes, pools and zones without chunks are not listed.
 *
 * @param cluster the sum of all chunks.
 * @param byZone  the sums by zone name.
 * @param byPool  the sums by pool id.
 * @param byNode  the sums by node id.
 * @param byChunk the load by chunk id.
 */
public record LoadReport(
        IoLoad cluster,
        Map<String, IoLoad> byZone,
        Map<Integer, IoLoad> byPool,
        Map<Integer, IoLoad> byNode,
        Map<Integer, IoLoad> byChunk) {
    private record Row(int chunk, int node, int pool, IoLoad load) {}

    static LoadReport read(final BlockingQueries state, final QuerySender sender) {
        final List<Row> rows = sender.readChunks(
                row -> new Row((int) row.chunk(), (int) row.node(), (int) row.pool(), IoLoad.of(row)));
        final Map<Integer, String> zoneOfNode = new HashMap<>();
        state.nodes().forEach(node -> zoneOfNode.put(node.node(), node.zone()));

        IoLoad cluster = IoLoad.NONE;
        final Map<String, IoLoad> byZone = new TreeMap<>();
        final Map<Integer, IoLoad> byPool = new TreeMap<>();
        final Map<Integer, IoLoad> byNode = new TreeMap<>();
        final Map<Integer, IoLoad> byChunk = new TreeMap<>();
        for (final Row row : rows) {
            final String zone = zoneOfNode.get(row.node);
            // Without a zone, the node was removed between the two listings.
            if (zone != null) {
                cluster = cluster.plus(row.load);
                byZone.merge(zone, row.load, IoLoad::plus);
                byPool.merge(row.pool, row.load, IoLoad::plus);
                byNode.merge(row.node, row.load, IoLoad::plus);
                byChunk.put(row.chunk, row.load);
            }
        }
        return new LoadReport(
                cluster,
                Collections.unmodifiableMap(byZone),
                Collections.unmodifiableMap(byPool),
                Collections.unmodifiableMap(byNode),
                Collections.unmodifiableMap(byChunk));
    }
}
