package io.stowage.system.answers;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A simulated store with a random topology, mixed layouts, stale segments and nodes that are away. */
final class RandomSite implements AutoCloseable {
    /** By the names that {@code status} gives them. Each extent holds one mebibyte of data. */
    static final Map<String, ExtentKind> LAYOUTS = new LinkedHashMap<>();

    static {
        LAYOUTS.put("3 replicas", Store.REPLICAS);
        LAYOUTS.put("2", ExtentKind.replicas(Store.THICK, Store.MIB, 2));
        LAYOUTS.put("4+2", ExtentKind.erasureCode(Store.THICK, Store.MIB / 4, 4, 2));
        LAYOUTS.put("2+2", ExtentKind.erasureCode(Store.THICK, Store.MIB / 2, 2, 2));
    }

    record Node(int id, String zone, String rack, List<Disk> disks) {}

    final Store store;
    final List<Node> nodes = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Random random;

    RandomSite(final Random random) {
        this.random = random;
        store = new Store(0, new Random(random.nextLong()));
        // Rebuilds would change the state between an answer and its check.
        store.configure(ConfigKey.RECOVER_DELAY_MS, 3_600_000);
        store.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 0);
        store.configure(ConfigKey.THIN_BLOCK_BYTES, Store.MIB / 4);
        addNodes();
        store.runFor(5_000);
        addData();
        for (int faults = random.nextInt(4); faults > 0; faults--) {
            addFault();
        }
        store.runFor(20_000);
    }

    private void addNodes() {
        final int zones = random.nextInt(3) == 0 ? random.nextInt(2, 4) : 1;
        final int racks = random.nextInt(zones, 6);
        for (int rack = 0; rack < racks || nodes.size() < 6; rack++) {
            store.zone = "z" + rack % racks % zones;
            store.rack = "r" + rack % racks;
            final int rackMebibytes = random.nextInt(12, 40);
            for (int count = random.nextInt(1, 5); count > 0; count--) {
                final int id = nodes.size() + 1;
                final long bytes = Store.MIB * (random.nextInt(4) == 0 ? random.nextInt(12, 80) : rackMebibytes);
                final List<Disk> disks = Stream.generate(() -> store.addDisk(id, bytes))
                        .limit(random.nextInt(5) == 0 ? 2 : 1)
                        .toList();
                nodes.add(new Node(id, store.zone, store.rack, disks));
                story.add("n%d in %s/%s has %d x %d MiB"
                        .formatted(id, store.zone, store.rack, disks.size(), bytes >> 20));
            }
        }
        if (racks >= 3 && random.nextBoolean()) {
            store.configure(ConfigKey.SURVIVE_LOSS_OF, SurvivalRule.RACK.value());
            story.add("data must survive a rack");
        }
    }

    private void addData() {
        for (final String layout : some(LAYOUTS.keySet(), random.nextInt(1, 4))) {
            final int wanted = random.nextInt(4) == 0 ? 200 : random.nextInt(1, 20);
            story.add(allocate(LAYOUTS.get(layout), wanted) + " extents at " + layout);
        }
        writeAll();
    }

    private void addFault() {
        final Node node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(4)) {
            case 0 -> {
                story.add("n" + node.id + " is in maintenance");
                store.server.require(store.server.maintenance(store.operator, node.id, true));
            }
            case 1 -> {
                story.add("n" + node.id + " misses writes");
                node.disks.forEach(disk -> disk.refusesWrites = true);
                writeAll();
            }
            case 2 -> {
                story.add("rack " + node.rack + " is down");
                nodes.stream().filter(each -> each.rack.equals(node.rack)).forEach(each -> setUp(each, false));
            }
            default -> {
                story.add("n" + node.id + " is down");
                setUp(node, false);
            }
        }
    }

    private static void setUp(final Node node, final boolean isUp) {
        node.disks.forEach(disk -> disk.isUp = isUp);
    }

    private void writeAll() {
        store.table.extents().forEach(extent -> store.write(extent.id()));
    }

    /** Allocates up to {@code most} extents, and returns how many were granted. */
    int allocate(final ExtentKind kind, final int most) {
        int granted = 0;
        for (int asked = 0; asked == granted && asked < most; ) {
            final List<CompletableFuture<Extent>> batch = Stream.generate(() -> store.allocate(kind))
                    .limit(Math.min(50, most - asked))
                    .toList();
            // The keeper keeps asking for space that is reserved for rebuilds.
            store.runFor(2_000);
            batch.forEach(allocation -> allocation.cancel(false));
            asked += batch.size();
            granted += (int) batch.stream()
                    .filter(each -> !each.isCompletedExceptionally())
                    .count();
        }
        return granted;
    }

    /** Switches off some nodes, and returns the extents that the disks can then serve with their last write. */
    List<Extent> readableWithout(final Collection<Node> off) {
        final List<Disk> running = off.stream()
                .flatMap(node -> node.disks.stream())
                .filter(disk -> disk.isUp)
                .toList();
        running.forEach(disk -> disk.isUp = false);
        final List<Extent> readable =
                store.table.extents().stream().filter(this::isReadable).toList();
        running.forEach(disk -> disk.isUp = true);
        return readable;
    }

    private boolean isReadable(final Extent extent) {
        final MemoryDisks disks = store.disks;
        return extent.currentChunks().stream()
                        .map(disks::of)
                        .filter(disk -> disk.isUp && disk.generation(extent) >= extent.generation())
                        .count()
                >= extent.kind().needed();
    }

    <T> List<T> some(final Collection<T> all, final int count) {
        final List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, Math.min(count, shuffled.size()));
    }

    @Override
    public String toString() {
        return String.join("; ", story);
    }

    @Override
    public void close() {
        store.close();
    }
}
