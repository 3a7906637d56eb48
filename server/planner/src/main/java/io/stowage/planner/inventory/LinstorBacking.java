package io.stowage.planner.inventory;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The volume group, thin pool, ZFS dataset or directory behind a LINSTOR storage pool. Storage pools that share one each
 * report all of its space.
 *
 * @param driver the kind of storage, such as {@code zfs}, whether thin or thick.
 * @param path the name, such as {@code vg/thin}; empty if unknown.
 */
record LinstorBacking(String pool, String driver, String path, long totalKib, long freeKib) {
    static final String PROPERTY = "StorDriver/StorPoolName";

    static LinstorBacking of(final JsonNode pool, final Map<String, String> properties) {
        final JsonNode sizes = pool.has("free_space") ? pool.get("free_space") : pool;
        final String thinPool = properties.get("StorDriver/ThinPool");
        final String legacyPath = Stream.of("LvmVg", "ZPool", "ZPoolThin", "FileDir")
                .map(key -> properties.getOrDefault("StorDriver/" + key, ""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .map(name -> thinPool == null ? name : name + '/' + thinPool)
                .orElse("");
        return new LinstorBacking(
                Fields.text(pool, "storage_pool_name", "stor_pool_name"),
                InventoryBuilder.key(Fields.text(pool, "provider_kind", "driver"))
                        .replaceAll("_?thin|driver", ""),
                properties.getOrDefault(PROPERTY, legacyPath),
                Fields.scaled(sizes, 1, "total_capacity"),
                Fields.scaled(sizes, 1, "free_capacity"));
    }

    /**
     * Returns whether another storage pool of the node already accounts for this space, and warns about any overlap.
     * The first pool by name counts, so that all nodes keep the same one.
     */
    boolean isDuplicate(final String node, final List<LinstorBacking> ofNode, final InventoryBuilder builder) {
        final List<LinstorBacking> earlier = ofNode.stream()
                .filter(other -> !path.isEmpty() && other.driver.equals(driver) && other.pool.compareTo(pool) < 0)
                .toList();
        final String title = pool + " on " + node + " (" + path + ')';
        if (earlier.stream().anyMatch(this::isSame)) {
            builder.warn("Left out, because another storage pool of the node reports the same space", title);
            return true;
        }
        if (earlier.stream().anyMatch(this::mayOverlap)) {
            builder.warn(
                    "These storage pools may share space with another of their node, which then counts twice", title);
        }
        return false;
    }

    private boolean isSame(final LinstorBacking other) {
        return path.equals(other.path) || (driver.equals("zfs") && mayOverlap(other) && totalKib == other.totalKib);
    }

    private boolean mayOverlap(final LinstorBacking other) {
        return switch (driver) {
            case "zfs" -> root().equals(other.root());
            case "file" -> totalKib == other.totalKib && freeKib == other.freeKib;
            // A thin pool is part of its volume group, but separate from other thin pools.
            default -> root().equals(other.path) || path.equals(other.root());
        };
    }

    private String root() {
        return path.split("/", 2)[0];
    }
}
