package io.stowage.model.placement;

/** The levels of failure domains, smallest first. The value of the setting REBUILD_HEADROOM is the ordinal plus 1. */
public enum Level {
    /** A single chunk. */
    CHUNK,
    /** A machine. */
    NODE,
    /** A chassis, or a machine without one. */
    BRICK,
    /** A rack. */
    RACK,
    /** A zone. */
    ZONE;

    /** Returns the next larger level. Must not be called on ZONE. */
    Level parent() {
        return values()[ordinal() + 1];
    }
}
