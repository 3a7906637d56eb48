package io.stowage.client.keeper;

/**
 * What a keeper has still to do, and what it cannot put right. {@code stowage health} tells of the stale, the lost and the unknown.
 *
 * @param repairs   extents for which a copy runs or waits for its turn.
 * @param stale     segments that have missed a write or are gone from their disks, and are not yet renewed.
 * @param leftovers segments that nobody needs, and are not yet deleted.
 * @param lost      segments that are gone from their disks, and of whose extents too little is left to rebuild them.
 * @param unknown   segments on disks for which the table cannot account. They stay.
 */
public record KeeperStatus(long repairs, long stale, long leftovers, long lost, long unknown) {
    /** Tables and disks agree, as far as is known. */
    public static final KeeperStatus SETTLED = new KeeperStatus(0, 0, 0, 0, 0);
}
