package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads {@code linstor storage-pool list}, node locations from {@code linstor node list}, and the redundancy from
 * {@code linstor resource-group list}, as tables or in the JSON layouts v0 and v1.
 */
final class LinstorReader implements SystemReader {
    static final String COMMAND = "linstor -m storage-pool list";

    private static final long KIB = 1L << 10;
    private static final String AUX = "Aux/";
    private static final Pattern DISCONNECTED = Pattern.compile("No active connection to satellite '([^'\\n]{1,255})'");
    private static final Pattern RACK = Pattern.compile("(?i).*[/._-]rack");
    private static final Pattern ZONE = Pattern.compile("(?i).*[/._-](zone|site|datacenter|dc|room)");

    @Override
    public String system() {
        return "LINSTOR";
    }

    @Override
    public boolean canRead(final InventoryFile file) {
        return entries(file).anyMatch(entry -> isPool(entry) || isNode(entry) || LinstorGroups.isGroup(entry))
                || LinstorTable.isIn(file);
    }

    /** Returns the storage pools, nodes and resource groups in a file's JSON. Layout v0 wraps their lists in an object. */
    private static Stream<JsonNode> entries(final InventoryFile file) {
        return file.objects().stream()
                .flatMap(object -> object.has("stor_pools") || object.has("nodes")
                        ? Stream.concat(
                                object.path("stor_pools").valueStream(),
                                object.path("nodes").valueStream())
                        : Stream.of(object));
    }

    private static boolean isPool(final JsonNode entry) {
        return entry.has("node_name") && (entry.has("storage_pool_name") || entry.has("stor_pool_name"));
    }

    private static boolean isNode(final JsonNode entry) {
        return entry.has("name") && (entry.has("net_interfaces") || entry.has("connection_status"));
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final InventoryBuilder builder) {
        final List<JsonNode> entries = files.stream()
                .flatMap(file -> Stream.concat(entries(file), LinstorTable.read(file, builder).stream()))
                .toList();
        if (entries.stream().noneMatch(LinstorReader::isPool)) {
            throw files.getFirst().fault("it has no sizes; add the output of '" + COMMAND + "'");
        }
        final Map<String, JsonNode> nodes = new HashMap<>();
        final Map<String, Disk.State> states = new HashMap<>();
        entries.stream().filter(LinstorReader::isNode).forEach(node -> {
            final String name = Fields.text(node, "name");
            nodes.merge(
                    InventoryBuilder.key(name),
                    node,
                    (known, again) -> properties(again).isEmpty() ? known : again);
            states.merge(
                    InventoryBuilder.key(name),
                    state(node),
                    (one, other) -> RepeatedDisks.worse(name, one, other, builder));
        });
        final Set<String> keys = new TreeSet<>();
        nodes.values().forEach(node -> keys.addAll(properties(node).keySet()));
        keys.removeIf(key -> !key.startsWith(AUX));
        builder.note(
                "LINSTOR lists no single disks: each storage pool of a node counts as one, and its name as the class");
        if (nodes.isEmpty()) {
            builder.note("Racks and zones are properties of nodes: add the output of 'linstor -m node list'");
        }
        final String rackKey = key(keys, "rack", hints.rackFrom(), RACK, builder);
        final String zoneKey = key(keys, "zone", hints.zoneFrom(), ZONE, builder);
        final Set<String> disconnected = files.stream()
                .flatMap(file -> DISCONNECTED.matcher(file.text()).results())
                .map(warning -> InventoryBuilder.key(warning.group(1)))
                .collect(Collectors.toSet());
        final Map<String, List<LinstorBacking>> backings = entries.stream()
                .filter(pool -> isPool(pool) && !isDiskless(pool))
                .collect(Collectors.groupingBy(
                        pool -> Fields.text(pool, "node_name"),
                        Collectors.mapping(pool -> LinstorBacking.of(pool, properties(pool)), Collectors.toList())));
        final LinstorGroups groups = new LinstorGroups(
                entries,
                backings.values().stream()
                        .flatMap(List::stream)
                        .map(LinstorBacking::pool)
                        .collect(Collectors.toSet()));
        groups.report(builder);
        final Map<String, String> nodeOfSpace = new HashMap<>();
        for (final JsonNode pool : entries) {
            if (!isPool(pool) || isDiskless(pool)) {
                continue;
            }
            final String name = Fields.text(pool, "storage_pool_name", "stor_pool_name");
            final String host = Fields.text(pool, "node_name");
            final String space = Fields.text(pool, "shared_space", "free_space_mgr_name");
            if (!space.isEmpty()
                    && !nodeOfSpace.computeIfAbsent(space, first -> host).equals(host)) {
                builder.note("Shared by several nodes, and counted on the first", space);
                continue;
            }
            if (LinstorBacking.of(pool, properties(pool))
                    .isDuplicate(host, backings.getOrDefault(host, List.of()), builder)) {
                continue;
            }
            final JsonNode node = nodes.getOrDefault(InventoryBuilder.key(host), MissingNode.getInstance());
            final Map<String, String> properties = properties(node);
            final JsonNode sizes = pool.has("free_space") ? pool.get("free_space") : pool;
            final long total = Fields.scaled(sizes, KIB, "total_capacity");
            final long free = Fields.scaled(sizes, KIB, "free_capacity");
            final boolean isDown = total <= 0 || hasError(pool) || disconnected.contains(InventoryBuilder.key(host));
            if (!isDown
                    && (Fields.text(pool, "state").equals("WARNING")
                            || !pool.path("reports").isEmpty())) {
                builder.warn("LINSTOR warns about these storage pools, which count as running", name + " on " + host);
            }
            builder.add(
                    host + '/' + name,
                    new Disk(
                                    name,
                                    new Place(
                                            host,
                                            properties.getOrDefault(rackKey, ""),
                                            properties.getOrDefault(zoneKey, "")),
                                    groups.deviceClass(name),
                                    total,
                                    free == Disk.UNKNOWN ? Disk.UNKNOWN : Math.max(0, total - free),
                                    isDown
                                            ? Disk.State.DOWN
                                            : states.getOrDefault(InventoryBuilder.key(host), Disk.State.UP),
                                    false)
                            .withMargin(Disk.Margin.of(
                                    (double) Math.max(0, Fields.scaled(pool, 1, LinstorTable.ERROR_BYTES)))));
        }
    }

    static boolean isDiskless(final JsonNode pool) {
        return InventoryBuilder.key(Fields.text(pool, "provider_kind", "driver"))
                .contains("diskless");
    }

    /** Returns whether a storage pool reports an error. LINSTOR's error codes have the two highest bits set. */
    private static boolean hasError(final JsonNode pool) {
        return Fields.text(pool, "state").equals("ERROR")
                || pool.path("reports")
                        .valueStream()
                        .anyMatch(report -> report.path("ret_code").asLong(0) >> 62 == -1);
    }

    /**
     * Returns the disk state implied by a node's connection status and flags. Layout v0 encodes the status as a number,
     * where 2 is online.
     */
    private static Disk.State state(final JsonNode node) {
        if (!List.of("", "ONLINE", "CONNECTED", "1", "2").contains(Fields.text(node, "connection_status"))) {
            return Disk.State.DOWN;
        }
        return node.path("flags").toString().contains("EVACUATE") ? Disk.State.DRAINING : Disk.State.UP;
    }

    /**
     * Returns the properties of a node or storage pool. They are a map in layout v1, and a list of key-value
     * pairs in v0.
     */
    private static Map<String, String> properties(final JsonNode node) {
        final Map<String, String> all = new HashMap<>();
        final JsonNode props = node.path("props");
        if (props.isArray()) {
            props.forEach(entry -> all.put(Fields.text(entry, "key"), Fields.text(entry, "value")));
        } else {
            props.propertyNames().forEach(key -> all.put(key, Fields.text(props, key)));
        }
        return all;
    }

    /**
     * Returns the node property among {@code keys} that gives the {@code level} ("rack" or "zone"): the
     * {@code requested} one, or else the one that matches {@code usual}; empty if none matches. Throws if the requested
     * one is missing, or several match.
     */
    private static String key(
            final Set<String> keys,
            final String level,
            final @Nullable String requested,
            final Pattern usual,
            final InventoryBuilder builder) {
        final String option = "--" + level + "-from";
        if (Hints.NONE.equalsIgnoreCase(requested)) {
            return "";
        }
        if (requested != null) {
            return keys.stream()
                    .filter(key -> key.equalsIgnoreCase(requested) || key.equalsIgnoreCase(AUX + requested))
                    .findFirst()
                    .orElseThrow(() -> new ToolException("no node has the property '" + requested + "'; "
                            + (keys.isEmpty()
                                    ? "add the output of 'linstor -m node list'"
                                    : option + " takes one of " + InventoryBuilder.abbreviatedList(keys))));
        }
        final List<String> likely =
                keys.stream().filter(usual.asMatchPredicate()).toList();
        if (likely.size() > 1) {
            throw new ToolException("the " + level + " of a node may be " + String.join(" or ", likely) + "; choose by "
                    + option + ' ' + likely.getFirst());
        }
        if (!keys.isEmpty()) {
            builder.note(
                    likely.isEmpty()
                            ? "No property is named like a " + level + "; " + option + " takes one of "
                                    + InventoryBuilder.abbreviatedList(keys)
                            : "The property " + likely.getFirst() + " is taken as the " + level + "; " + option
                                    + " takes another");
        }
        return likely.isEmpty() ? "" : likely.getFirst();
    }
}
