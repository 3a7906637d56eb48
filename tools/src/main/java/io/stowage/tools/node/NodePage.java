package io.stowage.tools.node;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.IoLoad;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.Health;
import io.stowage.common.status.Usage;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import io.stowage.tools.chunk.ChunkLists;
import io.stowage.tools.chunk.ChunkLoads;
import io.stowage.tools.chunk.DiskLines;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.load.LoadText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The output of {@code node show}: a node's location, last keepalive, free space and chunks. */
final class NodePage {
    /** The chunk list columns that are omitted, because the page header already shows them. */
    private static final Set<String> NODE_COLUMNS = Set.of("NODE", "ZONE", "RACK", "BRICK");

    private NodePage() {}

    /** Builds the page. {@code json} is the node's entry from {@code node list}, and is extended in place. */
    static Page of(
            final NodeRow node,
            final Map<String, @Nullable Object> json,
            final Fleet fleet,
            final BlockingQueries operator) {
        final List<ChunkRow> chunks = fleet.chunks().stream()
                .filter(chunk -> chunk.node() == node.node())
                .toList();
        final ChunkLoads loads = new ChunkLoads(
                fleet.chunks(),
                chunks.stream()
                        .flatMap(chunk -> operator.space(chunk.chunk()).stream())
                        .toList());
        final Listing<ChunkRow> all = ChunkLists.listing(chunks, fleet, loads, operator);
        final List<Column<ChunkRow>> columns = all.columns().stream()
                .filter(column -> !NODE_COLUMNS.contains(column.title()))
                .toList();
        final Listing<ChunkRow> disks =
                new Listing<>(all.rows(), all.toJson(), columns, "no chunks; start 'stowage agent' there");
        final long lastKeepAliveMs =
                chunks.stream().mapToLong(ChunkRow::lastKeepAliveMs).max().orElse(0);
        json.put("lastKeepAlive", lastKeepAliveMs);
        json.put("disks", disks.json());
        final DiskLines health = DiskLines.of(operator, fleet, chunk -> fleet.nodeOf(chunk) == node.node());
        json.put("diskHealth", health.json());
        final IoLoad load = operator.load().byNode().getOrDefault(node.node(), IoLoad.NONE);
        json.put("load", LoadText.json(load));

        final List<String> lines = new ArrayList<>();
        lines.add(
                "node      " + node.node() + ": " + (node.name().isEmpty() ? "" : node.name() + ", ") + node.dataIp());
        lines.add("place     zone " + node.zone() + ", rack " + node.rack()
                + (node.brick().isEmpty() ? "" : ", brick " + node.brick()));
        lines.add("state     "
                + chunks.stream().map(Usage::of).reduce(Usage.NONE, Usage::plus).state());
        if (node.maintenance()) {
            lines.add("          in maintenance until "
                    + (node.maintenanceUntilMs() == 0
                            ? "'stowage node maintenance " + node.node() + " off'"
                            : time(node.maintenanceUntilMs())));
        }
        lines.add("last seen " + Text.ago(lastKeepAliveMs, operator.status().timeMs())
                + (lastKeepAliveMs == 0 ? "" : ", " + time(lastKeepAliveMs)));
        lines.add("holds     " + loads.total(chunks));
        lines.add("space     " + describeFreeSpace(chunks, ChunkRow::capacityBytes, ChunkRow::capacityAllocated));
        if (chunks.stream().anyMatch(chunk -> chunk.performanceBytes() > 0)) {
            lines.add("perform.  "
                    + describeFreeSpace(chunks, ChunkRow::performanceBytes, ChunkRow::performanceAllocated));
        }
        lines.add("load      " + LoadText.line(load));
        return Page.of(json, style -> String.join("\n", lines) + "\n\n" + disks.text(style) + health.text());
    }

    private static String describeFreeSpace(
            final List<ChunkRow> chunks,
            final ToLongFunction<ChunkRow> capacity,
            final ToLongFunction<ChunkRow> allocated) {
        final ToLongFunction<ChunkRow> free =
                chunk -> Math.max(0, capacity.applyAsLong(chunk) - allocated.applyAsLong(chunk));
        final long lost = sum(chunks, chunk -> chunk.health() == Health.LOST, capacity);
        final long idle = sum(chunks, chunk -> chunk.health() != Health.LOST && !Fill.takesNewData(chunk), free);
        return Text.bytes(sum(chunks, Fill::takesNewData, free)) + " free on chunks that take new data"
                + (idle == 0 ? "" : ", " + Text.bytes(idle) + " on others")
                + (lost == 0 ? "" : "; " + Text.bytes(lost) + " lost");
    }

    private static long sum(
            final List<ChunkRow> chunks, final Predicate<ChunkRow> which, final ToLongFunction<ChunkRow> bytes) {
        return chunks.stream().filter(which).mapToLong(bytes).sum();
    }

    private static Instant time(final long ms) {
        return Instant.ofEpochMilli(ms).truncatedTo(ChronoUnit.SECONDS);
    }
}
