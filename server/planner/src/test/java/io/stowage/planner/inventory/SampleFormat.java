package io.stowage.planner.inventory;

import io.stowage.planner.inventory.Cluster.Drive;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The inventory formats in which a test cluster can be written: the output of various storage systems and versions, and
 * spreadsheets.
 */
public enum SampleFormat {
    CEPH_JSON,
    CEPH_DF_TREE,
    CEPH_DF_TREE_WITHOUT_STATUS,
    CEPH_DF_AND_TREE,
    HDFS,
    HDFS_WITHOUT_SECTIONS,
    OZONE_JSON,
    OZONE_TEXT,
    OZONE_OLD_TEXT,
    LINSTOR_JSON,
    LINSTOR_TABLE,
    LINSTOR_ASCII_TABLE,
    SEAWEED,
    SEAWEED_WITHOUT_DISKS,
    CSV,
    MARKDOWN;

    public String of(final Cluster cluster) {
        return switch (this) {
            case CEPH_JSON -> CephReport.json(cluster);
            case CEPH_DF_TREE -> CephReport.dfTree(cluster);
            case CEPH_DF_TREE_WITHOUT_STATUS -> CephReport.dfTreeWithoutStatus(cluster);
            case CEPH_DF_AND_TREE -> CephReport.dfAndTree(cluster);
            case HDFS, HDFS_WITHOUT_SECTIONS -> hdfs(cluster);
            case OZONE_JSON -> ozoneJson(cluster);
            case OZONE_TEXT, OZONE_OLD_TEXT -> ozoneText(cluster);
            case LINSTOR_JSON -> linstorJson(cluster);
            case LINSTOR_TABLE -> linstorTables(cluster);
            case LINSTOR_ASCII_TABLE ->
                linstorTables(cluster).replace('\u250A', '|').replaceAll("[\u256D-\u2570]", "+");
            case SEAWEED, SEAWEED_WITHOUT_DISKS -> seaweed(cluster);
            case CSV -> table(cluster, "", ",", "");
            case MARKDOWN -> table(cluster, "| ", " | ", "**");
        };
    }

    /** Returns whether the format lists a node's disks individually. */
    boolean listsDisks() {
        return name().startsWith("CEPH") || this == CSV || this == MARKDOWN;
    }

    /** Returns whether the format lists servers that are down. SeaweedFS omits them. */
    boolean listsDown() {
        return !name().startsWith("SEAWEED");
    }

    @SuppressWarnings(
            "AnnotateFormatMethod") // The annotation is not on the class path, and some formats are chosen at run time.
    static String format(final String format, final Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    private static Cluster part(final Cluster cluster, final boolean isDown) {
        return new Cluster(cluster.drives().stream()
                .filter(drive -> drive.isDown() == isDown)
                .toList());
    }

    private String hdfs(final Cluster cluster) {
        final Function<Cluster, String> sizes = some -> format(
                "Configured Capacity: %d (1 TB)\nDFS Used: %d (1 TB)\nNon DFS Used: 0 (0 B)\nDFS Remaining: %d(1 TB)\n",
                some.reported(Drive::size), some.reported(Drive::used), some.reported(Drive::free));
        final Function<Drive, String> block = drive -> format(
                "Name: 192.0.2.%d:9866\nHostname: %s\nRack: /%s\nDecommission Status : Normal\n%s\n",
                drive.id(), drive.node(), drive.rack(), sizes.apply(new Cluster(List.of(drive))));
        final Cluster live = part(cluster, false);
        final Cluster dead = part(cluster, true);
        final int up = live.drives().size();
        final int down = dead.drives().size();
        return sizes.apply(cluster) + "Under replicated blocks: " + 100 * down + "\nMissing blocks: 0\n\n-----\n"
                + (this == HDFS
                        ? format("Live datanodes (%d):\n\n%sDead datanodes (%d):\n\n", up, live.formatEach(block), down)
                        : format(
                                "Datanodes available: %d (%d total, %d dead)\n\n%s",
                                up, up + down, down, live.formatEach(block)))
                + dead.formatEach(block);
    }

    private static String list(final Cluster cluster, final Function<Drive, String> entry) {
        return cluster.drives().stream()
                .map(entry)
                .collect(Collectors.joining(",\n", "[", "]\n"))
                .replace('\'', '"');
    }

    private static String ozoneJson(final Cluster cluster) {
        final Function<Drive, String> details = drive -> format(
                "{'datanodeDetails':{'uuid':'u%d','hostName':'%s','networkLocation':'/%s'}",
                drive.id(), drive.node(), drive.rack());
        return list(
                        part(cluster, false),
                        drive -> details.apply(drive)
                                + format(
                                        ",'capacity':%d,'ozoneUsed':%d,'remaining':%d}",
                                        drive.reported(Drive::size),
                                        drive.reported(Drive::used),
                                        drive.reported(Drive::free)))
                + list(cluster, drive -> details.apply(drive) + (drive.isDown() ? ",'healthState':'DEAD'}" : "}"));
    }

    private String ozoneText(final Cluster cluster) {
        final String block = this == OZONE_TEXT ? """
                ID        : u%d\s
                Hostname  : %s\s
                Ozone Capacity : %d B (1 TB)\s
                Ozone Used : %d B (1 TB)\s
                Ozone Used %% : 1.00%% (Ozone Used/Ozone Capacity)\s
                Ozone Available : %d B (1 TB)\s

                """ : """
                UUID : u%d
                Hostname : %s
                Capacity : %d B (1 TB)
                Total Used : 0 B (0 B)
                Ozone Used : %d B (1 TB)
                Remaining : %d B (1 TB)
                Remaining Allocatable : 0 B (0 B)

                """;
        final Cluster live = part(cluster, false);
        return format("Usage Information (%d Datanodes)\n\n", live.drives().size())
                + live.formatEach(drive -> format(
                        block,
                        drive.id(),
                        drive.node(),
                        drive.reported(Drive::size),
                        drive.reported(Drive::used),
                        drive.reported(Drive::free)))
                + "$ ozone admin datanode list\n"
                + cluster.formatEach(drive -> format(
                        "Datanode: u%d (/%s/192.0.2.1/%s/3 pipelines)\nOperational State: IN_SERVICE\nHealth State: %s\n\n",
                        drive.id(), drive.rack(), drive.node(), drive.isDown() ? "DEAD" : "HEALTHY"));
    }

    private static String linstorJson(final Cluster cluster) {
        return list(
                        cluster,
                        drive -> format("{'storage_pool_name':'p','node_name':'%s','provider_kind':'LVM'", drive.node())
                                + (drive.isDown()
                                        ? "}"
                                        : format(
                                                ",'free_capacity':%d,'total_capacity':%d}",
                                                drive.free() << 20, drive.size() << 20)))
                + list(
                        cluster,
                        drive -> format(
                                "{'name':'%s','connection_status':'ONLINE','props':{'Aux/rack':'%s'}}",
                                drive.node(), drive.rack()));
    }

    private static String linstorTables(final Cluster cluster) {
        final String top = "\u256D-----\u256E\n";
        final String bottom = "\u2570-----\u256F\n";
        return (top
                        + "| StoragePool | Node | Driver | PoolName | FreeCapacity | TotalCapacity | State | SharedName |\n|=====|\n"
                        + cluster.formatEach(
                                drive -> format("| Dflt | %s | DISKLESS |  |  |  | Ok |  |\n", drive.node()))
                        + cluster.formatEach(drive -> format(
                                "| p | %1$s | ZFS | tank | %2$s | %1$s;p |\n",
                                drive.node(),
                                drive.isDown()
                                        ? " |  | Warning"
                                        : format("%d.00 GiB | %d GiB | Ok", drive.free(), drive.size())))
                        + bottom + top + "| Node | NodeType | Addresses | AuxProps | State |\n|=====|\n"
                        + cluster.formatEach(drive -> format(
                                "| %s | SATELLITE | 192.0.2.1:3366 (PLAIN) | Aux/owner=us | Online |\n|  |  |  | Aux/rack=%s |  |\n",
                                drive.node(), drive.rack()))
                        + bottom)
                .replace('|', '\u250A');
    }

    private String seaweed(final Cluster cluster) {
        final Function<Cluster, String> slots = some -> format(
                this == SEAWEED
                        ? "hdd(volume:%d/%d active:0 free:%d remote:0)"
                        : "volume:%d/%d active:0 free:%d remote:0",
                some.reported(Drive::used) >> 30,
                some.reported(Drive::size) >> 30,
                some.reported(Drive::free) >> 30);
        final StringBuilder text = new StringBuilder(format(
                this == SEAWEED ? "Topology volumeSizeLimit:1024 MB %s\n" : "Topology %s volumeSizeLimit:1024 MB\n",
                slots.apply(cluster)));
        cluster.groupBy(Drive::node).forEach((node, onNode) -> {
            final String total = " total size:" + onNode.reported(Drive::used) + " file_count:1\n";
            text.append(format("  Rack %s %s\n", onNode.drives().getFirst().rack(), slots.apply(onNode)));
            text.append(format("    DataNode %s %s\n", node, slots.apply(onNode)));
            text.append(this == SEAWEED ? "      Disk " + slots.apply(onNode) + '\n' : "");
            text.append("        volume id:1 size:0 replica_placement:2\n");
            text.append(this == SEAWEED ? "      Disk hdd" + total : "");
            text.append("    DataNode ").append(node).append(total);
        });
        return text + "total size:" + cluster.reported(Drive::used) + " file_count:1\n";
    }

    private static String table(final Cluster cluster, final String lead, final String separator, final String bold) {
        final Function<Cluster, String> sums = some -> format(
                ",,,%d GiB,%d GiB,,\n",
                some.drives().stream().mapToLong(Drive::size).sum(), some.reported(Drive::used) >> 30);
        final StringBuilder text = new StringBuilder("Host,Rack,Device,Total Space,Used,Use%,Status\n");
        cluster.groupBy(Drive::node).forEach((node, onNode) -> {
            text.append(onNode.formatEach(drive -> format(
                    "%s,%s,sd%d,%d GiB,%s\n",
                    bold + node + bold,
                    drive.rack(),
                    drive.id(),
                    drive.size(),
                    drive.isDown()
                            ? ",,failed"
                            : format("%d GiB,%d%%,ok", drive.used(), 100 * drive.used() / drive.size()))));
            text.append(bold).append(node).append(" Total").append(bold).append(sums.apply(onNode));
        });
        return (text + "Grand Total" + sums.apply(cluster))
                .replace(",", separator)
                .replaceAll("(?m)^", lead);
    }
}
