package io.stowage.sim.disks;

/** A physical disk, which can be pulled, moved to another bay or cloned. */
final class Drive {
    /** Identifies the disk regardless of its contents. A clone has the serial number of its original. */
    final int serial;

    /** The chunk ID stored on the disk, or 0 for none. */
    int id;

    Drive(final int serial) {
        this.serial = serial;
    }

    Drive copy() {
        final Drive clone = new Drive(serial);
        clone.id = id;
        return clone;
    }
}
