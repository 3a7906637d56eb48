package io.stowage.sim.simulation;

/** A disk as a thing that can be pulled, carried and copied. */
final class Drive {
    /** Tells disks apart, whatever is written on them; a clone has that of its original. */
    final int serial;

    /** The chunk id that is written on it; 0: none. */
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
