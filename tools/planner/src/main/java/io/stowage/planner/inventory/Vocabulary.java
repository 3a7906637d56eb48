package io.stowage.planner.inventory;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Text;

/** What the people who run a system call its parts. */
public record Vocabulary(String node, String disk, String pool) {
    /** Stowage's pool for the disks that have no class. */
    public static final String DEFAULT_POOL = "default";

    private static final Vocabulary CEPH = new Vocabulary("host", "OSD", "class");
    private static final Vocabulary HADOOP = new Vocabulary("datanode", "disk", "pool");

    /** Stowage's own words where the system has no others. */
    public static Vocabulary of(final String system) {
        return switch (system) {
            case "Ceph" -> CEPH;
            case "HDFS", "Ozone" -> HADOOP;
            default -> new Vocabulary("node", "disk", "pool");
        };
    }

    /** Whether the system lists all disks of a node as one. */
    public boolean hasOneDiskPerNode() {
        return equals(HADOOP);
    }

    /** As in {@code 3 hosts}. */
    public String nodes(final long count) {
        return Text.count(count, node);
    }

    /** As in {@code 3 OSDs}. */
    public String disks(final long count) {
        return Text.count(count, disk);
    }

    /** A pool of Stowage is no pool of Ceph, but its OSDs of one class. */
    public String title(final HeadroomRow room) {
        if (equals(CEPH) && room.name().equals(DEFAULT_POOL)) {
            return "all OSDs";
        }
        return pool + ' ' + room.name() + (room.tier() == Tier.CAPACITY ? "" : ", performance tier");
    }
}
