package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads {@code ceph osd df tree}, {@code ceph osd df} and {@code ceph osd tree} in JSON, and joins them by the ids of OSDs and buckets. */
final class CephReader implements SystemReader {
    static final String COMMAND = "ceph osd df tree -f json";

    private static final long KIB = 1L << 10;
    private static final long TIB = 1L << 40;
    private static final int MAX_DEPTH = 64;
    private static final List<String> ZONE_TYPES = List.of("zone", "datacenter", "room", "region");
    private static final Pattern KIND_OF_DISK = Pattern.compile("(?i)ssd|hdd|nvme|sata|sas|flash");

    @Override
    public String system() {
        return "Ceph";
    }

    @Override
    public boolean knows(final InventoryFile file) {
        return file.objects().stream()
                .anyMatch(object -> object.path("nodes").path(0).has("type_id"));
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final Findings findings) {
        final Map<String, ObjectNode> items = new LinkedHashMap<>();
        for (final InventoryFile file : files) {
            for (final JsonNode document : file.objects()) {
                document.path("nodes").forEach(item -> join(items, item, file));
                document.path("stray").forEach(item -> join(items, item, file));
            }
        }
        final Set<String> children = new HashSet<>();
        items.values().forEach(item -> children.addAll(children(item)));
        // A name with a tilde is a shadow tree: the same OSDs again, by class.
        final List<ObjectNode> roots = items.values().stream()
                .filter(item -> !isOsd(item) && !children.contains(Fields.text(item, "id")))
                .filter(item -> !name(item).contains("~") && !children(item).isEmpty())
                .toList();
        if (roots.isEmpty()) {
            throw files.getFirst()
                    .fault("it does not say which host an OSD is in; save '" + COMMAND
                            + "', or add the output of 'ceph osd tree -f json'");
        }
        final List<ObjectNode> chosen = choose(roots, hints.root(), findings);
        final Set<String> types = new TreeSet<>();
        items.values().forEach(item -> types.add(Fields.text(item, "type")));
        final Tree tree = new Tree(
                items,
                type(types, "rack", hints.rackFrom(), List.of("rack"), items, findings),
                type(types, "zone", hints.zoneFrom(), ZONE_TYPES, items, findings),
                new HashSet<>(),
                findings);
        for (final ObjectNode root : chosen) {
            tree.walk(root, new Place("", "", ""), chosen.size() > 1 ? name(root) : "", 0);
        }
        items.values().stream()
                .filter(item -> isOsd(item) && !children.contains(Fields.text(item, "id")))
                .forEach(osd -> findings.note("Left out, for they are not in the CRUSH tree", name(osd)));
    }

    private static void join(final Map<String, ObjectNode> items, final JsonNode item, final InventoryFile file) {
        if (!(item instanceof ObjectNode fields) || !item.has("id")) {
            throw file.fault("an entry of its nodes has no id; save '" + COMMAND + "' again, unchanged");
        }
        final ObjectNode known = items.putIfAbsent(Fields.text(item, "id"), fields);
        if (known != null) {
            if (!name(known).equals(name(item)) || !children(known).equals(children(item))) {
                throw file.fault("its " + name(item) + " is not the " + name(known) + " that was read before with id "
                        + Fields.text(item, "id") + "; name files of one cluster, saved at the same time");
            }
            fields.properties().forEach(field -> known.putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    private static List<ObjectNode> choose(
            final List<ObjectNode> roots, final @Nullable String told, final Findings findings) {
        final List<String> names = roots.stream().map(CephReader::name).toList();
        if (told == null) {
            if (roots.size() > 1) {
                findings.note("The roots " + Findings.some(names)
                        + " are planned each on its own; --root NAME reads only one");
            }
            return roots;
        }
        if (!names.contains(told)) {
            throw new ToolException("there is no root '" + told + "'; --root takes one of " + Findings.some(names));
        }
        names.stream()
                .filter(name -> !name.equals(told))
                .forEach(name -> findings.note("Roots left out by --root", name));
        return List.of(roots.get(names.indexOf(told)));
    }

    /** The bucket type that stands for a level: the one that was told, or the first of the usual ones that divides the cluster. */
    private static String type(
            final Set<String> types,
            final String level,
            final @Nullable String told,
            final List<String> usual,
            final Map<String, ObjectNode> items,
            final Findings findings) {
        if (told != null) {
            final String type = Findings.key(told);
            if (!type.equals(Hints.NONE) && !types.contains(type)) {
                throw new ToolException("the tree has no bucket of type '" + told + "'; --" + level
                        + "-from takes one of " + String.join(", ", types) + ", or none");
            }
            return type;
        }
        final List<String> there = usual.stream().filter(types::contains).toList();
        final String type = there.stream()
                .filter(each -> items.values().stream()
                                .filter(item -> Fields.text(item, "type").equals(each))
                                .count()
                        > 1)
                .findFirst()
                .orElse(there.isEmpty() ? Hints.NONE : there.getFirst());
        if (!there.isEmpty() && !there.equals(List.of(level))) {
            findings.note(
                    "Buckets of type " + type + " are taken as " + level + "s; --" + level + "-from TYPE takes others");
        }
        return type;
    }

    private record Tree(
            Map<String, ObjectNode> items, String rackType, String zoneType, Set<String> seen, Findings findings) {
        void walk(final JsonNode item, final Place above, final String root, final int depth) {
            if (depth > MAX_DEPTH) {
                throw new ToolException("the CRUSH tree is deeper than " + MAX_DEPTH + " buckets at " + name(item));
            }
            if (!seen.add(Fields.text(item, "id"))) {
                findings.note("In more than one place of the tree, and counted in the first", name(item));
                return;
            }
            final String type = Fields.text(item, "type");
            final Place place = new Place(
                    type.equals("host") ? name(item) : above.node(),
                    type.equals(rackType) ? name(item) : above.rack(),
                    type.equals(zoneType) ? name(item) : above.zone());
            if (type.equals(rackType) && KIND_OF_DISK.matcher(name(item)).matches()) {
                findings.note(
                        "Taken as racks, though named like device classes (--rack-from none ignores them)", name(item));
            }
            if (isOsd(item)) {
                add(item, place, root);
            }
            for (final String id : children(item)) {
                final JsonNode child = items.get(id);
                if (child == null) {
                    findings.note("Left out, for the tree names them and does not list them", "id " + id);
                } else {
                    walk(child, place, root, depth + 1);
                }
            }
        }

        private void add(final JsonNode osd, final Place place, final String root) {
            final long measured = Fields.scaled(osd, KIB, "kb");
            final boolean isEstimated = measured <= 0;
            final long weight = Fields.scaled(osd, TIB, "crush_weight");
            if (isEstimated && weight > 0) {
                findings.note(
                        "The file has no size for these OSDs, so their CRUSH weight is used instead (weight 1.0 = 1 TiB)",
                        name(osd));
            }
            if (place.node().isEmpty()) {
                findings.note("In no host, and each taken as a host of its own", name(osd));
            }
            final long used = isEstimated ? Disk.UNKNOWN : Fields.scaled(osd, KIB, "kb_used");
            findings.add(
                    name(osd),
                    new Disk(
                            name(osd),
                            place.node().isEmpty() ? new Place(name(osd), place.rack(), place.zone()) : place,
                            (root + ' ' + Fields.text(osd, "device_class")).strip(),
                            isEstimated ? weight : measured,
                            used,
                            state(osd, measured, used, weight),
                            isEstimated,
                            metadataBytes(osd, used)));
        }
    }

    /** Objects and their omap are what backfill copies. Old versions do not tell them from the rest. */
    private static long metadataBytes(final JsonNode osd, final long used) {
        final long data = Fields.scaled(osd, KIB, "kb_used_data");
        if (data == Disk.UNKNOWN || Fields.scaled(osd, KIB, "kb_used_meta") <= 0) {
            return 0;
        }
        return Math.max(0, used - data - Math.max(0, Fields.scaled(osd, KIB, "kb_used_omap")));
    }

    /** Ceph tells a size of 0 for an OSD that is out or down; old versions tell no status beside it. */
    private static Disk.State state(final JsonNode osd, final long measured, final long used, final long weight) {
        final String status = Fields.text(osd, "status");
        final boolean isOut = Fields.scaled(osd, TIB, "reweight") == 0 || status.equals("destroyed");
        if (isOut) {
            return used > 0 && !status.equals("down") ? Disk.State.DRAINING : Disk.State.OUT;
        }
        if (status.equals("down") || (status.isEmpty() && measured == 0)) {
            return Disk.State.DOWN;
        }
        return weight == 0 ? Disk.State.DRAINING : Disk.State.UP;
    }

    private static Set<String> children(final JsonNode item) {
        final Set<String> ids =
                new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        item.path("children").forEach(id -> ids.add(id.isString() ? id.stringValue() : id.toString()));
        return ids;
    }

    private static boolean isOsd(final JsonNode item) {
        return !Fields.text(item, "id").startsWith("-");
    }

    private static String name(final JsonNode item) {
        return Fields.text(item, "name", "id");
    }
}
