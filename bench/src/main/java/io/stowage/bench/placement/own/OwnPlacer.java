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

/** Places extents on a site with Stowage's engine, one per request. */
public final class OwnPlacer implements Placer {
    private static final long SEGMENT_BYTES = 256L << 20;

    private final Locations locations = new Locations();
    private final List<Integer> rebuilt = new ArrayList<>();
    private final Ask ask;
    private final OwnCluster own;
    private final int[] indexOfId;
    private int lost;

    /**
     * Registers the site's nodes.
     *
     * @param keepsRoom whether to use the default headroom instead of none.
     */
    public OwnPlacer(final Site site, final boolean keepsRoom) {
        ask = site.parity() == 0
                ? Ask.replicas(Ask.BATCHED, site.data(), SEGMENT_BYTES, 1)
                : Ask.coded(Ask.BATCHED, site.data(), site.parity(), SEGMENT_BYTES, 1);
        own = new OwnCluster(cluster(site), 0);
        own.configure(ConfigKey.EXTENT_BYTES, SEGMENT_BYTES);
        if (!keepsRoom) {
            own.configure(ConfigKey.HEADROOM_NEW_PPM, 0);
            own.configure(ConfigKey.HEADROOM_PROTECT_PPM, 0);
            own.configure(ConfigKey.REBUILD_HEADROOM, 0);
        }
        indexOfId = new int[own.maxId() + 1];
        for (int i = 0; i < site.rooms().size(); i++) {
            indexOfId[own.id(i)] = i;
        }
    }

    private static Cluster cluster(final Site site) {
        return new Cluster(IntStream.range(0, site.rooms().size())
                .mapToObj(i -> {
                    final String zone = "z" + i % site.zones();
                    return new ClusterChunk(
                            i, zone, zone + "-r0", "n" + i, site.rooms().get(i) * SEGMENT_BYTES, 0);
                })
                .toList());
    }

    @Override
    public int[] place() {
        own.reserve(ask, locations);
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
        final int destination = own.rebuild(ask, lost, others);
        if (destination != 0) {
            rebuilt.add(destination);
        }
        return destination != 0;
    }

    @Override
    public void regain() {
        own.forgetRebuilt(ask, rebuilt);
        rebuilt.clear();
        own.isolate(lost, false);
    }

    @Override
    public void close() {
        own.verify();
        own.close();
    }
}
