package io.stowage.client.blocking.internal;

/**
 * An extent manager's data according to the server's accounting, which is available even while the extent manager is
 * down.
 *
 * @param em the extent manager's id.
 * @param hasReported whether it has ever sent a space report; false for one that only reserves, such as
 *     {@code stowage alloc}.
 * @param bytes the sum of its reported and reserved bytes.
 * @param segmentsOnLost the number of its reported segments on LOST chunks.
 * @param segmentsOnRemoving the number of its reported segments on chunks that are REMOVING and not LOST.
 * @param reservedOnLeaving the number of segments that it has reserved on LOST or REMOVING chunks but not reported as
 *     stored yet.
 */
public record HoldingRow(
        int em,
        boolean hasReported,
        long bytes,
        long segmentsOnLost,
        long segmentsOnRemoving,
        long reservedOnLeaving) {}
