package io.stowage.client.keeper;

/** A segment that exists on a disk, but that the table does not have as current: a stale, leftover or unknown one. */
final class Stray {
    /** The chunk that holds it now; that of {@link #segment} is the id under which it was written. */
    final int disk;

    DiskSegment segment;

    /** The {@link Listings#sequence} at which it was last known to exist. */
    long sequence;

    /** Its index in the extent if the table has referred to it since startup, otherwise -1. */
    int index = -1;

    /** Whether it was in the disk's first listing, unreferenced and at least as new as the table. */
    boolean isUnrecordedCopy;

    Stray(final int disk, final DiskSegment segment) {
        this.disk = disk;
        this.segment = segment;
    }
}
