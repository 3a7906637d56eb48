package io.stowage.planner;

import io.stowage.codecs.Priority;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Place;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds a sandbox cluster from an inventory, with Stowage's default settings: one pool for each device class, and one
 * chunk for each disk that is not {@code OUT}.
 */
public final class InventoryLoader {
    private static final int MAX_POOLS = 1_000;
    private static final int MAX_PORT = 65_535;

    /** The private IPv6 prefix of the nodes' made-up addresses, which are never contacted. */
    private static final long ADDRESS_PREFIX = 0xFD57_0001_0000_0000L;

    private static final long MISSING_PREFIX = 0xFD57_0003_0000_0000L;

    private final Sandbox sandbox;
    private final FleetBuilder fleet;
    private final Inventory inventory;
    private final Set<Integer> inMaintenance = new TreeSet<>();

    private InventoryLoader(final Sandbox sandbox, final Inventory inventory) {
        this.sandbox = sandbox;
        this.inventory = inventory;
        fleet = new FleetBuilder(sandbox);
    }

    /** Returns a new sandbox that holds the inventory, without a survival rule. The caller must close it. */
    public static Sandbox load(final Inventory inventory) {
        return load(inventory, SurvivalRule.NONE);
    }

    /** Returns a new sandbox that holds the inventory, with a survival rule for all pools. The caller must close it. */
    public static Sandbox load(final Inventory inventory, final SurvivalRule rule) {
        final List<Disk> disks = inventory.disks().stream()
                .filter(disk -> disk.state() != Disk.State.OUT)
                .toList();
        final Map<Place, List<Disk>> nodes =
                disks.stream().collect(Collectors.groupingBy(Disk::place, LinkedHashMap::new, Collectors.toList()));
        final List<String> pools =
                disks.stream().map(InventoryLoader::pool).distinct().sorted().toList();
        if (pools.size() > MAX_POOLS) {
            throw new ToolException("there are " + Text.count(pools.size()) + " classes of disks, and a plan takes "
                    + Text.count(MAX_POOLS) + " pools; make one of all by --one-pool");
        }
        final Sandbox sandbox = Sandbox.empty(
                nodes.size(),
                disks.stream().mapToInt(InventoryLoader::partCount).sum(),
                pools.size());
        try {
            new InventoryLoader(sandbox, inventory).load(pools, nodes);
            if (rule != SurvivalRule.NONE) {
                final Map<String, Redundancy> planned = new HashMap<>();
                disks.forEach(disk -> planned.putIfAbsent(
                        pool(disk), inventory.redundancy(disk.deviceClass()).planned()));
                SandboxRules.require(sandbox, rule);
                SandboxRules.assume(sandbox, pool -> planned.getOrDefault(pool, Redundancy.DEFAULT));
            }
            return sandbox;
        } catch (final RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    /**
     * Adds a lost, draining node to the simulated cluster for each replica or shard that a pool's data lacks, so that
     * the engine finds space for it as for any rebuild.
     */
    static void addMissingCopies(final Sandbox sandbox, final List<Undersized> pools) {
        final FleetBuilder fleet = new FleetBuilder(sandbox);
        final List<FleetBuilder.Chunk> chunks = new ArrayList<>();
        long number = 0;
        for (final Undersized pool : pools) {
            for (int copy = 0; copy < pool.missingCopies(); copy++) {
                final IpAddresses.Words ip = new IpAddresses.Words(MISSING_PREFIX, ++number);
                fleet.node(
                        ip,
                        "(missing copy " + number + ')',
                        FleetBuilder.validName(pool.place().zone()),
                        FleetBuilder.validName(pool.place().rack()),
                        "");
                for (int part = 0; part < pool.partCount(); part++) {
                    final FleetBuilder.Chunk chunk = fleet.chunk(0, ip, part + 1, pool.pool());
                    final long bytes = share(pool.copyBytes(), pool.partCount(), part);
                    fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, bytes), false);
                    addUsage(fleet, chunk, bytes, pool.redundancy());
                    chunks.add(chunk);
                }
            }
        }
        // An inventory has at most one width for each pool, and each width has been reported by one extent manager.
        fleet.report(sandbox.queries().pools().size() + 1);
        chunks.forEach(fleet::lose);
        chunks.forEach(fleet::drain);
    }

    private static void addUsage(
            final FleetBuilder fleet, final FleetBuilder.Chunk chunk, final long bytes, final Redundancy redundancy) {
        final long segmentBytes = Setting.EXTENT_BYTES.defaultValue() / redundancy.dataSegments();
        fleet.addUsage(
                chunk,
                Tier.CAPACITY,
                Priority.NORMAL,
                Math.ceilDiv(bytes, segmentBytes),
                bytes,
                1L << redundancy.segments());
    }

    private void load(final List<String> pools, final Map<Place, List<Disk>> nodes) {
        pools.forEach(fleet::pool);
        long number = 0;
        for (final Map.Entry<Place, List<Disk>> node : nodes.entrySet()) {
            addNode(new IpAddresses.Words(ADDRESS_PREFIX, ++number), node.getKey(), node.getValue());
        }
        inMaintenance.forEach(node -> fleet.maintenance(node, true));
        fleet.report();
        if (nodes.values().stream().flatMap(List::stream).anyMatch(disk -> partCount(disk) > 1)) {
            sandbox.notes()
                    .add("What is listed as one disk of more than " + Text.bytes(Limits.MAX_BYTES)
                            + " counts as several of equal size.");
        }
    }

    private void addNode(final IpAddresses.Words ip, final Place place, final List<Disk> disks) {
        if (disks.stream().mapToInt(InventoryLoader::partCount).sum() > MAX_PORT) {
            throw new ToolException("node " + place.node() + " has more than " + Text.count(MAX_PORT)
                    + " disks, the most that a node can have");
        }
        fleet.node(
                ip,
                FleetBuilder.validName(place.node()),
                FleetBuilder.validName(place.zone()),
                FleetBuilder.validName(place.rack()),
                "");
        int port = 0;
        for (final Disk disk : disks) {
            for (int part = 0; part < partCount(disk); part++) {
                fill(fleet.chunk(0, ip, ++port, pool(disk)), disk, part);
            }
        }
    }

    private void fill(final FleetBuilder.Chunk chunk, final Disk disk, final int part) {
        sandbox.diskNames().put(chunk.id(), disk.title());
        final int parts = partCount(disk);
        sandbox.list(
                chunk.id(),
                new Sandbox.Listed(disk.dataRange().dividedBy(parts), share(disk.metadataBytes(), parts, part)));
        final long capacity = Math.max(1, disk.capacityBytes() - disk.metadataBytes());
        fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, share(capacity, parts, part)), false);
        addUsage(
                fleet,
                chunk,
                share(disk.dataBytes(), parts, part),
                inventory.redundancy(disk.deviceClass()).planned());
        switch (disk.state()) {
            case UP, OUT -> {}
            case MAINTENANCE -> inMaintenance.add(chunk.node());
            case DRAINING -> fleet.drain(chunk);
            case DOWN -> fleet.lose(chunk);
        }
    }

    static String pool(final Disk disk) {
        return pool(disk.deviceClass());
    }

    static String pool(final String name) {
        return name.isEmpty() || name.equalsIgnoreCase(Vocabulary.DEFAULT_POOL)
                ? Vocabulary.DEFAULT_POOL
                : FleetBuilder.validName(name);
    }

    /**
     * Returns the number of chunks that model a disk. A datanode that is listed as one disk may exceed the maximum
     * chunk size.
     */
    private static int partCount(final Disk disk) {
        return (int) Math.ceilDiv(Math.max(disk.capacityBytes(), disk.usedBytes()), Limits.MAX_BYTES);
    }

    private static long share(final long bytes, final int partCount, final int part) {
        return bytes / partCount + (part < bytes % partCount ? 1 : 0);
    }
}
