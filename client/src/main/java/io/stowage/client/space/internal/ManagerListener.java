package io.stowage.client.space.internal;

import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;

/** Also receives the replies to the requests that only {@link ManagerProtocol} can send. */
public interface ManagerListener extends ExtentListener {
    /**
     * Called with the reply to a request for rebuilds or moves. Each item has its own result; a refused item has no
     * destination.
     *
     * <p>Returning {@link ReserveAction#ACCEPT} records every destination as a running copy. End each with
     * {@link ManagerProtocol#endReposition}, or with {@link ManagerProtocol#freeForReposition} if it never started.
     *
     * @param correlationId the id of the request.
     * @param version the space version of the request.
     * @param reply the reply; valid only during the call.
     * @return what the client should do with the destinations; by default, it releases them.
     */
    default ReserveAction onRepositionReserved(
            final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        return ReserveAction.ABANDON;
    }

    /**
     * Called with the reply to {@link ManagerProtocol#queryPrefetch}.
     *
     * @param correlationId the id of the query.
     * @param extents the number of placements that may be reserved in advance.
     * @param fingerprint a hash of the placement conditions. When it changes,
     *     {@link ManagerProtocol#checkPlacements check} the prefetched placements of this kind again. It is 0 if the
     *     server cannot check them.
     */
    default void onPrefetchAllowance(final long correlationId, final long extents, final long fingerprint) {}

    /**
     * Called with the prefetched placements that the server would no longer grant, in reply to
     * {@link ManagerProtocol#checkPlacements}.
     *
     * @param correlationId the id of the query.
     * @param rejected the indexes of the placements to release; valid only during the call.
     */
    default void onPlacementsChecked(
            final long correlationId, final PlacementCheckReplyDecoder.RejectedDecoder rejected) {}

    /**
     * Called when the server may have lost this extent manager's reservations, because its state was lost or restored,
     * or the extent manager was removed. Drop all prefetched placements.
     */
    default void onReservationsLost() {}
}
