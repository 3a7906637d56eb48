package io.stowage.client.space;

/**
 * Segments about which the disks and an extent manager's table differ in one way.
 *
 * @param segments how many, on all chunks.
 * @param chunk    id of the chunk with most of them; 0 where there are none.
 */
public record DiskFinding(long segments, int chunk) {
    /** They agree. */
    public static final DiskFinding NONE = new DiskFinding(0, 0);
}
