package io.stowage.client.keeper;

/**
 * The size of one stock of prefetched placements (chunks and space reserved for future extents). Policies with
 * strict spread have stocks of their own, so two stocks can have the same kind, node and zone.
 *
 * @param kind the kind of its extents.
 * @param attachedNode the node that should have a replica, or 0.
 * @param preferredZone the preferred zone, or 0.
 * @param extents the placements in stock.
 * @param target the size up to which it is refilled once 64 placements, or half the target, are missing.
 * @param wanted the size that recent allocations and the application's requests call for. The target is lower if the
 *     keeper's limits or the server's prefetch limit do not permit it.
 */
public record StockStatus(
        ExtentKind kind, int attachedNode, int preferredZone, long extents, long target, long wanted) {}
