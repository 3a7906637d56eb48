package io.stowage.client.keeper;

/**
 * A keeper's outstanding work and unresolved problems. {@code stowage health} reports the stale, lost and unknown
 * segments. {@link ExtentKeeper#lostExtents} lists the unreadable extents, which can exist while {@code lost} is 0.
 *
 * @param repairs extents whose segment copy is running, queued or waiting for a retry.
 * @param stale segments that missed a write or are missing from their disks, and have not been rebuilt yet.
 * @param leftovers segments that are no longer needed and have not been deleted yet.
 * @param lost segments that are missing from responsive disks and cannot be rebuilt, because too few others remain.
 * @param unknown segments on the disks that the table cannot account for. They are not deleted.
 */
public record KeeperStatus(long repairs, long stale, long leftovers, long lost, long unknown) {
    /** The status when no work is outstanding and the table and the disks agree, as far as is known. */
    public static final KeeperStatus SETTLED = new KeeperStatus(0, 0, 0, 0, 0);
}
