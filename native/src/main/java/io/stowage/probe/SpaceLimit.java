package io.stowage.probe;

/**
 * Something that limits how much can be written to a directory: its quota, its file system, or the pool below that.
 *
 * @param key equal for all directories that are subject to this limit
 * @param name describes it to an operator, as in "ZFS pool tank"
 * @param kind what {@code bytes} means
 * @param reservedBytes how much can be written without using the space of the limits below this one
 */
public record SpaceLimit(String key, String name, Kind kind, long bytes, long reservedBytes) {
    /** What is known of a limit. */
    public enum Kind {
        /** The figure is the free space. */
        FREE,
        /** The figure is what one file system may use. How much of that it shares with the others is not known. */
        VISIBLE,
        /** The figure is the total size. The free space is not known. */
        SIZE
    }

    /** Creates a limit without a reservation, whose name is unique. */
    public SpaceLimit(final String name, final Kind kind, final long bytes) {
        this(name, name, kind, bytes, 0);
    }

    /** Returns a copy with another figure. */
    public SpaceLimit withBytes(final long other) {
        return new SpaceLimit(key, name, kind, other, reservedBytes);
    }

    SpaceLimit withReservedBytes(final long other) {
        return new SpaceLimit(key, name, kind, bytes, other);
    }
}
