package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.frame.Refusal;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.function.IntPredicate;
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
public final class ExtentProtocol {
    private final ExtentLedger ledger;
    private final RequestTable requests;
    private final SpaceReport report;
    private final EmConnector connector;
    private final DeltaSender deltas;
    private final CommandQuotas quotas;
    private final MoveQuotas moves;
    private final Queries queries;
    private final Heartbeat heartbeat;
    private final RunningRepositions running;
    private final FailedCopies failedCopies;
    private final SlotLease lease;
    private final RequestStates states;
    private final ReplyAdapter replies;
    private final SpreadReporting spread;
    private final PoolModeListing poolModes;
    private final KeeperChannel keeper;
    private final TieringBacklogs backlogs = new TieringBacklogs();
    private final CommandIdentity identity;
    private final long requestTimeoutNs;

    private @Nullable FrameSink sink;

    /**
     * Creates a protocol that waits for its first session.
     *
     * @param settings the intervals, timeouts and size limits.
     * @param ledger a ledger that is preloaded with the existing segments and has not been started.
     * @param identity the extent manager's identity.
     * @param listener the listener for replies and events.
     */
    public ExtentProtocol(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final ExtentListener listener) {
        settings.validate();
        this.ledger = ledger;
        requests = new RequestTable(
                settings.maxRequestsInFlight(), settings.maxDeltasInFlight(), settings.maxItemsPerRequest());
        deltas = new DeltaSender(settings, ledger, requests, identity, listener);
        report = new SpaceReport(settings, ledger, requests, identity, listener, deltas);
        final ChangeNotifier notifier = new ChangeNotifier(listener);
        running = new RunningRepositions(settings, identity, ledger, report);
        quotas = new CommandQuotas(listener);
        lease = new SlotLease(running, quotas, listener);
        connector =
                new EmConnector(settings, ledger, identity, listener, report, deltas, notifier, running, quotas, lease);
        queries = new Queries(identity);
        spread = new SpreadReporting(queries);
        poolModes = new PoolModeListing(queries, listener);
        this.identity = identity;
        requestTimeoutNs = settings.requestTimeoutNs();
        states = new RequestStates(
                settings, ledger, identity, listener, requests, report, connector, deltas, running, lease);
        failedCopies = new FailedCopies(ledger, requests, states);
        moves = new MoveQuotas(listener);
        heartbeat = new Heartbeat(settings, identity, report, notifier, quotas, running, states.queue(), lease, moves);
        keeper = new KeeperChannel(
                listener, identity, connector, heartbeat, states.queue(), lease, spread.listing(), requestTimeoutNs);
        replies = new ReplyAdapter(
                identity, listener, connector, heartbeat, notifier, report, states, running, quotas, spread, poolModes,
                keeper);
    }

    /**
     * Handles a newly opened session. Registration starts at the next poll.
     *
     * @param newSink sends frames in that session.
     */
    public void onConnected(final FrameSink newSink) {
        if (connector.state() != ExtentState.STOPPED) {
            sink = newSink;
            states.sink(newSink);
            connector.onConnected();
        }
    }

    /** Handles the loss of the session. Every request in flight ends with an unknown outcome. */
    public void onDisconnected() {
        forgetSession();
        connector.onDisconnected(states.onDisconnected());
    }

    /**
     * Continues the session with a new cluster leader. Unanswered reservations are resent with their original
     * correlation ids and a new space version; all other requests in flight end with an unknown outcome.
     *
     * @param newSink sends frames to the new leader.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     */
    public void onLeaderChange(final FrameSink newSink, final long nowNs) {
        forgetSession();
        connector.onDisconnected(states.onLeaderChange(nowNs));
        onConnected(newSink);
    }

    private void forgetSession() {
        sink = null;
        states.sink(null);
        heartbeat.onDisconnected();
        keeper.onDisconnected();
        report.onDisconnected();
        running.onDisconnected();
        states.queue().onDisconnected();
        poolModes.onDisconnected();
        spread.onDisconnected();
    }

    /**
     * Stops the protocol and notifies the listener, because the server has permanently refused a session.
     *
     * @param result the result code of the refusal.
     * @param reason the detailed reason.
     */
    public void stop(final ResultCode result, final Reason reason) {
        connector.stop(result, reason, 0, 0);
    }

    /**
     * Runs one step of the duty cycle: checks timeouts, registers with the server, and sends heartbeats, deltas, queued
     * repositions and reports.
     *
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the amount of work done; 0 if idle.
     */
    public int poll(final long nowNs) {
        final FrameSink out = sink;
        final int work = states.endExpired(nowNs) + lease.poll(nowNs);
        if (out == null) {
            return work;
        }
        if (connector.state() == ExtentState.CONNECT && !keeper.prepareConnect(out, nowNs)) {
            return work;
        }
        if (connector.state() != ExtentState.READY) {
            spread.onDisconnected();
            return work + connector.poll(out, nowNs);
        }
        return work
                + states.repeat(out, nowNs)
                + keeper.poll(out, nowNs)
                + heartbeat.poll(out, nowNs)
                + deltas.poll(out, nowNs)
                + failedCopies.poll(nowNs)
                + running.poll(out, nowNs)
                + spread.poll(out, nowNs)
                + poolModes.poll(out, nowNs)
                + moves.poll(nowNs)
                + states.queue().poll(nowNs)
                + report.poll(out, nowNs);
    }

    /**
     * Handles a frame from the server.
     *
     * @param frame the buffer that holds the frame; used only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return true if the frame was consumed; false if the listener requested that it be delivered again later.
     */
    public boolean onFrame(final DirectBuffer frame, final int offset, final int length, final long nowNs) {
        return replies.onFrame(frame, offset, length, nowNs);
    }

    /**
     * Requests chunks and space for new extents, under the current space version. The reply goes to
     * {@link ExtentListener#onReserved}.
     *
     * @param request a request with at least one item; it may be sent again.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long reserve(final ReserveRequest request, final long nowNs) {
        return states.reserve(RequestKind.ALLOCATION, request, nowNs);
    }

    /**
     * Requests sources and destinations for segments to rebuild or move, under the current space version. The reply
     * goes to {@link ExtentListener#onRepositionReserved}.
     *
     * @param request a request with at least one item; it may be sent again.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long reserveReposition(final RepositionRequest request, final long nowNs) {
        return states.reserve(RequestKind.REPOSITION, request, nowNs);
    }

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
    public long free(
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        return states.frees().free(false, version, spaceClass, segmentBytes, chunks, from, count, nowNs);
    }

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
     *     covers the version; end the copies as failed with {@link #endReposition} instead.
     */
    public long freeForReposition(
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        final long code = states.frees().free(true, version, spaceClass, segmentBytes, chunks, from, count, nowNs);
        for (int i = from; code > 0 && i < from + count; i++) {
            running.endMatching(version, chunks[i], spaceClass, segmentBytes);
        }
        return code;
    }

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
    public boolean commit(final long correlationId, final int spaceClass, final long segmentBytes, final int chunk) {
        return states.commit(correlationId, spaceClass, segmentBytes, chunk);
    }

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
    public boolean abandon(
            final long correlationId,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        return states.abandon(correlationId, spaceClass, segmentBytes, chunks, from, count, nowNs);
    }

    /**
     * Completes a {@link ReserveAction#DEFER deferred} reply, after each of its locations has been committed or
     * abandoned.
     *
     * @param correlationId the id of the request.
     * @return false if no such reply is deferred.
     */
    public boolean settle(final long correlationId) {
        return states.settle(correlationId);
    }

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
    public void removeSegments(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.remove(version, chunk, spaceClass, segments, segmentBytes);
    }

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
    public void makeThin(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.makeThin(version, chunk, spaceClass, segments, segmentBytes);
    }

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
    public void endReposition(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segmentBytes,
            final boolean succeeded) {
        endCopy(version, chunk, spaceClass, segmentBytes, succeeded);
        running.endMatching(version, chunk, spaceClass, segmentBytes);
    }

    /**
     * Ends a copy that was started through the {@link #repositions() queue}, and releases its slots. On success, the
     * destination becomes a stored segment in the ledger; remove the replaced segment separately with
     * {@link #removeSegments}.
     *
     * @param reposition the copy that has ended; it may be queued again.
     * @param succeeded whether the destination now holds the segment.
     */
    public void endReposition(final Reposition reposition, final boolean succeeded) {
        endCopy(
                reposition.version(),
                reposition.destination(),
                reposition.spaceClass(),
                reposition.grantedBytes,
                succeeded);
        running.end(reposition.number());
        states.queue().onEnd(reposition, succeeded);
    }

    /**
     * Ends a copy that is identified by its number, and releases its slots. On success, the destination becomes a
     * stored segment in the ledger; remove the replaced segment separately with {@link #removeSegments}.
     *
     * @param number the {@link Reposition#number() number} of a running copy.
     * @param succeeded whether the destination now holds the segment.
     * @throws IllegalArgumentException if no copy with that number is running; nothing is changed.
     */
    public void endReposition(final long number, final boolean succeeded) {
        final RunningRepositions.Running ended = running.end(number);
        if (ended == null) {
            throw new IllegalArgumentException(
                    "no reposition " + number + " is running; it has ended, or was not preloaded");
        }
        endCopy(ended.version(), ended.chunk(), ended.spaceClass(), ended.segmentBytes(), succeeded);
    }

    private void endCopy(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segmentBytes,
            final boolean succeeded) {
        deltas.endReposition(version, chunk, spaceClass, segmentBytes, succeeded);
        if (!succeeded) {
            failedCopies.add(version, chunk, spaceClass, segmentBytes);
        }
    }

    /**
     * Declares a copy that is still running after a restart of the extent manager, so that it keeps its slots
     * (concurrency permits). Call it before the first session, and also {@link ExtentLedger#preload preload} its
     * destination into the ledger.
     *
     * @param number the copy's {@link Reposition#number()} from before the restart.
     * @param chunk the id of the destination chunk.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     */
    public void preloadReposition(final long number, final int chunk, final int spaceClass, final long segmentBytes) {
        running.add(number, 0, chunk, spaceClass, segmentBytes);
    }

    /**
     * Returns the queue of segments that are waiting to be rebuilt or moved. {@link #poll} requests destinations and
     * slots for them.
     *
     * @return the queue.
     */
    public RepositionQueue repositions() {
        return states.queue();
    }

    /**
     * Enables automatic balancing: the client chooses segments to fulfil the server's balance plan, and adds them to
     * the {@link #repositions() queue}. {@link ExtentListener#onReposition} is called for each move that may start.
     *
     * @param segments access to the application's extent table.
     * @return the picker that chooses the segments.
     * @throws IllegalStateException if balancing was already enabled.
     */
    public MovePicker balance(final MovableSegments segments) {
        final MovePicker picker = new MovePicker(segments, states.queue(), report, connector::extentBytes);
        moves.setPicker(picker);
        return picker;
    }

    /**
     * Enables spread reports, which count how many failures the application's extents survive and answer the server's
     * checks of whether nodes may stop. Needs feature level 4. With {@link #balance}, poor spread is also repaired.
     *
     * <p>A stop check's approval stays valid only if no counted segment is replaced by one on a chunk that
     * {@link #isInMaintenance is in maintenance}. Therefore, end a copy to such a chunk as failed if it would replace a
     * current, reachable segment; this applies to a move, and to a rebuild whose original chunk has returned. Also
     * abandon a {@link ReserveAction#DEFER deferred} allocation on such a chunk, unless its extent is already in the
     * index.
     *
     * @param extents an index that the application keeps in sync with its extent table; not shared with another
     *     protocol.
     * @param isVerified tests, by chunk id, whether a disk is known to hold all segments that the table expects there.
     *     After a chunk restarts, that must be checked again; see {@link #chunkListing}.
     * @throws IllegalStateException if spread reports were already enabled.
     */
    public void reportSpread(final ExtentIndex extents, final IntPredicate isVerified) {
        if (spread.isStarted()) {
            throw new IllegalStateException("spread is already being reported; call reportSpread once");
        }
        final SpreadMonitor monitor = new SpreadMonitor(extents, isVerified, spread.listing());
        spread.start(
                monitor,
                new SpreadPublisher(monitor, states.queue(), moves, heartbeat, backlogs, identity, requestTimeoutNs));
        heartbeat.reportsSpread();
        moves.repairSpread(monitor);
    }

    /**
     * Returns whether a chunk's node is in maintenance, and may therefore be about to stop. Moving a segment there
     * could invalidate the result of a stop check.
     *
     * @param chunk the chunk id.
     * @return whether its node is in maintenance; always false without {@link #reportSpread}.
     */
    public boolean isInMaintenance(final int chunk) {
        return spread.isInMaintenance(chunk);
    }

    /** {@return the listing of all chunks, to subscribe to} */
    public ChunkListing chunkListing() {
        return spread.listing();
    }

    /**
     * Sets whether this extent manager takes part in balancing; the flag is sent with every heartbeat. Use it if the
     * application chooses segments itself in {@link ExtentListener#onMoves}, or to suspend {@link #balance}.
     *
     * @param takes whether to accept move requests; false by default. Setting it to false cancels earlier requests at
     *     the next heartbeat.
     */
    public void takeMoves(final boolean takes) {
        moves.takeMoves(takes);
    }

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
    public boolean tryAcquireSlot(final CommandKind kind, final int chunk) {
        return quotas.tryAcquire(requireQuota(kind), chunk);
    }

    /**
     * Releases a slot (a permit for one move between tiers) acquired with {@link #tryAcquireSlot}, after its operation
     * has ended.
     *
     * @param kind the kind with which the slot was acquired.
     * @param chunk the chunk id with which the slot was acquired.
     */
    public void releaseSlot(final CommandKind kind, final int chunk) {
        quotas.release(requireQuota(kind), chunk);
    }

    /**
     * Sets the number of moves between tiers that are waiting for a slot (a concurrency permit). Call it whenever that
     * number changes.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner).
     * @param commands the number of operations that could start immediately.
     */
    public void wantSlots(final CommandKind kind, final int chunk, final int commands) {
        quotas.want(requireQuota(kind), chunk, commands);
    }

    /**
     * Declares moves between tiers that were started before a restart and are still running, so that they count against
     * the concurrency quota. Call it before the first session.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner).
     * @param commands the number of running operations.
     */
    public void preloadCommands(final CommandKind kind, final int chunk, final int commands) {
        quotas.preload(requireQuota(kind), chunk, commands);
    }

    private static CommandKind requireQuota(final CommandKind kind) {
        if (kind != CommandKind.SINK && kind != CommandKind.ELEVATE) {
            throw new IllegalArgumentException(
                    "a " + kind
                            + " reserves its slots together with its space; use repositions() instead of requesting a slot alone");
        }
        return kind;
    }

    /**
     * Queries which of an extent's chunks should own its lease, that is, serve its I/O. The result goes to
     * {@link ExtentListener#onLeaseOwners}.
     *
     * @param chunks the ids of the chunks that hold its segments; their order breaks ties.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long findLeaseOwners(final int... chunks) {
        return queries.leaseOwners(sink, chunks);
    }

    /**
     * Queries how many placements of one kind this extent manager may {@link ReserveAction#PREFETCH prefetch}. The
     * result goes to {@link ExtentListener#onPrefetchAllowance}. Repeat the query every second while holding any.
     *
     * @param pool the pool id, or 0 for the default pool.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param segments the number of segments per extent.
     * @return the correlation id, or a negative {@link OfferCode}; {@link OfferCode#NOT_READY} until the
     *     {@link #chunkListing} has shown a server at feature level 4.
     */
    public long queryPrefetch(final int pool, final int spaceClass, final long segmentBytes, final int segments) {
        return queryPrefetch(pool, spaceClass, segmentBytes, segments, 0);
    }

    /**
     * Like {@link #queryPrefetch(int, int, long, int)}, but also for an erasure code. The survival rule allows fewer
     * shards than replicas in one domain, so the server needs to know the code.
     *
     * @param pool the pool id, or 0 for the default pool.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param segments the number of segments per extent.
     * @param dataShards the number of data shards (k); 0 for replicas.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryPrefetch(
            final int pool, final int spaceClass, final long segmentBytes, final int segments, final int dataShards) {
        final FrameSink out = sink;
        if (out == null || connector.state() != ExtentState.READY) {
            return connector.codeWhileNotReady();
        }
        return spread.listing().safetyVersion() == 0
                ? OfferCode.NOT_READY
                : queries.prefetch(out, pool, spaceClass, segmentBytes, segments, dataShards);
    }

    /**
     * Asks which of the placements reserved for future extents the server would no longer grant. The result goes to
     * {@link ExtentListener#onPlacementsChecked}. Needs feature level 5.
     *
     * @param kind the request parameters with which they were reserved.
     * @param chunks the chunk ids of all placements, concatenated; at most {@link #maxCheckedSegments}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long checkPlacements(final PlacementKind kind, final int[] chunks) {
        return checkPlacements(kind, 0, false, chunks);
    }

    /**
     * Like {@link #checkPlacements(PlacementKind, int[])}, but also for an erasure code and for strict spread. A
     * server before version 0.8 ignores both.
     *
     * @param kind the request parameters with which they were reserved.
     * @param dataShards the number of data shards (k); 0 for replicas.
     * @param strictSpread whether they were reserved with {@link ReserveRequest#strictSpread}. Release such placements
     *     yourself when the topology changes.
     * @param chunks the chunk ids of all placements, concatenated; at most {@link #maxCheckedSegments}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long checkPlacements(
            final PlacementKind kind, final int dataShards, final boolean strictSpread, final int[] chunks) {
        final FrameSink out = sink;
        return out == null || connector.state() != ExtentState.READY
                ? connector.codeWhileNotReady()
                : queries.checkPlacements(out, kind, dataShards, strictSpread, chunks);
    }

    /** {@return the most chunk ids that one call of {@link #checkPlacements} can send, or 0 without a session} */
    public int maxCheckedSegments() {
        final FrameSink out = sink;
        return out == null ? 0 : Queries.maxCheckedSegments(out.maxFrameLength());
    }

    /**
     * Queries one page of chunks. The {@code ChunksReply} goes to {@link ExtentListener#onEvent}. The query is not
     * tracked, so the caller must repeat it if no reply arrives.
     *
     * @param after the chunk id after which the page starts, or 0 for the first page.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryChunks(final int after) {
        return queries.chunks(connector.state() == ExtentState.READY ? sink : null, after, 0);
    }

    /**
     * Sets the results of comparing the disks with the extent table. They are sent with every heartbeat and shown by
     * {@code stowage health}.
     *
     * @param stale the segments that missed a write or are missing from their disks, and have not been rebuilt yet.
     * @param gone the segments that are missing from their disks and have too few sources left for a rebuild.
     * @param unknown the segments on the disks that the table cannot account for.
     * @param failing the segments whose copies fail repeatedly, attributed to their last destination.
     */
    public void diskFindings(
            final DiskFinding stale, final DiskFinding gone, final DiskFinding unknown, final DiskFinding failing) {
        heartbeat.diskFindings(stale, gone, unknown, failing);
    }

    /**
     * Reports in all following heartbeats that a call into application code keeps failing or hangs.
     * {@code stowage health} shows it as {@code CALLS_FAILING}.
     *
     * @param call the kind of call; {@code NONE} clears the finding.
     * @param subject the id of the extent or chunk for which it was made.
     */
    public void failingCall(final ApplicationCall call, final long subject) {
        heartbeat.failingCall(call, subject);
    }

    /**
     * Reports in all following heartbeats that some extents cannot be converted or moved as their storage policies
     * require. {@code stowage health} shows it as {@code POLICY_NOT_APPLIED}.
     *
     * @param obstacle why policies cannot be applied; {@code NONE} clears the finding.
     * @param extents the number of extents with that obstacle.
     */
    public void policyObstacle(final PolicyObstacle obstacle, final int extents) {
        heartbeat.policyObstacle(obstacle, extents);
    }

    /**
     * Sets a pool's backlog of extents to move down to the CAPACITY tier (sink) or to pin to the PERFORMANCE tier, for
     * {@code stowage status} and {@code stowage health}. It is sent with the {@link #reportSpread spread reports}.
     *
     * @param pool the pool id.
     * @param sinkBytes the nominal size of all segments of the extents that are due to sink.
     * @param sinksRefused the number of those extents for which the server refused space.
     * @param pinsRefused the number of extents to be pinned for which the server refused space.
     */
    public void tieringBacklog(final int pool, final long sinkBytes, final int sinksRefused, final int pinsRefused) {
        backlogs.set(new TieringBacklogs.Backlog(pool, sinkBytes, sinksRefused, pinsRefused));
    }

    /**
     * Schedules a space report (this extent manager's segment and byte totals for each chunk) to be sent as soon as
     * possible. {@link ExtentListener#onReported} is called when the server has applied it.
     */
    public void reportSpace() {
        report.schedule();
    }

    /**
     * Sets whether the application knows of an extent that is missing a segment. Heartbeats report a need for recovery
     * while this is set, or a rebuild is queued or running. A change makes the next heartbeat due immediately.
     *
     * @param needed true while any extent is missing a segment.
     */
    public void needsRecover(final boolean needed) {
        heartbeat.needsRecover(needed);
    }

    /**
     * Sets the version of the application's copy of the topology, which is sent with every heartbeat.
     *
     * @param version the topology version; 0 if the application has no copy.
     */
    public void topologyVersion(final long version) {
        heartbeat.topologyVersion(version);
    }

    // State accessors

    /**
     * Returns the server's latest refusal of this extent manager: a refused session or registration, or a later reply
     * that stopped the client, such as {@code FENCED}.
     *
     * @return the refusal; null if there was none, or a registration has succeeded since.
     */
    public @Nullable Refusal refusal() {
        return connector.refusal();
    }

    /** {@return the state of the protocol} */
    public ExtentState state() {
        return connector.state();
    }

    /**
     * Returns whether the state is READY and, as of the last poll, the server has answered a registration, heartbeat or
     * copy request that was sent within {@code EM_SESSION_TIMEOUT_MS}.
     *
     * @return true if both hold; with a server that announces no timeout, whether the state is READY.
     */
    public boolean isServerReachable() {
        return connector.state() == ExtentState.READY && lease.isValid();
    }

    /** {@return the progress of the current space report} */
    public ReportState reportState() {
        return report.state();
    }

    /** {@return whether a space report is scheduled or in progress} */
    public boolean isReporting() {
        return report.isWanted() || report.state() != ReportState.IDLE;
    }

    /** {@return the ledger of segment and byte totals for each chunk, as passed to the constructor} */
    public ExtentLedger ledger() {
        return ledger;
    }

    /**
     * {@return the number of reservation and release requests that await a reply, or the application's deferred
     * decision about it}
     */
    public int requestsInFlight() {
        return requests.requests();
    }

    /**
     * Returns the number of queued changes to reported segments, plus the number of unanswered delta messages. Changes
     * that are left to the next full report are not counted; see {@link #isReporting}.
     *
     * @return the number of pending deltas.
     */
    public int pendingDeltas() {
        return deltas.pending();
    }

    /**
     * {@return the number of reservation replies that the application has kept open to decide later, and has not passed
     * to {@link #settle} yet}
     */
    public int deferredReplies() {
        return requests.held();
    }

    /**
     * {@return the total number of late or duplicate replies, which were dropped because no request was waiting for
     * them}
     */
    public long unmatchedReplies() {
        return replies.unmatched();
    }

    /** {@return the cluster's extent size in bytes, or 0 before the first registration} */
    public long extentBytes() {
        return connector.extentBytes();
    }

    /** {@return the unit in which thin segments consume space, in bytes, or 0 before the first registration} */
    public long thinBlockBytes() {
        return connector.thinBlockBytes();
    }
}
