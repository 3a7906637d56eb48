package io.stowage.tools.plan;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.codecs.Tier;
import io.stowage.tools.output.Text;

/** What the people who run a system call its parts. */
record Vocabulary(String node, String disk, String pool) {
    private static final Vocabulary CEPH = new Vocabulary("host", "OSD", "class");
    private static final Vocabulary HADOOP = new Vocabulary("datanode", "disk", "pool");

    static Vocabulary of(final String system) {
        return switch (system) {
            case "Ceph" -> CEPH;
            case "HDFS", "Ozone" -> HADOOP;
            default -> new Vocabulary("node", "disk", "pool");
        };
    }

    /** Whether the system lists all disks of a node as one. */
    boolean hasOneDiskPerNode() {
        return equals(HADOOP);
    }

    String nodes(final long count) {
        return Text.count(count, node);
    }

    String disks(final long count) {
        return Text.count(count, disk);
    }

    /** A pool of Stowage is no pool of Ceph, but its OSDs of one class. */
    String title(final HeadroomRow room) {
        if (equals(CEPH) && room.name().equals(InventoryLoader.DEFAULT_POOL)) {
            return "all OSDs";
        }
        return pool + ' ' + room.name() + (room.tier() == Tier.CAPACITY ? "" : ", performance tier");
    }
}
