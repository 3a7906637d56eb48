package io.stowage.server.admin;

import static io.stowage.server.admin.ClusterMetricsCollector.lower;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.IoLoad;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.state.DiskTable;
import io.stowage.server.admin.ChunkMetric.Scope;
import io.stowage.server.health.Figures;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Predicate;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.LongArrayList;

/**
 * The chunk metrics of one scrape, summed for each group of chunks with the same labels. They are held in primitive
 * columns, because collecting several objects per sample can pause the leader for longer than the election timeout.
 */
final class ChunkSums {
    private static final long ABSENT = Long.MIN_VALUE;

    private final Scope scope;
    private final List<Labels> groups = new ArrayList<>();

    /** A column with one value per group, for each metric and the values of its own labels, such as the tier. */
    private final Map<ChunkMetric, Map<List<String>, LongArrayList>> columns = new EnumMap<>(ChunkMetric.class);

    ChunkSums(final Scope scope) {
        this.scope = scope;
    }

    /** Adds all chunks, and returns this object. */
    ChunkSums read(final BlockingQueries state) {
        final Map<Integer, String> pools = new HashMap<>();
        state.pools().forEach(row -> pools.put(row.pool(), row.name()));
        final Map<Integer, NodeLocation> nodes = new HashMap<>();
        state.nodes()
                .forEach(row ->
                        nodes.put(row.node(), new NodeLocation(row.name(), row.zone(), row.rack(), row.brick())));
        final Int2IntHashMap groupOfChunk = new Int2IntHashMap(-1);
        final Map<List<String>, Integer> groupOfLabels = new HashMap<>();
        final List<String> labelNames = scope.labels();
        new QuerySender(state).readChunks(row -> {
            final NodeLocation node = nodes.getOrDefault((int) row.node(), NodeLocation.UNKNOWN);
            final String pool = pools.getOrDefault((int) row.pool(), "");
            final List<String> labels = scope == Scope.RACK
                    ? List.of(node.zone, node.rack, pool)
                    : List.of(endpoint(row), node.name, node.brick, node.zone, node.rack, pool);
            final int group = groupOfLabels.computeIfAbsent(labels, _ -> {
                groups.add(Labels.of(labelNames, labels));
                return groups.size() - 1;
            });
            add(group, row);
            groupOfChunk.put((int) row.chunk(), group);
            return null;
        });
        state.space().forEach(row -> add(groupOfChunk.get(row.chunk()), row));
        new FleetQueries(state).disks(true).forEach(disk -> add(groupOfChunk.get(disk.chunk()), disk));
        return this;
    }

    void addTo(final MetricPage page) {
        for (final ChunkMetric each : columns.keySet()) {
            final Metric metric = each.of(scope);
            forEachSample(each, (labels, value) -> page.add(metric, value, labels));
        }
    }

    /** Writes the metrics whose names pass the filter, as lines that are valid in Prometheus text and OpenMetrics. */
    void write(final PrintStream out, final Predicate<String> filter) {
        final StringBuilder line = new StringBuilder();
        for (final ChunkMetric each : columns.keySet()) {
            final Metric metric = each.of(scope);
            final String name = metric.metricName();
            if (filter.test(name)) {
                out.print("# HELP " + name + ' ' + metric.description() + "\n# TYPE " + name + " gauge\n");
                forEachSample(each, (labels, value) -> {
                    line.setLength(0);
                    line.append(name);
                    for (int i = 0; i < labels.size(); i++) {
                        line.append(i == 0 ? '{' : ',').append(labels.getName(i));
                        line.append("=\"").append(escape(labels.getValue(i))).append('"');
                    }
                    line.append("} ").append(value).append('\n');
                    out.writeBytes(line.toString().getBytes(StandardCharsets.UTF_8));
                });
            }
        }
    }

    private static String escape(final String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private void forEachSample(final ChunkMetric metric, final ObjDoubleConsumer<Labels> consumer) {
        columns.getOrDefault(metric, Map.of()).forEach((labels, column) -> {
            final Labels own = Labels.of(metric.ownLabels(), labels);
            for (int group = 0; group < column.size(); group++) {
                if (column.getLong(group) != ABSENT) {
                    consumer.accept(groups.get(group).merge(own), (double) column.getLong(group));
                }
            }
        });
    }

    private void add(final int group, final ChunksReplyDecoder.RowsDecoder row) {
        for (final Health health : Health.values()) {
            if (health != Health.NULL_VAL) {
                add(group, ChunkMetric.HEALTH, row.health() == health ? 1 : 0, lower(health));
            }
        }
        add(group, ChunkMetric.ISOLATED, row.isolation() == Isolation.NONE ? 0 : 1);
        add(group, ChunkMetric.DEGRADED, 0);
        add(group, ChunkMetric.SCORE_LOST, 0);
        add(group, ChunkMetric.REMOVING, row.adminState() == AdminState.REMOVING ? 1 : 0);
        add(group, ChunkMetric.SLOTS, row.slots());
        final IoLoad load = IoLoad.of(row);
        add(group, ChunkMetric.LOAD_UNKNOWN, load.unknownChunks());
        if (load.isKnown()) {
            add(group, ChunkMetric.READS, load.readIops());
            add(group, ChunkMetric.WRITES, load.writeIops());
            add(group, ChunkMetric.READ_BYTES, load.readBytesPerSecond());
            add(group, ChunkMetric.WRITTEN_BYTES, load.writeBytesPerSecond());
        }
        add(group, ChunkMetric.RUNNING, row.running());
    }

    private void add(final int group, final DiskRow disk) {
        add(group, ChunkMetric.DEGRADED, 1);
        add(group, ChunkMetric.SCORE_LOST, DiskTable.FULL_SCORE - disk.score());
    }

    private void add(final int group, final SpaceRow row) {
        final String tier = lower(row.tier());
        add(group, ChunkMetric.CAPACITY, row.capacity(), tier);
        add(group, ChunkMetric.FAILED, row.failed(), tier);
        add(group, ChunkMetric.ALLOCATED, row.thick(), tier, "thick");
        add(group, ChunkMetric.ALLOCATED, row.thickPending(), tier, "thick_pending");
        add(group, ChunkMetric.ALLOCATED, row.thickRx(), tier, "thick_rx");
        add(group, ChunkMetric.ALLOCATED, row.thinUsed(), tier, "thin_used");
        add(group, ChunkMetric.ALLOCATED, row.thinNewFresh() + row.thinNewAging(), tier, "thin_new");
        add(group, ChunkMetric.ALLOCATED, row.thinPending(), tier, "thin_pending");
        add(group, ChunkMetric.ALLOCATED, row.thinRx(), tier, "thin_rx");
        add(group, ChunkMetric.ALLOCATED, row.prefetched(), tier, "prefetched");
        add(group, ChunkMetric.THIN_NOMINAL, row.thinNominal(), tier);
        add(group, ChunkMetric.SEGMENTS, row.segments(), tier);
    }

    private void add(final int group, final ChunkMetric metric, final long value, final String... labels) {
        if (group < 0) {
            return; // The chunk registered during this scrape, and appears in the next.
        }
        final LongArrayList column = columns.computeIfAbsent(metric, _ -> new LinkedHashMap<>())
                .computeIfAbsent(List.of(labels), _ -> new LongArrayList(groups.size(), ABSENT));
        while (column.size() <= group) {
            column.addLong(ABSENT);
        }
        column.setLong(group, column.getLong(group) == ABSENT ? value : column.getLong(group) + value);
    }

    private static String endpoint(final ChunksReplyDecoder.RowsDecoder row) {
        return Figures.address(IpAddresses.format(row.ip().high(), row.ip().low()), row.port());
    }

    /** A node's name and failure domains. */
    private record NodeLocation(String name, String zone, String rack, String brick) {
        static final NodeLocation UNKNOWN = new NodeLocation("", "", "", "");
    }
}
