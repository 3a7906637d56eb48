package io.stowage.bench.placement.own;

import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.bench.placement.site.Placer;
import io.stowage.bench.placement.site.Site;
import io.stowage.codecs.ConfigKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Places extents on a small test cluster with Stowage's engine, one per request. */
public final class EnginePlacer implements Placer {
    private static final long SEGMENT_BYTES = 256L << 20;

    private final Locations locations = new Locations();
    private final List<Integer> rebuilt = new ArrayList<>();
    private final RequestShape shape;
    private final EngineCluster own;
    private final int[] indexOfId;
    private int lost;

    /**
     * Starts an engine with the nodes of the test cluster {@code site}.
     *
     * @param keepsHeadroom whether new data must leave the default amount of free space, instead of none.
     */
    public EnginePlacer(final Site site, final boolean keepsHeadroom) {
        shape = site.parity() == 0
                ? RequestShape.replicas(RequestShape.BATCHED, site.data(), SEGMENT_BYTES, 1)
                : RequestShape.coded(RequestShape.BATCHED, site.data(), site.parity(), SEGMENT_BYTES, 1);
        own = new EngineCluster(cluster(site), 0);
        own.configure(ConfigKey.EXTENT_BYTES, SEGMENT_BYTES);
        if (!keepsHeadroom) {
            own.configure(ConfigKey.HEADROOM_NEW_PPM, 0);
            own.configure(ConfigKey.HEADROOM_PROTECT_PPM, 0);
            own.configure(ConfigKey.REBUILD_HEADROOM, 0);
        }
        indexOfId = new int[own.maxId() + 1];
        for (int i = 0; i < site.capacities().size(); i++) {
            indexOfId[own.id(i)] = i;
        }
    }

    private static Cluster cluster(final Site site) {
        return new Cluster(IntStream.range(0, site.capacities().size())
                .mapToObj(i -> {
                    final String zone = "z" + i % site.zones();
                    return new ClusterChunk(
                            i, zone, zone + "-r0", "n" + i, site.capacities().get(i) * SEGMENT_BYTES, 0);
                })
                .toList());
    }

    @Override
    public int[] place() {
        own.reserve(shape, locations);
        final int[] nodes = new int[locations.count()];
        Arrays.setAll(nodes, segment -> indexOfId[locations.chunk(segment)]);
        return nodes;
    }

    @Override
    public void lose(final int node) {
        lost = node;
        own.isolate(node, true);
    }

    @Override
    public boolean rebuild(final int[] extent) {
        final int[] others = Arrays.stream(extent).filter(node -> node != lost).toArray();
        final int destination = own.rebuild(shape, lost, others);
        if (destination != 0) {
            rebuilt.add(destination);
        }
        return destination != 0;
    }

    @Override
    public void regain() {
        own.freeRebuilt(shape, rebuilt);
        rebuilt.clear();
        own.isolate(lost, false);
    }

    @Override
    public void close() {
        own.verify();
        own.close();
    }
}
