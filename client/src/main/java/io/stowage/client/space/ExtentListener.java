package io.stowage.client.space;

import io.stowage.client.ExtentManagerClient;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import org.agrona.DirectBuffer;

/**
 * Receives the replies and events of an extent manager's client. Every reservation or release ends with exactly one of
 * {@link #onReserved}, {@link #onFreed}, {@link #onRefused} and {@link #onUnknown}. The
 * methods are called from {@code poll()}, and must not call {@code poll()} themselves.
 */
public interface ExtentListener {
    /**
     * Called with the reply to an allocation request. Each item has its own result, which may be a refusal.
     *
     * @param correlationId the id of the request.
     * @param version the space version of the request.
     * @param reply the reply; valid only during the call.
     * @return what the client should do with the granted locations.
     */
    ReserveAction onReserved(long correlationId, long version, ReserveForAllocationReplyDecoder reply);

    /**
     * Called when the application may start copying a segment from the {@link RepositionQueue}. The destination is
     * reserved, and the copy holds slots at its sources and destination until
     * {@link ExtentManagerClient#endReposition(Reposition, boolean)} is called.
     *
     * @param reposition the copy, with the chunks to read from and write to.
     */
    default void onReposition(final Reposition reposition) {}

    /**
     * Called when a segment in the {@link RepositionQueue} cannot be rebuilt, because too few sources are left. It
     * stays in the queue, and the rebuild resumes if a LOST source returns.
     *
     * @param reposition the rebuild whose extent has lost its data.
     */
    default void onUnrecoverable(final Reposition reposition) {}

    /**
     * Called when the balance plan requests that data be moved off a chunk; only after
     * {@link ExtentProtocol#takeMoves}. Add segments to the {@link RepositionQueue}, each marked
     * {@link Reposition#forBalance for balance}, unless {@link ExtentProtocol#balance} does that for you.
     *
     * @param chunk the chunk id.
     * @param tier the tier of the segments to move.
     * @param bytes the nominal size to move, in addition to earlier requests for this chunk and tier since the last
     *     {@link #onMovesVoid}.
     */
    default void onMoves(final int chunk, final Tier tier, final long bytes) {}

    /**
     * Called when all earlier {@link #onMoves} requests are cancelled, because the server has a new balance plan or the
     * application has turned balancing off. Discard their remaining bytes, and remove waiting balance moves from the
     * queue. Running moves continue.
     */
    default void onMovesVoid() {}

    /**
     * Called when a move {@link Reposition#forBalance for balance}, spread or locality was refused and has left the
     * queue. After {@link Reason#NOTHING_TO_BALANCE}, discard the remaining bytes requested for its chunk. After any
     * other reason, try another segment of that chunk.
     *
     * @param move the move, whose {@link Reposition#reason()} explains the refusal.
     */
    default void onMoveRefused(final Reposition move) {}

    /**
     * Called each time a queued rebuild or move is refused because it
     * {@link Reposition#lacksDestination lacks a destination}. It stays in the queue, and another segment of its extent
     * may be moved meanwhile. Balance, spread and locality moves go to {@link #onMoveRefused} instead.
     *
     * @param reposition the waiting rebuild or move.
     */
    default void onNoDestination(final Reposition reposition) {}

    /**
     * Called once for each copy that must stop because its slots (concurrency permits) are being reclaimed: either no
     * command was answered for {@code EM_SESSION_TIMEOUT_MS}, or the server reports that the slots have expired. Abort
     * the copy, end it with {@link ExtentManagerClient#endReposition(Reposition, boolean)}, and queue it again. Its space
     * stays reserved until it is ended.
     *
     * @param number the copy's {@link Reposition#number() number}. A copy that was already ended by its destination
     *     rather than by its number may be named too, while identical copies are still running.
     */
    default void onStopReposition(final long number) {}

    /**
     * Called when all running moves between tiers (sinks and elevates) must stop, because no command was answered for
     * {@code EM_SESSION_TIMEOUT_MS}. Abort them and {@link ExtentManagerClient#releaseSlot release} their slots. No slot can
     * be acquired until the server replies again.
     */
    default void onStopCommands() {}

    /**
     * Called when slots (concurrency permits) have become available for waiting moves between tiers. Acquire each with
     * {@link ExtentManagerClient#tryAcquireSlot}.
     *
     * @param kind the kind of operation.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner); 0 for cluster-wide slots.
     * @param slots the number of free slots.
     */
    default void onSlots(final CommandKind kind, final int chunk, final int slots) {}

    /**
     * Returns the widths (numbers of segments) of the application's extents; called at the end of each space report.
     * Stowage reserves rebuild headroom for the widest extents in use, so omit widths that no longer occur. Without
     * this information, it assumes every width that it has granted to this extent manager in a pool, until the extent
     * manager has no data there.
     *
     * @return a bit mask in which bit n is set if there are extents of n segments, counting replicas or data and parity
     *     shards but not temporary replicas; 0 (the default) if not reported.
     */
    default long extentWidths() {
        return 0;
    }

    /**
     * Returns the size of a chunk's local replicas: those whose volume is attached to the chunk's node. It is called
     * for each row of each space report, and balancing plans to leave that much data in place. Call
     * {@link ExtentManagerClient#reportSpace} when the value changes because a volume has moved.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @return the nominal size of these replicas, in bytes.
     */
    default long localBytes(final int chunk, final int spaceClass) {
        return 0;
    }

    /**
     * Called with the reply to {@link ExtentManagerClient#findLeaseOwners}.
     *
     * @param correlationId the id of the query.
     * @param ranked the candidates for owning the extent's lease (serving its I/O), best first; valid only during the
     *     call.
     */
    default void onLeaseOwners(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {}

    /**
     * Called when a chunk should stop owning leases (serving the I/O of extents) because it is unresponsive, isolated
     * or degraded, and again when it has recovered.
     *
     * @param chunk the chunk id.
     * @param mayOwn true if it may own leases again; false if its leases should go to other chunks.
     */
    default void onLeaseHint(final int chunk, final boolean mayOwn) {}

    /**
     * Called when the enabled capabilities of extent managers have changed, and after the first connection if any are
     * enabled. Every extent manager must support them from now on.
     *
     * @param enabled the bit mask of all enabled capabilities.
     */
    default void onCapabilities(final long enabled) {}

    /**
     * Called when the enabled capabilities of chunks have changed. Every chunk supports them, so they may be used. If
     * any are enabled, the first call comes before {@link #onReady}. A change during a disconnection is passed on after
     * reconnecting.
     *
     * @param enabled the bit mask of all enabled capabilities.
     */
    default void onChunkCapabilities(final long enabled) {}

    /**
     * Called when the server has confirmed the release of a reservation.
     *
     * @param correlationId the id of the request.
     */
    default void onFreed(final long correlationId) {}

    /**
     * Called when a whole request was refused, so that nothing was reserved or released.
     *
     * @param correlationId the id of the request.
     * @param result the result code.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {}

    /**
     * Called when a request's outcome is unknown, because it timed out, the session was lost or, for a release, the
     * leader changed. Requesting the space again is safe: the next report releases whatever the first attempt reserved.
     * A late reply is dropped.
     *
     * @param correlationId the id of the request.
     */
    default void onUnknown(final long correlationId) {}

    /**
     * Called when the extent manager has registered with the server, so that requests can be sent. It is called again
     * after each reconnect.
     *
     * @param version the space version that new requests use.
     */
    default void onReady(final long version) {}

    /**
     * Called when the server has applied a space report, which replaces all reservations of lower versions.
     *
     * @param version the space version of the report.
     * @param rows the number of rows in the report.
     * @param position the log position at which it was applied.
     */
    default void onReported(final long version, final long rows, final long position) {}

    /**
     * Called when a space report was refused or timed out. The client sends another one automatically.
     *
     * @param version the space version of the report.
     * @param result the result code, or {@link ResultCode#NULL_VAL} after a timeout.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onReportFailed(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * Called when a delta (a correction to the last space report) was refused or got no reply. The client automatically
     * sends a full report that includes the change.
     *
     * @param result the result code, or {@link ResultCode#NULL_VAL} after a timeout or a lost session.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * Called when the server has refused this extent manager permanently, for example because a newer incarnation
     * exists, it belongs to another cluster, or it is not authorised. The client sends no further commands.
     *
     * @param result the result code.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * Called when the cluster's data movement modes first become known, and whenever they change.
     *
     * @param migrate which kinds of moves have priority; {@link MigrateStrategy#NOT_ALLOWED} if the server does not
     *     direct moves.
     * @param drain how aggressively to sink data from the PERFORMANCE tier to the CAPACITY tier.
     * @param elevate whether data may move up to the PERFORMANCE tier.
     */
    default void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {}

    /**
     * Returns whether the client should fetch each pool's modes, which control how data moves within and between tiers,
     * for {@link #onPoolModes}. That costs a query in each session and after each change.
     *
     * @return false unless overridden.
     */
    default boolean wantsPoolModes() {
        return false;
    }

    /**
     * Called with the data movement modes of one pool, if {@link #wantsPoolModes} returns true. It is called for every
     * pool in each session, and whenever the modes of any pool change.
     *
     * @param pool the pool id.
     * @param migrate which kinds of moves have priority in its CAPACITY tier.
     * @param drain how aggressively to sink data from its PERFORMANCE tier.
     * @param elevate whether data may move up to its PERFORMANCE tier.
     */
    default void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {}

    /**
     * Called with the tier usage in a mode change event from the server, after any {@link #onModes} call for that
     * event. Not called if the event was lost and the new modes arrived in a heartbeat reply.
     *
     * @param capacityLoadPpm the usage of the CAPACITY tier in parts per million, which determines the migration mode.
     * @param performanceLoadPpm the usage of the PERFORMANCE tier in parts per million, which determines the sink and
     *     elevate modes.
     */
    default void onModeCause(final long capacityLoadPpm, final long performanceLoadPpm) {}

    /**
     * Called when the usage of the PERFORMANCE tier first becomes known, and whenever it changes.
     *
     * @param loadPpm how full the tier is, in parts per million.
     */
    default void onPerformanceLoad(final long loadPpm) {}

    /**
     * Called when the topology and node map versions first become known, and whenever they change. An application that
     * caches the topology should fetch it again if its versions differ.
     *
     * @param topologyVersion the server's version of the topology.
     * @param nodeMapVersion the server's version of the set of nodes.
     */
    default void onTopology(final long topologyVersion, final long nodeMapVersion) {}

    /**
     * Called when the cluster has a new leader. The session continues with it automatically, and {@link #onReady} is
     * called when new requests can be sent. Unanswered reservations are resent first, under a new space version.
     * Unanswered releases end with {@link #onUnknown} right after this call, and the next report accounts for them.
     *
     * @param memberId the id of the new leader.
     */
    default void onLeaderChange(final int memberId) {}

    /**
     * Called with the raw frame of each server message that the client does not handle itself. Also called for events
     * about free slots, chunk states, capabilities and lease owners, after the client has handled them.
     *
     * @param templateId the SBE template id of the message.
     * @param buffer the buffer that holds the frame; valid only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     */
    default void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {}
}
