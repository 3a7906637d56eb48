package io.stowage.sim.protocol;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.ExtentTable;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.SimulatedFleet;
import io.stowage.sim.simulation.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A simulated extent manager that runs the SDK's real ledger and protocol. Only its extent table survives a crash. */
final class SimulatedExtentManager implements ManagerListener {
    private static final long NS_PER_MS = 1_000_000;
    private static final int NO_CHUNK = 0;

    private final World world;
    private final Network network;
    private final Workload workload;
    private final int id;
    private final ExtentTable table;
    private final boolean reportsWidths;
    private final OpenRequests open;
    private final boolean prefetches;
    private final PrefetchedSegments stock;
    private final SimulatedCommands commands;
    private final ReserveRequest request = new ReserveRequest();
    private final RepositionRequest reposition = new RepositionRequest();

    /** The IDs of the segment copies that the SDK has asked this extent manager to stop. */
    private final Set<Long> toStop = new HashSet<>();

    /**
     * Whether the client cannot know when its permits to run copies (slots) expire, because it has not connected since
     * it started or since its clock jumped back.
     */
    private boolean isExpiryUnknown = true;

    /** Whether the client's permits to run copies (slots) expired at a time when it could not know this. */
    private boolean isOverdue;

    private long incarnation;
    private ForwardingListener listener;
    private ManagerProtocol protocol;
    private SegmentChanges changes;
    private @Nullable Connection connection;
    private @Nullable SupersededProcess superseded;
    private boolean isOpening = true;
    private int lostChunk = NO_CHUNK;
    private long reconnectAtNs;
    private long skewNs;

    SimulatedExtentManager(
            final World world,
            final Network network,
            final SimulatedFleet fleet,
            final Workload workload,
            final InFlightGrants grants,
            final int id) {
        this.world = world;
        this.network = network;
        this.workload = workload;
        this.id = id;
        table = new ExtentTable(world, fleet);
        reportsWidths = world.chance(700);
        open = new OpenRequests(grants);
        prefetches = world.chance(500);
        stock = new PrefetchedSegments(world, grants);
        commands = new SimulatedCommands(world);
        incarnation = 1;
        listener = new ForwardingListener(this);
        protocol = newProtocol();
        changes = new SegmentChanges(world, table, protocol);
    }

    int id() {
        return id;
    }

    long incarnation() {
        return incarnation;
    }

    @Nullable
    Connection connection() {
        return connection;
    }

    /** Returns the previous process that is still running, unaware that it was replaced, or null. */
    @Nullable
    SupersededProcess superseded() {
        return superseded;
    }

    /** Returns the segments in the extent table. */
    List<Segment> table() {
        return table.segments();
    }

    /** Returns the commands that transfer data between tiers, which run without a space reservation. */
    SimulatedCommands commands() {
        return commands;
    }

    /**
     * Visits the granted segments that the engine must count but that are not yet in the extent table: those of open
     * requests, and those reserved in advance.
     */
    void forEachGranted(final Consumer<Segment> consumer) {
        open.forEachGranted(consumer);
        stock.forEachCounted(consumer);
    }

    void requestReport() {
        protocol.reportSpace();
    }

    /**
     * Returns whether the client is ready and has no request, prefetched segment, copy, command, report or delta
     * outstanding.
     */
    boolean isIdle() {
        return protocol.state() == ExtentState.READY
                && open.isEmpty()
                && stock.isEmpty()
                && !table.isCopying()
                && commands.isIdle()
                && !protocol.isReporting()
                && protocol.pendingDeltas() == 0;
    }

    void poll() {
        final Connection current = connection;
        if (current == null) {
            if (world.nowNs() >= reconnectAtNs) {
                connection = network.open(Role.EXTENT_MANAGER, id);
                protocol.onConnected(network.sink(connection));
            }
        } else if (current.isCut() || current.isClosed()) {
            disconnect(world.between(0, 300));
        }
        protocol.poll(localNs());
        work();
        if (superseded != null && superseded.poll()) {
            superseded = null;
        }
    }

    boolean onFrame(final byte[] frame) {
        return protocol.onFrame(new UnsafeBuffer(frame), 0, frame.length, localNs());
    }

    void disconnect(final long afterMs) {
        if (connection != null) {
            network.cut(connection);
            connection = null;
            protocol.onDisconnected();
        }
        reconnectAtNs = world.nowNs() + afterMs * NS_PER_MS;
    }

    /**
     * Crashes the process and starts a new one with a higher incarnation (start count), which connects after
     * {@code afterMs}. The extent table survives; the SDK's state and the open requests are lost.
     */
    void restart(final long afterMs) {
        disconnect(afterMs);
        incarnation++;
        startProcess();
    }

    /** Deletes all segments, then crashes the process and starts a new one, which connects after {@code afterMs}. */
    void restartEmptied(final long afterMs) {
        table.clear();
        restart(afterMs);
    }

    /**
     * Starts a second process with the same extent table and incarnation (start count), while the first keeps running
     * on its old session for a while. Does nothing unless the client is connected and ready, and no earlier process
     * still runs.
     */
    void supersede() {
        final Connection old = connection;
        if (old == null || superseded != null || protocol.state() != ExtentState.READY) {
            return;
        }
        world.faults.add("two sessions of one incarnation");
        final SupersededProcess first = new SupersededProcess(world, network, protocol, old);
        listener.forwardTo(first);
        superseded = first;
        commands.markForgotten();
        connection = null;
        reconnectAtNs = world.nowNs();
        startProcess();
    }

    /** Cancels the wait before reconnecting, and ends any superseded process. */
    void reconnectNow() {
        reconnectAtNs = Math.min(reconnectAtNs, world.nowNs());
        if (superseded != null) {
            superseded.end();
            superseded = null;
        }
    }

    /** Steps this client's own clock by {@code millis}, which may be negative. */
    void skew(final long millis) {
        skewNs += millis * NS_PER_MS;
        isExpiryUnknown |= millis < 0;
    }

    private long localNs() {
        return world.nowNs() + skewNs;
    }

    private void startProcess() {
        open.endAll();
        stock.clear();
        isExpiryUnknown = true;
        lostChunk = NO_CHUNK;
        table.markFromEarlierIncarnation();
        listener = new ForwardingListener(this);
        protocol = newProtocol();
        changes = new SegmentChanges(world, table, protocol);
    }

    // Notifications from the simulator about the engine's actions

    /**
     * Records granted segments as space that the engine must count although it is not yet in the extent table. Does
     * nothing if their request has ended or came from an earlier incarnation of this client.
     */
    void onGranted(final long incarnationOfRequest, final long correlationId, final List<Segment> segments) {
        if (incarnationOfRequest == incarnation) {
            open.granted(correlationId, segments);
        }
    }

    /**
     * Marks all segments, grants and transfers of this extent manager as discarded by the engine, so that the checks do
     * not expect it to count them until they are reported again.
     */
    void onForgotten() {
        table.markForgotten();
        open.markForgotten();
        stock.markForgotten();
        commands.markForgotten();
    }

    /**
     * Notes that the engine has let this extent manager's concurrency permits expire. If the client has not connected
     * since a restart or a backward clock step, it cannot know of that, so its running copies and transfers between
     * tiers become exempt from the permit check. Otherwise does nothing.
     */
    void onExpired() {
        if (isExpiryUnknown) {
            isOverdue = true;
            commands.markForgotten();
        }
    }

    /**
     * Returns whether the engine must still count the running copy into the segment {@code copy} against the
     * concurrency limits. False if the client was asked to stop it, or if the client's permits expired without its
     * knowledge and it has not reconnected since.
     */
    boolean mustHoldSlots(final Segment copy) {
        return !isOverdue && !toStop.contains(copy.reposition());
    }

    /**
     * Notes that the engine has accepted a connection from this extent manager, so that the checks again expect it to
     * count the transfers between tiers that start in the new session. Does nothing while a replaced process still
     * runs.
     */
    void onConnectAccepted() {
        if (superseded == null) {
            commands.onConnectAccepted();
        }
    }

    /**
     * Marks the segments reserved before the applied space report {@code version} as counted by the engine again, if
     * the report came from the current session.
     */
    void onReportApplied(final long sessionId, final long version) {
        if (connection != null && connection.sessionId == sessionId) {
            table.reported(version);
        }
    }

    // Callbacks from the protocol

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        if (world.drawFault("reply pushed back", 40)) {
            return ReserveAction.RETRY;
        }
        final OpenRequests.Request pending = requireOpen(correlationId);
        return handleGrant(correlationId, pending, GrantedSegments.segments(reply, pending.items(), version));
    }

    @Override
    public ReserveAction onRepositionReserved(
            final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        if (world.drawFault("reply pushed back", 40)) {
            return ReserveAction.RETRY;
        }
        final OpenRequests.Request pending = requireOpen(correlationId);
        return handleGrant(correlationId, pending, GrantedSegments.destinations(reply, pending, version));
    }

    private OpenRequests.Request requireOpen(final long correlationId) {
        final OpenRequests.Request pending = open.find(correlationId);
        if (pending == null) {
            throw new InvariantBroken("client", "a reply came for request " + correlationId + ", which had ended");
        }
        return pending;
    }

    private ReserveAction handleGrant(
            final long correlationId, final OpenRequests.Request pending, final List<Segment> segments) {
        segments.forEach(segment -> segment.forgotten(pending.isForgotten()));
        final int choice = world.below(100);
        if (choice < 12 && !world.areFaultsStopped()) {
            open.defer(correlationId, segments);
            return ReserveAction.DEFER;
        }
        open.end(correlationId);
        if (choice < 22) {
            world.seen.add("reply abandoned");
            return ReserveAction.ABANDON;
        }
        if (prefetches && choice < 55 && pending.moved().isEmpty() && !world.areFaultsStopped()) {
            segments.forEach(stock::add);
            return ReserveAction.PREFETCH;
        }
        segments.forEach(table::add);
        return ReserveAction.ACCEPT;
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        open.end(correlationId);
        world.seen.add("refused " + result);
    }

    @Override
    public void onReady(final long version) {
        isExpiryUnknown = false;
        isOverdue = false;
    }

    @Override
    public void onStopReposition(final long number) {
        toStop.add(number);
        world.seen.add(isOverdue ? "copy stopped on return" : "copy stopped");
    }

    @Override
    public void onStopCommands() {
        commands.stop(protocol);
    }

    @Override
    public void onUnknown(final long correlationId) {
        open.end(correlationId);
        world.seen.add("outcome unknown");
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        world.seen.add("report");
    }

    /**
     * Returns a mask in which bit n is set if some extent has n segments, or 0 if this client simulates an older
     * version that does not report this.
     */
    @Override
    public long extentWidths() {
        return reportsWidths ? table.widths() : 0;
    }

    @Override
    public void onReportFailed(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {
        world.seen.add("report failed " + reason);
        if (reason == Reason.UNKNOWN_CHUNK_IN_ROW) {
            lostChunk = (int) found;
            stock.dropAll(protocol.ledger());
        }
    }

    @Override
    public void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {
        world.seen.add("delta failed " + reason);
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        throw new InvariantBroken(
                "client",
                "extent manager " + id + " was stopped: " + result + " " + reason + " " + expected + " " + found);
    }

    // Workload

    private void work() {
        if (open.oldestDeferred() != 0 && (world.areFaultsStopped() || world.chance(150))) {
            decide(open.oldestDeferred());
        }
        for (final Segment copy : toStop.isEmpty() ? List.<Segment>of() : List.copyOf(table.segments())) {
            if (toStop.contains(copy.reposition())) {
                changes.drop(copy, localNs());
            }
        }
        if (open.oldestDeferred() == 0) {
            toStop.clear();
        }
        if (lostChunk != NO_CHUNK) {
            final int gone = lostChunk;
            lostChunk = NO_CHUNK;
            table.lostWith(gone).forEach(segment -> changes.drop(segment, localNs()));
        }
        useStock();
        if (protocol.state() != ExtentState.READY) {
            isOpening = true;
            return;
        }
        if (isOpening) {
            isOpening = false;
            commands.onSession();
        }
        commands.work(protocol);
        if (world.areFaultsStopped()) {
            changes.endCopies(1000, localNs());
            return;
        }
        sendRequests();
        changes.endCopies(60, localNs());
        if (!table.isEmpty() && world.chance(workload.dropPerMille(table.size()))) {
            changes.drop(table.pickToDrop(), localNs());
        }
        if (!table.isEmpty() && world.chance(60)) {
            changes.makeThin(table.any());
        }
    }

    private void useStock() {
        if (stock.isEmpty()) {
            return;
        }
        if (world.areFaultsStopped()) {
            stock.dropAll(protocol.ledger());
            protocol.reportSpace();
        } else if (world.chance(200)) {
            stock.useAny(protocol.ledger(), table);
            world.seen.add(protocol.state() == ExtentState.READY ? "stock used" : "stock used without a session");
        } else if (world.chance(100)) {
            stock.dropAny(protocol.ledger());
            world.seen.add("stock dropped");
        }
    }

    private void sendRequests() {
        if (world.chance(250)) {
            final List<RequestedItem> items = workload.fill(request.clear(), table.segments());
            sent(protocol.reserve(request, localNs()), OpenRequests.Request.allocation(items));
        }
        if (!table.isEmpty() && world.chance(60)) {
            final List<Segment> moved = workload.fill(reposition, table);
            if (!moved.isEmpty()) {
                sent(protocol.reserveReposition(reposition, localNs()), OpenRequests.Request.reposition(moved));
            }
        }
    }

    private void sent(final long correlationId, final OpenRequests.Request what) {
        if (correlationId > 0) {
            open.sent(correlationId, what);
        }
    }

    /**
     * Settles a reservation reply whose acceptance was postponed: stores a random subset of its segments, releases the
     * others, and ends the request.
     */
    private void decide(final long correlationId) {
        for (final Segment segment : open.takeDeferred(correlationId)) {
            if (world.chance(700)) {
                if (!protocol.commit(correlationId, segment.spaceClass(), segment.bytes, segment.chunk)) {
                    throw new InvariantBroken("client", "a deferred reply was forgotten");
                }
                table.add(segment);
            } else {
                final int[] chunks = {segment.chunk};
                protocol.abandon(correlationId, segment.spaceClass(), segment.bytes, chunks, 0, 1, localNs());
            }
        }
        open.end(correlationId);
        protocol.settle(correlationId);
        world.seen.add("reply decided later");
    }

    private ManagerProtocol newProtocol() {
        final ExtentLedger ledger = new ExtentLedger(64);
        final boolean forgets = world.makes(Mistake.FORGOTTEN_SEGMENT);
        for (final Segment segment : table.segments().subList(forgets && !table.isEmpty() ? 1 : 0, table.size())) {
            final int live = segment.isRx() ? 0 : 1;
            final int rx = 1 - live;
            ledger.preload(segment.chunk, segment.spaceClass(), live, live * segment.bytes, rx, rx * segment.bytes);
        }
        final CommandIdentity identity = new CommandIdentity(Role.EXTENT_MANAGER, id, incarnation)
                .cluster(World.CLUSTER_HIGH, World.CLUSTER_LOW);
        final ManagerProtocol started = ManagerProtocol.create(workload.settings(), ledger, identity, listener);
        for (final Segment segment : table.segments()) {
            started.preloadReposition(segment.number(), segment.chunk, segment.spaceClass(), segment.bytes);
        }
        if (!world.makes(Mistake.FORGOTTEN_COMMANDS)) {
            commands.preload(started);
        }
        return started;
    }
}
