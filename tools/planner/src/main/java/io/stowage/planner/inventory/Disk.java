package io.stowage.planner.inventory;

/**
 * A disk, or all disks of a node where the system does not list them one by one.
 *
 * @param deviceClass as in {@code hdd}; disks of one class hold the same data. Empty: not told.
 * @param usedBytes   with all replicas; {@link #UNKNOWN}: not told.
 * @param isEstimated whether the capacity or the use is an estimate.
 * @param metadataBytes the part of the use that is the disk's own bookkeeping, which no move copies.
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
    /** In place of bytes that nobody told. */
    public static final long UNKNOWN = -1;

    /** The name of one that stands for all of its node. */
    static final String ALL_VOLUMES = "all volumes";

    /** What a disk is good for. */
    public enum State {
        /** It takes new data. */
        UP,
        /** Its node is away for a while, with its data. */
        MAINTENANCE,
        /** It is being emptied. */
        DRAINING,
        /** It does not answer; what it holds is missing. */
        DOWN,
        /** It holds nothing, and gets nothing. */
        OUT
    }

    /** Of a system that does not tell metadata from data. */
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

    /** What it holds without its metadata; 0 where the use is not told. */
    public long dataBytes() {
        return Math.max(0, usedBytes) - metadataBytes;
    }

    Disk at(final Place other, final String otherClass) {
        return new Disk(name, other, otherClass, capacityBytes, usedBytes, state, isEstimated, metadataBytes);
    }

    Disk estimated(final long capacity, final long used, final long metadata) {
        return new Disk(name, place, deviceClass, capacity, used, state, true, metadata);
    }

    /** As in {@code osd.4 on host-a}. */
    public String title() {
        return name.equals(ALL_VOLUMES) ? place.node() : name + " on " + place.node();
    }
}
