package io.stowage.client.space.internal;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.RepositionQueue;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The extent manager's side of the protocol, as a state machine. It registers with the server, sends requests under the
 * current space version, tracks their outcomes, maintains the ledger, and sends space reports.
 *
 * <p>The caller supplies the time, and frames are sent through a {@link FrameSink}, so the same code runs in
 * {@code ExtentManagerClient} and in the simulator. Call {@link #onConnected} when a session opens, {@link #onFrame}
 * for each received frame, {@link #poll} in every duty cycle, and {@link #onDisconnected} when the session is lost.
 *
 * <p>When a session is lost, all requests in flight end with an unknown outcome. The version is raised before the next
 * request, so that delayed messages from the old session cannot affect new reservations. After a leader change,
 * reservations are resent instead, and the next report releases whatever their first attempts reserved.
 *
 * <p>At startup, the protocol chooses a version above both the last report and every reservation left by an earlier
 * incarnation, so that its first report clears them all.
 *
 * <p>Make the matching call at the moment when the application's extent table changes:
 *
 * <pre>
 *  The application                      Call                           The server receives
 *  stores the locations of a reply      ACCEPT, or DEFER and commit    the next report
 *  does not use them                    ABANDON, or DEFER and abandon  an immediate release
 *  drops a segment it never wrote       free (1)                       an immediate release
 *  deletes a segment                    removeSegments                 a delta, or the next report
 *  makes a thick segment thin           makeThin                       a delta, or the next report
 *  accepts the destination of a copy    ACCEPT, or DEFER and commit    the next report
 *  never starts the copy                freeForReposition (2)          an immediate release
 *  finishes the copy                    endReposition(..., true)       a delta, or the next report
 *  aborts the copy                      endReposition(..., false)      a delta, or a release at the next poll
 *
 *  If the call returns VERSION_ENDED, use (1) removeSegments or (2) endReposition(..., false) instead.
 * </pre>
 *
 * <p>A segment is identified by its chunk, space class and size, and by the version of the request that reserved it.
 * Once {@link ExtentListener#onReported} has been called with a higher version, 0 may be passed instead, so the
 * application needs to remember versions only for new segments. Versions are valid only for the life of this object;
 * use 0 for preloaded segments.
 *
 * <p>A change is sent as a delta if the server's current report contains the segment, and otherwise appears in the next
 * report. Deltas are queued while a report is in flight, while there is no session, and under back pressure. None is
 * sent twice; if deltas cannot convey a change, a full report is sent automatically.
 *
 * <p>Does not allocate in the steady state. Not thread-safe.
 */
@SuppressWarnings("doclint:missing")
public interface ManagerProtocol extends ExtentProtocol {
    /**
     * Creates a protocol that waits for its first session.
     *
     * @param ledger a ledger that is preloaded with the existing segments and has not been started.
     */
    static ManagerProtocol create(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final ExtentListener listener) {
        return SpaceAccess.INSTANCE.newProtocol(settings, ledger, identity, listener);
    }

    /** Sets what each connection states about the table identity and fencing; nothing by default. */
    void safeguards(Safeguards stated);

    /** Returns the whole protocol of a client. */
    static ManagerProtocol of(final ExtentProtocol protocol) {
        return (ManagerProtocol) protocol;
    }

    /**
     * Handles a newly opened session. Registration starts at the next poll.
     *
     * @param newSink sends frames in that session.
     */
    void onConnected(FrameSink newSink);

    /** Handles the loss of the session. Every request in flight ends with an unknown outcome. */
    void onDisconnected();

    /**
     * Continues the session with a new cluster leader. Unanswered reservations are resent with their original
     * correlation ids and a new space version; all other requests in flight end with an unknown outcome.
     *
     * @param newSink sends frames to the new leader.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     */
    void onLeaderChange(FrameSink newSink, long nowNs);

    /**
     * Stops the protocol and notifies the listener, because the server has permanently refused a session.
     *
     * @param result the result code of the refusal.
     * @param reason the detailed reason.
     */
    void stop(ResultCode result, Reason reason);

    /**
     * Runs one step of the duty cycle: checks timeouts, registers with the server, and sends heartbeats, deltas, queued
     * repositions and reports.
     *
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the amount of work done; 0 if idle.
     */
    int poll(long nowNs);

    /**
     * Handles a frame from the server.
     *
     * @param frame the buffer that holds the frame; used only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return true if the frame was consumed; false if the listener requested that it be delivered again later.
     */
    boolean onFrame(DirectBuffer frame, int offset, int length, long nowNs);

    /**
     * Requests chunks and space for new extents, under the current space version. The reply goes to
     * {@link ExtentListener#onReserved}.
     *
     * @param request a request with at least one item; it may be sent again.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long reserve(ReserveRequest request, long nowNs);

    /**
     * Requests sources and destinations for segments to rebuild or move, under the current space version. The reply
     * goes to {@link ManagerListener#onRepositionReserved}.
     *
     * @param request a request with at least one item; it may be sent again.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long reserveReposition(RepositionRequest request, long nowNs);

    /**
     * Releases reserved segments that are in the ledger but were never written, so that their space is free
     * immediately. Use it only for segments that are unchanged since their reservation; for one that was made thin or
     * created by a copy, use {@link #removeSegments}.
     *
     * @param version the space version of the request that reserved them.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @param from the first index to read in {@code chunks}.
     * @param count the number of segments.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}. {@link OfferCode#VERSION_ENDED} means that a report
     *     covers the version; call {@link #removeSegments} instead.
     */
    long free(long version, int spaceClass, long segmentBytes, int[] chunks, int from, int count, long nowNs);

    /**
     * Releases reserved copy destinations that are in the ledger but whose copies never started.
     *
     * @param version the space version of the request that reserved them.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the destination chunk id of each segment.
     * @param from the first index to read in {@code chunks}.
     * @param count the number of segments.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}. {@link OfferCode#VERSION_ENDED} means that a report
     *     covers the version; end the copies as failed with {@link #endReposition(long, int, int, long, boolean)} instead.
     */
    long freeForReposition(
            long version, int spaceClass, long segmentBytes, int[] chunks, int from, int count, long nowNs);

    /**
     * Adds one segment or copy destination of a {@link ReserveAction#DEFER deferred} reply to the ledger. Call it when
     * the application stores that location in its extent table.
     *
     * @param correlationId the id of the request.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @param chunk the chunk id.
     * @return false if no such reply is deferred; the location must then not be used.
     */
    boolean commit(long correlationId, int spaceClass, long segmentBytes, int chunk);

    /**
     * Releases segments or copy destinations of a {@link ReserveAction#DEFER deferred} reply that the application will
     * not use. If the release cannot be sent now, the next report frees the space.
     *
     * @param correlationId the id of the request.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @param from the first index to read in {@code chunks}.
     * @param count the number of segments.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return false if no such reply is deferred.
     */
    boolean abandon(
            long correlationId, int spaceClass, long segmentBytes, int[] chunks, int from, int count, long nowNs);

    /**
     * Completes a {@link ReserveAction#DEFER deferred} reply, after each of its locations has been committed or
     * abandoned.
     *
     * @param correlationId the id of the request.
     * @return false if no such reply is deferred.
     */
    boolean settle(long correlationId);

    /**
     * Subtracts segments that the application has deleted from this extent manager's totals for a chunk. The server
     * frees their space when it receives the change, in a delta or in the next space report.
     *
     * @param version the space version of the request that reserved them. For segments that a report already covers, 0
     *     or any version below that of the last report.
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segments the number of segments.
     * @param segmentBytes the nominal size of each.
     * @throws IllegalArgumentException if the ledger holds fewer such segments; nothing is changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    void removeSegments(long version, int chunk, int spaceClass, long segments, long segmentBytes);

    /**
     * Moves segments from a thick space class to the matching thin one in this extent manager's totals, after the
     * application has made them thin. The change reaches the server in a delta or in the next space report. Their tier
     * and priority do not change.
     *
     * @param version the space version of the request that reserved them. For segments that a report already covers, 0
     *     or any version below that of the last report.
     * @param chunk the chunk id.
     * @param spaceClass the number of their previous, thick {@link SpaceClass}.
     * @param segments the number of segments.
     * @param segmentBytes the nominal size of each.
     * @throws IllegalArgumentException if the ledger holds fewer such segments, or the class is not thick; nothing is
     *     changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    void makeThin(long version, int chunk, int spaceClass, long segments, long segmentBytes);

    /**
     * Ends a copy that is identified by its destination. On success, the reserved destination becomes a stored segment
     * with the same space class and version; on failure, it is released. Remove the replaced segment separately with
     * {@link #removeSegments}.
     *
     * <p>Copies with identical arguments cannot be distinguished, so their slots are released only when all of them
     * have ended. The overloads that take a {@link Reposition} or its number release the slots immediately.
     *
     * @param version the space version of the request that reserved the destination. If a report already covers it, 0
     *     or any version below that of the last report.
     * @param chunk the id of the destination chunk.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @param succeeded whether the destination now holds the segment.
     * @throws IllegalArgumentException if the ledger holds no such incoming copy; nothing is changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    void endReposition(long version, int chunk, int spaceClass, long segmentBytes, boolean succeeded);

    /**
     * Ends a copy that was started through the {@link #repositions() queue}, and releases its slots. On success, the
     * destination becomes a stored segment in the ledger; remove the replaced segment separately with
     * {@link #removeSegments}.
     *
     * @param reposition the copy that has ended; it may be queued again.
     * @param succeeded whether the destination now holds the segment.
     */
    void endReposition(Reposition reposition, boolean succeeded);

    /**
     * Returns the queue of segments that are waiting to be rebuilt or moved. {@link #poll} requests destinations and
     * slots for them.
     *
     * @return the queue.
     */
    RepositionQueue repositions();

    /**
     * Cancels the queued move of an extent that {@link #balance} has chosen, for example because it needs repair.
     * Another segment is chosen instead. A move that has already been requested from the server may still be granted.
     */
    void withdrawMove(long extent);

    /** Tells the server that the application raises the queue's limit by itself, so that it does not warn about unused slots. */
    void adaptsMaxRunning(boolean isAdaptive);

    /** Sets how many refused rebuilds are being handled by moving the whole extent to the other tier. */
    void rebuildingInOtherTier(int segments);

    /** Returns whether the latest listing of the chunks shows feature level 4 or above. */
    boolean hasFailureDomains();

    /**
     * Tries to acquire a slot (a concurrency permit) for moving data down to the CAPACITY tier (sink) or up to the
     * PERFORMANCE tier (elevate). Persist the operation before sending it to a chunk, so that it can be passed to
     * {@link #preloadCommands} after a restart.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}; rebuilds and moves get their slots with
     *     their reservation instead.
     * @param chunk the id of the extent's lease owner; ignored for an elevate, whose slots are cluster-wide.
     * @return true if the operation may start. Otherwise, call {@link #wantSlots} and wait for
     *     {@link ExtentListener#onSlots}.
     */
    boolean tryAcquireSlot(CommandKind kind, int chunk);

    /**
     * Releases a slot (a permit for one move between tiers) acquired with {@link #tryAcquireSlot}, after its operation
     * has ended.
     *
     * @param kind the kind with which the slot was acquired.
     * @param chunk the chunk id with which the slot was acquired.
     */
    void releaseSlot(CommandKind kind, int chunk);

    /**
     * Sets the number of moves between tiers that are waiting for a slot (a concurrency permit). Call it whenever that
     * number changes.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner).
     * @param commands the number of operations that could start immediately.
     */
    void wantSlots(CommandKind kind, int chunk, int commands);

    /**
     * Queries which of an extent's chunks should own its lease, that is, serve its I/O. The result goes to
     * {@link ExtentListener#onLeaseOwners}.
     *
     * @param chunks the ids of the chunks that hold its segments; their order breaks ties.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long findLeaseOwners(int... chunks);

    /**
     * Queries how many placements of one kind this extent manager may {@link ReserveAction#PREFETCH prefetch}. The
     * result goes to {@link ManagerListener#onPrefetchAllowance}. Repeat the query every second while holding any.
     *
     * @param pool the pool id, or 0 for the default pool.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param segments the number of segments per extent.
     * @param dataShards the number of data shards (k); 0 for replicas.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long queryPrefetch(int pool, int spaceClass, long segmentBytes, int segments, int dataShards);

    /**
     * Asks which of the placements reserved for future extents the server would no longer grant. The result goes to
     * {@link ManagerListener#onPlacementsChecked}. Needs feature level 5.
     *
     * @param kind the request parameters with which they were reserved.
     * @param dataShards the number of data shards (k); 0 for replicas.
     * @param strictSpread whether they were reserved with {@link ReserveRequest#strictSpread}. Release such placements
     *     yourself when the topology changes.
     * @param chunks the chunk ids of all placements, concatenated; at most {@link #maxCheckedSegments}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long checkPlacements(PlacementKind kind, int dataShards, boolean strictSpread, int[] chunks);

    /** {@return the most chunk ids that one call of {@link #checkPlacements} can send, or 0 without a session} */
    int maxCheckedSegments();

    /**
     * Queries one page of chunks. The {@code ChunksReply} goes to {@link ExtentListener#onEvent}. The query is not
     * tracked, so the caller must repeat it if no reply arrives.
     *
     * @param after the chunk id after which the page starts, or 0 for the first page.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    long queryChunks(int after);

    /**
     * Sets the results of comparing the disks with the extent table. They are sent with every heartbeat and shown by
     * {@code stowage health}.
     *
     * @param stale the segments that missed a write or are missing from their disks, and have not been rebuilt yet.
     * @param gone the segments that are missing from their disks and have too few sources left for a rebuild.
     * @param unknown the segments on the disks that the table cannot account for.
     * @param failing the segments whose copies fail repeatedly, attributed to their last destination.
     */
    void diskFindings(DiskFinding stale, DiskFinding gone, DiskFinding unknown, DiskFinding failing);

    /**
     * Reports in all following heartbeats that a call into application code keeps failing or hangs.
     * {@code stowage health} shows it as {@code CALLS_FAILING}.
     *
     * @param call the kind of call; {@code NONE} clears the finding.
     * @param subject the id of the extent or chunk for which it was made.
     */
    void failingCall(ApplicationCall call, long subject);

    /**
     * Reports in all following heartbeats that some extents cannot be converted or moved as their storage policies
     * require. {@code stowage health} shows it as {@code POLICY_NOT_APPLIED}.
     *
     * @param obstacle why policies cannot be applied; {@code NONE} clears the finding.
     * @param extents the number of extents with that obstacle.
     */
    void policyObstacle(PolicyObstacle obstacle, int extents);

    /**
     * Sets a pool's backlog of extents to move down to the CAPACITY tier (sink) or to pin to the PERFORMANCE tier, for
     * {@code stowage status} and {@code stowage health}. It is sent with the {@link #reportSpread spread reports}.
     *
     * @param pool the pool id.
     * @param sinkBytes the nominal size of all segments of the extents that are due to sink.
     * @param sinksRefused the number of those extents for which the server refused space.
     * @param pinsRefused the number of extents to be pinned for which the server refused space.
     */
    void tieringBacklog(int pool, long sinkBytes, int sinksRefused, int pinsRefused);

    /**
     * Schedules a space report (this extent manager's segment and byte totals for each chunk) to be sent as soon as
     * possible. {@link ExtentListener#onReported} is called when the server has applied it.
     */
    void reportSpace();

    /**
     * Sets whether the application knows of an extent that is missing a segment. Heartbeats report a need for recovery
     * while this is set, or a rebuild is queued or running. A change makes the next heartbeat due immediately.
     *
     * @param needed true while any extent is missing a segment.
     */
    void needsRecover(boolean needed);

    /**
     * Sets the version of the application's copy of the topology, which is sent with every heartbeat.
     *
     * @param version the topology version; 0 if the application has no copy.
     */
    void topologyVersion(long version);

    /**
     * Returns the server's latest refusal of this extent manager: a refused session or registration, or a later reply
     * that stopped the client, such as {@code FENCED}.
     *
     * @return the refusal; null if there was none, or a registration has succeeded since.
     */
    @Nullable
    Refusal refusal();

    /** {@return the state of the protocol} */
    ExtentState state();

    /**
     * Returns whether the state is READY and, as of the last poll, the server has answered a registration, heartbeat or
     * copy request that was sent within {@code EM_SESSION_TIMEOUT_MS}.
     *
     * @return true if both hold.
     */
    boolean isServerReachable();

    /** {@return the progress of the current space report} */
    ReportState reportState();

    /** {@return the ledger of segment and byte totals for each chunk, as passed to the constructor} */
    ExtentLedger ledger();

    /**
     * Returns the number of queued changes to reported segments, plus the number of unanswered delta messages. Changes
     * that are left to the next full report are not counted; see {@link #isReporting}.
     *
     * @return the number of pending deltas.
     */
    int pendingDeltas();

    /**
     * {@return the number of reservation replies that the application has kept open to decide later, and has not passed
     * to {@link #settle} yet}
     */
    int deferredReplies();

    /**
     * {@return the total number of late or duplicate replies, which were dropped because no request was waiting for
     * them}
     */
    long unmatchedReplies();
}
