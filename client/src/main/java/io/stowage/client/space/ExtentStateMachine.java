package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.space.internal.DiskFinding;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.PlacementKind;
import io.stowage.client.space.internal.ReportState;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.client.space.internal.Safeguards;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.function.IntPredicate;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Creates the parts of an extent manager's protocol, and passes each call to the part that handles it. */
final class ExtentStateMachine implements ManagerProtocol {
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
    private final KeeperExchange keeper;
    private final TieringBacklogs backlogs = new TieringBacklogs();
    private final CommandIdentity identity;
    private final long requestTimeoutNs;

    private @Nullable FrameSink sink;

    ExtentStateMachine(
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
        keeper = new KeeperExchange(
                listener, identity, connector, heartbeat, states.queue(), lease, spread.listing(), requestTimeoutNs);
        replies = new ReplyAdapter(
                identity, listener, connector, heartbeat, notifier, report, states, running, quotas, spread, poolModes,
                keeper);
    }

    @Override
    public void onConnected(final FrameSink newSink) {
        if (connector.state() != ExtentState.STOPPED) {
            sink = newSink;
            states.sink(newSink);
            connector.onConnected();
        }
    }

    @Override
    public void onDisconnected() {
        forgetSession();
        connector.onDisconnected(states.onDisconnected());
    }

    @Override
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

    @Override
    public void stop(final ResultCode result, final Reason reason) {
        connector.stop(result, reason, 0, 0);
    }

    @Override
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

    @Override
    public boolean onFrame(final DirectBuffer frame, final int offset, final int length, final long nowNs) {
        return replies.onFrame(frame, offset, length, nowNs);
    }

    @Override
    public long reserve(final ReserveRequest request, final long nowNs) {
        return states.reserve(RequestKind.ALLOCATION, request.items(), nowNs);
    }

    @Override
    public long reserveReposition(final RepositionRequest request, final long nowNs) {
        return states.reserve(RequestKind.REPOSITION, request, nowNs);
    }

    @Override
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

    @Override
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

    @Override
    public boolean commit(final long correlationId, final int spaceClass, final long segmentBytes, final int chunk) {
        return states.commit(correlationId, spaceClass, segmentBytes, chunk);
    }

    @Override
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

    @Override
    public boolean settle(final long correlationId) {
        return states.settle(correlationId);
    }

    @Override
    public void removeSegments(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.remove(version, chunk, spaceClass, segments, segmentBytes);
    }

    @Override
    public void makeThin(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        deltas.makeThin(version, chunk, spaceClass, segments, segmentBytes);
    }

    @Override
    public void endReposition(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segmentBytes,
            final boolean succeeded) {
        endCopy(version, chunk, spaceClass, segmentBytes, succeeded);
        running.endMatching(version, chunk, spaceClass, segmentBytes);
    }

    @Override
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

    @Override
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

    @Override
    public void preloadReposition(final long number, final int chunk, final int spaceClass, final long segmentBytes) {
        running.add(number, 0, chunk, spaceClass, segmentBytes);
    }

    @Override
    public RepositionQueue repositions() {
        return states.queue();
    }

    @Override
    public void balance(final MovableSegments segments) {
        moves.setPicker(new MovePicker(segments, states.queue(), report, connector::extentBytes));
    }

    @Override
    public void withdrawMove(final long extent) {
        moves.withdraw(extent);
    }

    @Override
    public void adaptsMaxRunning(final boolean isAdaptive) {
        states.queue().adaptsMaxRunning(isAdaptive);
    }

    @Override
    public void rebuildingInOtherTier(final int segments) {
        states.queue().rebuildingInOtherTier(segments);
    }

    @Override
    public boolean hasFailureDomains() {
        return spread.listing().hasFailureDomains();
    }

    @Override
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

    @Override
    public boolean isInMaintenance(final int chunk) {
        return spread.isInMaintenance(chunk);
    }

    @Override
    public ChunkListing chunkListing() {
        return spread.listing();
    }

    @Override
    public void takeMoves(final boolean takes) {
        moves.takeMoves(takes);
    }

    @Override
    public boolean tryAcquireSlot(final CommandKind kind, final int chunk) {
        return quotas.tryAcquire(requireQuota(kind), chunk);
    }

    @Override
    public void releaseSlot(final CommandKind kind, final int chunk) {
        quotas.release(requireQuota(kind), chunk);
    }

    @Override
    public void wantSlots(final CommandKind kind, final int chunk, final int commands) {
        quotas.want(requireQuota(kind), chunk, commands);
    }

    @Override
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

    @Override
    public long findLeaseOwners(final int... chunks) {
        return queries.leaseOwners(sink, chunks);
    }

    @Override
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

    @Override
    public long checkPlacements(
            final PlacementKind kind, final int dataShards, final boolean strictSpread, final int[] chunks) {
        final FrameSink out = sink;
        return out == null || connector.state() != ExtentState.READY
                ? connector.codeWhileNotReady()
                : queries.checkPlacements(out, kind, dataShards, strictSpread, chunks);
    }

    @Override
    public int maxCheckedSegments() {
        final FrameSink out = sink;
        return out == null ? 0 : Queries.maxCheckedSegments(out.maxFrameLength());
    }

    @Override
    public long queryChunks(final int after) {
        return queries.chunks(connector.state() == ExtentState.READY ? sink : null, after, 0);
    }

    @Override
    public void diskFindings(
            final DiskFinding stale, final DiskFinding gone, final DiskFinding unknown, final DiskFinding failing) {
        heartbeat.diskFindings(stale, gone, unknown, failing);
    }

    @Override
    public void failingCall(final ApplicationCall call, final long subject) {
        heartbeat.failingCall(call, subject);
    }

    @Override
    public void policyObstacle(final PolicyObstacle obstacle, final int extents) {
        heartbeat.policyObstacle(obstacle, extents);
    }

    @Override
    public void tieringBacklog(final int pool, final long sinkBytes, final int sinksRefused, final int pinsRefused) {
        backlogs.set(new TieringBacklogs.Backlog(pool, sinkBytes, sinksRefused, pinsRefused));
    }

    @Override
    public void reportSpace() {
        report.schedule();
    }

    @Override
    public void needsRecover(final boolean needed) {
        heartbeat.needsRecover(needed);
    }

    @Override
    public void topologyVersion(final long version) {
        heartbeat.topologyVersion(version);
    }

    @Override
    public void safeguards(final Safeguards stated) {
        connector.safeguards(stated);
    }

    @Override
    public @Nullable Refusal refusal() {
        return connector.refusal();
    }

    @Override
    public ExtentState state() {
        return connector.state();
    }

    @Override
    public boolean isServerReachable() {
        return connector.state() == ExtentState.READY && lease.isValid();
    }

    @Override
    public ReportState reportState() {
        return report.state();
    }

    @Override
    public boolean isReporting() {
        return report.isWanted() || report.state() != ReportState.IDLE;
    }

    @Override
    public ExtentLedger ledger() {
        return ledger;
    }

    @Override
    public int requestsInFlight() {
        return requests.requests();
    }

    @Override
    public int pendingDeltas() {
        return deltas.pending();
    }

    @Override
    public int deferredReplies() {
        return requests.held();
    }

    @Override
    public long unmatchedReplies() {
        return replies.unmatched();
    }

    @Override
    public long extentBytes() {
        return connector.extentBytes();
    }

    @Override
    public long thinBlockBytes() {
        return connector.thinBlockBytes();
    }
}
