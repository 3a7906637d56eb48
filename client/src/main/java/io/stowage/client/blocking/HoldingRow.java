package io.stowage.client.blocking;

/**
 * What an extent manager holds, as the server counts it: this is known while the extent manager is away, too.
 *
 * @param em                 id.
 * @param hasReported        whether it has ever reported space. One that only reserves, as {@code stowage alloc} does, has not.
 * @param bytes              reported and reserved.
 * @param segmentsOnLost     reported on chunks that are LOST.
 * @param segmentsOnRemoving reported on chunks that are REMOVING and not LOST.
 * @param reservedOnLeaving  segments reserved on chunks of either kind, and not yet reported as stored.
 */
public record HoldingRow(
        int em,
        boolean hasReported,
        long bytes,
        long segmentsOnLost,
        long segmentsOnRemoving,
        long reservedOnLeaving) {}
