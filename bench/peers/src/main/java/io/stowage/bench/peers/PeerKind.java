package io.stowage.bench.peers;

import org.apache.hadoop.hdds.utils.HddsVersionInfo;
import org.apache.hadoop.util.VersionInfo;

/** The policies that can be measured, and their properties. */
enum PeerKind {
    /** Ozone's default: two replicas in a rack, the third in another. */
    OZONE_RACK_AWARE("ozone-rack-aware", false, 2),
    /** Ozone's policy for erasure coding: each replica in a rack of its own. */
    OZONE_RACK_SCATTER("ozone-rack-scatter", false, 3),
    /** Ozone's capacity policy, which picks the emptier of two nodes and ignores racks. */
    OZONE_CAPACITY("ozone-capacity", true, 1),
    /** HDFS's default: one replica in a rack, two in another. */
    HDFS_DEFAULT("hdfs-default", false, 2),
    /** HDFS's default policy with a preference for the emptier of two nodes. */
    HDFS_AVAILABLE_SPACE("hdfs-available-space", true, 2);

    private final String label;
    private final boolean considersCapacity;
    private final int promisedRacks;

    PeerKind(final String label, final boolean considersCapacity, final int promisedRacks) {
        this.label = label;
        this.considersCapacity = considersCapacity;
        this.promisedRacks = promisedRacks;
    }

    static PeerKind named(final String label) {
        for (final PeerKind kind : values()) {
            if (kind.label.equals(label)) {
                return kind;
            }
        }
        throw new PeerException("no peer '" + label + "'; 'list' prints them all");
    }

    String label() {
        return label;
    }

    /** Returns whether the policy weighs free space, beyond skipping full nodes. */
    boolean considersCapacity() {
        return considersCapacity;
    }

    /** Returns the number of racks over which the policy aims to spread three replicas. */
    int promisedRacks() {
        return promisedRacks;
    }

    String version() {
        return switch (this) {
            case OZONE_RACK_AWARE, OZONE_RACK_SCATTER, OZONE_CAPACITY -> HddsVersionInfo.HDDS_VERSION_INFO.getVersion();
            case HDFS_DEFAULT, HDFS_AVAILABLE_SPACE -> VersionInfo.getVersion();
        };
    }

    Peer open() {
        return switch (this) {
            case OZONE_RACK_AWARE -> new OzonePeer(OzonePeer.Policy.RACK_AWARE);
            case OZONE_RACK_SCATTER -> new OzonePeer(OzonePeer.Policy.RACK_SCATTER);
            case OZONE_CAPACITY -> new OzonePeer(OzonePeer.Policy.CAPACITY);
            case HDFS_DEFAULT -> new HdfsPeer(HdfsPeer.Policy.DEFAULT);
            case HDFS_AVAILABLE_SPACE -> new HdfsPeer(HdfsPeer.Policy.AVAILABLE_SPACE);
        };
    }
}
