package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static io.stowage.client.keeper.PolicyCluster.TIERED;

import io.stowage.codecs.ConfigKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Volumes that grow, shrink, move and change their policies, on nine nodes in two zones whose PERFORMANCE tier is too small for them. */
final class RandomVolumes implements AutoCloseable {
    private static final int NODES = 9;
    private static final int VOLUMES = 6;
    private static final List<ExtentPolicy> POLICIES = List.of(
            TIERED,
            TIERED,
            ExtentPolicy.tiered(FAST, Store.REPLICAS),
            ExtentPolicy.tiered(FAST, ExtentKind.replicas(Store.THIN, Store.MIB, 3)),
            ExtentPolicy.of(PINNED),
            ExtentPolicy.of(CODED),
            ExtentPolicy.of(Store.REPLICAS),
            ExtentPolicy.of(ExtentKind.replicas(Store.THIN, Store.MIB, 3)));

    private static final class Volume {
        private final List<Long> ids = new ArrayList<>();
        private ExtentPolicy policy = TIERED;
    }

    final PolicyCluster cluster;

    private final Random random;
    private final Store store;
    private final List<Volume> volumes = new ArrayList<>();

    RandomVolumes(final long seed, final Random random) {
        this.random = random;
        cluster = new PolicyCluster(seed, settings -> {
            settings.slowIdleNs = TimeUnit.SECONDS.toNanos(40);
            settings.normalIdleNs = TimeUnit.SECONDS.toNanos(20);
            settings.elevationWindowNs = TimeUnit.SECONDS.toNanos(12);
            settings.attachmentDelayNs = TimeUnit.SECONDS.toNanos(5);
            settings.policyScanIntervalNs = TimeUnit.SECONDS.toNanos(1);
        });
        store = cluster.store;
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
        store.configure(ConfigKey.MODE_STAY_MS, 5_000);
        store.configure(ConfigKey.BALANCE_START_PPM, 10_000);
        for (int node = 0; node < NODES; node++) {
            store.zone = "z" + node % 2;
            store.rack = "r" + node % 4;
            cluster.addNodes(1, 60, 12);
        }
        for (int i = 0; i < VOLUMES; i++) {
            final Volume volume = new Volume();
            volume.policy = TIERED.attachedTo(1 + random.nextInt(NODES));
            volume.ids.addAll(cluster.fill(5, volume.policy));
            volumes.add(volume);
        }
    }

    void use() throws IOException {
        final Volume volume = volumes.get(random.nextInt(VOLUMES));
        final List<Long> stored =
                volume.ids.stream().filter(id -> store.table.extent(id) != null).toList();
        final ExtentPolicy was = volume.policy;
        final int node = random.nextInt(NODES + 1);
        switch (random.nextInt(40)) {
            case 0, 1, 2 -> {
                final var _ = cluster.allocate(was);
                volume.ids.add(cluster.lastId());
            }
            case 3, 4 -> {
                if (stored.size() > 3) {
                    store.delete(stored.get(random.nextInt(stored.size())));
                }
            }
            case 5, 6, 7 -> {
                final ExtentPolicy kinds = POLICIES.get(random.nextInt(POLICIES.size()));
                volume.policy = kinds.attachedTo(was.attachedNode()).preferZone(was.preferredZone());
            }
            case 8 -> volume.policy = was.attachedTo(node);
            case 9 -> volume.policy = was.preferZone(node == 0 ? 0 : cluster.zoneOf(node));
            default -> {
                if (!stored.isEmpty()) {
                    store.write(stored.get(random.nextInt(stored.size())));
                }
            }
        }
        cluster.setPolicy(volume.ids, volume.policy);
        // The first two volumes are hot.
        volumes.subList(0, 2).forEach(hot -> hot.ids.forEach(id -> store.keeper.touch(id, store.nowNs())));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
