package io.stowage.planner.inventory;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Text;

/** A storage system's own terms for node, disk and pool, for use in the plan's output. */
public record Vocabulary(String node, String disk, String pool) {
    /** Stowage's pool for the disks that have no class. */
    public static final String DEFAULT_POOL = "default";

    private static final Vocabulary CEPH = new Vocabulary("host", "OSD", "class");
    private static final Vocabulary HADOOP = new Vocabulary("datanode", "disk", "pool");

    /** Returns the terms of a system, or Stowage's if it has none of its own. */
    public static Vocabulary of(final String system) {
        return switch (system) {
            case "Ceph" -> CEPH;
            case "HDFS", "Ozone" -> HADOOP;
            default -> new Vocabulary("node", "disk", "pool");
        };
    }

    /** Returns whether the system lists all disks of a node as one. */
    public boolean hasOneDiskPerNode() {
        return equals(HADOOP);
    }

    /** Formats a node count, as in {@code 3 hosts}. */
    public String nodes(final long count) {
        return Text.count(count, node);
    }

    /** Formats a disk count, as in {@code 3 OSDs}. */
    public String disks(final long count) {
        return Text.count(count, disk);
    }

    /**
     * Returns the display name of a pool's tier. For Ceph, a Stowage pool corresponds to the OSDs of one device class,
     * not to a Ceph pool.
     */
    public String title(final HeadroomRow headroom) {
        if (equals(CEPH) && headroom.name().equals(DEFAULT_POOL)) {
            return "all OSDs";
        }
        return pool + ' ' + headroom.name() + (headroom.tier() == Tier.CAPACITY ? "" : ", performance tier");
    }
}
