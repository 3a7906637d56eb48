package io.stowage.model.placement;

/** Levels of a failure domain, from the smallest; their order is that of the setting REBUILD_HEADROOM, from 1. */
public enum Level {
    /** A chunk alone. */
    CHUNK,
    /** A machine. */
    NODE,
    /** A chassis, or a machine without one. */
    BRICK,
    /** A rack. */
    RACK,
    /** A zone. */
    ZONE;

    /** The next larger level; a zone has none. */
    Level around() {
        return values()[ordinal() + 1];
    }
}
