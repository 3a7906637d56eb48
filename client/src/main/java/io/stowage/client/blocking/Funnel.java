package io.stowage.client.blocking;

/**
 * The number of candidate chunks left after each successive placement filter, which shows why a request was refused.
 *
 * @param registered all registered chunks.
 * @param inPool those in the requested pool.
 * @param inUse those that are also IN_USE.
 * @param healthy those that are also HEALTHY.
 * @param notIsolated those that are also not isolated.
 * @param tier those that also offer the requested tier.
 * @param space those that also have enough free space.
 * @param spread those that are also neither excluded nor on the same node as an already placed segment of the extent.
 */
public record Funnel(
        long registered, long inPool, long inUse, long healthy, long notIsolated, long tier, long space, long spread) {}
