package io.stowage.client.space;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import org.agrona.DirectBuffer;

/**
 * What an extent manager hears. Every request ends in exactly one of {@link #onReserved},
 * {@link #onRepositionReserved}, {@link #onFreed}, {@link #onRefused} and {@link #onUnknown}. Calls come from {@code poll()}; none may call {@code poll()} again.
 */
public interface ExtentListener {
    /**
     * A reservation was answered; items that were refused say so in their own result.
     *
     * @param correlationId of the request.
     * @param version       space version of the request.
     * @param reply         valid only during the call.
     * @return what becomes of the locations.
     */
    ReserveAction onReserved(long correlationId, long version, ReserveForAllocationReplyDecoder reply);

    /**
     * Repositions were answered; items that were refused say so in their own result and have no destination.
     *
     * <p>{@link ReserveAction#ACCEPT}: the tables hold every destination as a running reposition, which ends with
     * {@link ExtentProtocol#endReposition}, or with {@link ExtentProtocol#freeForReposition} if it was never begun.
     *
     * @param correlationId of the request.
     * @param version       space version of the request.
     * @param reply         valid only during the call.
     * @return what becomes of the destinations; unless overridden, they are given back.
     */
    default ReserveAction onRepositionReserved(
            final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        return ReserveAction.ABANDON;
    }

    /**
     * A segment of the {@link RepositionQueue} may be rebuilt or moved now: its destination is reserved, and it holds a slot at either end until
     * {@link ExtentProtocol#endReposition(Reposition, boolean)} tells that it has ended.
     *
     * @param reposition with the chunks to read from and to write to.
     */
    default void onReposition(final Reposition reposition) {}

    /**
     * A segment of the {@link RepositionQueue} cannot be rebuilt: too few of its sources are left. It stays in the queue, and goes on if a LOST one comes back.
     *
     * @param reposition whose extent has lost its data.
     */
    default void onUnrecoverable(final Reposition reposition) {}

    /**
     * Balance wants segments to leave a chunk; told only after {@link ExtentProtocol#takeMoves}. Put some in the {@link RepositionQueue}, each
     * {@link Reposition#forBalance for balance}, unless {@link ExtentProtocol#balance} does that.
     *
     * @param chunk id.
     * @param tier  of the segments.
     * @param bytes nominal; they add to what was told of this chunk and tier since {@link #onMovesVoid}.
     */
    default void onMoves(final int chunk, final Tier tier, final long bytes) {}

    /** There is a new plan: forget what is left of all {@link #onMoves}, and remove the moves for balance that still wait. Those that run go on. */
    default void onMovesVoid() {}

    /**
     * A move {@link Reposition#forBalance for balance} was refused, and has left the queue. After {@link Reason#NOTHING_TO_BALANCE} forget what is left of its chunk's
     * bytes; after {@link Reason#SIBLINGS_IN_THE_WAY}, or any other, try another segment.
     *
     * @param move with its {@link Reposition#reason}.
     */
    default void onMoveRefused(final Reposition move) {}

    /**
     * A rebuild or move was refused because it {@link Reposition#lacksDestination}, and stays in the queue. Another segment of its extent may be moved meanwhile. Called
     * for each refusal.
     *
     * @param reposition that waits.
     */
    default void onNoDestination(final Reposition reposition) {}

    /**
     * A copy must stop, because its slots go to others: no command was answered for {@code EM_SESSION_TIMEOUT_MS}, or the server tells that it has taken them back. Break it
     * off, end it with {@link ExtentProtocol#endReposition(Reposition, boolean)} as any other, and ask for it again. Its space stays reserved until then.
     *
     * @param number of the reposition; told once. One that was ended by its destination is told too while others like it run.
     */
    default void onStopReposition(final long number) {}

    /** The same for all sinks and elevates that run: break them off, and {@link ExtentProtocol#releaseSlot release} their slots. None begins before the server is heard again. */
    default void onStopCommands() {}

    /**
     * More commands may run that need no reservation, and some wait: {@link ExtentProtocol#tryAcquireSlot} takes a slot for each.
     *
     * @param kind  of the commands.
     * @param chunk id; 0 where the slots are those of the whole cluster.
     * @param slots that are free.
     */
    default void onSlots(final CommandKind kind, final int chunk, final int slots) {}

    /**
     * How many segments the extents in the tables have; asked as each report ends. Stowage keeps room to rebuild the widest that are in use, so a width that none has any more should be
     * left out. Who does not tell is taken to have every width that it was ever granted in a pool, until it holds nothing there.
     *
     * @return a set: bit n for extents of n segments, replicas or data and parity together, temporary ones not counted; 0: not told.
     */
    default long extentWidths() {
        return 0;
    }

    /**
     * How much of a chunk's data is on the node where its volume is attached; asked for each row of each space report. Balance plans to leave that much there.
     * Call {@link ExtentProtocol#reportSpace} when it changes because a volume has moved. Not read below feature level 4.
     *
     * @param chunk      id.
     * @param spaceClass number of {@link SpaceClass}.
     * @return nominal bytes of such replicas.
     */
    default long localBytes(final int chunk, final int spaceClass) {
        return 0;
    }

    /**
     * Which chunks should own a lease, as {@link ExtentProtocol#findLeaseOwners} asked.
     *
     * @param correlationId of the question.
     * @param ranked        the best first; valid only during the call.
     */
    default void onLeaseOwners(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {}

    /**
     * Answers {@link ExtentProtocol#queryPrefetch}.
     *
     * @param correlationId of the query.
     * @param extents       refill the stock up to this many, and release what exceeds it by half.
     */
    default void onPrefetchAllowance(final long correlationId, final long extents) {}

    /**
     * Answers {@link ExtentProtocol#queryPrefetch}. By default, it calls {@link #onPrefetchAllowance(long, long)}.
     *
     * @param correlationId of the query.
     * @param extents the allowance.
     * @param fingerprint when it changes, {@link ExtentProtocol#checkPlacements check} the stock of this kind again; 0 if the server cannot check it.
     */
    default void onPrefetchAllowance(final long correlationId, final long extents, final long fingerprint) {
        onPrefetchAllowance(correlationId, extents);
    }

    /**
     * Answers {@link ExtentProtocol#checkPlacements}.
     *
     * @param correlationId of the query.
     * @param rejected the indexes of the placements to release; valid only during the call.
     */
    default void onPlacementsChecked(
            final long correlationId, final PlacementCheckReplyDecoder.RejectedDecoder rejected) {}

    /** The server may no longer know what it has granted: its state was lost or restored, or this extent manager was removed. Drop all prefetched placements. */
    default void onReservationsLost() {}

    /**
     * A chunk should own leases no longer, or may again: it became silent, isolated or ailing, or is well.
     *
     * @param chunk  id.
     * @param mayOwn false: give its leases to others.
     */
    default void onLeaseHint(final int chunk, final boolean mayOwn) {}

    /**
     * The set of capabilities changed that all extent managers have: from now on each must have them. Also called after connecting.
     *
     * @param enabled bits.
     */
    default void onCapabilities(final long enabled) {}

    /**
     * The enabled capabilities of chunks have changed: every chunk has them, so they may be used. If any are enabled, the first call comes before
     * {@link #onReady}. A change during a disconnection is passed on after reconnecting. Needs a server of version 0.4.
     *
     * @param enabled the bit mask of all enabled capabilities.
     */
    default void onChunkCapabilities(final long enabled) {}

    /**
     * Space was given back.
     *
     * @param correlationId of the request.
     */
    default void onFreed(final long correlationId) {}

    /**
     * A request was refused: nothing was reserved or given back.
     *
     * @param correlationId of the request.
     * @param result        why.
     * @param reason        what stands behind it.
     * @param expected      figure of the reason.
     * @param found         figure of the reason.
     */
    default void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {}

    /**
     * No reply came in time, or the session was lost: whether the request took effect is not known. Asking again is safe;
     * what the first try reserved disappears with the next report. A reply that still comes is dropped.
     *
     * @param correlationId of the request.
     */
    default void onUnknown(final long correlationId) {}

    /**
     * The server knows this extent manager: requests are taken from now on.
     *
     * @param version space version of new requests.
     */
    default void onReady(final long version) {}

    /**
     * A report took effect: reservations of lower versions are settled.
     *
     * @param version  of the report.
     * @param rows     of the report.
     * @param position log position.
     */
    default void onReported(final long version, final long rows, final long position) {}

    /**
     * A report did not take effect; the next one is tried by itself.
     *
     * @param version  of the report.
     * @param result   why; {@link ResultCode#NULL_VAL} where no reply came in time.
     * @param reason   what stands behind it.
     * @param expected figure of the reason.
     * @param found    figure of the reason.
     */
    default void onReportFailed(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * A delta was refused or got no reply: a full report that holds what it told is asked for by itself.
     *
     * @param result   why; {@link ResultCode#NULL_VAL} where no reply came in time, or the session was lost.
     * @param reason   what stands behind it.
     * @param expected figure of the reason.
     * @param found    figure of the reason.
     */
    default void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * The server refused this extent manager for good (a newer incarnation is known, another cluster, not authorised):
     * nothing is sent any more.
     *
     * @param result   why.
     * @param reason   what stands behind it.
     * @param expected figure of the reason.
     * @param found    figure of the reason.
     */
    default void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * The modes of migrating, draining and elevating are told for the first time, or have changed.
     *
     * @param migrate what to migrate first; {@link MigrateStrategy#NOT_ALLOWED} from a server that steers nothing.
     * @param drain   how hard to sink data out of the performance tier.
     * @param elevate whether elevating is allowed.
     */
    default void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {}

    /**
     * Whether the client reads the modes of all pools for {@link #onPoolModes}, which takes a query in each session and after each change.
     *
     * @return false unless overridden.
     */
    default boolean wantsPoolModes() {
        return false;
    }

    /**
     * The modes of one pool. Called for every pool in each session, and whenever the modes of any pool have changed. Never called below feature level 4,
     * where {@link #onModes} holds for all pools.
     * Called only if {@link #wantsPoolModes} returns true.
     *
     * @param pool    id.
     * @param migrate the order of moves in its CAPACITY tier.
     * @param drain   how hard to sink data out of its PERFORMANCE tier.
     * @param elevate whether elevating is allowed.
     */
    default void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {}

    /**
     * The server has changed a mode, because of these loads; {@link #onModes} has told the modes. Not told where the event is lost and a heartbeat brings the news.
     *
     * @param capacityLoadPpm    how full the CAPACITY tier is, parts per million; it decides what to migrate.
     * @param performanceLoadPpm the same of PERFORMANCE, which decides drain and elevate.
     */
    default void onModeCause(final long capacityLoadPpm, final long performanceLoadPpm) {}

    /**
     * The load of the PERFORMANCE tier is told for the first time, or has changed. A server of 0.2 tells none.
     *
     * @param loadPpm how full the tier is, parts per million.
     */
    default void onPerformanceLoad(final long loadPpm) {}

    /**
     * The versions of topology and node map are told for the first time, or have changed: whoever holds a map of other versions
     * pulls it anew.
     *
     * @param topologyVersion of the server.
     * @param nodeMapVersion  of the server.
     */
    default void onTopology(final long topologyVersion, final long nodeMapVersion) {}

    /**
     * Another member of the cluster leads. The session goes on there by itself: {@link #onReady} tells when new requests are
     * taken, and reservations that were not answered are sent again before them, under a version of their own. What gives space back and was not
     * answered ends with {@link #onUnknown} right after this; the next report settles it.
     *
     * @param memberId of the new leader.
     */
    default void onLeaderChange(final int memberId) {}

    /**
     * Another event came: slots, chunk states, capabilities, lease owners.
     *
     * @param templateId of the message.
     * @param buffer     with the frame; valid only during the call.
     * @param offset     of its message header, bytes.
     * @param length     of the frame, bytes.
     */
    default void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {}
}
