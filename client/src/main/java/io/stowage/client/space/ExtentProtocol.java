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
 * The extent manager's side of the protocol: makes itself known, sends requests under the current space version, follows
 * each to its end, keeps the ledger, and reports.
 *
 * <p>Time comes in as a parameter, frames leave through a {@link FrameSink}: the same code runs over Aeron
 * ({@code ExtentManagerClient}) and in the simulator. The driver calls {@link #onConnected} when a session opens,
 * {@link #onFrame} for each frame, {@link #poll} in every duty cycle, and {@link #onDisconnected} when the session is lost.
 *
 * <p>When a session is lost, all requests in flight end with an unknown outcome, and the version is raised before the next
 * request, so that what is still under way from the old session cannot touch what the new one reserves. Where another member of a
 * cluster leads, reservations are sent again instead: what their first tries reserved disappears with the next report.
 *
 * <p>An extent manager that starts takes a version above its last report <em>and</em> above every reservation that an
 * earlier incarnation left, so that its first report settles them all.
 *
 * <p>What happens to the application's tables is told in these calls, each at the moment at which the tables change:
 *
 * <pre>
 *  tables                                         call                                      what the server hears
 *  took the locations of a reply                  ACCEPT, or DEFER and commit               the next report
 *  will not take them                             ABANDON, or DEFER and abandon             given back at once
 *  dropped a location that was never written      free; VERSION_ENDED: removeSegments       given back at once
 *  dropped a segment                              removeSegments                            a delta, or the next report
 *  made a thick segment thin                      makeThin                                  a delta, or the next report
 *  took the destination of a reposition           ACCEPT, or DEFER and commit               the next report
 *  never began the reposition                     freeForReposition; VERSION_ENDED:         given back at once
 *                                                 endReposition(false)
 *  finished or gave up the reposition             endReposition                             a delta, or the next report
 * </pre>
 *
 * A segment is named by its chunk, class, size and the version of the request that reserved it. Once
 * {@link ExtentListener#onReported} told a higher version, 0 will do in its place, so that tables need to keep versions only
 * for what is new. Versions mean nothing beyond the life of this object: for what the ledger was preloaded with it is 0. Whether a change goes as a delta or shows in the next report is decided here: by whether the report in
 * force holds the segment. Deltas are queued while a report is sent, while the session is lost, and under back pressure; none
 * is ever sent twice; and what cannot be told by deltas is told by a report, by itself.
 *
 * <p>Allocates nothing in the steady state. Not thread-safe.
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
    private final SlotLease lease;
    private final RequestStates states;
    private final ReplyAdapter replies;
    private final SpreadReporting spread;
    private final PoolModeListing poolModes;
    private final TieringBacklogs backlogs = new TieringBacklogs();
    private final CommandIdentity identity;
    private final long requestTimeoutNs;

    private @Nullable FrameSink sink;

    /**
     * Makes a protocol that waits for its first session.
     *
     * @param settings times and sizes.
     * @param ledger   preloaded with what the tables hold, not started.
     * @param identity of the extent manager.
     * @param listener to be told.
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
        final LastTold lastTold = new LastTold(listener);
        running = new RunningRepositions(settings, identity, ledger, report);
        quotas = new CommandQuotas(listener);
        lease = new SlotLease(running, quotas, listener);
        connector =
                new EmConnector(settings, ledger, identity, listener, report, deltas, lastTold, running, quotas, lease);
        queries = new Queries(identity);
        spread = new SpreadReporting(queries);
        poolModes = new PoolModeListing(queries, listener);
        this.identity = identity;
        requestTimeoutNs = settings.requestTimeoutNs();
        states = new RequestStates(
                settings, ledger, identity, listener, requests, report, connector, deltas, running, lease);
        moves = new MoveQuotas(listener);
        heartbeat = new Heartbeat(settings, identity, report, lastTold, quotas, running, states.queue(), lease, moves);
        replies = new ReplyAdapter(
                identity, listener, connector, heartbeat, lastTold, report, states, running, quotas, spread, poolModes);
    }

    /**
     * A session opened.
     *
     * @param newSink to its server.
     */
    public void onConnected(final FrameSink newSink) {
        if (connector.state() != ExtentState.STOPPED) {
            sink = newSink;
            states.sink(newSink);
            connector.onConnected();
        }
    }

    /** The session was lost: the outcome of every request in flight is unknown. */
    public void onDisconnected() {
        forgetSession();
        connector.onDisconnected(states.onDisconnected());
    }

    /**
     * Another member of the cluster leads, and the session goes on with it. Reservations that were not answered are sent again, under
     * their correlation ids and a version of their own; the outcome of everything else in flight is unknown.
     *
     * @param newSink to the new leader.
     * @param nowNs   time.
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
        report.onDisconnected();
        running.onDisconnected();
        states.queue().onDisconnected();
        poolModes.onDisconnected();
        spread.onDisconnected();
    }

    /**
     * No session will ever open: the server refused for good.
     *
     * @param result why.
     * @param reason what stands behind it.
     */
    public void stop(final ResultCode result, final Reason reason) {
        connector.stop(result, reason, 0, 0);
    }

    /**
     * One step of the duty cycle: timeouts, making itself known, heartbeats, deltas, reports.
     *
     * @param nowNs time.
     * @return how much was done; 0 for nothing.
     */
    public int poll(final long nowNs) {
        final FrameSink out = sink;
        final int work = states.endExpired(nowNs) + lease.poll(nowNs);
        if (out == null) {
            return work;
        }
        if (connector.state() != ExtentState.READY) {
            spread.onDisconnected();
            return work + connector.poll(out, nowNs);
        }
        return work
                + states.repeat(out, nowNs)
                + heartbeat.poll(out, nowNs)
                + deltas.poll(out, nowNs)
                + running.poll(out, nowNs)
                + spread.poll(out, nowNs)
                + poolModes.poll(out, nowNs)
                + moves.poll(nowNs)
                + states.queue().poll(nowNs)
                + report.poll(out, nowNs);
    }

    /**
     * A frame arrived.
     *
     * @param frame  valid only during the call.
     * @param offset of its message header, bytes.
     * @param length of the frame, bytes.
     * @param nowNs  time.
     * @return false to get the same frame again later: the listener asked for it.
     */
    public boolean onFrame(final DirectBuffer frame, final int offset, final int length, final long nowNs) {
        return replies.onFrame(frame, offset, length, nowNs);
    }

    /**
     * Asks for locations, under the current space version.
     *
     * @param request with at least one item; unchanged, so that it may be sent again.
     * @param nowNs   time.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long reserve(final ReserveRequest request, final long nowNs) {
        return states.reserve(RequestKind.ALLOCATION, request, nowNs);
    }

    /**
     * Asks for sources and destinations of segments to rebuild or move, under the current space version. The reply comes to
     * {@link ExtentListener#onRepositionReserved}.
     *
     * @param request with at least one item; unchanged, so that it may be sent again.
     * @param nowNs   time.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long reserveReposition(final RepositionRequest request, final long nowNs) {
        return states.reserve(RequestKind.REPOSITION, request, nowNs);
    }

    /**
     * Gives back locations that the ledger took and nothing was written to: lowers the ledger under the version that
     * reserved them, and tells the server, so that the space is free at once. Only for what is still as it was reserved; what
     * was made thin or was a reposition's destination is removed instead.
     *
     * @param version      of the request that reserved them.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes nominal bytes of each segment.
     * @param chunks       ids, one a segment.
     * @param from         first index to be used.
     * @param count        how many.
     * @param nowNs        time.
     * @return the correlation id, or a negative {@link OfferCode}; {@link OfferCode#VERSION_ENDED} once a report covers the
     *     version: {@link #removeSegments} then.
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
     * Gives back destinations of repositions that the ledger took and that were never begun: nothing was written there.
     *
     * @param version      of the request that reserved them.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes nominal bytes of each segment.
     * @param chunks       ids of the destinations, one a segment.
     * @param from         first index to be used.
     * @param count        how many.
     * @param nowNs        time.
     * @return the correlation id, or a negative {@link OfferCode}; {@link OfferCode#VERSION_ENDED} once a report covers the
     *     version: {@link #endReposition} as failed then.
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
            running.endLike(version, chunks[i], spaceClass, segmentBytes);
        }
        return code;
    }

    /**
     * The tables took a location, or a destination, of a deferred reply.
     *
     * @param correlationId of the request.
     * @param spaceClass    number of {@link SpaceClass}.
     * @param segmentBytes  nominal bytes.
     * @param chunk         id.
     * @return false if no such reply is deferred: the location must not be used.
     */
    public boolean commit(final long correlationId, final int spaceClass, final long segmentBytes, final int chunk) {
        return states.commit(correlationId, spaceClass, segmentBytes, chunk);
    }

    /**
     * Locations, or destinations, of a deferred reply will not be in the tables: gives them back, as far as the channel takes it; else the next
     * report does.
     *
     * @param correlationId of the request.
     * @param spaceClass    number of {@link SpaceClass}.
     * @param segmentBytes  nominal bytes of each segment.
     * @param chunks        ids, one a segment.
     * @param from          first index to be used.
     * @param count         how many.
     * @param nowNs         time.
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
     * All is decided about a deferred reply: its request ends.
     *
     * @param correlationId of the request.
     * @return false if no such reply is deferred.
     */
    public boolean settle(final long correlationId) {
        return states.settle(correlationId);
    }

    /**
     * The tables dropped segments: replicas were removed or replaced, or their extents are gone.
     *
     * @param version      of the request that reserved them; 0 or any version below the last report for what was reported.
     * @param chunk        id.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segments     count.
     * @param segmentBytes nominal bytes of each.
     * @throws IllegalArgumentException if the tables hold fewer there; nothing is changed.
     * @throws IllegalStateException    if the version was never in use; nothing is changed.
     */
    public void removeSegments(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.remove(version, chunk, spaceClass, segments, segmentBytes);
    }

    /**
     * THICK segments became THIN; tier and priority stay.
     *
     * @param version      of the request that reserved them; 0 or any version below the last report for what was reported.
     * @param chunk        id.
     * @param spaceClass   number of the THICK {@link SpaceClass} that they had.
     * @param segments     count.
     * @param segmentBytes nominal bytes of each.
     * @throws IllegalArgumentException if the tables hold fewer there, or the class is not THICK; nothing is changed.
     * @throws IllegalStateException    if the version was never in use; nothing is changed.
     */
    public void makeThin(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.makeThin(version, chunk, spaceClass, segments, segmentBytes);
    }

    /**
     * A reposition ended at its destination: the rx there became a segment of the same class (of the same version for all that
     * follows), or is gone, when the copy failed. What became of the segment at its source is for {@link #removeSegments}.
     *
     * <p>Of several that are alike nobody knows which one it was: their slots are free when all have ended. Who tells the {@link Reposition}, or its number, frees
     * them at once.
     *
     * @param version      of the request that reserved the destination; 0 or any version below the last report for what was
     *                     reported.
     * @param chunk        id of the destination.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes nominal bytes.
     * @param succeeded    whether the destination holds the segment now.
     * @throws IllegalArgumentException if the tables hold no such rx there; nothing is changed.
     * @throws IllegalStateException    if the version was never in use; nothing is changed.
     */
    public void endReposition(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segmentBytes,
            final boolean succeeded) {
        deltas.endReposition(version, chunk, spaceClass, segmentBytes, succeeded);
        running.endLike(version, chunk, spaceClass, segmentBytes);
    }

    /**
     * A reposition ended that was granted to the {@link #repositions() queue}, as above.
     *
     * @param reposition that ran; it may be added again.
     * @param succeeded  whether the destination holds the segment now.
     */
    public void endReposition(final Reposition reposition, final boolean succeeded) {
        deltas.endReposition(
                reposition.version(),
                reposition.destination(),
                reposition.spaceClass(),
                reposition.grantedBytes,
                succeeded);
        running.end(reposition.number());
        states.queue().onEnd(reposition, succeeded);
    }

    /**
     * A reposition ended, as above, which is told by its number.
     *
     * @param number    of a reposition that runs.
     * @param succeeded whether the destination holds the segment now.
     * @throws IllegalArgumentException if none of that number runs; nothing is changed.
     */
    public void endReposition(final long number, final boolean succeeded) {
        final RunningRepositions.Running ended = running.end(number);
        if (ended == null) {
            throw new IllegalArgumentException(
                    "no reposition " + number + " is running; it has ended, or was not preloaded");
        }
        deltas.endReposition(ended.version(), ended.chunk(), ended.spaceClass(), ended.segmentBytes(), succeeded);
    }

    /**
     * Tells of a reposition that still runs when the extent manager restarts, before the first session: it goes on holding its slots. The ledger is preloaded with its
     * destination.
     *
     * @param number       that {@link Reposition#number} was.
     * @param chunk        id of the destination.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes nominal bytes.
     */
    public void preloadReposition(final long number, final int chunk, final int spaceClass, final long segmentBytes) {
        running.add(number, 0, chunk, spaceClass, segmentBytes);
    }

    /**
     * Segments that wait to be rebuilt or moved.
     *
     * @return the queue, which is asked for as long as the client is polled.
     */
    public RepositionQueue repositions() {
        return states.queue();
    }

    /**
     * Takes part in balance: picks segments as the server asks, and puts them in the {@link #repositions() queue}. {@link ExtentListener#onReposition} tells each move that
     * may begin.
     *
     * @param segments the application's table.
     * @return what picks them.
     * @throws IllegalStateException if it was called before.
     */
    public MovePicker balance(final MovableSegments segments) {
        final MovePicker picker = new MovePicker(segments, states.queue(), report, connector::extentBytes);
        moves.pickBy(picker);
        return picker;
    }

    /**
     * Reports what the application's extents survive, and answers the server's stop checks, from feature level 4 on. With {@link #balance}, poor spread is
     * repaired too.
     *
     * <p>A held yes stays true only if no segment that was counted is exchanged for one on a chunk that {@link #isInMaintenance}. So end a copy to such a chunk
     * as failed if it would replace a segment that is current and reachable: a move, or a rebuild whose chunk has come back. Abandon a
     * {@link ReserveAction#DEFER deferred} allocation on such a chunk, unless its extent is in the index already.
     *
     * @param extents    filled from the application's table, and updated whenever that changes. It serves one protocol.
     * @param isVerified whether the disk of a chunk, given by its id, is known to have all that the table counts on. A restart puts that in doubt; see
     *                   {@link #chunkListing}.
     * @throws IllegalStateException if it was called before.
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
     * Whether a chunk may be about to stop. A segment that was moved there would not be among those that a stop check has counted.
     *
     * @param chunk id.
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
     * Tells with every heartbeat whether this extent manager takes part in balance. For an application that picks segments itself, by {@link ExtentListener#onMoves};
     * or to suspend {@link #balance}.
     *
     * @param takes default: false. With false, what was told is void with the next heartbeat.
     */
    public void takeMoves(final boolean takes) {
        moves.takeMoves(takes);
    }

    /**
     * Begins a command that needs no reservation, if one more may run: a sink of the data of a lease owner, or an elevate. Keep it with the tables before it is sent to
     * a chunk: whoever restarts tells what still runs to {@link #preloadCommands}.
     *
     * @param kind  {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}; repositions take their slots with their space.
     * @param chunk id of the lease owner; any for an elevate, whose slots are those of the whole cluster.
     * @return false if it must wait: {@link #wantSlots} tells so, and {@link ExtentListener#onSlots} when there is one.
     */
    public boolean tryAcquireSlot(final CommandKind kind, final int chunk) {
        return quotas.tryAcquire(requireQuota(kind), chunk);
    }

    /**
     * A command ended that {@link #tryAcquireSlot} had begun.
     *
     * @param kind  as it began.
     * @param chunk as it began.
     */
    public void releaseSlot(final CommandKind kind, final int chunk) {
        quotas.release(requireQuota(kind), chunk);
    }

    /**
     * Tells how many commands wait for a slot, whenever that changes.
     *
     * @param kind     {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk    id of the lease owner.
     * @param commands that could begin at once.
     */
    public void wantSlots(final CommandKind kind, final int chunk, final int commands) {
        quotas.want(requireQuota(kind), chunk, commands);
    }

    /**
     * Tells what an earlier incarnation began and still runs, before the first session.
     *
     * @param kind     {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk    id of the lease owner.
     * @param commands that run.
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
     * Asks which of an extent's chunks should own its lease; {@link ExtentListener#onLeaseOwners} tells.
     *
     * @param chunks ids of the chunks with its segments; of equals the first one is named first.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long findLeaseOwners(final int... chunks) {
        return queries.leaseOwners(sink, chunks);
    }

    /**
     * Asks how many placements of one kind may be held in {@link ReserveAction#PREFETCH stock}; {@link ExtentListener#onPrefetchAllowance} gets the answer.
     * Ask every second while you hold any.
     *
     * @param pool         id; 0: the default pool.
     * @param spaceClass   number of {@link SpaceClass}.
     * @param segmentBytes nominal bytes of each segment.
     * @param segments     of an extent.
     * @return the correlation id, or a negative {@link OfferCode}; {@link OfferCode#NOT_READY} until the {@link #chunkListing} has shown a server at feature
     *     level 4.
     */
    public long queryPrefetch(final int pool, final int spaceClass, final long segmentBytes, final int segments) {
        final FrameSink out = sink;
        if (out == null || connector.state() != ExtentState.READY) {
            return connector.codeWhileNotReady();
        }
        return spread.listing().safetyVersion() == 0
                ? OfferCode.NOT_READY
                : queries.prefetch(out, pool, spaceClass, segmentBytes, segments);
    }

    /**
     * Asks which prefetched placements the server would no longer grant; {@link ExtentListener#onPlacementsChecked} gets the answer. Needs feature level 5.
     *
     * @param kind what they were reserved for.
     * @param chunks the chunk ids of one placement after the other; at most {@link #maxCheckedSegments}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long checkPlacements(final PlacementKind kind, final int[] chunks) {
        final FrameSink out = sink;
        return out == null || connector.state() != ExtentState.READY
                ? connector.codeWhileNotReady()
                : queries.checkPlacements(out, kind, chunks);
    }

    /** {@return the most chunk ids that {@link #checkPlacements} can send in this session} */
    public int maxCheckedSegments() {
        final FrameSink out = sink;
        return out == null ? 0 : Queries.maxCheckedSegments(out.maxFrameLength());
    }

    /**
     * Asks for a page of chunks; {@link ExtentListener#onEvent} gets the {@code ChunksReply}. Whoever gets no answer asks again.
     *
     * @param after id behind which the page begins; 0: the first.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryChunks(final int after) {
        return queries.chunks(connector.state() == ExtentState.READY ? sink : null, after);
    }

    /**
     * Tells with every heartbeat what a comparison of the disks with the tables has found, for {@code stowage health}.
     *
     * @param stale   segments that missed a write or are gone from their disks, and are not yet renewed.
     * @param gone    segments that are gone from their disks, of whose extents too little is left to rebuild them.
     * @param unknown segments on the disks for which the tables cannot account.
     * @param failing segments whose copies fail again and again, by their last destinations.
     */
    public void diskFindings(
            final DiskFinding stale, final DiskFinding gone, final DiskFinding unknown, final DiskFinding failing) {
        heartbeat.diskFindings(stale, gone, unknown, failing);
    }

    /**
     * Sets the call that {@code stowage health} reports as {@code CALLS_FAILING}, from the next heartbeat on.
     *
     * @param call one that keeps failing or hangs; {@code NONE} clears the finding.
     * @param subject the id of its extent or chunk.
     */
    public void failingCall(final ApplicationCall call, final long subject) {
        heartbeat.failingCall(call, subject);
    }

    /**
     * Sets what {@code stowage health} reports as {@code POLICY_NOT_APPLIED}, from the next heartbeat on.
     *
     * @param obstacle why policies cannot be applied; {@code NONE} clears the finding.
     * @param extents the number of extents with that obstacle.
     */
    public void policyObstacle(final PolicyObstacle obstacle, final int extents) {
        heartbeat.policyObstacle(obstacle, extents);
    }

    /**
     * Sets what sinks and pins wait for in a pool, for {@code stowage status} and {@code stowage health}. It is sent with the {@link #reportSpread spread reports}.
     *
     * @param pool         id.
     * @param sinkBytes    nominal bytes of all segments of the extents that are due to sink.
     * @param sinksRefused how many of these extents the server has refused space for.
     * @param pinsRefused  the same of extents that should be pinned.
     */
    public void tieringBacklog(final int pool, final long sinkBytes, final int sinksRefused, final int pinsRefused) {
        backlogs.set(new TieringBacklogs.Backlog(pool, sinkBytes, sinksRefused, pinsRefused));
    }

    /** Asks for a report as soon as may be: {@link ExtentListener#onReported} tells when it took effect. */
    public void reportSpace() {
        report.want();
    }

    /**
     * Tells with every heartbeat, and at once when it changes, whether extents miss a segment.
     *
     * @param needed true while any does.
     */
    public void needsRecover(final boolean needed) {
        heartbeat.needsRecover(needed);
    }

    /**
     * Tells with every heartbeat which map of the topology the application holds.
     *
     * @param version of the map; 0: none.
     */
    public void topologyVersion(final long version) {
        heartbeat.topologyVersion(version);
    }

    // What is known
    // ----------------------------------------------------------------------------------------------------

    /**
     * Why the server does not take this extent manager.
     *
     * @return null where it does, or has not answered yet.
     */
    public @Nullable Refusal refusal() {
        return connector.refusal();
    }

    /**
     * Where this client stands.
     *
     * @return its state.
     */
    public ExtentState state() {
        return connector.state();
    }

    /**
     * Where its report stands.
     *
     * @return its state.
     */
    public ReportState reportState() {
        return report.state();
    }

    /**
     * Whether a report is asked for or under way.
     *
     * @return false once everything asked for was reported.
     */
    public boolean isReporting() {
        return report.isWanted() || report.state() != ReportState.IDLE;
    }

    /**
     * The ledger.
     *
     * @return that of the constructor.
     */
    public ExtentLedger ledger() {
        return ledger;
    }

    /**
     * Requests that have not ended, deferred ones included.
     *
     * @return count.
     */
    public int requestsInFlight() {
        return requests.requests();
    }

    /**
     * Changes of reported segments that the server may not know yet: entries that wait to be sent, and messages that wait for
     * their reply. 0 where a report is to settle them, see {@link #isReporting}.
     *
     * @return count.
     */
    public int pendingDeltas() {
        return deltas.pending();
    }

    /**
     * Replies that the application deferred and has not settled.
     *
     * @return count.
     */
    public int deferredReplies() {
        return requests.held();
    }

    /**
     * Replies that came after their request had ended with an unknown outcome, and were dropped.
     *
     * @return count since the start.
     */
    public long unmatchedReplies() {
        return replies.unmatched();
    }

    /**
     * Size of an extent.
     *
     * @return bytes; 0 before the server told.
     */
    public long extentBytes() {
        return connector.extentBytes();
    }

    /**
     * Grain of thin consumption.
     *
     * @return bytes; 0 before the server told.
     */
    public long thinBlockBytes() {
        return connector.thinBlockBytes();
    }
}
