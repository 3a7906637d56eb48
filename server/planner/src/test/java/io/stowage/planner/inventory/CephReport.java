package io.stowage.planner.inventory;

import static io.stowage.planner.inventory.SampleFormat.format;

import io.stowage.planner.inventory.Cluster.Drive;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Formats a test cluster like the {@code ceph osd df} and {@code ceph osd tree} output of several Ceph releases. */
final class CephReport {
    private CephReport() {}

    /** An entry of the CRUSH tree: a bucket if the ID is negative, otherwise an OSD. */
    private record Item(int id, int depth, String type, String name, Cluster below, List<Integer> children) {
        double weight() {
            return below.drives().stream().mapToLong(Drive::size).sum() / 1024.0;
        }

        String status() {
            return id < 0 ? "" : below.drives().getFirst().isDown() ? "down" : "up";
        }

        String label() {
            return "    ".repeat(depth) + (id < 0 ? type + ' ' : "") + name;
        }

        String start(final boolean hasClass) {
            return format("%3d %s%9.5f", id, !hasClass ? "" : id < 0 ? "      " : "  hdd ", weight());
        }
    }

    private static List<Item> items(final Cluster cluster) {
        final List<Item> items = new ArrayList<>();
        final Item root = add(items, new ArrayList<>(), 0, "root", "default", cluster);
        cluster.groupBy(Drive::rack).forEach((rack, inRack) -> {
            final Item rackItem = add(items, root.children, 1, "rack", rack, inRack);
            inRack.groupBy(Drive::node).forEach((node, onNode) -> {
                final Item host = add(items, rackItem.children, 2, "host", node, onNode);
                onNode.groupBy(drive -> "osd." + drive.id())
                        .forEach((osd, one) -> add(items, host.children, 3, "osd", osd, one));
            });
        });
        return items;
    }

    private static Item add(
            final List<Item> items,
            final List<Integer> siblings,
            final int depth,
            final String type,
            final String name,
            final Cluster below) {
        final int id = type.equals("osd") ? below.drives().getFirst().id() : -1 - items.size();
        siblings.add(id);
        items.add(new Item(id, depth, type, name, below, new ArrayList<>()));
        return items.getLast();
    }

    static String json(final Cluster cluster) {
        return items(cluster).stream()
                .map(item -> format(
                        "{'id':%d,'name':'%s','type':'%s','type_id':0,'children':%s,'crush_weight':%.5f,'reweight':1,"
                                + "'kb':%d,'kb_used':%d,'kb_avail':%d,'status':'%s'}",
                        item.id,
                        item.name,
                        item.type,
                        item.children,
                        item.weight(),
                        item.below.reported(Drive::size) >> 10,
                        item.below.reported(Drive::used) >> 10,
                        item.below.reported(Drive::free) >> 10,
                        item.status()))
                .collect(Collectors.joining(
                        ",\n",
                        "{'nodes':[\n",
                        format(
                                "],'summary':{'total_kb':%d,'total_kb_used':%d}}\n",
                                cluster.reported(Drive::size) >> 10, cluster.reported(Drive::used) >> 10)))
                .replace('\'', '"');
    }

    /** Formats the cluster like {@code ceph osd df tree} in Ceph Nautilus and later. */
    static String dfTree(final Cluster cluster) {
        final LongFunction<String> size = bytes -> rounded(bytes, " ", 10);
        return items(cluster).stream()
                .map(item -> format(
                        "%s %8s %s  1.00 %4s %6s  %s\n",
                        item.start(true),
                        item.id < 0 ? "-" : "1.00000",
                        sizes(item.below, size, true),
                        item.id < 0 ? "-" : "64",
                        item.status(),
                        item.label()))
                .collect(Collectors.joining(
                        "",
                        "ID  CLASS  WEIGHT  REWEIGHT  SIZE  RAW USE  DATA  OMAP  META  AVAIL  %USE  VAR  PGS  STATUS  TYPE NAME\n",
                        total(cluster, size, true)));
    }

    /**
     * Formats the cluster like {@code ceph osd df tree} in Ceph Luminous: no status column, and sizes with three
     * significant digits.
     */
    static String dfTreeWithoutStatus(final Cluster cluster) {
        final LongFunction<String> size = bytes -> rounded(bytes, "", 100);
        return items(cluster).stream()
                .map(item -> format(
                        "%s %8s %s 1.00   0 %s\n",
                        item.start(true), item.id < 0 ? "-" : "1.00000", sizes(item.below, size, false), item.label()))
                .collect(Collectors.joining(
                        "",
                        "ID CLASS WEIGHT REWEIGHT SIZE USE AVAIL %USE VAR PGS TYPE NAME\n",
                        total(cluster, size, false)));
    }

    /**
     * Formats the cluster like {@code ceph osd df} followed by {@code ceph osd tree} in Ceph Jewel: no device classes,
     * and sizes rounded down to GiB.
     */
    static String dfAndTree(final Cluster cluster) {
        final LongFunction<String> size = bytes -> bytes == 0 ? "0" : (bytes >> 30) + "G";
        final StringBuilder df = new StringBuilder("ID WEIGHT  REWEIGHT SIZE   USE    AVAIL  %USE  VAR  PGS\n");
        final StringBuilder tree = new StringBuilder("ID WEIGHT  TYPE NAME   UP/DOWN REWEIGHT PRIMARY-AFFINITY\n");
        for (final Item item : items(cluster)) {
            tree.append(format("%s %-24s", item.start(false), item.label()));
            tree.append(item.id < 0 ? "\n" : format("%5s  1.00000  1.00000\n", item.status()));
            if (item.id >= 0) {
                df.append(format("%s  1.00000 %s 1.00  64\n", item.start(false), sizes(item.below, size, false)));
            }
        }
        return df + total(cluster, size, false) + "$ ceph osd tree\n" + tree;
    }

    private static String total(final Cluster cluster, final LongFunction<String> size, final boolean hasParts) {
        return "             TOTAL " + sizes(cluster, size, hasParts) + "\nMIN/MAX VAR: 1.00/1.00  STDDEV: 0\n";
    }

    private static String sizes(final Cluster cluster, final LongFunction<String> size, final boolean hasParts) {
        final long used = cluster.reported(Drive::used);
        final long whole = cluster.reported(Drive::size);
        return format(
                "%8s %8s %s%8s %6s",
                size.apply(whole),
                size.apply(used),
                hasParts ? format("%8s  0 B  0 B ", size.apply(used)) : "",
                size.apply(cluster.reported(Drive::free)),
                whole == 0 ? "-nan" : format("%.2f", 100.0 * used / whole));
    }

    private static String rounded(final long bytes, final String gap, final int wholeNumberThreshold) {
        if (bytes == 0) {
            return "0" + gap + "B";
        }
        final boolean isTib = bytes >= 1L << 40;
        final double value = (double) bytes / (isTib ? 1L << 40 : 1L << 30);
        return format(
                        value >= wholeNumberThreshold ? "%.0f" : value * 10 >= wholeNumberThreshold ? "%.1f" : "%.2f",
                        value)
                + gap
                + (isTib ? "TiB" : "GiB");
    }
}
