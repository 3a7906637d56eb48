package io.stowage.engine.candidate;

/** Limits the new data in a pool, so that enough free space remains for a rebuild. */
public interface NewDataLimit {
    /**
     * Returns a cheap lower bound on the bytes that new extents of {@code width} segments can still use while leaving
     * space for a rebuild. Unlike {@link #left}, it reads only the candidate index, so pending reservations need not be
     * in the tables.
     */
    long lowerBound(int pool, int tier, int width);

    /**
     * Returns the bytes that new extents of {@code width} segments can still use while leaving space for a rebuild. All
     * reservations must have been written to the tables.
     *
     * @return a negative value if the limit is already exceeded, or {@link Long#MAX_VALUE} if there is no limit.
     */
    long left(int pool, int tier, int width);
}
