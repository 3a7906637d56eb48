package io.stowage.console;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.Json;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialises all nodes and chunks for the console's map, which {@code fleet.js} draws. Rows are arrays without field
 * names, because ten thousand may be sent every few seconds.
 */
final class FleetJson {
    private FleetJson() {}

    static Map<String, @Nullable Object> of(final Fleet fleet) {
        return Json.with(
                        "pools",
                        fleet.pools().stream()
                                .map(pool -> List.of(pool.pool(), pool.name()))
                                .toList())
                .with(
                        "nodes",
                        fleet.nodes().stream()
                                .map(node -> List.of(
                                        node.node(),
                                        fleet.nodeName(node.node()),
                                        node.dataIp(),
                                        node.zone(),
                                        node.rack(),
                                        node.brick()))
                                .toList())
                .with("chunks", fleet.chunks().stream().map(FleetJson::row).toList());
    }

    private static List<Object> row(final ChunkRow chunk) {
        return List.of(
                chunk.chunk(),
                chunk.node(),
                chunk.port(),
                chunk.pool(),
                StatusSnapshot.stateOf(chunk),
                chunk.lastKeepAliveMs(),
                chunk.capacityBytes(),
                chunk.capacityAllocated(),
                chunk.performanceBytes(),
                chunk.performanceAllocated());
    }
}
