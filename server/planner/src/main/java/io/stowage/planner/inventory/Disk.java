package io.stowage.planner.inventory;

/**
 * A disk in an inventory, or all disks of a node if the source system does not list them individually.
 *
 * @param deviceClass a class such as {@code hdd}, whose disks form one pool; empty if not reported.
 * @param usedBytes the raw usage, including replicas; {@link #UNKNOWN} if not reported.
 * @param isEstimated whether the capacity or the usage is an estimate.
 * @param metadataBytes the part of the usage that is the disk's own metadata, which moves do not copy.
 */
public record Disk(
        String name,
        Place place,
        String deviceClass,
        long capacityBytes,
        long usedBytes,
        State state,
        boolean isEstimated,
        long metadataBytes) {
    /** The value of a byte count that the inventory does not report. */
    public static final long UNKNOWN = -1;

    /** The name of an entry that represents all disks of its node. */
    static final String ALL_VOLUMES = "all volumes";

    /** The service state of a disk. */
    public enum State {
        /** The disk accepts new data. */
        UP,
        /** The disk's node is temporarily unavailable, and keeps its data. */
        MAINTENANCE,
        /** The disk is being emptied. */
        DRAINING,
        /** The disk is unresponsive, and its data counts as missing. */
        DOWN,
        /** The disk holds no data and receives none. */
        OUT
    }

    /** Creates a disk for a system that does not report metadata separately. */
    public Disk(
            final String name,
            final Place place,
            final String deviceClass,
            final long capacityBytes,
            final long usedBytes,
            final State state,
            final boolean isEstimated) {
        this(name, place, deviceClass, capacityBytes, usedBytes, state, isEstimated, 0);
    }

    /** Returns the used bytes without metadata, or 0 if the usage is unknown. */
    public long dataBytes() {
        return Math.max(0, usedBytes) - metadataBytes;
    }

    Disk at(final Place other, final String otherClass) {
        return new Disk(name, other, otherClass, capacityBytes, usedBytes, state, isEstimated, metadataBytes);
    }

    Disk withState(final State other) {
        return new Disk(name, place, deviceClass, capacityBytes, usedBytes, other, isEstimated, metadataBytes);
    }

    Disk estimated(final long capacity, final long used, final long metadata) {
        return new Disk(name, place, deviceClass, capacity, used, state, true, metadata);
    }

    /** Returns the display name, such as {@code osd.4 on host-a}. */
    public String title() {
        return name.equals(ALL_VOLUMES) ? place.node() : name + " on " + place.node();
    }
}
