package io.stowage.client.space.internal;

/**
 * A count of segments with one kind of mismatch between the disks and an extent manager's table, such as stale or
 * missing segments.
 *
 * @param segments the number of such segments on all chunks.
 * @param chunk the id of the chunk with the most; 0 if there are none.
 */
public record DiskFinding(long segments, int chunk) {
    /** No mismatched segments. */
    public static final DiskFinding NONE = new DiskFinding(0, 0);
}
